package dev.jangada.cli.schedule;

import dev.jangada.cli.common.Jangada;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.continuous.SwitchRecorder;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;

/** Switches the continuous backup of one cluster on or off for the commands that install and remove units, and prints the result. */
record ContinuousBackup(Jangada jangada) {

    /** A failure is only a warning, because the recorder and the next scheduled run switch it on too. */
    void switchOn() {
        Cluster cluster = jangada.globals().cluster();
        try (Repository repository = cluster.repository().open()) {
            new SwitchRecorder(cluster, ClusterSchedule.of(jangada).cluster(), repository).on();
        } catch (Problem problem) {
            jangada.terminal().warn(problem);
        }
    }

    /**
     * Switches it off, and returns whether it was on.
     *
     * @param wasStopped whether this command has stopped the recorder
     * @throws Problem if the repository cannot be read or written
     */
    boolean switchOff(boolean wasStopped) {
        String again = jangada.globals().followUp("jangada", "schedule", "remove", "--continuous");
        SwitchRecorder.Result result;
        String name;
        try {
            Cluster cluster = jangada.globals().cluster();
            name = ClusterSchedule.of(jangada).cluster();
            SwitchRecorder.deleteMetrics(cluster);
            try (Repository repository = cluster.repository().open()) {
                result = new SwitchRecorder(cluster, name, repository).off();
            }
            if (cluster.settings().schedule().expectsRecorder().orElse(false)) {
                jangada.terminal().warn(ScheduleCommandMessage.RECORDER_STILL_EXPECTED);
            }
        } catch (Problem problem) {
            throw new Problem(
                    problem,
                    wasStopped ? ExitCode.INCOMPLETE : problem.exitCode(),
                    ScheduleCommandMessage.NOT_SWITCHED_OFF,
                    problem,
                    again);
        }
        if (result == SwitchRecorder.Result.WAS_NOT_ON) {
            return false;
        }
        jangada.terminal().say(ScheduleCommandMessage.SWITCHED_OFF, name);
        if (result == SwitchRecorder.Result.WAS_RECORDING && !wasStopped) {
            jangada.terminal().warn(ScheduleCommandMessage.RECORDER_MAY_RUN, again);
        }
        return true;
    }

    /** As {@link #switchOff}, where nothing says that there was a recorder, so that a failure is only a warning. */
    boolean switchOffIfPossible() {
        try {
            return jangada.globals().cluster().repository().isConfigured() && switchOff(false);
        } catch (Problem problem) {
            jangada.terminal().warn(problem);
            return false;
        }
    }
}
