package dev.jangada.kube.cluster.client;

import dev.jangada.problem.Message;
import dev.jangada.problem.Nature;
import java.util.Set;

/** User messages about kubeconfigs and connections to API servers. */
public enum ClientMessage implements Message {
    NO_KUBECONFIG,
    BAD_KUBECONFIG,
    NAME_ANOTHER,
    NOT_A_KUBECONFIG,
    EMPTY_KUBECONFIG,
    NO_CONTEXTS,
    DUPLICATE_NAME,
    NOT_A_TEXT,
    CREDENTIALS_LEFT_OUT,
    NO_CURRENT_CONTEXT,
    UNKNOWN_CONTEXT,
    UNKNOWN_CLUSTER,
    UNKNOWN_USER,
    BAD_SERVER,
    BAD_PROXY,
    PROXY_NOT_SUPPORTED,
    PROXY_LOGIN,
    BAD_PROXY_CERTIFICATE,
    BAD_CREDENTIALS,
    CREDENTIAL_PLUGIN_FAILED,
    PLUGIN_NOT_ALLOWED,
    BAD_KUBERC,
    UNKNOWN_HOST,
    CONNECTION_REFUSED,
    TIMED_OUT,
    UNREACHABLE,
    UNKNOWN_AUTHORITY,
    SERVER_CERTIFICATE_EXPIRED,
    BAD_SERVER_CERTIFICATE,
    TLS_FAILED,
    CLIENT_CERTIFICATE_EXPIRED,
    UNAUTHENTICATED,
    FORBIDDEN,
    REFUSED_BY_SERVER,
    WRITE_REFUSED,
    WAITING,
    NOT_AN_API_SERVER;

    /** Failures of the network and the server may pass. So may that of a credential plugin, which often asks a server too. */
    @Override
    public Nature nature() {
        return Set.of(
                                CONNECTION_REFUSED,
                                TIMED_OUT,
                                UNKNOWN_HOST,
                                REFUSED_BY_SERVER,
                                UNREACHABLE,
                                CREDENTIAL_PLUGIN_FAILED)
                        .contains(this)
                ? Nature.TRANSIENT
                : Nature.LASTING;
    }
}
