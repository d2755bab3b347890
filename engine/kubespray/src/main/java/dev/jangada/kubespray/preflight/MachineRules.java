package dev.jangada.kubespray.preflight;

import dev.jangada.hosts.facts.DiskSpace;
import dev.jangada.hosts.facts.HostService;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.cluster.VariableValues;
import dev.jangada.kubespray.release.VersionNumber;
import dev.jangada.problem.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Operating system, memory, processors, disks and clock of the hosts, and what earlier clusters have left there. */
final class MachineRules {

    /** Source: Kubernetes, cmd/kubeadm/app/constants/constants.go: ControlPlaneMem and ControlPlaneNumCPU. */
    private static final int CONTROL_PLANE_MEMORY = 1_700;

    private static final int CONTROL_PLANE_PROCESSORS = 2;

    /** Source: Kubespray 2.31, roles/kubernetes/preinstall/defaults/main.yml. */
    private static final int WORKER_MEMORY = 1_024;

    /** The images of a node take about half of it. */
    private static final long DISK_SPACE = 10L << 30;

    private static final VersionNumber KERNEL = new VersionNumber(List.of(4, 19));

    /** Source: Kubespray 2.31, roles/kubernetes/preinstall/tasks/0040-verify-settings.yml. */
    private static final VersionNumber KERNEL_FOR_NFTABLES = new VersionNumber(List.of(5, 13));

    /** Since this version, kubelet refuses cgroup v1 by default. */
    private static final VersionNumber WITHOUT_OLD_CGROUPS = new VersionNumber(List.of(1, 35));

    private static final Pattern KERNEL_VERSION = Pattern.compile("(\\d+\\.\\d+)\\D.*");

    /** From this on, etcd warns. */
    private static final Duration SMALL_DIFFERENCE = Duration.ofSeconds(1);

    /** From this on, new certificates are not valid yet on other hosts. */
    private static final Duration LARGE_DIFFERENCE = Duration.ofMinutes(1);

    private final PlannedCluster cluster;
    private final HostFindings findings;

    private MachineRules(PlannedCluster cluster, HostFindings findings) {
        this.cluster = cluster;
        this.findings = findings;
    }

    static void check(PlannedCluster cluster, Collection<CheckedHost> hosts, HostFindings findings) {
        var rules = new MachineRules(cluster, findings);
        for (CheckedHost host : hosts) {
            VariableValues values = cluster.values(host.name());
            rules.system(host, values);
            rules.size(host, values);
            rules.kernel(host, values);
            rules.python(host, values);
            rules.earlierCluster(host, values);
        }
        rules.clocks(hosts);
    }

    private void system(CheckedHost host, VariableValues values) {
        String version = host.details().word("version");
        VersionNumber release = cluster.release().version();
        String name = host.facts().operatingSystem();
        Optional<KnownSystem> known = KnownSystem.of(host.details().word("system"));
        if (known.isEmpty()) {
            if (!values.isTrue("allow_unsupported_distribution_setup")) {
                findings.add(
                        Severity.ERROR,
                        PreflightRule.UNKNOWN_SYSTEM,
                        host.name(),
                        name,
                        release,
                        String.join(", ", KnownSystem.names()));
            }
        } else if (!known.get().isListed(version, release)) {
            findings.add(
                    Severity.WARNING,
                    PreflightRule.UNLISTED_SYSTEM_VERSION,
                    host.name(),
                    name,
                    release,
                    known.get().name() + " " + String.join(", ", known.get().listed(release)));
        }
    }

    private void size(CheckedHost host, VariableValues values) {
        boolean isMaster = cluster.hosts(HostRole.CONTROL_PLANE).contains(host.name());
        int least = isMaster
                ? Math.max(
                        CONTROL_PLANE_MEMORY,
                        values.number("minimal_master_memory_mb").orElse(0))
                : values.number("minimal_node_memory_mb").orElse(WORKER_MEMORY);
        long megabytes = host.facts().memory().total() >> 20;
        if (megabytes < least) {
            findings.add(Severity.ERROR, PreflightRule.LITTLE_MEMORY, host.name(), megabytes, least);
        }
        long processors = host.details().number("processors");
        boolean isIgnored = values.written("kubeadm_ignore_preflight_errors")
                .filter(errors -> errors.toString().matches("(?i).*\"(all|numcpu)\".*"))
                .isPresent();
        if (isMaster && processors < CONTROL_PLANE_PROCESSORS && !isIgnored) {
            findings.add(Severity.ERROR, PreflightRule.FEW_PROCESSORS, host.name(), processors);
        }
        disk(host.facts().disks())
                .filter(disk -> disk.free() < DISK_SPACE)
                .ifPresent(disk -> findings.add(
                        Severity.WARNING,
                        PreflightRule.LITTLE_DISK_SPACE,
                        host.name(),
                        disk.free() >> 30,
                        disk.mountPoint()));
    }

