package dev.jangada.backup.schedule;

import dev.jangada.backup.schedule.UnitOptions.Scope;
import dev.jangada.problem.ExitCode;

/**
 * The systemd service that records the changes of a cluster.
 *
 * @param file the name of the unit file
 */
public record RecorderUnit(String file, String text) {

    /**
     * Restarts are too far apart for systemd's start limit, so it never gives up. Only wrong settings stay wrong. A recorder that is stopped
     * while it starts exits as interrupted, which is no failure.
     */
    private static final String SETTINGS = "Restart=always\nRestartSec=10s\nRestartPreventExitStatus="
            + ExitCode.USAGE.code() + "\nSuccessExitStatus=" + ExitCode.INTERRUPTED.code() + "\n";

    /**
     * Creates the unit.
     *
     * @param order the options, with the arguments that start the recorder; calendar and timeout are not used
     * @throws dev.jangada.problem.Problem if systemd refuses the program's path
     */
    public static RecorderUnit of(UnitOptions order) {
        String target = order.scope() == Scope.SYSTEM ? "multi-user.target" : "default.target";
        return new RecorderUnit(
                file(order.cluster()),
                UnitFiles.service(order, "Record the changes of the cluster", "simple", SETTINGS)
                        + "\n[Install]\nWantedBy=" + target + "\n");
    }

    /** The name of a cluster's unit file. No timer's service has it, because {@link UnitFiles#name} escapes {@code @}. */
    public static String file(String cluster) {
        return UnitFiles.name(cluster).replaceFirst("-", "-record@") + ".service";
    }

    boolean doesTheSameAs(String other) {
        return UnitFiles.withoutChoices(text).equals(UnitFiles.withoutChoices(other));
    }
}
