package dev.jangada.hosts.facts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.jangada.hosts.AddressText;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.Distribution;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.problem.Problem;
import dev.jangada.tls.Pem;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How kubeadm has installed one control plane node, from the files on that host or in a backup. Each method reads what it needs. */
public final class ControlPlaneSettings {

    public static final String CONTROLLER_MANAGER = "kube-controller-manager";
    public static final String SCHEDULER = "kube-scheduler";

    /** The directory of the static Pods. */
    public static final String MANIFESTS = "/etc/kubernetes/manifests/";

    /** Kubespray's kubelet reads the first. */
    private static final List<String> KUBELET_FILES =
            List.of("/etc/kubernetes/kubelet-config.yaml", "/var/lib/kubelet/config.yaml");

    private static final Pattern SERVER = Pattern.compile("\\bserver\"?: *\"?https://([^\\s\"/]+)");
    private static final Pattern NODE_USER = Pattern.compile("CN=system:node:([^,]+)");

    private final Function<String, Optional<byte[]>> files;
    private final Map<String, Optional<ComponentManifest>> components = new ConcurrentHashMap<>();

    /** @param files returns the content of a file by its path */
    public ControlPlaneSettings(Function<String, Optional<byte[]>> files) {
        this.files = files;
    }

    /** The settings of a host, with root's rights. */
    public static ControlPlaneSettings on(ConnectedHost root) {
        return new ControlPlaneSettings(root.files()::read);
    }

    /** One of {@link StaticPod#CONTROL_PLANE}. */
    public Optional<ComponentManifest> component(String name) {
        return components.computeIfAbsent(
                name, _ -> files.apply(MANIFESTS + name + ".yaml").flatMap(ComponentManifest::parse));
    }

    /** A flag of the API server. */
    public Optional<String> apiServerFlag(String name) {
        return component(StaticPod.API_SERVER).flatMap(server -> server.flag(name));
    }

    /** The path on the host of the file that a flag of the API server names; empty if the API server cannot read such a file. */
    public Optional<String> apiServerFile(String flag) {
        return component(StaticPod.API_SERVER)
                .flatMap(server -> server.flag(flag).flatMap(server::onHost))
                .filter(path -> files.apply(path).isPresent());
    }

    /** The controllers that hold a lease while they run. */
    public Set<String> electedControllers() {
        return Stream.of(CONTROLLER_MANAGER, SCHEDULER)
                .filter(name -> component(name)
                        .flatMap(found -> found.flag("leader-elect"))
                        .filter("false"::equalsIgnoreCase)
                        .isEmpty())
                .collect(Collectors.toSet());
    }

    /** The KubeletConfiguration; a missing node if the kubelet could not read it. */
    public JsonNode kubelet() {
        try {
            return KUBELET_FILES.stream()
                    .flatMap(path -> text(path).stream())
                    .findFirst()
                    .map(KubeYaml::read)
                    .orElse(MissingNode.getInstance());
        } catch (Problem reportedByTheDiagnosis) {
            return MissingNode.getInstance();
        }
    }

    /** The flags that kubeadm has given the kubelet. */
    public Map<String, String> kubeletFlags() {
        return Flags.parse(UnitFiles.words(
                EnvironmentFile.parse(text("/var/lib/kubelet/kubeadm-flags.env").orElse(""))
                        .getOrDefault("KUBELET_KUBEADM_ARGS", "")));
    }

    /** Where clients reach the control plane, as {@code HOST:PORT}; empty if {@code admin.conf} names only the node itself. */
    public Optional<String> endpoint() {
        return text(Distribution.ADMIN_KUBECONFIG).flatMap(ControlPlaneSettings::endpoint);
    }

    /** The same for the text of any kubeconfig. */
    public static Optional<String> endpoint(String kubeconfig) {
        return SERVER.matcher(kubeconfig)
                .results()
                .findFirst()
                .map(server -> server.group(1))
                .filter(endpoint -> !AddressText.isLoopback(AddressText.host(endpoint)));
    }

    /** The name under which the kubelet registers its Node, also on a worker. */
    public Optional<String> nodeName() {
        return certificate("/var/lib/kubelet/pki/kubelet-client-current.pem")
                .flatMap(found -> NODE_USER
                        .matcher(found.getSubjectX500Principal().getName())
                        .results()
                        .findFirst())
                .map(user -> user.group(1));
    }

    /** The names and addresses in the certificate of the API server; none if that cannot be read. */
    public List<String> servingNames() {
        try {
            Optional<X509Certificate> serving = apiServerFile("tls-cert-file").flatMap(this::certificate);
            Collection<List<?>> names = serving.isEmpty() ? null : serving.get().getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream().map(name -> String.valueOf(name.get(1))).toList();
        } catch (GeneralSecurityException reportedByTheDiagnosis) {
            return List.of();
        }
    }

    private Optional<X509Certificate> certificate(String path) {
        try {
            Optional<byte[]> content = files.apply(path);
            return content.isEmpty()
                    ? Optional.empty()
                    : Pem.certificates(content.get()).stream().findFirst();
        } catch (GeneralSecurityException reportedByTheDiagnosis) {
            return Optional.empty();
        }
    }

    private Optional<String> text(String path) {
        return files.apply(path).map(content -> new String(content, StandardCharsets.UTF_8));
    }
}
