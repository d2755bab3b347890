package dev.jangada.operations.source;

import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.dump.DefaultNamespace;
import dev.jangada.kube.dump.DumpSource;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.storage.EtcdSource;
import dev.jangada.operations.access.ClusterAccess;
import dev.jangada.operations.access.Notices;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.problem.Problem;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreOptions;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Opens the sources that a user names. Backups that are open at the same time share one repository. */
public final class SourceOpener {

    private final ClusterAccess cluster;
    private final Notices notices;
    private final EtcdSourceOpener etcdFiles;
    private final BackupSourceOpener backups;
    private final VeleroSourceOpener velero;

    /**
     * An opener for a user.
     *
     * @param cluster the cluster that {@code live} means, and how etcd's objects are decoded
     * @param repository opens the repository when a backup is named
     * @param finder finds the backup or the moment in it
     * @param hints writes commands for messages
     */
    public SourceOpener(
            ClusterAccess cluster, Supplier<RepositoryOpener> repository, MomentFinder finder, CommandHints hints) {
        this.cluster = cluster;
        this.notices = cluster.user().notices();
        this.etcdFiles = new EtcdSourceOpener(cluster);
        this.backups = new BackupSourceOpener(cluster, () -> repository.get().open(), finder, hints);
        this.velero = new VeleroSourceOpener(cluster.user(), repository);
    }

    /**
     * Opens the repository, and keeps it open until the lease is closed. Backups that are opened meanwhile share it.
     *
     * @throws Problem if it cannot be opened
     */
    public SharedRepository.Lease repository() {
        return backups.repository();
    }

    /**
     * Opens a source.
     *
     * @throws Problem if there is no such source, or it cannot be opened
     */
    public ObjectSource open(SourceName name) {
        return open(name, true, readAlone(), Role.ANY);
    }

    /**
     * Opens a source without first comparing an etcd snapshot with the checksum in it, which takes as long as reading all of it.
     *
     * @throws Problem as {@link #open(SourceName)}
     */
    public ObjectSource openUnchecked(SourceName name) {
        return open(name, false, readAlone(), Role.ANY);
    }

    /**
     * Opens a source whose objects are compared with another source or restored into it. In manifests, kinds and namespaces are then those
     * of the other source.
     *
     * @param namespace the namespace of objects that name none; see {@link #namespaceFor}
     * @throws Problem as {@link #open(SourceName)}
     */
    public ObjectSource openFor(SourceName name, String namespace, ObjectSource other) {
        return open(name, true, new DefaultNamespace(namespace, other.kinds()::find), Role.ANY);
    }

    /** As {@link #open(SourceName)}, and messages call it the target. */
    public ObjectSource openRestoreTarget(SourceName name) {
        return open(name, true, readAlone(), Role.RESTORE_TARGET);
    }

    /** As {@link #openFor}, and messages call it the source. */
    public ObjectSource openRestoreSource(SourceName name, String namespace, ObjectSource target) {
        return open(name, true, new DefaultNamespace(namespace, target.kinds()::find), Role.RESTORE_SOURCE);
    }

    /**
     * Opens two sources to compare them.
     *
     * @throws Problem as {@link #open(SourceName)}
     */
    public SourcePair openBoth(SourceName before, SourceName after) {
        if (before instanceof SourceName.Dump && !(after instanceof SourceName.Dump)) {
            // The source that manifests are compared with says where they belong.
            SourcePair turned =
                    SourcePair.open(() -> open(after), second -> openFor(before, namespaceFor(second), second));
            return new SourcePair(/* before= */ turned.after(), /* after= */ turned.before());
        }
        return SourcePair.open(
                () -> open(before, true, manifests(cluster.literalNamespace()), Role.ANY),
                first -> openFor(after, namespaceFor(first), first));
    }

    private ObjectSource open(SourceName name, boolean checked, DefaultNamespace manifests, Role role) {
        return switch (name) {
            case SourceName.Live live -> openLive(live);
            case SourceName.Dump dump -> {
                DumpSource source = DumpSource.open(dump.path(), manifests);
                source.notes()
                        .forEach(note ->
                                notices.warn(note.message(), note.arguments().toArray()));
                ObjectSource objects = RestoreFolder.ofSaved(dump.path())
                        .<ObjectSource>map(restore -> new EncryptedSecrets(source, restore, backups::repository))
                        .orElse(source);
                yield new DumpedObjects(objects, new PartialObjectsReport(notices, true));
            }
            case SourceName.EtcdFile file -> {
                EtcdSource etcd = etcdFiles.open(file, checked, role);
                var source =
                        new EtcdFileSource(etcd, Optional.empty(), new PartialObjectsReport(notices, false), () -> {});
                yield ChosenMoment.of(file, etcd)
                        .map(moment -> moment.label(source))
                        .orElse(source);
            }
            case SourceName.StoredBackup backup -> backups.open(backup, role);
            case SourceName.Velero backup -> velero.open(backup, role);
        };
    }

