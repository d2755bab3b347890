package dev.jangada.recovery.source;

import dev.jangada.hosts.pki.ClusterPki;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.recovery.volumes.VolumeData;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/** What a recovery needs of a source that the user names. */
public interface SourceFiles {

    /**
     * Copies its etcd data.
     *
     * @param source {@code etcd:FILE} or {@code backup:ID}
     * @param to the new file, or directory if the source is one
     * @throws dev.jangada.problem.Problem if there is no such source, or it has no snapshot
     */
    void copy(String source, Path to);

    /**
     * The CAs and keys of the cluster, as far as it has them.
     *
     * @throws dev.jangada.problem.Problem if there is no such source
     */
    ClusterPki pki(String source);

    /**
     * The volumes of a source; empty if it is no backup.
     *
     * @param dataOf see {@link dev.jangada.recovery.volumes.PlannedVolume}
     * @param hosts the hosts of the cluster's nodes
     * @throws dev.jangada.problem.Problem if they cannot be read
     */
    default Optional<VolumeData> volumes(String source, String dataOf, HostConnections hosts) {
        return Optional.empty();
    }

    /** The revision that a source names; empty for the newest one in it. */
    default OptionalLong revision(String source) {
        return OptionalLong.empty();
    }
}
