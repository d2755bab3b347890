package dev.jangada.repair.certificates;

import dev.jangada.hosts.Command;
import dev.jangada.hosts.procedure.HostScripts;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repair.procedure.RepairMessage;
import dev.jangada.repair.procedure.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Restarts the static Pods of one host that mount a renewed file by itself, as kube-vip mounts {@code admin.conf}. Their containers see the
 * old file until then. A Pod that does not run needs nothing, because its next start mounts the new file.
 */
record RestartMounters(StepContext context, Parameters parameters) {

    /** Longer than the five minutes for which the kubelet may delay the restart of a container that has exited before. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(6);

    /**
     * The stored parameters.
     *
     * @param pods the names of the Pods, for messages
     * @param files the paths of the files that they mount
     */
    record Parameters(String pods, List<String> files) {}

    static RestartMounters of(StepContext context) {
        return new RestartMounters(context, context.parameters(Parameters.class));
    }

    /** Fails unless every Pod that ran runs again, so that the next host keeps its own. */
    void run() {
        // After an interruption, they may be down because of the first attempt.
        String record = context.step().code() + ".pods";
        List<String> ended = Stream.concat(
                        context.load(record).stream().flatMap(String::lines), holders("old").stream())
                .distinct()
                .toList();
        if (ended.isEmpty() || !hasKubelet()) {
            return;
        }
        context.save(record, String.join("\n", ended));
        script().run("end");
        var _ = context.waiting()
                .until(
                        LocalizedMessage.of(RepairMessage.WAIT_HEALTHY, parameters.pods(), context.host()),
                        START_TIMEOUT,
                        () -> Optional.of(holders("new")).filter(running -> running.containsAll(ended)),
                        last -> {
                            throw new Problem(
                                    last.orElse(null),
                                    ExitCode.FAILED,
                                    CertificateMessage.POD_NOT_BACK,
                                    parameters.pods(),
                                    context.host(),
                                    START_TIMEOUT.toMinutes());
                        });
    }

    /** Without it, a container that is ended would not start again. */
    private boolean hasKubelet() {
        return context.root()
                        .run(Command.of("systemctl", "is-active", "--quiet", "kubelet"))
                        .exit()
                == 0;
    }

    /** Names the Pods if any of them still has an old file, or if none was seen with a new one. */
    List<LocalizedMessage> notes() {
        boolean hasOld = !holders("old").isEmpty();
        return !hasOld && !holders("new").isEmpty()
                ? List.of()
                : List.of(LocalizedMessage.of(
                        hasOld ? CertificateWarning.POD_HAS_OLD_FILE : CertificateWarning.POD_NOT_FOUND,
                        parameters.pods(),
                        context.host(),
                        Names.ofFiles(parameters.files())));
    }

    /** The running containers that have the {@code old} or the {@code new} files, by Pod UID and name. */
    private List<String> holders(String age) {
        return script().output("has-holders")
                .lines()
                .filter(line -> line.startsWith(age + " "))
                .map(line -> line.substring(age.length() + 1))
                .toList();
    }

    private HostScripts.Script script() {
        return context.scripts()
                .script(RestartMounters.class, "mounts.sh", parameters.files().toArray(String[]::new));
    }
}
