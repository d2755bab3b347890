package dev.jangada.backup.read;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.format.BackedUpKind;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.FileName;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.kube.model.Coverage;
import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KindCatalog;
import dev.jangada.kube.model.KindContent;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.NextInOrder;
import dev.jangada.kube.model.ObjectSink;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.PartialObjects;
import dev.jangada.kube.model.Provenance;
import dev.jangada.kube.model.ReadResult;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.read.SnapshotTree;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Reads the objects of a backup. Reading one object loads only the directories on its path and its own blob. A reading
 * holds one object and the JSON of one namespace's directory at a time.
 */
public final class BackupSource implements ObjectSource {

    /** How many files are sorted at a time; an entry takes about 330 bytes. */
    private static final int FILES_AT_A_TIME = 10_000;

    private final Backup backup;
    private final BackupManifest manifest;
    private final SnapshotTree few;
    private final SnapshotTree many;
    private final DirectoryIndex files;
    private final Map<GroupKind, BackedUpKind> held = new HashMap<>();
    private final KindCatalog catalog;
    private final Provenance provenance;

    /** Reads a backup; the caller closes the repository. */
    public BackupSource(Repository repository, Backup backup, BackupManifest manifest) {
        this.backup = backup;
        this.manifest = manifest;
        this.few = repository.tree(backup.tree());
        this.many = repository.treeWithReadAhead(backup.tree());
        this.files = new DirectoryIndex(few, backup.tree());
        manifest.kinds().forEach(kind -> held.put(kind.kind().groupKind(), kind));
        this.catalog = new KindCatalog(
                backup.sourceName(),
                manifest.kinds().stream().map(BackedUpKind::kind).toList());
        this.provenance = new Provenance(
                backup.sourceName(),
                Optional.empty(),
                manifest.server(),
                manifest.clusterUid(),
                manifest.kubernetesVersion(),
                manifest.asOf());
    }

    public Backup backup() {
        return backup;
    }

    /** What it is. */
    public BackupManifest manifest() {
        return manifest;
    }

    @Override
    public Provenance provenance() {
        return provenance;
    }

    /**
     * Kinds with a gap can be read but are not covered: a missing object may still exist in the cluster. Kinds with
     * partial objects are covered; each partial object is marked.
     */
    @Override
    public Coverage coverage() {
        List<Gap> gaps = manifest.gaps().stream()
                .filter(gap -> !gap.problem().is(BackupMessage.RECORDED_PARTIAL))
                .toList();
        Set<String> incomplete = gaps.stream().map(Gap::name).collect(Collectors.toSet());
        return new Coverage(
                held.values().stream()
                        .filter(kind -> !incomplete.contains(kind.kind().resourceName()))
                        .map(kind -> kind.kind().groupKind())
                        .collect(Collectors.toSet()),
                manifest.selection(),
                SanitizeOptions.NONE,
                gaps);
    }

    @Override
    public KindCatalog kinds() {
        return catalog;
    }

    /** {@inheritDoc} That is the order of the files in the backup. */
    @Override
    public ReadResult read(ResourceKind kind, Selection selection, ObjectSink sink) {
        BackedUpKind covered = held.get(kind.groupKind());
        if (covered == null || covered.objects() == 0) {
            return new ReadResult(kind, 0, 0, List.of(), false);
        }
        if (selection.withKinds(List.of(), List.of()).equals(Selection.ALL)) {
            sink.expect(covered.objects());
        }
        var taken = new Taken(covered, selection, sink);
        for (Node namespace : directory(covered)) {
            if (taken.wantsMore() && mayBeWanted(namespace.name(), selection)) {
                eachFile(namespace, selection, file -> {
                    if (!taken.passesOver(namespace, file)) {
                        taken.add(file);
                    }
                });
            }
        }
        return taken.reading(kind);
    }

