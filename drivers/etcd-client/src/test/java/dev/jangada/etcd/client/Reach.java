package dev.jangada.etcd.client;

import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.EtcdMember;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** How to come into a cluster of the lab. */
final class Reach {

    private Reach() {}

    /** All members of a cluster with TLS, as the client that it knows. */
    static EtcdAccess of(EtcdCluster cluster) {
        return to(cluster, cluster.members().stream().map(EtcdMember::endpoint).toArray(String[]::new));
    }

    /** The same at other addresses. */
    static EtcdAccess to(EtcdCluster cluster, String... urls) {
        return withTls(
                EtcdAccess.to(List.of(urls).stream()
                        .map(url -> Endpoint.of(url, true))
                        .toList()),
                cluster.caFile(),
                cluster.clientCertificateFile(),
                cluster.clientKeyFile());
    }

    /** The same access with a client certificate. */
    static EtcdAccess withTls(EtcdAccess access, Path authority, Path certificate, Path key) {
        return new EtcdAccess(
                access.endpoints(),
                Optional.of(authority),
                Optional.of(certificate),
                Optional.of(key),
                access.login(),
                access.connectTimeout(),
                access.answerTimeout(),
                access.compareHashes(),
                access.tunnel());
    }
}
