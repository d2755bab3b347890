package dev.jangada.operations.status;

import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.AgeLimit;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.schedule.CopyStateFile;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.SchedulePause;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.Systemd;
import dev.jangada.backup.schedule.UnitFiles;
import dev.jangada.backup.schedule.UnitOptions.Scope;
import dev.jangada.backup.status.ReportedRun;
import dev.jangada.backup.status.Setup;
import dev.jangada.backup.status.StatusRequest.BackupsReader;
import dev.jangada.backup.status.VolumeStatus;
import dev.jangada.backup.status.WalStatus;
import dev.jangada.notify.outbox.Outbox;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ConfiguredRules;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.backup.running.PendingHooks;
import dev.jangada.operations.fleet.document.StatusDocument;
import dev.jangada.operations.notify.targets.Targets;
import dev.jangada.operations.retention.holds.Holds;
import dev.jangada.operations.setup.workstation.AwaitedCluster;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.settings.Settings;
import dev.jangada.settings.VolumeSettings;
import dev.jangada.volumes.maintenance.VolumeStatusReader;
import dev.jangada.volumes.schedule.VolumeRules;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * What the settings and the state of this machine say about the protection of a cluster. A status compares the repository with it.
 */
public final class ExpectedProtection {
    private static final Duration INTERVAL_GRACE = Duration.ofMinutes(10);

    private final Cluster cluster;
    private final String name;
    private final Clock clock;

    /** Replaced when the repository is read, which comes before all judgements. */
    private volatile Optional<SchedulePause> pause;

    /** @param name the name that the cluster's backups have */
    public ExpectedProtection(Cluster cluster, String name, Clock clock) {
        this.cluster = cluster;
        this.name = name;
        this.clock = clock;
        this.pause = SchedulePause.read(cluster.stateFolder(), name);
    }

    AgeLimit maxAge() {
        AgeLimit usual = cluster.settings().schedule()::maxAgeOf;
        return time -> pause.map(last -> last.extend(usual)).orElse(usual).of(time);
    }

    Optional<AgeLimit> verifiedMaxAge() {
        return cluster.settings().schedule().verify().every().map(maxAge()::after);
    }

    Setup setup() {
        Settings settings = cluster.settings();
        var targets = new Targets(settings.notifications(), cluster.user().environment());
        return new Setup(
                !targets.all().isEmpty(),
                targets.outbox(cluster, name, Locale.ENGLISH, clock).flatMap(Outbox::oldestUnsent),
                userWhoseTimerNeedsLogin(),
                AwaitedCluster.sourceToRecover(cluster),
                settings.volumes().enabled()
                        ? Optional.of(RunStatusFile.ofVolumes(cluster.stateFolder(), name))
                        : Optional.empty(),
                new PendingHooks(cluster, name)::pods,
                copies(),
                () -> pause);
    }

    private Setup.Copies copies() {
        Settings settings = cluster.settings();
        List<CopyStateFile> files = cluster.repository().copies().stream()
                .map(copy -> CopyStateFile.in(cluster.stateFolder(), name, copy.name()))
                .toList();
        // A backup is copied after its volumes.
        Duration volumes = settings.volumes().enabled() ? settings.volumes().timeout() : Duration.ZERO;
        return new Setup.Copies(files, maxAge().plus(volumes), this::protectedUntil);
    }

    /** Only this machine knows it, because a status does not contact the copies. */
    private Optional<Instant> protectedUntil(String copy) {
        try {
            return RunStatusFile.ofCopy(cluster.stateFolder(), name, copy)
                    .read()
                    .flatMap(run -> run.result(Step.PROTECT))
                    .map(result -> result.numbers().get("protectedUntil"))
                    .map(Instant::ofEpochSecond);
        } catch (Problem replacedByTheNextRun) {
            return Optional.empty();
        }
    }

    private Optional<String> userWhoseTimerNeedsLogin() {
        String timer =
                UnitFiles.name(cluster.member().map(FleetMember::unitName).orElse(name)) + ".timer";
        return Systemd.here(Scope.USER, cluster.user().folders())
                .filter(systemd -> Files.exists(systemd.directory().resolve(timer)) && !Systemd.lingers())
                .map(_ -> System.getProperty("user.name"));
    }