    /**
     * {@inheritDoc} Besides the objects that are read, it costs the directories of their namespaces, each once for every 10,000 objects and
     * for every reading.
     */
    @Override
    public ReadResult readInOrder(ResourceKind kind, Selection selection, NamespacedName after, ObjectSink sink) {
        BackedUpKind covered = held.get(kind.groupKind());
        if (covered == null || covered.objects() == 0) {
            return new ReadResult(kind, 0, 0, List.of(), false);
        }
        var namespaces = new TreeMap<NamespacedName, Node>();
        for (Node directory : directory(covered)) {
            String namespace = BackupLayout.namespace(directory.name());
            if (namespace.isEmpty() || selection.wantsNamespace(namespace)) {
                namespaces.put(new NamespacedName(namespace, ""), directory);
            }
        }
        var taken = new Taken(covered, selection, sink);
        var first = new NamespacedName(after.namespace(), "");
        namespaces.tailMap(first, true).forEach((namespace, directory) -> {
            NamespacedName last = namespace.equals(first) ? after : namespace;
            while (last != null && taken.wantsMore()) {
                var next = new NextInOrder<Node>(last, FILES_AT_A_TIME);
                eachFile(directory, selection, file -> {
                    // A search for a name passes over most files, which need not be sorted.
                    if (!isOtherName(file, selection)) {
                        next.offer(new NamespacedName(namespace.namespace(), name(file)), file, 1);
                    }
                });
                next.values().forEach(taken::add);
                last = next.last();
            }
        });
        return taken.reading(kind);
    }

    private String name(Node file) {
        return FileName.original(file.name()).orElseGet(() -> object(few, file).name());
    }

    /** {@inheritDoc} Those of partial objects are not told, because who reads such an object must be told what it lacks. */
    @Override
    public void hashes(ResourceKind kind, BiConsumer<NamespacedName, byte[]> hashes) {
        BackedUpKind covered = held.get(kind.groupKind());
        if (covered != null && covered.objects() > 0 && covered.partial().count() == 0) {
            for (Node namespace : directory(covered)) {
                few.forEachNode(
                        namespace.subtree().orElseThrow(),
                        file -> sha256(file)
                                .ifPresent(hash -> name(namespace, file).ifPresent(name -> hashes.accept(name, hash))));
            }
        }
    }

    /** {@inheritDoc} It is in the manifest; that of a kind with partial objects is not told either. */
    @Override
    public Optional<KindContent> content(ResourceKind kind) {
        return Optional.ofNullable(held.get(kind.groupKind()))
                .filter(covered -> covered.partial().count() == 0)
                .map(covered -> new KindContent(covered.objects(), covered.sha256()));
    }

    /** The hash of a file: the id of its blob, if it has only one. */
    private static Optional<byte[]> sha256(Node file) {
        if (file.content().size() != 1) {
            return Optional.empty();
        }
        var sha256 = new byte[Id.BYTES];
        file.content().getFirst().toBytes(sha256, 0);
        return Optional.of(sha256);
    }

    /** The object in a file, if its name was not cut. */
    private static Optional<NamespacedName> name(Node namespace, Node file) {
        return FileName.original(file.name())
                .map(name -> new NamespacedName(BackupLayout.namespace(namespace.name()), name));
    }

    /** Passes the objects of a kind to a sink, and counts them. */
    private final class Taken {

        private final BackedUpKind covered;
        private final Selection selection;
        private final ObjectSink sink;
        private long objects;
        private long bytes;

        Taken(BackedUpKind covered, Selection selection, ObjectSink sink) {
            this.covered = covered;
            this.selection = selection;
            this.sink = sink;
        }

        boolean wantsMore() {
            return sink.remaining() > 0;
        }

        /** Whether the sink does not need an object, so that it is not read. */
        boolean passesOver(Node namespace, Node file) {
            if (!wantsMore() || covered.partial().count() > 0) {
                return false;
            }
            Optional<byte[]> sha256 = sha256(file);
            Optional<NamespacedName> name = name(namespace, file);
            if (sha256.isEmpty() || name.isEmpty() || sink.needs(name.get(), sha256.get())) {
                return false;
            }
            objects++;
            bytes += file.size();
            return true;
        }

        void add(Node file) {
            if (!wantsMore() || isOtherName(file, selection)) {
                return;
            }
            KubeObject object = covered.partial().mark(object(many, file));
            if (selection.matches(object)) {
                sink.accept(object);
                objects++;
                bytes += object.json().length;
            }
        }

        ReadResult reading(ResourceKind kind) {
            return new ReadResult(kind, objects, bytes, covered.revisions(), false);
        }
    }

