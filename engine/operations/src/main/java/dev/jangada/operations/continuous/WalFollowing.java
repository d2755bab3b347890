package dev.jangada.operations.continuous;

import dev.jangada.backup.create.CreateProgress;
import dev.jangada.backup.record.RecorderListener;
import dev.jangada.backup.record.RecorderState;
import dev.jangada.concurrent.Background;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.operations.backup.selection.VolumeSelection;
import dev.jangada.operations.notify.Notifier;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.PrintedTime;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.follow.FollowMessage;
import dev.jangada.volumes.follow.ServerFiles;
import dev.jangada.volumes.follow.WalRecorder;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Follows the log of PostgreSQL servers beside the recorder of etcd. A bug in it ends that too. */
final class WalFollowing implements RecorderListener, AutoCloseable {

    private final Cluster cluster;
    private final Repository repository;
    private final RecorderListener log;
    private final Background<?> thread;
    private volatile boolean isRecording;
    private @Nullable LiveSource live;

    WalFollowing(
            Cluster cluster, String name, Repository repository, Notifier notifier, RecorderListener log, Clock clock) {
        this.cluster = cluster;
        this.repository = repository;
        this.log = log;
        var recorder =
                new WalRecorder(repository, name, cluster.tool(), clock, new Servers(), new WalRecorder.Listener() {
                    @Override
                    public void following(VolumeName volume) {
                        log.note(LocalizedMessage.of(FollowMessage.FOLLOWING, volume.toString()));
                    }

                    @Override
                    public void gap(VolumeName volume, Instant from) {
                        log.warn(new Problem(ExitCode.DONE, FollowMessage.GAP, volume.toString(), from));
                        notifier.gap(
                                volume.toString(),
                                from,
                                LocalizedMessage.of(FollowMessage.GAP, volume.toString(), PrintedTime.of(from)));
                    }

                    @Override
                    public void reported() {
                        // Until then, a status would find the recorder itself behind.
                        if (isRecording) {
                            notifier.checkBackups(repository);
                        }
                    }

                    @Override
                    public void warn(Problem warning) {
                        log.warn(warning);
                    }
                });
        this.thread = Background.start(() -> {
            recorder.run();
            return true;
        });
    }

    @Override
    public void tick(RecorderState state) {
        isRecording = state.isUpToDate();
        if (thread.isDone()) {
            var _ = thread.await();
        }
    }

    private synchronized LiveSource api() {
        if (live == null) {
            live = cluster.sources().openLive(new SourceName.Live(Optional.empty()));
        }
        return live;
    }

    private synchronized void disconnect() {
        Optional.ofNullable(live).ifPresent(LiveSource::close);
        live = null;
    }

    private final class Servers implements WalRecorder.Servers {

        @Override
        public Collection<VolumeName> selected() {
            try {
                return new VolumeSelection(cluster)
                        .wanted(api()).stream()
                                .flatMap(name -> VolumeName.parse(name).stream())
                                .collect(Collectors.toSet());
            } catch (Problem problem) {
                // The kubeconfig may have been renewed.
                disconnect();
                throw problem;
            }
        }

        @Override
        public Optional<ServerFiles> open(VolumeName volume, String dataDirectory) {
            return ServerFiles.inPod(api(), volume, dataDirectory);
        }

        @Override
        public void backUp(String namespace) {
            try (CreateBackup backup = CreateBackup.plan(
                    cluster.withNamespaces(List.of(namespace)),
                    CreateBackup.Request.OF_APPLICATION.withVolumes(CreateBackup.Volumes.INCLUDED),
                    Optional.of(() -> repository))) {
                CreateBackup.Result result = backup.run(() -> CreateProgress.NONE);
                VolumeRun run = result.volumes().orElseThrow();
                run.failure()
                        .or(() -> run.gaps().stream().findFirst().map(VolumeRun.Missing::reason))
                        .ifPresent(why -> {
                            throw new Problem(null, ExitCode.FAILED, why.localized());
                        });
                log.note(LocalizedMessage.of(
                        FollowMessage.BACKED_UP,
                        namespace,
                        result.created().backup().id().brief()));
            }
        }
    }

    @Override
    public void close() {
        try {
            thread.close();
        } finally {
            disconnect();
        }
    }
}
