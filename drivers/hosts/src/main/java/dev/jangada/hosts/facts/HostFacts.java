package dev.jangada.hosts.facts;

import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.Distribution;
import dev.jangada.hosts.HostLocation;
import dev.jangada.hosts.HostScript;
import dev.jangada.hosts.HostsMessage;
import dev.jangada.hosts.LimitedOutput;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a host is and how it does.
 *
 * @param operatingSystem its name and version, for example {@code Debian GNU/Linux 12 (bookworm)}
 * @param kernel the kernel's release and the architecture
 * @param uptime how long it has been up
 * @param clockAhead how much its clock is ahead of this machine's; negative if it is behind
 * @param disks the file systems with the directories that matter to Kubernetes
 * @param services kubelet, container runtimes and etcd, as far as they are systemd services
 * @param etcd how etcd is installed; empty if it is not, or if its files cannot be read
 * @param certificates the certificates of Kubernetes and etcd, also those inside kubeconfigs
 * @param withoutRoot why files that only root can read are missing, if they are: certificates and etcd's parameters
 * @param staticPods the static Pods with their manifests and state
 * @param etcdProcesses the processes of those etcd installations that run
 * @param addresses the IP addresses of its network interfaces; empty if they are unknown
 * @param rejections the last log line of each running control plane Pod whose credentials the API server keeps rejecting, by its name
 * @param rancher k3s or RKE2, if the host has one of them
 */
