package dev.jangada.lab;

/** Measures for how long the processes of a control group stand still. Tests print the figure, because they assert no times. */
public final class Ticks {

    private Ticks() {}

    /** A shell loop for a process of that group, which notes the time in a file. It ends when that file exists with the suffix ".end". */
    public static String loop(String file) {
        return "while sleep 0.02 && [ ! -e " + file + ".end ]; do cat /proc/uptime >>" + file + "; done";
    }

    /** The longest time between two notes in a file of a host, in seconds. */
    public static String longestStop(SystemdHost host, String file) {
        return host.shell(
                "awk 'last && $1 - last > most {most = $1 - last} {last = $1} END {printf \"%.2f s\", most}' " + file);
    }
}
