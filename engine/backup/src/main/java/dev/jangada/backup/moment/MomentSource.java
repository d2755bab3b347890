package dev.jangada.backup.moment;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeFilter;
import dev.jangada.backup.changes.ChangeStream;
import dev.jangada.backup.format.BackedUpKind;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.read.BackupSource;
import dev.jangada.backup.read.EtcdReadOptions;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.kube.model.Coverage;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KindCatalog;
import dev.jangada.kube.model.KindContent;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ObjectSink;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Provenance;
import dev.jangada.kube.model.ReadResult;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.order.KindOrder;
import dev.jangada.kube.storage.ChangedObjects;
import dev.jangada.kube.storage.KeyLayout;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the objects of a moment: those of its backup, with the last change of each key over them. The etcd snapshot is not downloaded.
 * Opening reads the changes of objects since the backup; those of Events and Leases, which are most, are read when these kinds are.
 */
public final class MomentSource implements ObjectSource {

    private static final GroupKind EVENT = new GroupKind("", "Event");
    private static final GroupKind LEASE = new GroupKind("coordination.k8s.io", "Lease");
    private static final GroupKind API_SERVICE = new GroupKind("apiregistration.k8s.io", "APIService");

    /** How far the clocks that date a backup and a change may differ. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

    private final Moment moment;
    private final BackupSource backup;
    private final Decoding decoding;
    private final KeyLayout layout;
    private final Consumer<Problem> warn;
    private final Map<GroupKind, BackedUpKind> backedUp = new HashMap<>();
    private final ChangedObjects objects;
    private final String digest;
    private final KindCatalog catalog;
    private final Map<GroupKind, Optional<KindContent>> contents = new ConcurrentHashMap<>();
    private final Set<String> checkedGroups = ConcurrentHashMap.newKeySet();
    private @Nullable ChangedObjects eventsAndLeases;

    /**
     * Opens a moment. The caller closes the moment and the repository.
     *
     * @param warn receives a warning when objects are read whose changes are not recorded; from any thread
     * @throws Problem if the changes cannot be read
     */
    public MomentSource(Backups backups, Moment moment, EtcdReadOptions options, Consumer<Problem> warn) {
        this.moment = moment;
        this.backup = backups.open(moment.base().backup());
        this.decoding = new Decoding(backups, moment, options);
        this.layout = moment.hasChanges() ? decoding.layout(moment.base().revision()) : KeyLayout.usual();
        this.warn = warn;
        backup.manifest().kinds().forEach(kind -> backedUp.put(kind.kind().groupKind(), kind));
        MessageDigest sum = Id.sha256();
        sum.update((backup.backup().tree() + "@" + moment.revision()).getBytes(StandardCharsets.UTF_8));
        this.objects = load(ChangeFilter.of(ChangeStream.OBJECTS), change -> {
            // Two histories can have the same backup and revision.
            sum.update(change.recordKey());
            sum.update(change.keyBytes());
            return true;
        });
        this.digest = moment.hasChanges()
                ? HexFormat.of().formatHex(sum.digest())
                : backup.digest().orElseThrow();
        this.catalog = catalog();
    }

    private ChangedObjects load(ChangeFilter filter, Predicate<Change> wanted) {
        BackupManifest manifest = backup.manifest();
        try (var values = new NewestValues(
                decoding.options().workFolder(),
                NewestValues.MAX_BYTES_IN_MEMORY,
                manifest.startedAt().plus(manifest.duration()).plus(MAX_CLOCK_SKEW))) {
            moment.changes(filter).forEachRemaining(change -> {
                if (wanted.test(change)) {
                    values.add(change);
                }
            });
            return new ChangedObjects(
                    moment.sourceName(),
                    values.finish(),
                    layout,
                    values.hasEncrypted() ? decoding.keysSince(backup.backup()) : EncryptionConfiguration.NONE,
                    backup.kinds());
        }
    }

    /** A kind whose definition was deleted stays, without objects. */
    private KindCatalog catalog() {
        var kinds = new TreeMap<GroupKind, ResourceKind>(KindOrder.comparator());
        backup.kinds().all().forEach(kind -> kinds.put(kind.groupKind(), kind));
        for (ResourceKind kind : objects.kinds()) {
            if (backup.manifest().selection().wants(kind)) {
                List<String> versions = storedVersions(kind.groupKind());
                kinds.put(kind.groupKind(), versions.isEmpty() ? kind : kind.atVersion(versions.getFirst()));
            }
        }
        return new KindCatalog(moment.sourceName(), List.copyOf(kinds.values()));
    }

    private ChangedObjects changesOf(GroupKind kind) {
        return kind.equals(EVENT) || kind.equals(LEASE) ? eventsAndLeases() : objects;
    }

    private synchronized ChangedObjects eventsAndLeases() {
        if (eventsAndLeases == null) {
            eventsAndLeases = load(ChangeFilter.ALL, change -> {
                String key = change.keyText();
                return key.contains("/events/") || key.contains("/leases/");
            });
        }
        return eventsAndLeases;
    }

    private MomentKind objectsOf(ResourceKind kind) {
        ChangedObjects changes = changesOf(kind.groupKind());
        if (moment.hasChanges() && changes.names(kind.groupKind()).isEmpty()) {
            Optional.ofNullable(backedUp.get(kind.groupKind())).ifPresent(this::warnIfStoredElsewhere);
        }
        return new MomentKind(kind, moment, backup, changes);
    }

