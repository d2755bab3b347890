package dev.jangada.volumes.backup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.concurrent.Workers;
import dev.jangada.filetree.TreeMessage;
import dev.jangada.filetree.capture.Amendment;
import dev.jangada.filetree.remote.Pause;
import dev.jangada.filetree.remote.Staged;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.pause.PauseMessage;
import dev.jangada.volumes.pause.PauseRules;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** Brings the volumes of one Pod to one instant: it stages the files that have changed, and takes the snapshots again, in one pause. */
final class PodPause {

    /** After a longer pass, another one leaves much less to stage. */
    private static final Duration MAX_PASS_AGE = Duration.ofMinutes(2);

    private final RunContext run;
    private Duration length = Duration.ZERO;

    PodPause(RunContext run) {
        this.run = run;
    }

    /** How long the Pod was frozen, even if in vain. */
    Duration length() {
        return length;
    }

    /**
     * Pauses the Pod once.
     *
     * @param essential the volumes to try alone if the changes of all take too much time or space
     * @param snapshotTime how long the slowest snapshot took without a pause
     * @return the volumes that are now from one instant
     * @throws Problem if there are none; all volumes then have the data that they had
     */
    List<VolumeCopy> run(List<VolumeCopy> all, List<VolumeCopy> essential, Duration snapshotTime) {
        try {
            return attempt(all, snapshotTime);
        } catch (Problem problem) {
            if (!problem.is(TreeMessage.PAUSE_TOO_LONG, TreeMessage.PAUSE_WORK_TOO_LONG, TreeMessage.PAUSE_NO_SPACE)) {
                throw problem;
            }
            Instant limit = run.clock().instant().minus(MAX_PASS_AGE);
            List<VolumeCopy> stale = all.stream()
                    .filter(copy ->
                            !copy.hasSnapshot() && copy.reading().began().isBefore(limit))
                    .toList();
            if (!stale.isEmpty()) {
                stale.forEach(VolumeCopy::readFiles);
                try {
                    return attempt(all, snapshotTime);
                } catch (Problem again) {
                    return attemptOnly(essential, all, snapshotTime, again);
                }
            }
            return attemptOnly(essential, all, snapshotTime, problem);
        }
    }

    /** A volume with millions of uploads must not keep the database beside it from being protected. */
    private List<VolumeCopy> attemptOnly(
            List<VolumeCopy> some, List<VolumeCopy> all, Duration snapshotTime, Problem refusal) {
        if (some.isEmpty()
                || some.size() == all.size()
                || !refusal.is(
                        TreeMessage.PAUSE_TOO_LONG, TreeMessage.PAUSE_WORK_TOO_LONG, TreeMessage.PAUSE_NO_SPACE)) {
            throw refusal;
        }
        return attempt(some, snapshotTime);
    }

    private List<VolumeCopy> attempt(List<VolumeCopy> copies, Duration snapshotTime) {
        List<VolumeCopy> files =
                copies.stream().filter(copy -> !copy.hasSnapshot()).toList();
        var snapshots = new LinkedHashMap<VolumeCopy, SnapshotClone>();
        copies.stream().filter(VolumeCopy::hasSnapshot).forEach(copy -> snapshots.put(copy, copy.newSnapshot()));
        List<Pause.Directory> directories =
                files.stream().map(VolumeCopy::forPause).toList();
        PauseRules.Target target = target(copies);
        Optional<Runnable> takeSnapshots = snapshots.isEmpty()
                ? Optional.empty()
                : Optional.of(() -> Workers.forEach(
                        snapshots.entrySet(),
                        snapshots.size(),
                        each -> each.getValue()
                                .take(each.getKey().planned().snapshotClass().orElseThrow())));
        try (var pause =
                new Pause(run.hosts().connect(Pods.node(target.pod())).root(), target.groups(), target.budget())) {
            List<Staged> staged;
            Instant time;
            try (var _ = run.turns().toPause(VolumeApi.namespace(target.pod()))) {
                time = run.clock().instant();
                staged = pause.run(directories, takeSnapshots, snapshots.isEmpty() ? Duration.ZERO : snapshotTime);
            } finally {
                length = pause.length();
            }
            List<VolumeCopy.Reading> readings = IntStream.range(0, files.size())
                    .mapToObj(i -> files.get(i).amended(new Amendment.Paused(staged.get(i))))
                    .toList();
            IntStream.range(0, files.size()).forEach(i -> files.get(i).use(readings.get(i)));
            for (VolumeCopy copy : List.copyOf(snapshots.keySet())) {
                copy.replaceSnapshot(Objects.requireNonNull(snapshots.remove(copy)), time);
            }
            return copies;
        } finally {
            snapshots.values().forEach(SnapshotClone::close);
        }
    }

    /** The plan may be hours old, so the Pods are listed again. */
    private PauseRules.Target target(List<VolumeCopy> copies) {
        List<PauseRules.Target> targets = copies.stream()
                .map(copy -> run.options()
                        .pause()
                        .target(
                                copy.planned().claim().tree(),
                                copy.users(),
                                copy.start().withHooks()))
                .toList();
        JsonNode pod = targets.getFirst().pod();
        if (targets.stream().anyMatch(other -> !VolumeApi.uid(other.pod()).equals(VolumeApi.uid(pod)))
                || copies.stream()
                        .anyMatch(copy -> !copy.hasSnapshot()
                                && !copy.reading().path().host().node().equals(Pods.node(pod)))) {
            throw new Problem(ExitCode.REFUSED, PauseMessage.PAUSE_POD_STARTING, VolumeApi.name(pod));
        }
        return targets.getFirst();
    }
}