    /** The file system that gets the images of containers. */
    private static Optional<DiskSpace> disk(List<DiskSpace> disks) {
        return Stream.of("/var/lib/containerd", "/var/lib/docker", "/var/lib/containers", "/var", "/")
                .flatMap(directory ->
                        disks.stream().filter(disk -> disk.directories().contains(directory)))
                .findFirst();
    }

    private void kernel(CheckedHost host, VariableValues values) {
        boolean usesNftables =
                values.text("kube_proxy_mode").filter("nftables"::equals).isPresent();
        VersionNumber least = usesNftables ? KERNEL_FOR_NFTABLES : KERNEL;
        var version = KERNEL_VERSION.matcher(host.facts().kernel());
        if (version.matches()
                && !VersionNumber.of(version.group(1)).orElse(least).isAtLeast(least)) {
            findings.add(
                    usesNftables ? Severity.ERROR : Severity.WARNING,
                    PreflightRule.OLD_KERNEL,
                    host.name(),
                    version.group(1),
                    least);
        }
        boolean isOld = !host.details().word("cgroups").equals("cgroup2fs");
        boolean isRefused = cluster.values()
                        .kubernetes()
                        .filter(kubernetes -> kubernetes.isAtLeast(WITHOUT_OLD_CGROUPS))
                        .isPresent()
                && (values.written("kubelet_fail_cgroup_v1").isEmpty() || values.isTrue("kubelet_fail_cgroup_v1"));
        if (isOld && isRefused) {
            findings.add(
                    Severity.ERROR,
                    PreflightRule.OLD_CGROUPS,
                    host.name(),
                    cluster.values().kubernetes().orElseThrow());
        }
        boolean isSwapRefused =
                values.written("kubelet_fail_swap_on").isEmpty() || values.isTrue("kubelet_fail_swap_on");
        if (host.details().number("swap") > 0 && isSwapRefused) {
            findings.add(Severity.NOTE, PreflightRule.SWAP, host.name());
        }
    }

    /** Source: Ansible, "ansible-core support matrix": the versions of Python on managed hosts. */
    private void python(CheckedHost host, VariableValues values) {
        int minor = cluster.release().isSince(31) ? 8 : cluster.release().isSince(29) ? 7 : 6;
        var least = new VersionNumber(List.of(3, minor));
        host.details()
                .python()
                .filter(version -> !version.isAtLeast(least)
                        && values.written("ansible_python_interpreter").isEmpty())
                .ifPresent(
                        version -> findings.add(Severity.ERROR, PreflightRule.OLD_PYTHON, host.name(), version, least));
    }

    private void earlierCluster(CheckedHost host, VariableValues values) {
        boolean isRunning = Stream.of("kubelet", "etcd")
                .flatMap(service -> host.facts().service(service).stream())
                .anyMatch(HostService::isRunning);
        if (isRunning) {
            findings.add(Severity.NOTE, PreflightRule.RUNNING_NODE, host.name());
            return;
        }
        List<String> remains = host.details().words("remains");
        if (!remains.isEmpty()) {
            findings.add(
                    Severity.ERROR,
                    PreflightRule.REMAINS,
                    host.name(),
                    String.join(", ", remains.subList(0, Math.min(2, remains.size()))));
        }
        List<String> needed = needed(host.name(), values);
        host.details().ports().stream()
                .filter(port -> needed.contains(port.number()))
                .forEach(port -> findings.add(
                        Severity.ERROR,
                        PreflightRule.PORT_IN_USE,
                        host.name(),
                        port.program().isEmpty() ? "?" : port.program(),
                        port.number()));
    }

    /** The ports that Kubernetes and etcd use on a host. Source: Kubernetes, "Ports and Protocols". */
    private List<String> needed(String host, VariableValues values) {
        var ports = new ArrayList<String>();
        if (cluster.nodes().contains(host)) {
            ports.add("10250");
        }
        if (cluster.hosts(HostRole.CONTROL_PLANE).contains(host)) {
            ports.addAll(List.of(values.text("kube_apiserver_port").orElse("6443"), "10257", "10259"));
        }
        if (cluster.hosts(HostRole.ETCD).contains(host)) {
            ports.addAll(List.of("2379", "2380"));
        }
        return ports;
    }

    /** Compares clocks with that of most hosts, because this machine's may be the wrong one. */
    private void clocks(Collection<CheckedHost> hosts) {
        List<Duration> all = hosts.stream()
                .flatMap(host -> host.facts().clockAhead().stream())
                .sorted()
                .toList();
        if (all.isEmpty()) {
            return;
        }
        Duration usual = all.get(all.size() / 2);
        for (CheckedHost host : hosts) {
            host.facts()
                    .clockAhead()
                    .map(ahead -> ahead.minus(usual).abs())
                    .filter(difference -> difference.compareTo(SMALL_DIFFERENCE) > 0)
                    .ifPresent(difference -> findings.add(
                            difference.compareTo(LARGE_DIFFERENCE) < 0 ? Severity.WARNING : Severity.ERROR,
                            PreflightRule.DIFFERENT_CLOCK,
                            host.name(),
                            Math.round(difference.toMillis() / 1000.0)));
        }
    }
}
