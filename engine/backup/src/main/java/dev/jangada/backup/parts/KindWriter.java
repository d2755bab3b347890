package dev.jangada.backup.parts;

import dev.jangada.backup.create.CreateProgress;
import dev.jangada.backup.format.BackedUpKind;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.format.FileName;
import dev.jangada.backup.format.KindDigest;
import dev.jangada.kube.model.Capture;
import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.PartialObjects;
import dev.jangada.kube.model.ReadResult;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.storage.IncrementalSink;
import dev.jangada.problem.Problem;
import dev.jangada.repository.write.DirectoryWriter;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes the objects of one kind into the repository. A kind may be read twice, from etcd and then from the API; the
 * first copy of an object wins. All namespaces stay open until the end, because objects come in any order; that costs
 * about 330 bytes an object.
 */
final class KindWriter implements Capture.KindSink, IncrementalSink {

    private static final GroupKind EVENT = new GroupKind("", "Event");

    private final DirectoryWriter objects;
    private final ResourceKind kind;
    private final String apiVersion;
    private final CreateProgress progress;
    private final ParentObjects parent;
    private final Map<String, NamespaceWriter> namespaces = new HashMap<>();
    private final Map<String, Long> versions = new HashMap<>();
    private final Set<BackedUpKind.Origin> origins = EnumSet.noneOf(BackedUpKind.Origin.class);
    private final PartialObjects.Notes partial = new PartialObjects.Notes();
    private final Set<String> revisions = new LinkedHashSet<>();
    private @Nullable DirectoryWriter directory;
    private ParentObjects.@Nullable Kind parentFiles;
    private BackedUpKind.Origin origin = BackedUpKind.Origin.API;
    private boolean again;
    private @Nullable BackedUpKind covered;
    private Optional<Gap> gap = Optional.empty();
    private long postponed;
    private long count;
    private long bytes;

    KindWriter(DirectoryWriter objects, ResourceKind kind, ParentObjects parent, CreateProgress progress) {
        this.parent = parent;
        this.objects = objects;
        this.kind = kind;
        this.apiVersion = kind.apiVersion();
        this.progress = progress;
    }

    ResourceKind kind() {
        return kind;
    }

    /**
     * Sets the origin of the objects that follow.
     *
     * @param mayComeAgain whether a second source follows; incomplete objects are then left to it
     */
    void begin(BackedUpKind.Origin from, boolean mayComeAgain) {
        origin = from;
        again = mayComeAgain;
        gap = Optional.empty();
        postponed = 0;
        if (count == 0) {
            origins.clear();
            revisions.clear();
        }
    }

    @Override
    public String salt() {
        return parent.salt(kind);
    }

    @Override
    public boolean reuse(String namespace, String name, long fingerprint) {
        ParentObjects.Kind files = parentFiles;
        if (files == null) {
            files = parent.of(kind);
            parentFiles = files;
        }
        ParentDirectory before =
                files.directory(kind.namespaced() ? namespace : "").orElse(null);
        if (before == null) {
            return false;
        }
        String file = FileName.ofObject(name);
        int number = before.find(file);
        if (number < 0 || before.inode(number) != inode(fingerprint)) {
            return false;
        }
        try {
            if (!namespaces.computeIfAbsent(files.directoryName(), this::open).reuse(file, before, number)) {
                return false;
            }
        } catch (Problem e) {
            throw new Capture.WriteFailure(e);
        }
        count(apiVersion, before.size(number));
        progress.reused(before.size(number));
        return true;
    }

    /** A fingerprint as a positive number. */
    private static long inode(long fingerprint) {
        return Math.max(1, fingerprint & Long.MAX_VALUE);
    }

    @Override
    public void accept(KubeObject object, long fingerprint) {
        // The manifest lists missing fields and other versions, which only decoding finds.
        boolean isReusable = object.missing().isEmpty() && object.apiVersion().equals(apiVersion);
        write(object, isReusable ? inode(fingerprint) : 0);
    }

    @Override
    public void accept(KubeObject object) {
        write(object, 0);
    }

    private void write(KubeObject object, long inode) {
        if (!object.missing().isEmpty() && again) {
            postponed++;
            return;
        }
        String namespace = kind.namespaced() ? object.namespace() : "";
        String file = FileName.ofObject(object.name());
        ObjectFile content = ObjectFile.of(object);
        try {
            NamespaceWriter writer = namespaces.computeIfAbsent(BackupLayout.directory(namespace), this::open);
            if (writer.has(file)) {
                return;
            }
            writer.add(file, content, inode);
        } catch (Problem e) {
            // A failure to write one object affects all of them.
            throw new Capture.WriteFailure(e);
        }
        partial.note(object);
        count(object.apiVersion(), content.bytes().length);
        progress.object(content.bytes().length);
    }

    private void count(String apiVersion, long size) {
        origins.add(origin);
        versions.merge(apiVersion, 1L, Long::sum);
        count++;
        bytes += size;
    }

    private NamespaceWriter open(String name) {
        DirectoryWriter own = directory;
        if (own == null) {
            own = objects.directory(BackupLayout.directory(kind), BackupLayout.directory());
            directory = own;
        }
        return new NamespaceWriter(own.directory(name, BackupLayout.directory()));
    }

    @Override
    public void expect(long number) {
        progress.expect(number);
    }

    @Override
    public void done(ReadResult reading) {
        revisions.addAll(reading.resourceVersions());
        origins.add(origin);
        end();
    }

    @Override
    public void failed(Gap why) {
        gap = Optional.of(why);
        end();
    }

    private void end() {
        parentFiles = null;
        boolean more = again && (gap.isPresent() || postponed > 0 || mayBeElsewhere());
        if (!more) {
            covered = close();
        }
    }

    /** Events are often stored in a separate etcd. */
    private boolean mayBeElsewhere() {
        return count == 0 && kind.groupKind().equals(EVENT);
    }

    /** Why the last read failed, if it did. */
    Optional<Gap> gap() {
        return gap;
    }

    /** Whether the kind was read completely. */
    boolean ended() {
        return covered != null;
    }

    /** Closes the kind and describes what the backup holds of it. */
    BackedUpKind covered() {
        BackedUpKind all = covered;
        if (all == null) {
            all = close();
            covered = all;
        }
        return all;
    }

    private BackedUpKind close() {
        var digest = new KindDigest();
        new TreeMap<>(namespaces).forEach((name, writer) -> writer.close(name, digest));
        namespaces.clear();
        DirectoryWriter own = directory;
        if (own != null) {
            own.close();
        }
        List<String> held = heldVersions();
        return new BackedUpKind(
                kind.atVersion(held.getFirst()),
                held,
                origins,
                count,
                bytes,
                digest.finish(),
                List.copyOf(revisions),
                partial.finish());
    }

    /**
     * The versions of the stored objects, most frequent first, with their group: kinds that moved to another group
     * count as one.
     */
    private List<String> heldVersions() {
        String group = kind.group().isEmpty() ? "" : kind.group() + "/";
        List<String> held = versions.entrySet().stream()
                .filter(each -> each.getKey().startsWith(group) && each.getKey().indexOf('/', group.length()) < 0)
                .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .map(each -> each.getKey().substring(group.length()))
                .toList();
        return held.isEmpty() ? List.of(kind.version()) : held;
    }
}
