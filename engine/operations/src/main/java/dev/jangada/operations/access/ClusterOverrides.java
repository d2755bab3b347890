package dev.jangada.operations.access;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What a caller passes about the cluster; it overrides environment and settings.
 *
 * @param kubeconfig the kubeconfig file
 * @param context the context in it
 * @param namespaces namespaces, or globs; empty for all
 * @param encryptionConfig the API server's EncryptionConfiguration file
 * @param etcdPrefix the API server's {@code --etcd-prefix}; empty to detect it
 * @param etcdForce whether an etcd file is read even though an etcd uses it or it is corrupt
 * @param contextNamespace replaces the default namespace of the context
 * @param tokenFile the server token of k3s or RKE2, which opens the encryption keys in their etcd files
 */
public record ClusterOverrides(
        Optional<Path> kubeconfig,
        Optional<String> context,
        List<String> namespaces,
        Optional<Path> encryptionConfig,
        Optional<String> etcdPrefix,
        boolean etcdForce,
        Optional<String> contextNamespace,
        Optional<Path> tokenFile) {

    /** Nothing is passed. */
    public static final ClusterOverrides NONE = ofKubeconfig(Optional.empty());

    public ClusterOverrides {
        namespaces = List.copyOf(namespaces);
    }

    public ClusterOverrides withNamespaces(List<String> others) {
        return new ClusterOverrides(
                kubeconfig, context, others, encryptionConfig, etcdPrefix, etcdForce, contextNamespace, tokenFile);
    }

    /** Nothing but a kubeconfig is passed. */
    public static ClusterOverrides ofKubeconfig(Optional<Path> kubeconfig) {
        return new ClusterOverrides(
                kubeconfig,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty());
    }
}
