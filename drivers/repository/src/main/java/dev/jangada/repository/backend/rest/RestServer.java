package dev.jangada.repository.backend.rest;

import dev.jangada.tls.ServerTrustManager;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** Where a {@link RestBackend} sends its requests: a server on the network, or a program that is started for it. Thread-safe. */
public interface RestServer extends AutoCloseable {

    /**
     * How to reach the server now.
     *
     * @param origin scheme, host and port
     * @param authorization the value of the header of this name
     */
    record Access(URI origin, Optional<String> authorization) {

        /** Creates an access with basic authentication. */
        public static Access withLogin(URI origin, String user, String password) {
            byte[] login = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
            return new Access(origin, Optional.of("Basic " + Base64.getEncoder().encodeToString(login)));
        }

        /** Leaves out the password. */
        @Override
        public String toString() {
            return origin.toString();
        }
    }

    /**
     * Returns the access for the next request.
     *
     * @throws Problem if there is none
     */
    Access access();

    /** Returns the location of a directory below the server's root, as a user writes it. */
    String location(String directory);

    /** Returns the check of the server's certificate; empty without TLS. */
    default Optional<ServerTrustManager> trust() {
        return Optional.empty();
    }

    /**
     * Returns the URL of the proxy, which may have a login.
     *
     * @throws Problem if it is malformed
     */
    default Optional<URI> proxy() {
        return Optional.empty();
    }

    /** Whether the server can still wait for the rest of an upload whose connection has broken. */
    default boolean canMissBreaks() {
        return false;
    }

    /** Reports that the server has rejected the login. */
    default void loginFailed() {}

    /** Explains a request that failed on the server's side, which the protocol does not; empty if nothing is known. */
    default Optional<RuntimeException> explainFailure(String path) {
        return Optional.empty();
    }

    @Override
    default void close() {}
}
