package dev.jangada.backup.hosts;

import dev.jangada.hosts.Distribution;
import dev.jangada.hosts.HostLocation;
import dev.jangada.hosts.HostPath;
import dev.jangada.hosts.facts.EtcdParameter;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.facts.RancherInstallation;
import dev.jangada.hosts.facts.StaticPod;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files that make a host a part of its cluster, those of its {@link Distribution} and of the software around it. Nothing of
 * what a new installation gives again, such as programs and images, and no data.
 */
final class HostPaths {

    /** Container runtimes, networks of pods, and load balancers before the API servers. */
    private static final List<String> ADD_ONS = List.of(
            "/etc/containerd",
            "/etc/crio",
            "/etc/containers",
            "/etc/docker",
            "/etc/crictl.yaml",
            "/etc/cni",
            "/etc/calico",
            "/etc/cilium",
            "/etc/nginx/nginx.conf",
            "/etc/haproxy",
            "/etc/keepalived");

    /** What nodes need of the system: names of other hosts, forwarding, kernel modules, trusted CAs. */
    private static final List<String> SYSTEM = List.of(
            "/etc/hostname",
            "/etc/hosts",
            "/etc/modules",
            "/etc/modules-load.d",
            "/etc/sysctl.conf",
            "/etc/sysctl.d",
            "/usr/local/share/ca-certificates",
            "/etc/pki/ca-trust/source/anchors");

    static final List<String> SCRIPTS = Distribution.all(HostLocation.SCRIPTS);

    private static final List<String> UNITS = Stream.concat(
                    Distribution.all(HostLocation.ETCD_UNITS, HostLocation.KUBERNETES_UNITS).stream(),
                    Stream.of(
                            "containerd.service",
                            "crio.service",
                            "docker.service",
                            "docker.socket",
                            "cri-dockerd.service",
                            "cri-dockerd.socket"))
            .toList();

    /** Of the administrator, and of packages: kubeadm's drop-in for kubelet is there. */
    private static final List<String> UNIT_DIRECTORIES = List.of("/etc/systemd/system/", "/usr/lib/systemd/system/");

    /** All of them; most hosts have about a third. */
    static final List<String> ALL = Stream.of(
                    Distribution.all(HostLocation.KUBERNETES_FILES, HostLocation.ETCD_FILES, HostLocation.KUBELET_FILES)
                            .stream(),
                    RancherInstallation.SETTINGS.stream(),
                    ADD_ONS.stream(),
                    SYSTEM.stream(),
                    SCRIPTS.stream(),
                    UNIT_DIRECTORIES.stream()
                            .flatMap(directory -> UNITS.stream()
                                    .flatMap(unit -> Stream.of(directory + unit, directory + unit + ".d"))))
            .flatMap(paths -> paths)
            .toList();

    /** The copy of etcd's data that {@code kubeadm upgrade} leaves behind, and the files that a restore or recovery has set aside. */
    private static final Pattern LEFT_OUT =
            Pattern.compile("^/etc/kubernetes/tmp/kubeadm-backup-etcd-|/\\.before-restore-");

    /** Directories that other software uses too. Only the files that the cluster uses are taken from them. */
    private static final Pattern SHARED = Pattern.compile(
            "/[^/]+|/(var|usr|home)/[^/]+|/usr/local/[^/]+|/etc/(ssl|pki)(/tls|/ca-trust/.*)?(/certs|/private)?");

    private HostPaths() {}

    /** Whether a file below one of the paths is left out, without a warning. */
    static boolean isLeftOut(String path) {
        return LEFT_OUT.matcher(path).find();
    }

    /** {@link #ALL}, and the settings and certificates that etcd and the API server are configured to read from other places. */
    static List<String> of(HostFacts facts) {
        if (facts.rancher().isPresent()) {
            RancherInstallation rancher = facts.rancher().get();
            return withUsualPaths(Stream.concat(rancher.serverFiles().stream(), rancher.optionFiles().stream()));
        }
        Stream<String> settings = Stream.concat(
                facts.etcd().stream()
                        .flatMap(etcd -> etcd.parameters().stream())
                        .map(EtcdParameter::file),
                facts.staticPods().pods().stream().map(StaticPod::manifest));
        Stream<String> certificates = Stream.concat(
                facts.etcd().stream().flatMap(etcd -> etcd.certificateFiles().stream()),
                facts.staticPods().pod(StaticPod.API_SERVER).stream()
                        .flatMap(pod -> pod.flags().entrySet().stream())
                        .filter(flag -> flag.getKey().matches(".*(ca|cert|key)-?file|.*-client-(certificate|key)"))
                        .map(Map.Entry::getValue));
        // HostCapture finds the EncryptionConfiguration itself, through the volume mounts.
        Stream<String> configurations = facts.staticPods().pod(StaticPod.API_SERVER).stream()
                .flatMap(pod -> pod.flags().entrySet().stream())
                .filter(flag -> flag.getKey()
                        .matches("(?!log-file|encryption-provider-config|.*(ca|cert|key)-file).*-(file|config)"))
                .map(Map.Entry::getValue);
        return withUsualPaths(Stream.of(settings, configurations, certificates.map(file -> withNeighbors(file, facts)))
                .flatMap(paths -> paths));
    }

    private static List<String> withUsualPaths(Stream<String> others) {
        Stream<String> elsewhere = others.filter(
                        path -> path.startsWith("/") && !path.startsWith("/run/") && HostPath.isSafe(path))
                .filter(path -> ALL.stream().noneMatch(known -> HostPath.isBelow(known, path)))
                .distinct()
                .sorted();
        return Stream.concat(ALL.stream(), elsewhere).toList();
    }

    /** The directory of a certificate, because no setting names the key of the CA that is next to it. */
    private static String withNeighbors(String file, HostFacts facts) {
        String directory = file.substring(0, Math.max(0, file.lastIndexOf('/')));
        boolean hasData = facts.etcd().stream().anyMatch(etcd -> HostPath.isBelow(directory, etcd.dataDirectory()));
        return directory.isEmpty() || hasData || SHARED.matcher(directory).matches() ? file : directory;
    }
}
