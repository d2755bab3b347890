package dev.jangada.operations.restore;

import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.dump.convert.VersionConverter;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.source.ClusterStateSource;
import dev.jangada.operations.source.KnownFailures;
import dev.jangada.operations.source.MonitoredSource;
import dev.jangada.operations.source.PartialObjectsSource;
import dev.jangada.operations.source.ReadProgress;
import dev.jangada.operations.source.RenamedSource;
import dev.jangada.operations.source.RequiredNamespaces;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceOpener;
import dev.jangada.problem.Problem;
import dev.jangada.restore.NodeDirectories;
import dev.jangada.restore.Plan;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.Restores;
import dev.jangada.restore.plan.Planner;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A restore that is about to be planned: its source and its target are open. Whoever plans it gets both; else they are closed with it. */
public final class RestoreDraft implements AutoCloseable {

    private final Restores restores;
    private final OpenSources opened;
    private final SourceName from;
    private final ObjectSource source;
    private final ObjectSource target;
    private final String namespace;
    private Optional<Cluster> withVolumeData = Optional.empty();

    private RestoreDraft(
            Restores restores,
            OpenSources opened,
            SourceName from,
            ObjectSource source,
            ObjectSource target,
            String namespace) {
        this.restores = restores;
        this.opened = opened;
        this.from = from;
        this.source = source;
        this.target = target;
        this.namespace = namespace;
    }

    /**
     * Opens both sides.
     *
     * @param from the source as the user wrote it
     * @param to the target as the user wrote it
     * @throws Problem if one of them cannot be opened
     */
    public static RestoreDraft open(SourceOpener sources, Restores restores, SourceName from, SourceName to) {
        try (var opened = new OpenSources()) {
            ObjectSource target = opened.add(sources.openRestoreTarget(to.absolute()));
            String namespace = sources.namespaceFor(target);
            ObjectSource source = opened.add(
                    RenamedSource.withContext(sources.openRestoreSource(from.absolute(), namespace, target)));
            var both = new OpenSources();
            both.add(target);
            both.add(source);
            return opened.handOver(new RestoreDraft(restores, both, from, source, target, namespace));
        }
    }

    /** Where the objects come from. */
    public ObjectSource source() {
        return source;
    }

    /** Where they go. */
    public ObjectSource target() {
        return target;
    }

    /** The namespace of objects that name none. */
    public String namespace() {
        return namespace;
    }

    /**
     * Includes the data of volumes, if the source has any.
     *
     * @param cluster has the hosts and settings of the target
     */
    public void includeVolumeData(Cluster cluster) {
        withVolumeData = Optional.of(cluster);
    }

    /**
     * Plans the restore. Nothing is changed.
     *
     * @param folder where the restore keeps its files; it is deleted if there is no plan
     * @param allowPartial whether objects are restored that the source has only in part
     * @throws Problem if the options contradict the source, or the plan cannot be written
     */
    public PlannedRestore plan(
            RestoreFolder folder, RestoreOptions chosen, ReadProgress progress, boolean allowPartial) {
        RestoreOptions options = chosen.withMappedServices();
        boolean isPlanned = false;
        try (TargetDirectories directories = directories(options).orElse(null)) {
            RequiredNamespaces.check(options, source, target);
            List<Reason> notes = source
                    .as(ClusterStateSource.class)
                    .flatMap(ClusterStateSource::origin)
                    .flatMap(origin -> new KnownFailures(origin.repository(), origin.backup())
                            .check(from, options.selection()::wantsNamespace, options.has(RestoreFlag.FORCE)))
                    .map(warning -> Reason.of(RestoreMessage.BECAUSE, warning.localized()))
                    .stream()
                    .toList();
            Transform transform = RestoreTransform.of(options, source);
            var planner = new Planner(
                    new MonitoredSource(source, progress),
                    target,
                    options,
                    new VersionConverter(),
                    transform,
                    restores.key(),
                    withVolumeData.flatMap(cluster -> SourceData.of(cluster, source, target, options)),
                    Objects.requireNonNullElse(directories, NodeDirectories.UNKNOWN));
            Plan plan = planner.plan(folder, notes);
            // Only when all objects have been read is known which are partial.
            source.as(PartialObjectsSource.class)
                    .ifPresent(watched -> watched.partialObjects().requireNone(allowPartial));
            isPlanned = true;
            return opened.handOver(new PlannedRestore(
                    restores, folder, plan, source, target, planner.gaps(), transform.unused(source.kinds())));
        } finally {
            if (!isPlanned) {
                discard(folder);
            }
        }
    }

    private Optional<TargetDirectories> directories(RestoreOptions options) {
        return withVolumeData.flatMap(
                cluster -> target.as(LiveSource.class).map(live -> new TargetDirectories(cluster, live, options)));
    }

    /** Deletes the folder of a restore that has no plan; what is left is only that. */
    static void discard(RestoreFolder folder) {
        try {
            Files.deleteIfExists(folder.plan());
            Files.deleteIfExists(folder.objectsToStart());
            Files.deleteIfExists(folder.fingerprintKey());
            Files.deleteIfExists(folder.path());
        } catch (IOException left) {
            System.getLogger(RestoreDraft.class.getName()).log(System.Logger.Level.DEBUG, folder.id(), left);
        }
    }

    @Override
    public void close() {
        opened.close();
    }
}