    /** A dump, which says what its objects lacked when they were written. */
    private record DumpedObjects(ObjectSource source, PartialObjectsReport partialObjects)
            implements PartialObjectsSource {}

    /**
     * Opens a running cluster.
     *
     * @throws Problem if it cannot be opened
     */
    public LiveSource openLive(SourceName.Live name) {
        return cluster.open(name.toString(), name.context());
    }

    /**
     * Opens an etcd file, or the etcd snapshot of a backup, with its revisions. Its checksum is not compared.
     *
     * @throws Problem if it cannot be opened
     */
    public EtcdSource openEtcd(SourceName.Versioned name) {
        return switch (name) {
            case SourceName.EtcdFile file -> etcdFiles.open(file, false, Role.ANY);
            case SourceName.StoredBackup backup -> backups.openEtcd(backup);
        };
    }

    /**
     * Opens the backups of a cluster up to one of them.
     *
     * @throws Problem if there is no such backup, or the repository cannot be opened
     */
    public BackupHistory openBackups(SourceName.StoredBackup name) {
        return backups.history(name);
    }

    /**
     * Opens the changes of a cluster up to a moment.
     *
     * @return empty if the name means a backup as it is, or a revision in its etcd snapshot
     * @throws Problem if the moment is not covered, or the repository cannot be opened
     */
    public Optional<ChangeHistory> openChanges(SourceName.StoredBackup name) {
        return backups.changes(name);
    }

    /**
     * The namespace into which kubectl would put objects that name none: that of {@code -n}, else that of the settings or the cluster's
     * context, else {@code default}.
     *
     * @param other the cluster, or another source that stands for one
     */
    public String namespaceFor(ObjectSource other) {
        String name = other.provenance().source();
        return cluster.literalNamespace()
                .orElseGet(() -> SourceName.isLive(name)
                        ? contextNamespace(SourceName.parse(name))
                        : DefaultNamespace.DEFAULT.name());
    }

    /**
     * The namespace that the user means in a source: the one that is named, else the context's for a cluster, else {@code default}.
     *
     * @throws Problem if several are named
     */
    public String namespace(SourceName name) {
        return cluster.namespace().orElseGet(() -> contextNamespace(name));
    }

    /**
     * Narrows a selection to what the user can read in a source, with a note; see {@link NamespaceAccess}.
     *
     * @param isAcceptable whether the operation can do without what would be left out. If not, the selection stays, and the reading fails
     */
    public Selection withinPermissions(
            ObjectSource source, Selection selected, Predicate<NamespaceAccess> isAcceptable) {
        return narrow(
                selected,
                NamespaceAccess.of(source, selected, () -> namespaceFor(source)).filter(isAcceptable));
    }

    /**
     * Narrows the selection of a restore to what the user can read in its target, with a note. Manifests are restored as they are, and so are
     * the objects of namespaced kinds, so that the plan reports what is forbidden.
     */
    public RestoreOptions withinPermissions(ObjectSource source, ObjectSource target, RestoreOptions options) {
        Selection selected = options.selection();
        if (source.coverage().excerpt()
                || (selected.namespaces().isEmpty()
                        && !options.namespaceMapping().isEmpty())) {
            return options;
        }
        List<Glob> inTarget = selected.namespaces().stream()
                .map(Glob::toString)
                .map(name -> Glob.of(options.namespaceMapping().getOrDefault(name, name)))
                .toList();
        Optional<NamespaceAccess> access = NamespaceAccess.of(
                        target, selected.withNamespaces(inTarget, List.of()), () -> namespaceFor(target))
                .filter(found -> found.lacksPartOf(
                        source.coverage().selection(), source.coverage().kinds()));
        return options.with(narrow(
                selected,
                access.map(found -> found.leavingOut(kind -> !kind.namespaced()
                        || !hasAny(source, kind, found.leavingOut(_ -> false).narrow(selected))))));
    }

    private static boolean hasAny(ObjectSource source, ResourceKind kind, Selection selection) {
        return source.coverage().covers(kind.groupKind())
                && source.kinds()
                        .find(kind.groupKind())
                        .flatMap(known -> source.findAny(known, selection, _ -> true))
                        .isPresent();
    }

    private Selection narrow(Selection selected, Optional<NamespaceAccess> access) {
        access.ifPresent(found -> notices.warn(found.note()));
        return access.map(found -> found.narrow(selected)).orElse(selected);
    }

    private String contextNamespace(SourceName name) {
        return name instanceof SourceName.Live live
                ? cluster.overrides()
                        .contextNamespace()
                        .orElseGet(() -> cluster.kubeAccess(live.toString(), live.context())
                                .namespace())
                : DefaultNamespace.DEFAULT.name();
    }

    /** A source that is only looked into: {@code -n} selects among its objects, and does not place them. */
    private DefaultNamespace readAlone() {
        return manifests(cluster.settingsNamespace());
    }

    private static DefaultNamespace manifests(Optional<String> namespace) {
        return new DefaultNamespace(
                namespace.orElse(DefaultNamespace.DEFAULT.name()), DefaultNamespace.DEFAULT.kinds());
    }
}
