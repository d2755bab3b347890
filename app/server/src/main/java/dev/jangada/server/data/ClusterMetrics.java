package dev.jangada.server.data;

import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.metrics.PrometheusText;
import dev.jangada.backup.record.RecorderMetrics;
import dev.jangada.backup.schedule.Headroom;
import dev.jangada.backup.schedule.HeadroomMetrics;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.status.ApiStatus;
import dev.jangada.backup.status.BackupStatus;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.DrillMetrics;
import dev.jangada.backup.status.DrillStatus;
import dev.jangada.backup.status.RecorderStatus;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.backup.status.StatusMetrics;
import dev.jangada.backup.status.VolumeMetrics;
import dev.jangada.operations.repository.contents.BackupState;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of a cluster and its backups, as the repository has them. Where scheduled runs write the same, these have the same names: an
 * alert works with both. What has never happened has the time 0, so that an alert about its age fires.
 */
public final class ClusterMetrics {

    /** Hosts are asked over SSH: not each time that Prometheus asks. */
    private static final Duration FRESH = Duration.ofMinutes(5);

    /** For what needs a list of all files in the repository. */
    private static final Duration SELDOM = Duration.ofHours(1);

    /** For the cluster, and then for the repository. Prometheus gives up after ten seconds, and gets what is known by then. */
    private static final Duration SCRAPE_TIMEOUT = Duration.ofSeconds(4);

    private final ClusterData data;
    private @Nullable Known newest;

    /** A manifest, which never changes. */
    private record Known(Id backup, BackupManifest manifest) {}

    public ClusterMetrics(ClusterData data) {
        this.data = data;
    }

    /**
     * Adds the metrics of now.
     *
     * @param certificates further certificates whose end matters
     */
    public void add(PrometheusText out, List<Headroom.Certificate> certificates) {
        if (data.hasRepository()) {
            // Both are read at the same time.
            var _ = data.backups().since(data.recently(FRESH), Duration.ZERO);
        }
        CachedValue.Known<ClusterStatus> checked = data.status().since(data.recently(FRESH), SCRAPE_TIMEOUT);
        Optional<ClusterStatus> status = checked.value();
        status.flatMap(ClusterStatus::api).filter(ApiStatus::isKnown).ifPresent(api -> {
            out.gauge("jangada_api_up", "Whether the API server answers; absent if that is unknown.");
            out.sample(api.down().isEmpty() ? 1 : 0);
        });
        status.ifPresent(known -> StatusMetrics.add(known, out));
        out.gauge("jangada_status_complete", "Whether every check of jangada status has run and ended in time.");
        out.sample(
                checked.isWhole() && status.orElseThrow().findings().stream().noneMatch(StatusFinding::isUnknown)
                        ? 1
                        : 0);
        status.flatMap(ClusterStatus::backups)
                .filter(backups -> !backups.isLate())
                .ifPresent(backups -> {
                    out.gauge(
                            "jangada_repository_up", "Whether the repository can be read; absent if that is unknown.");
                    out.sample(backups.unreadable().isEmpty() ? 1 : 0);
                });
        status.ifPresent(known -> known.backups()
                .flatMap(BackupStatus::recorder)
                .filter(recorder -> !recorder.isOff())
                .ifPresent(recorder -> recorder(out, recorder)));
        status.flatMap(ClusterStatus::backups)
                .ifPresent(backups -> backups.wal().addMetrics(out));
        status.ifPresent(known -> known.backups()
                .flatMap(BackupStatus::volumes)
                .filter(volumes -> volumes.isActive() || volumes.isDamaged())
                .ifPresent(volumes -> VolumeMetrics.add(volumes, out)));
        status.flatMap(ClusterStatus::backups)
                .map(BackupStatus::drills)
                .filter(DrillStatus::isUsed)
                .ifPresent(drills -> DrillMetrics.add(drills, out));
        if (data.hasRepository()) {
            data.backups().since(data.recently(FRESH), SCRAPE_TIMEOUT).value().ifPresent(list -> backups(out, list));
            data.repositoryBytes()
                    .since(data.recently(SELDOM), Duration.ZERO)
                    .value()
                    .ifPresent(bytes -> {
                        out.gauge("jangada_repository_size_bytes", "How much the repository takes.");
                        out.sample(bytes);
                    });
        }
        Headroom headroom = status.map(ClusterStatus::headroom).orElse(new Headroom(List.of(), List.of()));
        var all = new ArrayList<Headroom.Certificate>(headroom.certificates());
        all.addAll(certificates);
        HeadroomMetrics.add(new Headroom(all, headroom.databases()), out);
    }

    private static void recorder(PrometheusText out, RecorderStatus recorder) {
        RecorderMetrics.addStoredUpTo(recorder.storedUpTo().time(), out);
        recorder.restorableFrom().ifPresent(from -> {
            out.gauge("jangada_recorder_oldest_timestamp_seconds", "The oldest recorded moment that can be restored.");
            out.sample(from);
        });
        out.gauge("jangada_recorder_gaps", "How many periods since the oldest recorded moment cannot be restored.");
        out.sample(recorder.gaps().size());
    }

    private void backups(PrometheusText out, BackupList list) {
        out.gauge("jangada_backups", "How many backups the cluster has.");
        out.sample(list.backups().size());
        out.gauge("jangada_step_last_success_timestamp_seconds", "When a step was last begun and went well.");
        out.sample(lastComplete(list), "step", Step.CREATE.word());
        out.sample(last(list.evidence(), Evidence.Kind.VERIFY), "step", Step.VERIFY.word());
        out.gauge(
                "jangada_restore_last_success_timestamp_seconds",
                "When a restore, test restore or drill last succeeded; 0 for never.");
        for (Evidence.Kind kind : List.of(Evidence.Kind.RESTORE, Evidence.Kind.REHEARSAL, Evidence.Kind.DRILL)) {
            out.sample(last(list.evidence(), kind), "kind", kind.word());
        }
        list.newest().flatMap(backup -> manifest(backup.backup())).ifPresent(manifest -> {
            out.gauge("jangada_backup_objects", "How many objects the newest backup has.");
            out.sample(manifest.objects());
            out.gauge(
                    "jangada_backup_size_bytes",
                    "How large the newest backup is, before anything is saved by the repository.");
            out.sample(BackupSizes.bytes(manifest));
            out.gauge("jangada_backup_gaps", "How many kinds are missing in the newest backup; 0 if it is complete.");
            out.sample(manifest.gaps().size());
        });
    }

    private static Instant lastComplete(BackupList list) {
        return list.backups().stream()
                .filter(listed -> !listed.isMisdated()
                        && listed.backup().complete()
                        && listed.state() != BackupState.DAMAGED
                        && listed.backup().holds() != Backup.Holds.PART)
                .findFirst()
                .map(listed -> listed.backup().time())
                .orElse(Instant.EPOCH);
    }

    private static Instant last(List<EvidenceEntry> oldestFirst, Evidence.Kind kind) {
        return oldestFirst.reversed().stream()
                .filter(entry -> entry.kind() == kind && entry.good())
                .findFirst()
                .map(EvidenceEntry::begun)
                .orElse(Instant.EPOCH);
    }

    /** If one cannot be read, the pages show it, and verifying it fails. */
    private synchronized Optional<BackupManifest> manifest(Backup backup) {
        Known known = newest;
        if (known == null || !known.backup().equals(backup.id())) {
            try {
                known = new Known(backup.id(), data.browse().manifest(backup));
                newest = known;
            } catch (Problem unreadable) {
                return Optional.empty();
            }
        }
        return Optional.of(known.manifest());
    }
}
