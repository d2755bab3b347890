package dev.jangada.volumes.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.concurrent.Workers;
import dev.jangada.filetree.capture.Amendment;
import dev.jangada.filetree.remote.GroupPause;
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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One pause of a {@link Member}: it stages the files that have changed, and takes the snapshots again. Closing frees what was not used. */
final class PauseAttempt implements AutoCloseable {

    /** The default grace period of a Pod. */
    private static final Backoff WAIT_FOR_PODS =
            Backoff.doubling(Duration.ofMillis(250), Duration.ofSeconds(1)).withLimit(Duration.ofSeconds(30));

    private final List<VolumeCopy> copies;
    private final List<VolumeCopy> files;
    private final Map<VolumeCopy, SnapshotClone> snapshots = new LinkedHashMap<>();
    private final PauseRules.Target target;
    private final Pause pause;

    /**
     * Rehearses.
     *
     * @param snapshotTime how long the slowest snapshot took without a pause
     * @param pausesOnNode if it will be a {@link #part} of a larger pause, how many parts its node has
     * @throws Problem if the Pods may not be paused, or the work would not fit
     */
    PauseAttempt(
            RunContext run, Member member, List<VolumeCopy> copies, Duration snapshotTime, OptionalInt pausesOnNode) {
        boolean isInGroup = pausesOnNode.isPresent();
        this.copies = copies;
        this.files = copies.stream().filter(copy -> !copy.hasSnapshot()).toList();
        copies.stream().filter(VolumeCopy::hasSnapshot).forEach(copy -> snapshots.put(copy, copy.newSnapshot()));

        this.target = target(
                member.isShared()
                        ? run.options().pause()
                        : run.options().pause().alone(),
                copies);
        // The limits of a group were checked for the planned nodes.
        if (isInGroup && !target.node().equals(member.nodeOfPods())) {
            throw replaced(target);
        }
        this.pause = new Pause(run.hosts().connect(target.node()).root(), target.groups(), target.budget());
        pause.flush(snapshots.keySet().stream().map(VolumeCopy::mountPoints).collect(Collectors.joining("|")));
        try {
            pause.rehearse(
                    files.stream().map(VolumeCopy::forPause).toList(),
                    pausesOnNode.orElse(1),
                    snapshots.isEmpty()
                            ? Optional.of(Duration.ZERO).filter(_ -> isInGroup)
                            : Optional.of(snapshotTime));
        } catch (RuntimeException e) {
            pause.close();
            throw e;
        }
    }

    /** The plan may be hours old, so the Pods are listed again. */
    private static PauseRules.Target target(PauseRules rules, List<VolumeCopy> copies) {
        PauseRules.Target target = copies.stream()
                .map(copy -> rules.target(
                        copy.planned().claim().tree(),
                        settledUsers(rules, copy),
                        copy.start().withHooks()))
                .reduce(PauseRules.Target::and)
                .orElseThrow(() -> new Problem(ExitCode.REFUSED, PauseMessage.PAUSE_WITHOUT_WRITER));
        Stream<String> nodes = Stream.concat(
                target.pods().stream().map(Pods::node),
                copies.stream()
                        .filter(copy -> !copy.hasSnapshot())
                        .map(copy -> copy.reading().path().host().node()));
        if ((target.pods().size() > 1 && !rules.together()) || !nodes.allMatch(target.node()::equals)) {
            throw replaced(target);
        }
        return target;
    }

    /** Nightly Jobs and nightly backups meet often. */
    private static List<ObjectNode> settledUsers(PauseRules rules, VolumeCopy copy) {
        ObjectNode claim = copy.planned().claim().tree();
        Backoff.Pauses pauses = WAIT_FOR_PODS.start();
        while (true) {
            List<ObjectNode> users = copy.users();
            if (pauses.isOver()
                    || rules.obstacle(claim, users, copy.start().withHooks())
                            .filter(why -> PauseRules.passes(why, claim, users))
                            .isEmpty()) {
                return users;
            }
            pauses.sleep();
        }
    }

    private static Problem replaced(PauseRules.Target target) {
        return new Problem(
                ExitCode.REFUSED,
                PauseMessage.PAUSE_POD_STARTING,
                VolumeApi.name(target.pods().getFirst()));
    }

    /** Pauses without others. */
    List<Staged> freeze() {
        return pause.freeze(this::takeSnapshots);
    }

    GroupPause.Part part() {
        return new GroupPause.Part(pause, this::takeSnapshots, target.electsQuickly());
    }

    private void takeSnapshots() {
        Workers.forEach(
                snapshots.entrySet(),
                snapshots.size(),
                each -> each.getValue()
                        .take(each.getKey().planned().snapshotClass().orElseThrow()));
    }

    /** How long the Pods were frozen, even if in vain. */
    Duration length() {
        return pause.length();
    }

    /**
     * Gives the volumes the data of the pause, and returns them.
     *
     * @throws Problem if that fails; all then have the data that they had
     */
    List<VolumeCopy> apply(List<Staged> staged, Instant time) {
        List<VolumeCopy.Reading> readings = IntStream.range(0, files.size())
                .mapToObj(i -> files.get(i).amended(new Amendment.Paused(staged.get(i))))
                .toList();
        IntStream.range(0, files.size()).forEach(i -> files.get(i).use(readings.get(i)));
        for (VolumeCopy copy : List.copyOf(snapshots.keySet())) {
            copy.replaceSnapshot(Objects.requireNonNull(snapshots.remove(copy)), time);
        }
        return copies;
    }

    @Override
    public void close() {
        try (pause) {
            snapshots.values().forEach(SnapshotClone::close);
            snapshots.clear();
        }
    }
}
