package dev.jangada.operations.repository.contents;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.format.Id;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.volumes.database.DatabaseWarning;
import dev.jangada.volumes.maintenance.CurrentRuns;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Every PVC and dump of a cluster with the state of its backups, including the PVCs that have none.
 *
 * @param volumes worst first, then by name
 * @param failure why the newest run did not reach all volumes
 * @param damaged why some snapshot documents or run records could not be read
 * @param clusterUnknown why the PVCs of the cluster could not be listed, so that new ones are missing
 */
public record VolumeInventory(
        List<Volume> volumes, Optional<Remark> failure, List<Problem> damaged, Optional<Problem> clusterUnknown) {

    private static final GroupKind CLAIM = new GroupKind("", "PersistentVolumeClaim");

    public VolumeInventory {
        volumes = List.copyOf(volumes);
        damaged = List.copyOf(damaged);
    }

    /** From the worst to the best. */
    public enum State {
        /** Its newest backup is damaged, or no longer exists. */
        LOST,
        /** The newest attempt failed. */
        FAILED,
        /** Its newest backup lacks most of the data, so an older one is held. */
        HELD,
        /** It has neither a consistent copy nor a dump of its database. */
        UNPROTECTED,
        /** It was never backed up. */
        NO_BACKUP,
        /** Its newest backup is older than the schedule allows. */
        OLD,
        /** It is excluded, or has no data yet. */
        SKIPPED,
        /** The PVC no longer exists, and its data can be restored. */
        DELETED,
        BACKED_UP;

        /** Whether data that should be protected is not. */
        public boolean needsAttention() {
            return compareTo(OLD) <= 0;
        }
    }

    /**
     * A PVC or dump.
     *
     * @param reason why it failed or was skipped
     * @param copies its backups, newest first
     * @param hold why retention keeps one of them
     */
    public record Volume(
            VolumeName name, State state, Optional<Remark> reason, List<Copy> copies, Optional<Hold> hold) {

        public Volume {
            copies = List.copyOf(copies);
        }

        /** The backup to restore from: the last good one while newer ones are doubtful, otherwise the newest. */
        public Optional<Copy> best() {
            return hold.filter(Hold::needsAttention)
                    .flatMap(Hold::copy)
                    .flatMap(held -> copies.stream()
                            .filter(copy -> !copy.data().summary().finished().isAfter(held.time()))
                            .findFirst())
                    .or(this::newest);
        }

        private Volume with(Optional<Hold> open) {
            boolean isHeld = open.filter(Hold::needsAttention).isPresent()
                    && state.compareTo(State.HELD) > 0
                    && state != State.DELETED;
            return new Volume(name, isHeld ? State.HELD : state, reason, copies, open);
        }

        public Optional<Copy> newest() {
            return copies.stream().findFirst();
        }
    }

    /**
     * A backup of a volume.
     *
     * @param backup the backup that it was made with, unless that was removed
     */
    public record Copy(VolumeBackup data, Optional<Backup> backup) {

        /** The source that selects it in commands. */
        public String source() {
            return SourceVolumes.sourceOf(data, backup.stream().toList()).toString();
        }
    }

    /** What the newest run that tried a volume did with it. */
    private record Attempt(State state, Optional<Remark> reason, Instant time) {}

    /**
     * Compares the PVCs of a running cluster with the volume backups. Reads no index of the volume data.
     *
     * @param listing the backups of the cluster
     * @param live opens the cluster; if it fails, the backups are still listed
     * @param isOld whether the backup of a volume from some time is {@link State#OLD}
     */
    public static VolumeInventory read(
            BackupListing listing,
            String cluster,
            Supplier<ObjectSource> live,
            BiPredicate<VolumeName, Instant> isOld) {
        VolumeCatalog stored = listing.catalog().volumes(Optional.of(cluster));
        var damaged = new ArrayList<>(stored.damaged());
        List<VolumeRun> runs = recentRuns(listing, cluster, damaged);

        Optional<Set<VolumeName>> claims = Optional.empty();
        Optional<Problem> clusterUnknown = Optional.empty();
        try (ObjectSource source = live.get()) {
            claims = Optional.of(claims(source));
        } catch (Problem unknown) {
            clusterUnknown = Optional.of(unknown);
        }

        Map<Id, Backup> backups = listing.backups().stream()
                .collect(Collectors.toMap(Backup::original, backup -> backup, (first, _) -> first));
        Map<VolumeName, List<Copy>> copies = stored.all().reversed().stream()
                .filter(data -> !data.isUndoCopy())
                .map(data -> new Copy(data, data.origin().backup().map(backups::get)))
                .collect(Collectors.groupingBy(copy -> copy.data().name()));
        var names = new TreeSet<>(copies.keySet());
        claims.ifPresent(names::addAll);
        runs.forEach(run -> run.names().forEach(names::add));
        names.remove(VolumeName.IMAGES);

        Map<VolumeName, Attempt> attempts = attempts(runs);
        List<Hold> holds = listing.holds(cluster);
        var volumes = new ArrayList<Volume>();
        for (VolumeName name : names) {
            boolean isGone = claims.filter(existing -> !existing.contains(name)).isPresent();
            Volume volume = volume(
                    name, Optional.ofNullable(attempts.get(name)), copies.getOrDefault(name, List.of()), isGone, isOld);
            if (volume.newest()
                    .filter(copy -> listing.damage()
                            .has(LossKind.VOLUME_BACKUP, copy.data().id()))
                    .isPresent()) {
                volume = new Volume(name, State.LOST, volume.reason(), volume.copies(), Optional.empty());
            }
            volumes.add(volume.with(holds.stream()
                    .filter(hold -> hold.subject().equals(name.toString()))
                    .findFirst()));
        }
        volumes.sort(Comparator.comparing(Volume::state));
        Optional<Remark> failure = runs.reversed().stream()
                .filter(run -> !run.isLimited())
                .findFirst()
                .flatMap(VolumeRun::failure);
        return new VolumeInventory(volumes, failure, damaged, clusterUnknown);
    }

    /** Oldest first. */
    private static List<VolumeRun> recentRuns(BackupListing listing, String cluster, List<Problem> damaged) {
        VolumeRuns store = new VolumeStore(listing.catalog().repository()).runs();
        var current = new CurrentRuns(entry -> {
            try {
                return Optional.of(store.read(entry));
            } catch (Problem unreadable) {
                damaged.add(unreadable);
                return Optional.empty();
            }
        });
        return List.copyOf(current.read(listing.catalog().runs(Optional.of(cluster)).stream()
                        .filter(entry -> !listing.time().isMisdated(entry.id(), entry.time()))
                        .toList())
                .values());
    }

    private static Set<VolumeName> claims(ObjectSource source) {
        Set<VolumeName> names = ConcurrentHashMap.newKeySet();
        source.kinds().find(CLAIM).ifPresent(kind -> {
            var _ = source.read(kind, Selection.ALL, claim -> names.add(VolumeName.of(claim)));
        });
        names.removeIf(name -> DataMarks.isTemporaryName(name.name()));
        return names;
    }

    private static Map<VolumeName, Attempt> attempts(List<VolumeRun> runs) {
        var attempts = new HashMap<VolumeName, Attempt>();
        for (VolumeRun run : runs) {
            if (run.failure().isPresent() && !run.isLimited()) {
                // The run has not reached the volumes that it does not name.
                attempts.replaceAll((_, earlier) -> earlier.state() == State.BACKED_UP
                        ? new Attempt(State.FAILED, Optional.empty(), run.started())
                        : earlier);
            }
            run.notCovered()
                    .forEach(one -> attempts.put(
                            one.name(), new Attempt(State.SKIPPED, Optional.of(one.reason()), run.started())));
            run.stored()
                    .forEach(one -> attempts.put(
                            one.summary().name(),
                            new Attempt(
                                    one.summary().isUnprotected() ? State.UNPROTECTED : State.BACKED_UP,
                                    joined(one.warnings()),
                                    one.summary().started())));
            run.gaps()
                    .forEach(one -> attempts.put(
                            one.name(), new Attempt(State.FAILED, Optional.of(one.reason()), run.started())));
        }
        return attempts;
    }

    /** The causes, and then the advice, whose further lines are meant to be copied. */
    private static Optional<Remark> joined(List<Remark> warnings) {
        return warnings.stream()
                .sorted(Comparator.comparing(DatabaseWarning::isAboutLiveDatabase))
                .reduce((one, next) -> new Remark(
                        next.code(), one.english() + " " + next.english(), one.portuguese() + " " + next.portuguese()));
    }

    private static Volume volume(
            VolumeName name,
            Optional<Attempt> attempt,
            List<Copy> copies,
            boolean isGone,
            BiPredicate<VolumeName, Instant> isOld) {
        Optional<VolumeBackup> newest = copies.stream().findFirst().map(Copy::data);
        if (attempt.isPresent() && attempt.get().state() != State.BACKED_UP) {
            return new Volume(name, attempt.get().state(), attempt.get().reason(), copies, Optional.empty());
        }
        State state;

        if (attempt.isPresent()
                && newest.filter(data ->
                                !data.time().isBefore(attempt.get().time().truncatedTo(ChronoUnit.SECONDS)))
                        .isEmpty()) {
            state = State.LOST;
        } else if (newest.isEmpty()) {
            state = State.NO_BACKUP;
        } else if (isGone && newest.get().hasFiles()) {
            state = State.DELETED;
        } else {
            state = isOld.test(name, newest.get().time())
                            && !newest.get().summary().isBuiltInDump()
                    ? State.OLD
                    : State.BACKED_UP;
        }
        return new Volume(name, state, Optional.empty(), copies, Optional.empty());
    }

    /** How many volumes are in a state. */
    public long count(State state) {
        return volumes.stream().filter(volume -> volume.state() == state).count();
    }
}
