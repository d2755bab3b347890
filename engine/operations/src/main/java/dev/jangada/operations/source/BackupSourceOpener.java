package dev.jangada.operations.source;

import dev.jangada.backup.Backups;
import dev.jangada.backup.NewestBackups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.moment.IntactBase;
import dev.jangada.backup.moment.Moment;
import dev.jangada.backup.moment.MomentSource;
import dev.jangada.backup.read.BackupSource;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KindContent;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.storage.EtcdSource;
import dev.jangada.operations.access.BackupFinder;
import dev.jangada.operations.access.ClusterAccess;
import dev.jangada.operations.access.Notices;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.store.Origin;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/** Opens backups as sources; those that are open at the same time share one repository. */
final class BackupSourceOpener {

    private final ClusterAccess cluster;
    private final BackupFinder finder;
    private final MomentFinder moments;
    private final CommandHints hints;
    private final Notices notices;
    private final SharedRepository shared;

    BackupSourceOpener(
            ClusterAccess cluster, Supplier<Repository> repository, MomentFinder moments, CommandHints hints) {
        this.cluster = cluster;
        this.finder = moments.finder();
        this.moments = moments;
        this.hints = hints;
        this.notices = cluster.user().notices();
        this.shared = new SharedRepository(repository);
    }

    SharedRepository.Lease repository() {
        return shared.lease();
    }

    ObjectSource open(SourceName.StoredBackup name, Role role) {
        return leased((repository, backups) -> atMoment(
                        backups,
                        withAllObjects(backups, name),
                        role,
                        moment -> orNewer(repository, backups, moment, name))
                .orElseGet(() -> stored(repository, backups, find(backups, name), name)));
    }

    /** The newest etcd snapshot can belong to a backup of some namespaces, which says nothing about the objects of the others. */
    private SourceName.StoredBackup withAllObjects(Backups backups, SourceName.StoredBackup name) {
        if (name.at().isEmpty() || !name.isNewest()) {
            return name;
        }
        NewestBackups newest = finder.clusterIn(backups)
                .map(whose -> NewestBackups.read(backups, whose))
                .orElse(NewestBackups.NONE);
        List<Backup> bases =
                newest.intact().reversed().stream().filter(Backup::withEtcd).toList();
        List<String> namespaces = cluster.overrides().namespaces();
        if (bases.isEmpty()
                || bases.getFirst().hasAllObjects()
                || (!namespaces.isEmpty()
                        && newest.having(backups, namespaces).equals(Optional.of(bases.getFirst())))) {
            return name;
        }
        return bases.stream()
                .filter(Backup::hasAllObjects)
                .findFirst()
                .map(full -> new SourceName.StoredBackup(full.id().brief(), name.at()))
                .orElse(name);
    }

    /** A backup of some namespaces can be newer than the last recorded moment. */
    private ObjectSource orNewer(
            SharedRepository.Lease repository, Backups backups, Moment moment, SourceName.StoredBackup name) {
        Optional<Backup> newer = name.isNewest()
                ? ofNamespaces(
                        backups,
                        moment.base().backup(),
                        (backup, _) -> backup.time().isAfter(moment.time()))
                : Optional.empty();
        if (newer.isEmpty()) {
            return objects(repository, backups, moment, name);
        }
        ObjectSource source = stored(repository, backups, newer.get(), SourceName.StoredBackup.LATEST);
        moment.close();
        return source;
    }

    private ObjectSource stored(
            SharedRepository.Lease repository, Backups backups, Backup backup, SourceName.StoredBackup name) {
        var origin = new ClusterStateSource.Origin(repository.repository(), backup, name);
        OptionalLong revision = name.revision();
        if (revision.isPresent()) {
            return new EtcdFileSource(
                    backups.openEtcd(backup, revision, cluster.etcdReadOptions()),
                    Optional.of(origin),
                    new PartialObjectsReport(notices, false),
                    repository::close);
        }
        BackupSource source = backups.open(backup);
        // If "latest" is a limited backup, the finder has just said so.
        if (backup.holds() != Backup.Holds.PART || !name.id().equals(Backups.LATEST)) {
            warnIfLimited(backup, source.manifest());
        }
        return new BackupObjects(
                source, Optional.of(origin), new PartialObjectsReport(notices, true), repository::close);
    }

    private ObjectSource objects(
            SharedRepository.Lease repository, Backups backups, Moment moment, SourceName.StoredBackup name) {
        Backup backup = moment.base().backup();
        warnIfPartial(backup);
        MomentSource source = IntactBase.read(
                backups,
                moment,
                Backup::hasAllObjects,
                intact -> new MomentSource(backups, intact, cluster.etcdReadOptions(), notices::warn),
                notices::warn);
        warnIfLimited(backup, source.manifest());
        return ChosenMoment.of(moment)
                .label(new BackupObjects(
                        source,
                        Optional.of(new ClusterStateSource.Origin(repository.repository(), backup, name)),
                        new PartialObjectsReport(notices, true),
                        () -> {
                            moment.close();
                            repository.close();
                        }));
    }

    /** Of a backup of a selection, a missing object does not mean that there was none. */
    private void warnIfLimited(Backup backup, BackupManifest manifest) {
        if (manifest.isSelection()) {
            notices.warn(SourceWarning.HOLDS_SELECTION, backup.sourceName(), hints.options(manifest.selection()));
        }
    }

