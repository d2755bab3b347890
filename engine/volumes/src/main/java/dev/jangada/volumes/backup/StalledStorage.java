package dev.jangada.volumes.backup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.volumes.mount.VolumeSource;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Notices during one run that a storage server may hang, so that its volumes do not use up the time of the others. None is skipped, because
 * a single export can hang. Thread-safe.
 */
final class StalledStorage {
    /** How long a further volume of such a server has for its first response. */
    static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);

    private record Server(String driver, String address) {
        /** Nothing tells which paths of a node share their storage. */
        static Optional<Server> of(JsonNode volume) {
            VolumeSource source = VolumeSource.of(volume);
            String address =
                    volume.path("spec").path(source.type()).findPath("server").asText();
            return Optional.of(new Server(source.driver().orElse(source.type()), address))
                    .filter(_ -> source.nodePath().isEmpty());
        }
    }

    private final Set<Server> stalled = ConcurrentHashMap.newKeySet();
    private final Duration stallTimeout;

    /** @param stallTimeout a quicker failure costs little, and does not count */
    StalledStorage(Duration stallTimeout) {
        this.stallTimeout = stallTimeout;
    }

    void failed(JsonNode volume, Duration waited) {
        if (waited.compareTo(stallTimeout) >= 0) {
            Server.of(volume).ifPresent(stalled::add);
        }
    }

    /** Whether the storage behind a PV has failed after a long wait. */
    boolean has(JsonNode volume) {
        return Server.of(volume).filter(stalled::contains).isPresent();
    }
}