    /**
     * Some objects may have been passed on when damage is found, so the reading is not repeated with another backup. The error names one
     * for which a trial succeeds.
     */
    private <T> T reading(ResourceKind kind, Function<MomentKind, T> reader, Function<MomentKind, T> trial) {
        try {
            return reader.apply(objectsOf(kind));
        } catch (Problem damage) {
            throw IntactBase.instead(decoding.backups(), moment, damage, Backup::hasAllObjects, other -> {
                        var _ = trial.apply(new MomentSource(decoding.backups(), other, decoding.options(), _ -> {})
                                .objectsOf(kind));
                        return new Problem(
                                damage,
                                ExitCode.CORRUPT,
                                MomentMessage.USE_OTHER_BASE,
                                backup.backup().sourceName(),
                                other.sourceName(),
                                damage);
                    })
                    .orElse(damage);
        }
    }

    private void warnIfStoredElsewhere(BackedUpKind stored) {
        ResourceKind kind = stored.kind();
        boolean isEvent = kind.groupKind().equals(EVENT);
        if (stored.origins().contains(BackedUpKind.Origin.ETCD)
                || !checkedGroups.add(isEvent ? kind.plural() : kind.group())) {
            return;
        }
        String name = backup.backup().sourceName();
        if (isEvent && stored.objects() > 0) {
            warn.accept(new Problem(
                    ExitCode.DONE,
                    MomentMessage.SEPARATE_EVENTS,
                    name,
                    backup.manifest().asOf()));
        } else if (isAggregated(kind)) {
            warn.accept(new Problem(
                    ExitCode.DONE,
                    MomentMessage.AGGREGATED_API,
                    kind.group(),
                    name,
                    backup.manifest().asOf()));
        }
    }

    private boolean isAggregated(ResourceKind kind) {
        return backup.kinds()
                .find(API_SERVICE)
                .flatMap(services -> backup.get(services, "", kind.version() + "." + kind.group()))
                .filter(service -> service.tree().path("spec").hasNonNull("service"))
                .isPresent();
    }

    /** The manifest of the backup. */
    public BackupManifest manifest() {
        return backup.manifest();
    }

    /** {@inheritDoc} Its source is the name that always means this moment. */
    @Override
    public Provenance provenance() {
        Provenance base = backup.provenance();
        return new Provenance(
                moment.sourceName(),
                base.context(),
                base.server(),
                base.clusterUid(),
                base.kubernetesVersion(),
                moment.time());
    }

    /** That of the backup, with the kinds that came later. */
    @Override
    public Coverage coverage() {
        Coverage base = backup.coverage();
        var kinds = new HashSet<>(base.kinds());
        catalog.all().stream()
                .map(ResourceKind::groupKind)
                .filter(kind -> !backedUp.containsKey(kind))
                .forEach(kinds::add);
        return new Coverage(
                kinds,
                base.selection(),
                base.sanitized(),
                Stream.concat(base.gaps().stream(), objects.gaps().stream()).toList());
    }

    @Override
    public KindCatalog kinds() {
        return catalog;
    }

    @Override
    public ReadResult read(ResourceKind kind, Selection selection, ObjectSink sink) {
        return reading(kind, objects -> objects.read(selection, sink), objects -> objects.read(selection, _ -> {}));
    }

    /** {@inheritDoc} It costs what it does in the backup, and the changed objects on the way. */
    @Override
    public ReadResult readInOrder(ResourceKind kind, Selection selection, NamespacedName after, ObjectSink sink) {
        return reading(
                kind,
                objects -> objects.readInOrder(selection, after, sink),
                objects -> objects.read(selection, _ -> {}));
    }

    @Override
    public Optional<KubeObject> get(ResourceKind kind, String namespace, String name) {
        Function<MomentKind, Optional<KubeObject>> get = objects -> objects.get(new NamespacedName(namespace, name));
        return reading(kind, get, get);
    }

    @Override
    public boolean has(ResourceKind kind, String namespace, String name) {
        return objectsOf(kind).has(new NamespacedName(namespace, name));
    }

    @Override
    public void hashes(ResourceKind kind, BiConsumer<NamespacedName, byte[]> hashes) {
        objectsOf(kind).hashes(hashes);
    }

    @Override
    public Optional<KindContent> content(ResourceKind kind) {
        MomentKind ofKind = objectsOf(kind);
        return contents.computeIfAbsent(kind.groupKind(), _ -> ofKind.content());
    }

    @Override
    public List<String> versions(GroupKind kind) {
        List<String> versions = storedVersions(kind.canonical());
        return versions.isEmpty()
                ? catalog.find(kind).map(found -> List.of(found.version())).orElse(List.of())
                : versions;
    }

    /** The versions that objects have; empty if there are none to tell. */
    private List<String> storedVersions(GroupKind kind) {
        boolean isInBackup = Optional.ofNullable(backedUp.get(kind))
                .filter(stored -> stored.objects() > 0)
                .isPresent();
        return objects.versionOfAll(kind)
                .map(List::of)
                .orElseGet(() -> Stream.concat(
                                isInBackup ? backup.versions(kind).stream() : Stream.<String>empty(),
                                objects.writtenVersion(kind).stream())
                        .distinct()
                        .toList());
    }

    /** A hash of the backup and of the changes; that of the backup alone if nothing has changed since. */
    @Override
    public Optional<String> digest() {
        return Optional.of(digest);
    }

    @Override
    public void close() {}
}
