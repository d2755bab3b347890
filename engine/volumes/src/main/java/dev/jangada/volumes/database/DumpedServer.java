package dev.jangada.volumes.database;

import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.problem.Problem;

/** A server whose own method is the action {@code dump} of its script. */
public sealed interface DumpedServer extends DatabaseServer permits Mysql, Mongodb {
    /** The name under which that dump is stored. */
    String dumpFileName();

    /**
     * Starts that dump.
     *
     * @throws Problem if it cannot be started
     */
    default DumpStream dump(PodExec exec, Container container) {
        return DumpStream.start(exec, container, script().command("dump"), Refusal::reason);
    }
}
