package dev.jangada.filetree.remote;

import dev.jangada.hosts.Command;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.HostScript;

/**
 * Writes the page cache of file systems to their disks. A snapshot of a disk lacks what is only cached, such as the uploads of the last half
 * minute, whose rows a database has already committed.
 */
public final class Flush {

    static final String FUNCTION = HostScript.text(Flush.class, "flush.sh");

    private Flush() {}

    /**
     * Flushes for at most half a minute. Without that, a snapshot is still what a power failure would leave, so errors are ignored.
     *
     * @param mountPoints a POSIX extended regular expression, without backslashes
     */
    public static void run(ConnectedHost host, String mountPoints) {
        var _ = host.asRoot()
                .run(Command.of("sh", "-c", FUNCTION + "flush 30 \"$1\"", "flush.sh", mountPoints)
                        .within(Command.USUAL_LIMIT));
    }
}
