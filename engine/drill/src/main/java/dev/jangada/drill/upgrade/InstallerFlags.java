package dev.jangada.drill.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tells which API server flags survive an upgrade. kubeadm writes a new manifest from its own defaults and {@code apiServer.extraArgs}, so
 * any other flag is gone afterwards. Kubespray first writes {@code extraArgs} again.
 *
 * @param extraArgs as {@code --name=value}
 */
record InstallerFlags(List<String> extraArgs, boolean isKubespray) {

    /** What Kubespray put into {@code extraArgs} until 2.19. Source: its kubeadm-config templates, compared from 2.15 to 2.31. */
    private static final Set<String> DROPPED_BY_KUBESPRAY = Set.of("insecure-port", "insecure-bind-address");

    /** What kubeadm writes without {@code extraArgs}, except for lists. Source: the manifests that it generates. */
    private static final Set<String> KUBEADM_FLAGS = Set.of("""
            advertise-address allow-privileged client-ca-file enable-bootstrap-token-auth etcd-cafile etcd-certfile etcd-keyfile
            etcd-servers insecure-port kubelet-client-certificate kubelet-client-key kubelet-preferred-address-types
            proxy-client-cert-file proxy-client-key-file requestheader-allowed-names requestheader-client-ca-file
            requestheader-extra-headers-prefix requestheader-group-headers requestheader-username-headers secure-port
            service-account-issuer service-account-key-file service-account-signing-key-file service-cluster-ip-range
            tls-cert-file tls-private-key-file""".split("\\s+"));

    /** Its lists. One of the same name in {@code extraArgs} replaces the whole list. */
    private static final List<String> KUBEADM_LISTS =
            List.of("--authorization-mode=Node,RBAC", "--enable-admission-plugins=NodeRestriction");

    /** Reads the ConfigMap {@code kubeadm-config}; empty if it has no readable configuration. */
    static Optional<InstallerFlags> of(JsonNode configMap) {
        JsonNode configuration;
        try {
            configuration = KubeYaml.readLastOfFields(
                    configMap.at("/data/ClusterConfiguration").asText());
        } catch (Problem unreadable) {
            return Optional.empty();
        }
        var flags = new ArrayList<String>();
        JsonNode extraArgs = configuration.at("/apiServer/extraArgs");
        // A list since v1beta4, a map before.
        if (extraArgs.isArray()) {
            extraArgs.forEach(flag -> flags.add(
                    "--" + flag.path("name").asText() + "=" + flag.path("value").asText()));
        } else {
            extraArgs.forEachEntry((name, value) -> flags.add("--" + name + "=" + value.asText()));
        }
        boolean isKubespray = configuration.path("certificatesDir").asText().equals("/etc/kubernetes/ssl");
        return configuration.isObject() ? Optional.of(new InstallerFlags(flags, isKubespray)) : Optional.empty();
    }

    /** Warns of each setting of a manifest that the next one will not have, such as a flag that was added by hand. */
    List<Difference> lostFrom(List<String> manifest) {
        UpgradeMessage message = isKubespray ? UpgradeMessage.NOT_IN_INVENTORY : UpgradeMessage.NOT_IN_KUBEADM_CONFIG;
        return Setting.all(manifest).stream()
                .filter(setting -> !setting.isIn(extraArgs) && !isKubeadmDefault(setting))
                .map(Setting::toString)
                .map(subject -> Difference.of(
                        Severity.WARNING,
                        subject,
                        message,
                        subject,
                        subject.equals("--encryption-provider-config") ? 1 : 0))
                .toList();
    }

    private boolean isKubeadmDefault(Setting setting) {
        return KUBEADM_FLAGS.contains(setting.flag())
                || (setting.isIn(KUBEADM_LISTS) && !new Setting(setting.flag(), "").isIn(extraArgs));
    }

    /** The installer that omits a setting from the next manifest; empty if the setting stays. */
    Optional<String> droppedBy(Setting setting) {
        if (isKubespray && DROPPED_BY_KUBESPRAY.contains(setting.flag())) {
            return Optional.of("Kubespray");
        }
        return setting.isIn(extraArgs) ? Optional.empty() : Optional.of("kubeadm");
    }
}
