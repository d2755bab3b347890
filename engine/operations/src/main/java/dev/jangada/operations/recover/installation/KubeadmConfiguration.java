package dev.jangada.operations.recover.installation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.hosts.AddressText;
import dev.jangada.hosts.facts.ComponentManifest;
import dev.jangada.hosts.facts.ControlPlaneSettings;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.yaml.KubeYaml;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The configuration files of kubeadm for new hosts. The manifests in the backup count for more than its ClusterConfiguration, because
 * administrators edit them, as the documentation of encryption at rest tells them to.
 */
final class KubeadmConfiguration {

    /** Where a joining host finds the endpoint and the CA of the new cluster. */
    static final String DISCOVERY_FILE = "/etc/kubernetes/kubeadm-discovery.conf";

    /** The place of each component in a ClusterConfiguration. */
    private static final Map<String, String> SECTIONS = Map.of(
            StaticPod.API_SERVER, "/apiServer",
            ControlPlaneSettings.CONTROLLER_MANAGER, "/controllerManager",
            ControlPlaneSettings.SCHEDULER, "/scheduler",
            StaticPod.ETCD, "/etcd/local");

    /** kubeadm chooses these for each host, or takes them from other fields. */
    private static final Pattern CHOSEN_FLAGS = Pattern.compile(
            "advertise-address|secure-port|etcd-servers|service-cluster-ip-range|cluster-cidr|name|data-dir|initial-(cluster.*|advertise-peer-urls)|(listen|advertise)-(client|peer)-urls");

    /** kubeadm points these to its own files. An administrator can add others with the same files, as the CIS benchmark asks. */
    private static final Pattern FILE_FLAGS = Pattern.compile(
            "((authentication|authorization)-)?kubeconfig|etcd-(ca|cert|key)file|kubelet-client-(certificate|key)|service-account-(signing-|private-)?key-file"
                    + "|(client|requestheader-client|root|trusted|peer-trusted)-ca-file|(proxy-client-|cluster-signing-|peer-)?(cert|key)-file|tls-(cert|private-key)-file");

    private static final Pattern OWN_MOUNTS = Pattern.compile(
            "k8s-certs|kubeconfig|flexvolume-dir|etcd-(data|certs)|ca-certs|etc-pki.*|.*ca-certificates");
    private static final Pattern CHOSEN_KUBELET_FLAGS =
            Pattern.compile("hostname-override|pod-infra-container-image|container-runtime.*");
    private static final SecureRandom RANDOM = new SecureRandom();

    private final ObjectNode cluster;
    private final NewHosts hosts;
    private final ControlPlaneSettings first;

    /** These two belong to the empty cluster, and end with it. */
    private final String token = randomHex(3) + "." + randomHex(8);

    private final String certificateKey = randomHex(32);

    /** @param stored the ClusterConfiguration in the backup */
    KubeadmConfiguration(ObjectNode stored, NewHosts hosts) {
        this.hosts = hosts;
        this.first = hosts.settings(hosts.hosts().getFirst());
        this.cluster = (ObjectNode) KubeYaml.read(hosts.update(stored.toString()));
        Optional.ofNullable(stored.path("controlPlaneEndpoint").textValue())
                .ifPresent(endpoint -> cluster.put("controlPlaneEndpoint", hosts.updateEndpoint(endpoint)));
        first.component(StaticPod.API_SERVER)
                .map(ComponentManifest::version)
                .filter(version -> version.matches("v1\\.\\d+\\.\\d+.*"))
                .ifPresent(version -> cluster.put("kubernetesVersion", version));
        first.apiServerFlag("service-cluster-ip-range")
                .ifPresent(range -> cluster.withObject("/networking").put("serviceSubnet", range));
        first.component(ControlPlaneSettings.CONTROLLER_MANAGER)
                .flatMap(manager -> manager.flag("cluster-cidr"))
                .ifPresent(range -> cluster.withObject("/networking").put("podSubnet", range));
        SECTIONS.forEach((name, section) -> first.component(name)
                .filter(_ -> !name.equals(StaticPod.ETCD) || externalEtcd().isEmpty())
                .ifPresent(manifest -> add(manifest, cluster.withObject(section))));
    }

    private void add(ComponentManifest manifest, ObjectNode section) {
        Optional<String> own = first.apiServerFlag("advertise-address");
        var flags = new TreeMap<>(manifest.flags());
        flags.entrySet()
                .removeIf(flag -> CHOSEN_FLAGS.matcher(flag.getKey()).matches()
                        || (FILE_FLAGS.matcher(flag.getKey()).matches()
                                && flag.getValue().stream().allMatch(MountedFiles::isMadeByKubeadm))
                        // All control plane nodes share this configuration.
                        || flag.getValue().stream()
                                .anyMatch(value -> own.filter(AddressText.in(value)::contains)
                                        .isPresent()));
        setArguments(section, "extraArgs", flags);
        section.remove("extraVolumes");
        // The configuration of etcd has no such field.
        extraMounts(manifest)
                .filter(_ -> !manifest.flags().containsKey("data-dir"))
                .forEach(mount -> section.withArrayProperty("extraVolumes")
                        .addObject()
                        .put("name", mount.name())
                        .put("hostPath", mount.hostPath())
                        .put("mountPath", mount.mountPath())
                        .put("readOnly", mount.isReadOnly())
                        // A new host has no directory for the audit log yet.
                        .put("pathType", mount.type().equals("Directory") ? "DirectoryOrCreate" : mount.type()));
    }