    private List<Node> directory(BackedUpKind kind) {
        String path = BackupLayout.OBJECTS + "/" + BackupLayout.directory(kind.kind());
        return few.find(path)
                .flatMap(Node::subtree)
                .map(tree -> few.tree(tree).nodes())
                .orElseThrow(() -> new Problem(
                        ExitCode.CORRUPT,
                        BackupMessage.KIND_MISSING,
                        backup.sourceName(),
                        kind.kind().resourceName()));
    }

    /** Whether the name of a file tells that its object is not selected, so that it need not be read. */
    private static boolean isOtherName(Node file, Selection selection) {
        return FileName.original(file.name())
                .filter(name -> !selection.wantsName(name))
                .isPresent();
    }

    /** Whether a directory may hold selected objects. Encoded names are compared later, with the object itself. */
    private static boolean mayBeWanted(String directory, Selection selection) {
        return directory.equals(BackupLayout.CLUSTER)
                || directory.indexOf('%') >= 0
                || directory.indexOf('~') >= 0
                || selection.wantsNamespace(directory);
    }

    private void eachFile(Node namespace, Selection selection, Consumer<Node> consumer) {
        Id id = namespace.subtree().orElseThrow();
        List<Glob> names = selection.names();
        if (names.isEmpty() || !names.stream().allMatch(Glob::isLiteral)) {
            few.forEachNode(id, consumer);
            return;
        }
        Set<String> wanted =
                names.stream().map(name -> FileName.ofObject(name.toString())).collect(Collectors.toSet());
        if (wanted.size() == 1) {
            few.find(id, wanted.iterator().next()).ifPresent(consumer);
            return;
        }
        few.forEachNode(id, node -> {
            if (wanted.contains(node.name())) {
                consumer.accept(node);
            }
        });
    }

    @Override
    public Optional<KubeObject> get(ResourceKind kind, String namespace, String name) {
        return file(kind.groupKind(), namespace, name)
                .map(node -> object(few, node))
                .map(object -> partial(kind.groupKind()).mark(object));
    }

    @Override
    public boolean has(ResourceKind kind, String namespace, String name) {
        return file(kind.groupKind(), namespace, name).isPresent();
    }

    private PartialObjects partial(GroupKind kind) {
        BackedUpKind covered = held.get(kind.canonical());
        return covered == null ? PartialObjects.NONE : covered.partial();
    }

    /** The file of an object, if the backup has it. */
    Optional<Node> file(GroupKind kind, String namespace, String name) {
        return Optional.ofNullable(held.get(kind.canonical()))
                .flatMap(covered -> files.find(BackupLayout.path(covered.kind(), namespace, name)));
    }

    /**
     * Whether the backup would hold an object if it had existed: its kind was read completely and the selection
     * includes it. With a selection by labels or fields that is unknown.
     */
    boolean wouldHold(GroupKind kind, String namespace, String name) {
        BackedUpKind covered = held.get(kind.canonical());
        Selection selection = manifest.selection();
        if (covered == null
                || !selection.labels().isAll()
                || !selection.fields().isAll()
                || !coverage().covers(kind)) {
            return false;
        }
        ObjectNode object = Json.object()
                .put("apiVersion", covered.kind().apiVersion())
                .put("kind", covered.kind().kind());
        ObjectNode metadata = object.putObject("metadata").put("name", name);
        if (!namespace.isEmpty()) {
            metadata.put("namespace", namespace);
        }
        return selection.matches(KubeObject.of(object));
    }

    private KubeObject object(SnapshotTree tree, Node file) {
        try (InputStream content = tree.read(file)) {
            return KubeObject.of(content.readAllBytes());
        } catch (IOException e) {
            throw new Problem(
                    e,
                    ExitCode.CORRUPT,
                    BackupMessage.CANNOT_READ_FILE,
                    backup.sourceName(),
                    file.name(),
                    e.getMessage());
        }
    }

    @Override
    public List<String> versions(GroupKind kind) {
        BackedUpKind covered = held.get(kind.canonical());
        return covered == null ? List.of() : covered.versions();
    }

    /** The id of the backup's tree, which is the hash of its content. */
    @Override
    public Optional<String> digest() {
        return Optional.of(backup.tree().toString());
    }

    @Override
    public void close() {}
}