public record HostFacts(
        String operatingSystem,
        String kernel,
        Duration uptime,
        Optional<Duration> clockAhead,
        Memory memory,
        List<DiskSpace> disks,
        List<HostService> services,
        List<EtcdInstallation> etcd,
        List<HostCertificate> certificates,
        Optional<Problem> withoutRoot,
        StaticPods staticPods,
        List<EtcdProcess> etcdProcesses,
        List<InetAddress> addresses,
        Map<String, String> rejections,
        Optional<RancherInstallation> rancher) {

    private static final String SCRIPT = "facts.sh";
    private static final String DOCKER = "docker";

    private static final Pattern IN_USE = Pattern.compile(Distribution.anyOf(HostLocation.CERTIFICATES_IN_USE));

    /** Since 1.24, kubelet needs cri-dockerd for Docker. */
    private static final int WITHOUT_DOCKER = 24;

    /** An etcd that cannot use its data, settings or disk exits within this time, even on a busy host. */
    private static final Duration MAX_FAILING_START = Duration.ofSeconds(30);

    public HostFacts {
        disks = List.copyOf(disks);
        services = List.copyOf(services);
        etcd = List.copyOf(etcd);
        certificates = List.copyOf(certificates);
        etcdProcesses = List.copyOf(etcdProcesses);
        addresses = List.copyOf(addresses);
        rejections = Map.copyOf(rejections);
    }

    /**
     * Reads the facts of a host, with root's rights if the user may have them.
     *
     * @param limit how long the host may take
     * @throws Problem if the connection is lost, the host is too slow, or it cannot run the script
     */
    public static HostFacts read(ConnectedHost host, Duration limit) {
        try {
            return read(host.asRoot(), limit, Optional.empty());
        } catch (Problem problem) {
            if (problem.message() == HostsMessage.COMMAND_TOO_SLOW) {
                throw problem;
            }
            // If the connection is lost, this fails for the same reason.
            return read(host, limit, Optional.of(problem));
        }
    }

    private record Output(FactsReport report, Optional<Duration> clockAhead) {}

    private static HostFacts read(ConnectedHost host, Duration limit, Optional<Problem> withoutRoot) {
        Output output = RancherInstallation.followSettings(arguments -> run(host, limit, arguments), Output::report);
        return of(output.report(), output.clockAhead(), withoutRoot);
    }

    private static Output run(ConnectedHost host, Duration limit, List<String> arguments) {
        var output = new LimitedOutput(host, SCRIPT);
        var clock = new ClockMeasurement(Clock.systemUTC(), output);
        Command script = RancherInstallation.command(
                        RancherInstallation.FUNCTION + HostScript.text(HostFacts.class, SCRIPT), SCRIPT, arguments)
                .withInput(clock::input)
                .within(limit);
        CommandResult result = host.run(script, clock);
        var report = new FactsReport(arguments.getFirst(), output.toString(StandardCharsets.UTF_8));
        if (!report.isWhole()) {
            throw new Problem(ExitCode.FAILED, FactsMessage.NO_FACTS, host.name(), result.lastError(), result.exit());
        }
        return new Output(report, clock.ahead());
    }

    /**
     * Parses a recorded output of the script that {@link #read} runs as root.
     *
     * @param mark the argument that the script was given
     */
    public static HostFacts recorded(String mark, String output) {
        return of(new FactsReport(mark, output), Optional.of(Duration.ZERO), Optional.empty());
    }

    static HostFacts of(FactsReport report, Optional<Duration> clockAhead, Optional<Problem> withoutRoot) {
        List<String> os = report.lines("os");
        String name = FactsReport.value(os, "PRETTY_NAME");
        List<HostService> services = HostService.parse(report);
        Optional<RancherInstallation> rancher = RancherInstallation.parse(report);
        // RKE2 writes its static Pods again at every start, and that of etcd names only a file of settings.
        Manifests manifests = Manifests.parse(rancher.isPresent() ? Map.of() : report.parts("manifest "));
        List<EtcdDetector.Detected> etcd = EtcdDetector.detect(report.files(), manifests);
        List<HostProcess> processes = HostProcess.parse(report);
        List<EtcdProcess> etcdProcesses = etcd.stream()
                .flatMap(one -> one.process(processes, mainPid(services, one.installation())).stream())
                .toList();
        return new HostFacts(
                name.isEmpty() ? FactsReport.value(os, "NAME") : name,
                String.join(" ", report.lines("kernel")),
                uptime(report.lines("uptime")),
                clockAhead,
                Memory.parse(report.lines("memory")),
                DiskSpace.parse(report.lines("disks")),
                services,
                Stream.concat(
                                rancher.flatMap(found -> found.etcd(report.files())).stream(),
                                etcd.stream().map(EtcdDetector.Detected::installation))
                        .toList(),
                report.certificates().entrySet().stream()
                        .flatMap(file -> HostCertificate.parse(file.getKey(), file.getValue()).stream())
                        .sorted(Comparator.comparing(HostCertificate::file))
                        .toList(),
                withoutRoot,
                StaticPods.of(
                        report,
                        manifests,
                        processes,
                        process -> etcdProcesses.stream()
                                .anyMatch(one -> one.pid() == process.pid()
                                        && one.startedBy().startsWith("/"))),
                etcdProcesses,
                HostAddresses.parse(report.lines("addresses")),
                rejections(report, processes),
                rancher);
    }

    private static Map<String, String> rejections(FactsReport report, List<HostProcess> processes) {
        var found = new HashMap<String, String>();
        for (String pod : StaticPod.CONTROL_PLANE) {
            report.parts("log " + pod + " ").values().stream()
                    .findFirst()
                    .filter(_ -> processes.stream().anyMatch(process -> process.runs(pod)))
                    .flatMap(log -> ExitReason.rejection(ExitReason.containerLines(log)))
                    .ifPresent(line -> found.put(pod, line));
        }
        return found;
    }

    private static long mainPid(List<HostService> services, EtcdInstallation etcd) {
        return services.stream()
                .filter(service -> etcd.startedBy().equals(service.name() + ".service"))
                .mapToLong(HostService::mainPid)
                .findFirst()
                .orElse(0);
    }

    /** Source: proc(5): the first number of /proc/uptime are seconds. */
    private static Duration uptime(List<String> lines) {
        return lines.stream()
                .filter(line -> line.matches("\\d{1,12}\\.\\d+ .*"))
                .map(line -> Duration.ofSeconds(Long.parseLong(line.substring(0, line.indexOf('.')))))
                .findFirst()
                .orElse(Duration.ZERO);
    }

    /** The etcd of the cluster; empty if there is none, or if its files cannot be read. */
    public Optional<EtcdInstallation> clusterEtcd() {
        return etcd.stream().filter(one -> !one.isForEvents()).findFirst();
    }

    /** The separate etcd for events; empty if the host has none. The API server does not stay up without it. */
    public Optional<EtcdInstallation> eventsEtcd() {
        return etcd.stream().filter(EtcdInstallation::isForEvents).findFirst();
    }

    /**
     * Whether an etcd is in a crash loop: it has exited with an error, and a new process has not outlasted its start. Its log or a response of the
     * member shows that this start has succeeded.
     */
    public boolean keepsExiting(EtcdInstallation installation) {
        return lastError(installation).isPresent()
                && process(installation)
                        .filter(process -> process.age().compareTo(MAX_FAILING_START) > 0)
                        .isEmpty();
    }

    /** The process of an etcd installation; empty if there is none. One that {@link #keepsExiting} has a process now and then. */
    public Optional<EtcdProcess> process(EtcdInstallation installation) {
        return etcdProcesses.stream()
                .filter(process -> process.startedBy().equals(installation.startedBy()))
                .findFirst();
    }

    /** The log line that says why an etcd exited, whether it is a static Pod or a service; empty if it runs or has left none. */
    public Optional<String> lastError(EtcdInstallation installation) {
        return installation.isStaticPod()
                ? staticPods.pods().stream()
                        .filter(pod -> pod.manifest().equals(installation.startedBy()))
                        .findFirst()
                        .flatMap(StaticPod::lastError)
                : service(installation.startedBy().replace(".service", "")).flatMap(HostService::lastError);
    }

    /** The IP addresses that an etcd is configured to listen on and that the host does not have. It cannot start with any of them. */
    public List<String> missingAddresses(EtcdInstallation installation) {
        return addresses.isEmpty() ? List.of() : HostAddresses.missing(installation.listenUrls().stream(), addresses);
    }

    /**
     * The certificates that something on the host needs. Left out are copies in other directories, those of other hosts, which Kubespray puts
     * on every etcd host, and the one that kubelet signs itself: it is never renewed, and the API server does not check it.
     *
     * @param name the name of the host in the inventory, after which Kubespray names files
     */
    public List<HostCertificate> certificatesInUse(String name) {
        Set<String> ofEtcd = etcd.stream()
                .flatMap(one -> Stream.of(one.clientFiles(), one.serverFiles(), one.peerFiles()))
                .flatMap(Optional::stream)
                .flatMap(files -> Stream.of(files.ca(), files.certificate()))
                .collect(Collectors.toSet());
        return certificates.stream()
                .filter(certificate -> ofEtcd.contains(certificate.file())
                        || certificate.file().endsWith("-" + name + ".pem")
                        || IN_USE.matcher(certificate.file()).matches())
                .toList();
    }

    /** A service; empty if the host does not have it. */
    public Optional<HostService> service(String name) {
        return services.stream().filter(service -> service.name().equals(name)).findFirst();
    }

    /** The service of k3s or RKE2: that of a server, or else that of an agent. */
    public Optional<HostService> rancherService() {
        return rancher.flatMap(found -> service(found.service())
                .filter(HostService::isEnabled)
                .or(() -> service(found.platform().code() + "-agent")));
    }

    /** The container runtime and the kubelet, if control plane Pods need them. A disabled kubelet that never ran them is off on purpose. */
    public List<HostService> podServices() {
        boolean isEnabled = service("kubelet").filter(HostService::isEnabled).isPresent();
        boolean hasPods = StaticPod.CONTROL_PLANE.stream()
                .flatMap(name -> staticPods.pod(name).stream())
                .anyMatch(pod -> isEnabled || pod.state() != StaticPod.State.NOT_STARTED);
        return Stream.of(runtime(), service("kubelet"))
                .flatMap(Optional::stream)
                .filter(_ -> hasPods)
                .toList();
    }

    /** The service that runs containers for kubelet. Docker needs containerd, so both can be there. */
    public Optional<HostService> runtime() {
        boolean isDocker = service("cri-dockerd").isPresent()
                || service("kubelet")
                        .flatMap(HostService::version)
                        .filter(version -> version.matches("1\\.\\d{1,3}\\..*"))
                        .filter(version -> Integer.parseInt(version.split("\\.", -1)[1]) < WITHOUT_DOCKER)
                        .isPresent();
        return (isDocker ? service(DOCKER) : Optional.<HostService>empty())
                .or(() -> service("crio"))
                .or(() -> service("containerd"))
                .or(() -> service(DOCKER));
    }
}
