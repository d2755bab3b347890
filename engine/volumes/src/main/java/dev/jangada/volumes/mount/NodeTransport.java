package dev.jangada.volumes.mount;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.problem.Problem;
import java.util.Optional;

/** Reaches the nodes of a cluster without SSH. Thread-safe. */
public interface NodeTransport extends AutoCloseable {
    /** The node with root's rights. It may be contacted only by the first command. */
    ConnectedHost connect(String node);

    /** Frees what is kept on a node, unless it is in use. Its connection still works afterwards. */
    void release(String node);

    /** How many nodes may be used at the same time. */
    int parallel();

    /** Why data has taken a slower way than the settings intend. */
    Optional<Problem> fallback();

    @Override
    void close();
}
