package dev.jangada.recovery.step;

import dev.jangada.concurrent.Interruption;
import dev.jangada.hosts.procedure.HostScripts;
import dev.jangada.hosts.procedure.Step;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.volumes.PlannedVolume;
import dev.jangada.recovery.volumes.VolumeAction;
import dev.jangada.recovery.volumes.VolumeData;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the backed-up files into the lost volume directories of a host. Its kubelet and all API servers are stopped, so no Pod can start on
 * a part of the data.
 */
record RestoreVolumes(StepContext context, String host) implements Step {

    /** The states that {@code volumes.sh} records for a PVC. */
    private static final String WRITING = "writing";

    private static final String WRITTEN = "written";
    private static final String KEPT = "kept";

    private HostScripts.Script script() {
        return context.scripts(host).script(RestoreVolumes.class, "volumes.sh");
    }

    @Override
    public boolean isDone() {
        return script().test("is-finished");
    }

    /** One volume that cannot be restored does not keep the others from it. */
    @Override
    public void run() {
        Map<String, String> states = states();
        var failures = new ArrayList<Problem>();
        for (PlannedVolume volume : context.plan().volumes(host, VolumeAction.RESTORE)) {
            try {
                restore(volume, states.getOrDefault(volume.pvc(), ""));
            } catch (Problem problem) {
                if (Interruption.caused(problem)) {
                    throw problem;
                }
                failures.add(new Problem(
                        problem, problem.exitCode(), StepMessage.VOLUME_FAILED, volume.pvc(), host, problem));
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        // The user has given up the volumes that are still incomplete.
        script().run("discard-incomplete");
        Stream.of(VolumeAction.NO_BACKUP, VolumeAction.SKIP)
                .flatMap(action -> context.plan().volumes(host, action).stream())
                .forEach(this::createEmpty);
        script().run("finish");
    }

    /** A failure only affects a volume that the report names as not restored, and must not block {@code resume --no-volumes}. */
    private void createEmpty(PlannedVolume volume) {
        try {
            context.volumeData()
                    .provisionedDirectory(volume)
                    .ifPresent(directory -> script().run("create", volume.pvc(), directory));
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            context.waiting()
                    .listener()
                    .accept(
                            LocalizedMessage.of(StepMessage.VOLUME_NOT_CREATED, volume.pvc(), host, problem),
                            Duration.ZERO);
        }
    }

    @Override
    public Optional<Problem> explain(Problem failure) {
        return Optional.of(failure).filter(problem -> problem.message() == StepMessage.VOLUME_FAILED);
    }

    private void restore(PlannedVolume volume, String state) {
        if (state.equals(WRITTEN) || state.equals(KEPT)) {
            return;
        }
        VolumeData data = context.volumeData();
        if (!state.equals(WRITING)
                || !script().output("is-same-directory", volume.pvc()).equals("yes")) {
            Optional<String> directory = data.lostDirectory(volume);
            if (directory.isEmpty() && state.equals(WRITING)) {
                throw new Problem(ExitCode.REFUSED, StepMessage.VOLUME_REPLACED);
            }
            if (directory.isEmpty()) {
                script().run("keep", volume.pvc());
                return;
            }
            script().run("begin", volume.pvc(), directory.get());
        }
        Instant begun = Instant.now();
        data.write(
                volume,
                progress -> context.waiting().listener().accept(progress, Duration.between(begun, Instant.now())));
        script().run("end", volume.pvc());
    }

    private Map<String, String> states() {
        return script().output("has-states")
                .lines()
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(words -> words[1], words -> words[0]));
    }

    /** From now on, Pods may have written to the volumes, so that an abort must keep them. */
    void markAsUsed() {
        script().run("use");
    }

    @Override
    public void undo() {
        script().run("put-back");
    }

    /** The directories that have the restored files. */
    List<String> writtenDirectories() {
        return script().output("old-data").lines().toList();
    }

    /** The volumes of the plan, with what has really happened to them. */
    static List<PlannedVolume> outcomes(StepContext context) {
        var states = new HashMap<String, String>();
        context.plan()
                .hostsOf(StepType.RESTORE_VOLUMES)
                .forEach(host -> states.putAll(new RestoreVolumes(context, host).states()));
        return context.plan().volumes().stream()
                .map(volume -> switch (states.getOrDefault(volume.pvc(), "")) {
                    case WRITTEN -> volume.with(VolumeAction.RESTORE);
                    case KEPT -> volume.with(VolumeAction.KEEP);
                    default -> volume.action() == VolumeAction.RESTORE ? volume.with(VolumeAction.SKIP) : volume;
                })
                .toList();
    }
}
