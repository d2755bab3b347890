package dev.jangada.operations.recover;

import java.util.List;
import java.util.Optional;

/**
 * What a user asks a recovery to do.
 *
 * @param from the data to use: {@code host:NAME}, {@code backup:ID} or {@code etcd:FILE}; empty for the best data on the hosts
 * @param gone the hosts that are lost for good
 * @param allowsUnsupportedVersion whether the data of an etcd version outside the supported range may be rewritten
 * @param rejoin the only host whose member is added to the running cluster again; empty for all that are lost
 * @param restoresVolumes whether the volumes that the nodes have lost get the data of the backup
 * @param isForced whether volumes get data that is known to be bad, or may not fit, and whether applications start that have moved away
 */
public record RecoverRequest(
        Optional<String> from,
        List<String> gone,
        boolean allowsUnsupportedVersion,
        Optional<String> rejoin,
        boolean restoresVolumes,
        boolean isForced) {

    private static final String HOST_PREFIX = "host:";

    public RecoverRequest {
        gone = List.copyOf(gone);
    }

    /** Brings back a host that was left out of a recovery. */
    public static RecoverRequest rejoin(String host) {
        return new RecoverRequest(Optional.empty(), List.of(), false, Optional.of(host), true, false);
    }

    /** The host that {@link #from} names. */
    Optional<String> fromHost() {
        return from.filter(name -> name.startsWith(HOST_PREFIX)).map(name -> name.substring(HOST_PREFIX.length()));
    }

    /** The backup or file that {@link #from} names. */
    Optional<String> fromSnapshot() {
        return from.filter(name -> !name.startsWith(HOST_PREFIX));
    }
}
