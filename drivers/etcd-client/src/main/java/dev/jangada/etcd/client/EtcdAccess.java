package dev.jangada.etcd.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How to connect to an etcd cluster: endpoints, certificates, login and timeouts.
 *
 * @param endpoints the addresses of its members, or some of them; at least one
 * @param caFile PEM file with the CA certificate of the servers; empty for the system's CAs
 * @param certificateFile PEM file with the client certificate, followed by the rest of its chain
 * @param keyFile PEM file of that certificate's private key: PKCS #8, PKCS #1 or SEC 1, not encrypted
 * @param login user and password, if etcd's own authentication is enabled
 * @param connectTimeout the timeout for connecting
 * @param answerTimeout how long to wait for a response, or for the next part of a snapshot
 * @param compareHashes whether to compare a snapshot with the member's HashKV; the member does not write while it
 *     computes that
 * @param tunnel another way to the members than the network of this machine
 */
public record EtcdAccess(
        List<Endpoint> endpoints,
        Optional<Path> caFile,
        Optional<Path> certificateFile,
        Optional<Path> keyFile,
        Optional<Login> login,
        Duration connectTimeout,
        Duration answerTimeout,
        boolean compareHashes,
        Optional<EtcdTunnel> tunnel) {

    private static final Duration CONNECT = Duration.ofSeconds(5);
    private static final Duration ANSWER = Duration.ofSeconds(30);

    public EtcdAccess {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("no endpoint");
        }
    }

    /** Creates access without certificates and login, with default timeouts. */
    public static EtcdAccess to(List<Endpoint> endpoints) {
        return new EtcdAccess(
                endpoints,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                CONNECT,
                ANSWER,
                true,
                Optional.empty());
    }

    public EtcdAccess withLogin(String user, String password) {
        return new EtcdAccess(
                endpoints,
                caFile,
                certificateFile,
                keyFile,
                Optional.of(new Login(user, password)),
                connectTimeout,
                answerTimeout,
                compareHashes,
                tunnel);
    }

    /** Returns a copy for other members, for example those from {@link EtcdClient#members()}. */
    public EtcdAccess withEndpoints(List<Endpoint> others) {
        return new EtcdAccess(
                others, caFile, certificateFile, keyFile, login, connectTimeout, answerTimeout, compareHashes, tunnel);
    }

    /** Returns a copy with other timeouts. */
    public EtcdAccess withTimeouts(Duration connect, Duration answer) {
        return new EtcdAccess(
                endpoints, caFile, certificateFile, keyFile, login, connect, answer, compareHashes, tunnel);
    }

    /** Returns a copy that reaches the members another way. */
    public EtcdAccess withTunnel(EtcdTunnel way) {
        return new EtcdAccess(
                endpoints,
                caFile,
                certificateFile,
                keyFile,
                login,
                connectTimeout,
                answerTimeout,
                compareHashes,
                Optional.of(way));
    }

    /** Returns a copy that does not compare snapshots with a member's HashKV. */
    public EtcdAccess withoutHashComparison() {
        return new EtcdAccess(
                endpoints, caFile, certificateFile, keyFile, login, connectTimeout, answerTimeout, false, tunnel);
    }

    /**
     * A user of etcd's own authentication.
     *
     * @param user the name
     * @param password not shown by {@link #toString()}
     */
    public record Login(String user, String password) {
        @Override
        public String toString() {
            return "Login[user=" + user + "]";
        }
    }
}
