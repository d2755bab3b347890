package dev.jangada.backup.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.BackedUpHost;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.EtcdSnapshotInfo;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.Protection;
import dev.jangada.backup.protection.Protection.Count;
import dev.jangada.backup.protection.Protection.Row;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.facts.RancherInstallation;
import dev.jangada.hosts.facts.RancherInstallation.Store;
import dev.jangada.kube.model.Platform;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.SelectionJson;
import dev.jangada.problem.Severity;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fills the table of protection. The repository says whether a layer is on, and only the findings whether it is failing. */
record ProtectionEvaluator(
        StatusRequest order, ClusterStatus status, StatusProbes.RunProbe runs, CopyEvaluator copies) {

    Protection table() {
        return new Protection(
                Stream.of(Layer.values())
                        .filter(this::applies)
                        .map(this::facts)
                        .map(this::judged)
                        .map(this::limited)
                        .toList(),
                copies.rows());
    }

    private boolean applies(Layer layer) {
        if (layer == Layer.IMAGES) {
            return status.backups()
                    .flatMap(BackupStatus::volumes)
                    .filter(VolumeStatus::isActive)
                    .flatMap(VolumeStatus::images)
                    .isPresent();
        }
        return !layer.isOptional()
                || status.backups().flatMap(BackupStatus::locks).isPresent()
                || order.backups()
                        .filter(StatusRequest.BackupsReader::expectsLocks)
                        .isPresent();
    }

    /** A layer that is off gets no advice that its platform rules out. */
    private Row limited(Row row) {
        if (row.state() != State.OFF) {
            return row;
        }
        Optional<Platform> platform = platform();
        Optional<Platform> other = platform.filter(found -> !found.isRancher());
        Optional<Platform> kine = Optional.of(Platform.KINE);
        Optional<Backup> regular =
                status.backups().flatMap(backups -> backups.layers().regular());
        // Of the databases of kine, only SQLite on a server of k3s can be copied.
        boolean isKine = status.has(FindingType.ETCD_IS_KINE);
        Optional<Platform> limit = switch (row.layer()) {
            case ETCD -> hasStore(Store.EXTERNAL) || (isKine && platform.isEmpty()) ? kine : other;
            case CONTINUOUS_BACKUP ->
                isKine
                                || hasStore(Store.SQLITE)
                                || hasStore(Store.EXTERNAL)
                                || regular.filter(Backup::withSqlite).isPresent()
                        ? kine
                        : other.filter(found -> !found.mayOfferEtcd()
                                || (status.etcd().isEmpty() && row.needs().isEmpty()));
            case HOST_FILES -> other;
            case OBJECTS, VOLUMES, IMAGES, SCHEDULE, VERIFICATION, DRILL, SECOND_COPY, OBJECT_LOCK, NOTIFICATIONS ->
                Optional.empty();
        };
        return limit.map(row::limitedBy).orElse(row);
    }

    private boolean hasStore(Store store) {
        return status.hosts().stream()
                .flatMap(hosts -> hosts.hosts().stream())
                .flatMap(host -> host.facts().flatMap(HostFacts::rancher).flatMap(RancherInstallation::store).stream())
                .anyMatch(store::equals);
    }

    private Optional<Platform> platform() {
        return status.api()
                .filter(api -> api.down().isEmpty())
                .map(ApiStatus::platform)
                .orElseGet(() -> status.backups()
                        .flatMap(backups -> backups.layers().manifest())
                        .filter(manifest -> manifest.etcd()
                                .filter(etcd -> etcd.origin() == EtcdSnapshotInfo.Origin.MEMBER)
                                .isEmpty())
                        .flatMap(manifest -> Platform.of(manifest.kubernetesVersion(), manifest.server())));
    }

    private Row judged(Row row) {
        List<StatusFinding> findings = status.findings().stream()
                .filter(finding -> finding.type().layer().equals(Optional.of(row.layer())))
                // A note about a layer that is off is only information.
                .filter(finding -> row.state() != State.OFF || finding.severity() != Severity.NOTE)
                .toList();
        if (!findings.isEmpty()) {
            return row.with(findings.stream().allMatch(StatusFinding::isUnknown) ? State.UNKNOWN : State.FAILING);
        }
        boolean isPartOfBackups =
                Set.of(Layer.OBJECTS, Layer.ETCD, Layer.HOST_FILES).contains(row.layer());
        return isPartOfBackups && row.state() == State.ON && isBackupTooOld() ? row.with(State.FAILING) : row;
    }

    /** Damaged backups are a finding of the verification, but they also leave only an older one. */
    private boolean isBackupTooOld() {
        if (status.has(FindingType.BACKUP_TOO_OLD)) {
            return true;
        }
        BackupStatus backups = status.backups().orElse(null);
        if (backups == null || backups.verifications().failed().isEmpty()) {
            return false;
        }
        Optional<Backup> usable = backups.verifications().usable();
        return usable.isPresent()
                && order.isTooOld(usable.get().time(), backups.time().now());
    }

    private Row facts(Layer layer) {
        BackupStatus backups =
                status.backups().filter(read -> read.unreadable().isEmpty()).orElse(null);
        if (backups == null) {
            return withoutBackups(layer);
        }
        StoredLayers stored = backups.layers();
        if (stored.regular().isEmpty() && isConfigured(layer)) {
            return Row.of(layer, State.UNKNOWN, Optional.empty());
        }
        return switch (layer) {
            case OBJECTS -> objects(backups);
            case ETCD ->
                row(
                        layer,
                        stored.regular().filter(Backup::withEtcd).isPresent(),
                        stored.withEtcd().map(Backup::time));
            case HOST_FILES -> hostFiles(stored);
            case VOLUMES -> volumes(backups.volumes(), backups.holds());
            case IMAGES -> images(backups.volumes().orElseThrow());
            case CONTINUOUS_BACKUP -> recorder(backups);
            case SCHEDULE -> schedule(stored);
            case VERIFICATION ->
                row(
                        layer,
                        order.verifiedMaxAge().isPresent(),
                        backups.verifications().verified().map(Backup::time));
            case OBJECT_LOCK ->
                backups.locks().map(LockStatus::row).orElse(Row.of(layer, State.UNKNOWN, Optional.empty()));
            case DRILL -> drill(backups);
            case SECOND_COPY -> copies.row();
            case NOTIFICATIONS -> notifications();
        };
    }

    /** The row of a layer if there is no repository, or it was not read. */
    private Row withoutBackups(Layer layer) {
        if (layer == Layer.NOTIFICATIONS) {
            return notifications();
        }
        boolean hasNoRepository = status.backups().isEmpty() && order.maxAge().isPresent();
        if (!hasNoRepository) {
            return Row.of(layer, State.UNKNOWN, Optional.empty());
        }
        Row off = Row.of(layer, State.OFF, Optional.empty());
        return layer == Layer.OBJECTS ? off : off.needing(Layer.OBJECTS);
    }

    private Row notifications() {
        return row(
                Layer.NOTIFICATIONS,
                order.setup().hasTargets(),
                order.setup().oldestUnsent().filter(_ -> status.has(FindingType.NOTIFICATIONS_UNSENT)));
    }

    /** Before the first backup, only the settings tell whether it will have a part. */
    private boolean isConfigured(Layer part) {
        return (part == Layer.HOST_FILES && status.hosts().isPresent())
                || (part == Layer.ETCD
                        && (status.hosts().isPresent() || status.etcd().isPresent()));
    }

    private boolean lacksEtcd(BackupStatus backups) {
        return backups.layers().withEtcd().isEmpty()
                && !(backups.layers().regular().isEmpty() && isConfigured(Layer.ETCD));
    }

    private static Row row(Layer layer, boolean isOn, Optional<Instant> last) {
        return Row.of(layer, isOn ? State.ON : State.OFF, last);
    }

    /** A layer that is set up, but has no result yet, is unknown. */
    private static Row scheduled(Layer layer, boolean isScheduled, Optional<Instant> last) {
        return isScheduled && last.isEmpty() ? Row.of(layer, State.UNKNOWN, last) : row(layer, isScheduled, last);
    }

    private static Row objects(BackupStatus backups) {
        Optional<Backup> usable = backups.verifications().usable();
        Row row = row(Layer.OBJECTS, true, usable.map(Backup::time));
        if (usable.isEmpty()) {
            return row.with(State.FAILING);
        }
        if (usable.get().holds() == Backup.Holds.ALL) {
            return row;
        }
        StoredLayers stored = backups.layers();
        if (stored.manifest().isEmpty() || !stored.regular().equals(usable)) {
            return row.omitting(Row.SOME);
        }
        return row.omitting(options(stored.manifest().get().selection()));
    }

    /** The fields in which a selection differs from that of all objects, as {@code NAME=VALUE,VALUE}. */
    private static String options(Selection selection) {
        JsonNode all = SelectionJson.of(Selection.ALL);
        return SelectionJson.of(selection).properties().stream()
                .filter(field -> !field.getValue().equals(all.get(field.getKey())))
                .map(field -> field.getKey() + "=" + text(field.getValue()))
                .collect(Collectors.joining(" "));
    }

    private static String text(JsonNode value) {
        return value.isArray()
                ? value.valueStream().map(JsonNode::asText).collect(Collectors.joining(","))
                : value.asText();
    }

    private Row hostFiles(StoredLayers stored) {
        boolean isOn = stored.regular().filter(Backup::withHosts).isPresent();
        if (isOn && stored.manifest().isEmpty()) {
            return Row.of(Layer.HOST_FILES, State.UNKNOWN, Optional.empty());
        }
        List<BackedUpHost> tried =
                stored.manifest().map(manifest -> manifest.hostFiles().hosts()).orElse(List.of());
        int configured = status.hosts()
                .map(hosts -> hosts.hosts().size() + hosts.leftOut())
                .orElse(0);
        int total = Math.max(
                tried.size(),
                Math.max(configured, status.api().map(ApiStatus::nodes).orElse(0)));
        long read = tried.stream().filter(BackedUpHost::isRead).count();
        Row row = row(Layer.HOST_FILES, read > 0, stored.withHosts().map(Backup::time));
        return total == 0 ? row : row.with(new Count(read, total));
    }

    private Row volumes(Optional<VolumeStatus> volumes, List<Hold> holds) {
        Optional<VolumeStatus.Run> newest = volumes.flatMap(VolumeStatus::newest);
        Set<String> stored = volumes.map(VolumeStatus::stored).orElse(Set.of());
        // The backup of a volume that has lost its data protects nothing.
        var covered = new HashSet<>(stored);
        holds.stream().filter(Hold::needsAttention).map(Hold::subject).forEach(covered::remove);
        Optional<Count> count = status.api()
                .flatMap(ApiStatus::claims)
                .map(live -> new Count(live.stream().filter(covered::contains).count(), live.size()))
                .or(() -> newest.map(run -> new Count(
                        covered.size(),
                        stored.size()
                                + run.notCovered()
                                + volumes.orElseThrow().gaps().size())));
        Row row = scheduled(
                Layer.VOLUMES,
                volumes.flatMap(VolumeStatus::maxAge).isPresent(),
                newest.map(VolumeStatus.Run::started));
        return count.map(row::with).orElse(row);
    }

    /** The images are stored with the volumes, and damage to them is reported as that of volume data. */
    private Row images(VolumeStatus volumes) {
        VolumeStatus.Images images = volumes.images().orElseThrow();
        Row row = row(Layer.IMAGES, volumes.maxAge().isPresent(), Optional.of(images.time()))
                .with(new Count(images.stored(), images.wanted()));
        if (row.state() == State.OFF) {
            return row.needing(Layer.VOLUMES);
        }
        return Stream.of(FindingType.VOLUMES_DAMAGED, FindingType.VOLUMES_FAILED, FindingType.VOLUMES_TOO_OLD)
                        .anyMatch(status::has)
                ? row.with(State.UNKNOWN)
                : row;
    }

    private Row recorder(BackupStatus backups) {
        boolean isOn = backups.layers().isRecorderExpected();
        Row row = row(
                Layer.CONTINUOUS_BACKUP,
                isOn,
                backups.recorder()
                        .filter(_ -> isOn)
                        .map(recorder -> recorder.storedUpTo().time()));
        return isOn || !lacksEtcd(backups) ? row : row.needing(Layer.ETCD);
    }

    private Row schedule(StoredLayers stored) {
        Optional<Instant> last = Stream.concat(
                        runs.last().map(RunStatus::begun).stream(), stored.run().map(ReportedRun::begun).stream())
                .max(Comparator.naturalOrder());
        return last.isEmpty() && runs.unreadable().isPresent()
                ? Row.of(Layer.SCHEDULE, State.UNKNOWN, last)
                : row(Layer.SCHEDULE, last.isPresent(), last);
    }

    private static Row drill(BackupStatus backups) {
        return scheduled(
                Layer.DRILL,
                backups.drills().maxAge().isPresent(),
                backups.drills().lastPassed().map(EvidenceEntry::begun));
    }
}
