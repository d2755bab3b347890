package dev.jangada.operations.restore.images;

import dev.jangada.backup.export.NewFile;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.filetree.BandwidthLimit;
import dev.jangada.filetree.Transfer;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.restore.TargetNodes;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.images.ImageFilter;
import dev.jangada.volumes.images.ImageImport;
import dev.jangada.volumes.images.ImageList;
import dev.jangada.volumes.images.StoredImages;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.store.VolumeName;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** The images of one backup or moment. The repository must stay open. */
public final class BackupImages {

    private final Cluster cluster;
    private final StoredImages stored;

    private BackupImages(Cluster cluster, StoredImages stored) {
        this.cluster = cluster;
        this.stored = stored;
    }

    /** @throws Problem if the source has no images, or they cannot be read */
    public static BackupImages open(Cluster cluster, Repository repository, SourceName source) {
        SourceVolumes volumes = SourceVolumes.find(cluster.moments(), repository, source);
        StoredImages stored = volumes.images(cluster.notices()::warn)
                .orElseThrow(() -> volumes.catalog()
                        .previous(VolumeName.IMAGES)
                        .map(other -> new Problem(
                                ExitCode.USAGE,
                                ImagesMessage.IMAGES_ELSEWHERE,
                                source.toString(),
                                volumes.sourceOf(other).toString()))
                        .orElseGet(() -> new Problem(
                                ExitCode.USAGE,
                                ImagesMessage.NO_IMAGES,
                                source.toString(),
                                cluster.hints().command("jangada", "backup", "create", "--volumes"))));
        if (OpenDamage.read(repository)
                .has(LossKind.VOLUME_BACKUP, stored.backup().id())) {
            cluster.notices()
                    .warn(
                            ImagesMessage.IMAGES_DAMAGED,
                            cluster.hints().command("jangada", "repository", "check", "--read-data"));
        }
        return new BackupImages(cluster, stored);
    }

    /** When they were read. */
    public Instant time() {
        return stored.backup().time();
    }

    /**
     * The images that match some patterns; all without any.
     *
     * @throws Problem if a pattern matches none
     */
    public ImageList list(List<String> patterns) {
        for (String pattern : patterns) {
            if (stored.list().only(ImageFilter.of(List.of(pattern), List.of())).wanted() == 0) {
                throw new Problem(
                        ExitCode.USAGE,
                        ImagesMessage.NO_SUCH_IMAGE,
                        pattern,
                        cluster.hints().command("jangada", "images", "list"));
            }
        }
        return stored.list().only(ImageFilter.of(patterns, List.of()));
    }

    /** The size of some images. A layer that several have counts once. */
    public long bytes(ImageList some) {
        return stored.bytes(some.images());
    }

    /**
     * Writes an OCI archive.
     *
     * @throws Problem if the file exists or cannot be written, or the repository cannot be read
     */
    public void export(ImageList some, Path file, Transfer.Progress progress) {
        long total = bytes(some);
        var done = new AtomicLong();
        NewFile.write(
                file,
                out -> stored.archive(
                        some.images(), _ -> true, out, bytes -> progress.report(done.addAndGet(bytes), total)));
    }

    /**
     * Finds the containers that wait for an image.
     *
     * @param namespaces globs; none for all
     * @throws Problem if the cluster cannot be read
     */
    public WaitingPods waitingIn(Cluster target, List<String> namespaces) {
        try (LiveSource live = target.sources().openLive(SourceName.Live.CURRENT)) {
            return WaitingPods.find(new VolumeApi(live), namespaces, stored.list());
        }
    }

    /**
     * Imports the images that can start some Pods.
     *
     * @throws Problem if the nodes cannot be listed
     */
    public ImageImport importFor(WaitingPods waiting, Cluster target, ImageImport.Listener listener) {
        try (LiveSource live = target.sources().openLive(SourceName.Live.CURRENT);
                var nodes = new TargetNodes(target, live, Optional.empty())) {
            return ImageImport.run(
                    stored,
                    waiting.imports(),
                    nodes.hosts(),
                    Transfer.DEFAULT.withBandwidth(BandwidthLimit.of(
                            target.settings().volumes().bandwidth().orElse(0))),
                    listener);
        }
    }
}
