package dev.jangada.operations.recover.installation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.hosts.facts.ControlPlaneSettings;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.kube.model.Json;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The variables of Kubespray that a restored cluster depends on, for users whose backups have no inventory. */
final class KubesprayVariables {

    /** The values of {@code kube_network_plugin}, by the DaemonSet that Kubespray creates. */
    private static final Map<String, String> NETWORK_PLUGINS = Map.of(
            "calico-node",
            "calico",
            "cilium",
            "cilium",
            "kube-flannel",
            "flannel",
            "kube-ovn-cni",
            "kube-ovn",
            "kube-router",
            "kube-router");

    private KubesprayVariables() {}

    /** Source: Kubespray, roles/kubespray_defaults. */
    static ObjectNode of(ControlPlaneSettings saved, Set<String> systemDaemonSets) {
        ObjectNode variables = Json.object();
        saved.component(StaticPod.API_SERVER)
                .ifPresent(
                        server -> variables.put("kube_version", server.version().replaceFirst("^v", "")));
        saved.apiServerFlag("service-cluster-ip-range")
                .ifPresent(ranges -> putRanges(variables, "kube_service_addresses", ranges));
        saved.component(ControlPlaneSettings.CONTROLLER_MANAGER)
                .flatMap(manager -> manager.flag("cluster-cidr"))
                .ifPresent(ranges -> putRanges(variables, "kube_pods_subnet", ranges));
        // The configuration of another plugin would stay on the hosts. With "cni", there is none until the recovery
        // brings its own.
        variables.put(
                "kube_network_plugin",
                systemDaemonSets.stream()
                        .sorted()
                        .map(NETWORK_PLUGINS::get)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse("cni"));
        JsonNode kubelet = saved.kubelet();
        if (kubelet.hasNonNull("clusterDomain")) {
            variables.set("cluster_name", kubelet.get("clusterDomain"));
        }
        String dns = kubelet.at("/clusterDNS/0").asText();
        variables.put("enable_nodelocaldns", dns.startsWith("169.254."));
        if (dns.startsWith("169.254.")) {
            variables.put("nodelocaldns_ip", dns);
        }
        variables.put(
                "kube_encrypt_secret_data",
                saved.apiServerFlag("encryption-provider-config").isPresent());
        saved.apiServerFlag("service-account-issuer")
                .ifPresent(issuer ->
                        variables.putObject("kube_kubeadm_apiserver_extra_args").put("service-account-issuer", issuer));
        return variables;
    }

    private static void putRanges(ObjectNode variables, String name, String ranges) {
        for (String range : ranges.split(",", -1)) {
            variables.put(name + (range.contains(":") ? "_ipv6" : ""), range);
            if (range.contains(":")) {
                variables.put("ipv6_stack", true);
            }
        }
    }
}