    /** The volumes that kubeadm does not add by itself. */
    static Stream<ComponentManifest.Mount> extraMounts(ComponentManifest manifest) {
        return manifest.mounts().stream()
                .filter(mount -> !OWN_MOUNTS.matcher(mount.name()).matches());
    }

    /** Before v1beta4, arguments are a map, in which the first value of a repeated flag is the one that matters. */
    private void setArguments(ObjectNode section, String field, Map<String, List<String>> flags) {
        section.remove(field);
        boolean isMap = apiVersion().matches(".*/v1beta[123]");
        flags.forEach((name, values) -> values.stream()
                .limit(isMap ? 1 : values.size())
                .map(hosts::update)
                .forEach(value -> {
                    if (isMap) {
                        section.withObjectProperty(field).put(name, value);
                    } else {
                        section.withArrayProperty(field)
                                .addObject()
                                .put("name", name)
                                .put("value", value);
                    }
                }));
    }

    private String apiVersion() {
        return cluster.path("apiVersion").asText();
    }

    String version() {
        return cluster.path("kubernetesVersion").asText();
    }

    /** The host of {@code controlPlaneEndpoint}. */
    Optional<String> endpoint() {
        return Optional.ofNullable(cluster.path("controlPlaneEndpoint").textValue())
                .map(AddressText::host);
    }

    /** The endpoints of an etcd that kubeadm does not install. */
    List<String> externalEtcd() {
        return cluster.at("/etcd/external/endpoints")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    /** The documents for {@code kubeadm init} on the first host, and for {@code kubeadm join} on the others. */
    List<ObjectNode> of(Host host) {
        boolean isFirst = host.equals(hosts.hosts().getFirst());
        ObjectNode own = Json.object()
                .put("apiVersion", apiVersion())
                .put("kind", isFirst ? "InitConfiguration" : "JoinConfiguration");
        register(host, own.putObject("nodeRegistration"));
        if (NewHosts.isControlPlane(host)) {
            ObjectNode api = (isFirst ? own : own.putObject("controlPlane"))
                    .put("certificateKey", certificateKey)
                    .putObject("localAPIEndpoint");
            api.put(
                    "bindPort",
                    hosts.settings(host)
                            .apiServerFlag("secure-port")
                            .filter(port -> port.matches("\\d{1,5}"))
                            .map(Integer::parseInt)
                            .orElse(6443));
            hosts.advertised(host).ifPresent(address -> api.put("advertiseAddress", address));
        }
        if (!isFirst) {
            own.putObject("discovery")
                    .put("tlsBootstrapToken", token)
                    .putObject("file")
                    .put("kubeConfigPath", DISCOVERY_FILE);
            return List.of(own);
        }
        own.putArray("bootstrapTokens").addObject().put("token", token);
        return Stream.concat(Stream.of(own, cluster), kubelet().stream()).toList();
    }

    /** The start of the discovery file, to which the script adds the endpoint and the CA. The API server may refuse anonymous requests. */
    String discoveryLogin() {
        return """
                apiVersion: v1
                kind: Config
                current-context: join
                contexts: [{name: join, context: {cluster: kubernetes, user: join}}]
                users: [{name: join, user: {token: "%s"}}]
                clusters:
                - name: kubernetes
                  cluster:
                """.formatted(token);
    }

    /**
     * The manifest of a static Pod, such as kube-vip, as it must be during {@code kubeadm init}. Since 1.29, {@code admin.conf} gets its
     * permissions through the endpoint, which that Pod provides only when it has them.
     */
    String duringInit(String manifest) {
        return version().matches("v1\\.(1\\d|2[0-8])\\..*")
                ? manifest
                : manifest.replaceAll("(\\bpath[\"']?:\\s*[\"']?/etc/kubernetes/)admin\\.conf", "$1super-admin.conf");
    }

    private void register(Host host, ObjectNode registration) {
        registration.put("name", hosts.nodeName(host));

        if (!hosts.isSaved(host)) {
            return;
        }
        var flags = new TreeMap<String, List<String>>();
        hosts.settings(host).kubeletFlags().forEach((name, value) -> {
            boolean isLostAddress = name.equals("node-ip")
                    && AddressText.in(value).stream()
                            .anyMatch(address -> hosts.ownAddress(host, address).isEmpty());
            if (!isLostAddress && !CHOSEN_KUBELET_FLAGS.matcher(name).matches()) {
                flags.put(name, List.of(value));
            }
        });
        setArguments(registration, "kubeletExtraArgs", flags);
    }

    /** All nodes get it, so it has nothing that belongs to one host. kubeadm finds the runtime and systemd's resolver by itself. */
    private Optional<ObjectNode> kubelet() {
        if (!(first.kubelet() instanceof ObjectNode kubelet)) {
            return Optional.empty();
        }
        kubelet.remove(List.of("providerID", "containerRuntimeEndpoint"));
        if (kubelet.path("resolvConf").asText().startsWith("/run/systemd/")) {
            kubelet.remove("resolvConf");
        }
        if (!AddressText.in(kubelet.path("address").asText()).isEmpty()) {
            kubelet.remove("address");
        }
        return Optional.of(kubelet);
    }

    private static String randomHex(int bytes) {
        var random = new byte[bytes];
        RANDOM.nextBytes(random);
        return HexFormat.of().formatHex(random);
    }
}