    private Optional<ReportedRun> reportedRun(Repository repository) {
        try {
            Optional<StatusDocument> document = repository
                    .status()
                    .load(StatusDocument.FILE)
                    .map(StatusDocument::parse)
                    .filter(stored -> stored.cluster().equals(name));
            pause = SchedulePause.later(pause, document.flatMap(StatusDocument::pause));
            return document.flatMap(StatusDocument::run)
                    .map(run -> new ReportedRun(
                            run.begun(), run.failure().map(failure -> failure.step() + " (" + failure.code() + ")")));
        } catch (Problem reportedByTheFleet) {
            return Optional.empty();
        }
    }

    /** The state of the volume backups alone. */
    public Optional<VolumeStatus> volumes(Repository repository) {
        Map<Id, Snapshot> snapshots = repository.snapshots().all((_, _) -> {});
        TrustedTime time = TrustedTime.at(clock.instant());
        return volumeReader()
                .of(
                        repository,
                        snapshots,
                        time,
                        new EvidenceIndex(EvidenceStore.list(snapshots, Optional.of(name)), time)
                                .last(Evidence.Kind.VOLUMES, name));
    }

    /** Whether a volume is overdue if its newest backup is from some time. Its interval decides, if it has one. */
    public BiPredicate<VolumeName, Instant> overdueVolumes(Repository repository) {
        Map<String, Duration> own = volumes(repository).stream()
                .flatMap(status -> status.intervals().stream())
                .collect(Collectors.toMap(VolumeStatus.Interval::volume, VolumeStatus.Interval::maxAge));
        AgeLimit usual = limitAfter(cluster.settings().volumes().every().every().orElse(Duration.ZERO));
        return (volume, time) ->
                time.plus(own.getOrDefault(volume.toString(), usual.of(time))).isBefore(clock.instant());
    }

    /** The age of a run counts from its start, so the limit includes the time that the next one may take. */
    private AgeLimit limitAfter(Duration every) {
        return maxAge().after(every).plus(cluster.settings().volumes().timeout());
    }

    private VolumeStatus.Reader volumeReader() {
        VolumeSettings volumes = cluster.settings().volumes();
        Optional<AgeLimit> maxAge =
                volumes.every().every().filter(_ -> volumes.enabled()).map(this::limitAfter);
        return new VolumeStatusReader(name, maxAge, this::limitOf);
    }

    private Optional<AgeLimit> limitOf(VolumeRun.Interval interval) {
        Settings settings = cluster.settings();
        VolumeRules rules = ConfiguredRules.of(settings);
        Duration every = interval.every();
        if (!settings.volumes().enabled() || !rules.permits(every)) {
            return Optional.empty();
        }
        if (!rules.isFrequent(every)) {
            return Optional.of(limitAfter(every));
        }
        // The age counts from the start of one backup to the end of the next.
        var usual = AgeLimit.fixed(every.plus(settings.timerInterval().orElse(Duration.ZERO))
                .plus(interval.took().multipliedBy(2))
                .plus(INTERVAL_GRACE));
        return Optional.of(pause.map(last -> last.extend(usual)).orElse(usual));
    }

    /** Adds to a reader what the settings expect of volumes, drills and locks. */
    BackupsReader reader(BackupsReader backups) {
        return new BackupsReader() {
            @Override
            public void read(Consumer<Repository> reader) {
                backups.read(reader);
            }

            @Override
            public VolumeStatus.Reader volumes() {
                return volumeReader();
            }

            @Override
            public Optional<ReportedRun> reportedRun(Repository repository) {
                return ExpectedProtection.this.reportedRun(repository).filter(run -> !isOfLostMachine(run.begun()));
            }

            @Override
            public boolean isOfLostMachine(Instant time) {
                return AwaitedCluster.restoredAt(cluster).filter(time::isBefore).isPresent();
            }

            @Override
            public List<Hold> holds(Repository repository, Map<Id, Snapshot> snapshots) {
                return Holds.list(repository, snapshots, name);
            }

            @Override
            public WalStatus wal(Repository repository, Map<Id, Snapshot> snapshots) {
                return WalStatusReader.read(cluster.settings().volumes(), repository, snapshots, name);
            }

            @Override
            public boolean expectsLocks() {
                return cluster.repository().locksFiles();
            }

            // One drill may be missed, or spent on an older backup that fails.
            @Override
            public Optional<AgeLimit> drillMaxAge() {
                Settings settings = cluster.settings();
                return settings.drill().interval().map(every -> maxAge().after(every.multipliedBy(2)));
            }

            @Override
            public boolean drillsWorkloads() {
                return drillMaxAge().isPresent() && cluster.settings().drill().workloads();
            }
        };
    }
}