    /** Copies the etcd snapshot out of the repository, which is not needed afterwards. */
    EtcdSource openEtcd(SourceName.StoredBackup name) {
        OptionalLong revision = name.revision();
        try (SharedRepository.Lease repository = shared.lease()) {
            var backups = new Backups(repository.repository());
            return backups.openEtcd(finder.findToRead(backups, name.id()), revision, cluster.etcdReadOptions());
        }
    }

    BackupHistory history(SourceName.StoredBackup name) {
        return leased((repository, backups) -> upTo(repository, backups, find(backups, name)));
    }

    private static BackupHistory upTo(SharedRepository.Lease repository, Backups backups, Backup last) {
        List<Backup> all = backups.list(Optional.of(last.cluster())).stream()
                .filter(backup -> !backup.time().isAfter(last.time()))
                .toList();
        return new BackupHistory(repository, backups, all);
    }

    Optional<ChangeHistory> changes(SourceName.StoredBackup name) {
        return leased((repository, backups) -> {
            Optional<ChangeHistory> history = atMoment(
                    backups,
                    withAllObjects(backups, name),
                    Role.ANY,
                    moment -> new ChangeHistory(
                            backups,
                            upTo(repository, backups, moment.base().backup()),
                            moment,
                            cluster.etcdReadOptions(),
                            notices));
            if (history.isEmpty()) {
                repository.close();
            }
            return history;
        });
    }

    private Backup find(Backups backups, SourceName.StoredBackup name) {
        Backup backup = finder.findToRead(backups, name.id());
        warnIfPartial(backup);
        return name.equals(SourceName.StoredBackup.LATEST) ? ofSelectedNamespaces(backups, backup) : backup;
    }

    /** The newest objects of some namespaces can be in a backup of only those. */
    private Backup ofSelectedNamespaces(Backups backups, Backup latest) {
        if (cluster.overrides().namespaces().isEmpty()) {
            NewestData.after(backups, latest).reversed().stream()
                    .filter(backup ->
                            backup.complete() && backup.holds() == Backup.Holds.PART && !backup.isOfApplication())
                    .findFirst()
                    .ifPresent(part -> notices.warn(
                            SourceWarning.NEWER_BACKUP_OF_NAMESPACES, latest.sourceName(), part.sourceName()));
        }
        // If a drill speaks against the latest backup, the user decides whether to go back.
        return ofNamespaces(
                        backups,
                        latest,
                        (backup, newest) -> backup.time().isAfter(latest.time())
                                || (!backup.equals(latest) && newest.latest().equals(Optional.of(latest))))
                .orElse(latest);
    }

    /** The newest backup of the namespaces that the user has selected, if it is better than another one of their cluster. Announces it. */
    private Optional<Backup> ofNamespaces(Backups backups, Backup other, BiPredicate<Backup, NewestBackups> isBetter) {
        List<String> namespaces = cluster.overrides().namespaces();
        if (namespaces.isEmpty()) {
            return Optional.empty();
        }
        NewestBackups newest = NewestBackups.read(backups, other.cluster());
        Optional<Backup> found = NewestBackups.ifReadable(() -> newest.having(backups, namespaces))
                .flatMap(backup -> backup)
                .filter(backup -> isBetter.test(backup, newest));
        found.ifPresent(backup -> notices.announce(new Problem(
                ExitCode.DONE,
                SourceMessage.LATEST_OF_NAMESPACES,
                String.join(", ", namespaces),
                backup.sourceName(),
                backup.time())));
        return found;
    }

    private void warnIfPartial(Backup backup) {
        if (!backup.complete()) {
            notices.warn(
                    SourceWarning.BACKUP_INCOMPLETE,
                    backup.sourceName(),
                    hints.command("jangada", "backup", "show", backup.id().brief()));
        }
    }

    /** Makes something that closes a lease of the repository when it is closed itself. */
    private <T> T leased(BiFunction<SharedRepository.Lease, Backups, T> opener) {
        SharedRepository.Lease repository = shared.lease();
        return handOver(() -> opener.apply(repository, new Backups(repository.repository())), repository::close);
    }

    /** Makes something that closes a moment when it is closed itself; empty if the name selects none. */
    private <T> Optional<T> atMoment(
            Backups backups, SourceName.StoredBackup name, Role role, Function<Moment, T> opener) {
        return moments.find(backups, name, role).map(moment -> handOver(() -> opener.apply(moment), moment::close));
    }

    private static <T> T handOver(Supplier<T> owner, Runnable onFailure) {
        boolean opened = false;
        try {
            T result = owner.get();
            opened = true;
            return result;
        } finally {
            if (!opened) {
                onFailure.run();
            }
        }
    }

    /** The objects of a backup, or of a moment after it. */
    private record BackupObjects(
            ObjectSource source, Optional<Origin> origin, PartialObjectsReport partialObjects, Runnable onClose)
            implements ClusterStateSource, PartialObjectsSource {

        @Override
        public boolean hasObjects(GroupKind kind) {
            // A kind without a content hash has objects that are partial or cannot be read.
            return source.kinds()
                    .find(kind)
                    .filter(known ->
                            source.content(known).map(KindContent::objects).orElse(1L) > 0)
                    .isPresent();
        }

        @Override
        public void close() {
            PartialObjectsSource.super.close();
            onClose.run();
        }
    }
}
