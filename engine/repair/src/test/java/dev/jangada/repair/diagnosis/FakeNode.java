package dev.jangada.repair.diagnosis;

import dev.jangada.backup.status.HostStatus;
import dev.jangada.hosts.facts.CertificateFiles;
import dev.jangada.hosts.facts.DiskSpace;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.EtcdParameter;
import dev.jangada.hosts.facts.EtcdProcess;
import dev.jangada.hosts.facts.EtcdRunner;
import dev.jangada.hosts.facts.HostCertificate;
import dev.jangada.hosts.facts.HostCertificate.Purpose;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.facts.HostService;
import dev.jangada.hosts.facts.Memory;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.facts.StaticPods;
import dev.jangada.hosts.inventory.Become;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.inventory.HostValue;
import dev.jangada.hosts.ssh.SshMessage;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A control plane node of a {@link FakeCluster}. It is healthy until a test changes it, through a method or a field. */
public final class FakeNode {
    private static final String MANIFESTS = "/etc/kubernetes/manifests/";
    private static final String PKI = "/etc/kubernetes/pki/";

    public final String name;

    /** The address in its configuration files and in etcd's member list. */
    public final String configuredAddress;

    /** The address of its interface, and in the settings. */
    public String address;

    /** Whether an etcd that keeps exiting has a process just now. */
    public boolean isEtcdRestarting;

    public boolean isReachable = true;

    /** Why it cannot be read, unless it is reachable. */
    public Problem unreachable = notConnected(SshMessage.NO_ROUTE);

    public Duration clockAhead = Duration.ZERO;
    public DiskSpace disk = new DiskSpace("/", List.of("/", "/var/lib/etcd"), 40L << 30, 30L << 30, 1000, 900);
    public long revision = 1000;
    public long dbSize = 20L << 20;
    public long dbSizeInUse = 15L << 20;
    public final Map<String, HostService> services = new LinkedHashMap<>();
    public final Map<String, StaticPod> pods = new LinkedHashMap<>();
    public final List<String> invalidManifests = new ArrayList<>();
    public final Map<String, HostCertificate> certificates = new LinkedHashMap<>();
    public final Map<String, String> rejections = new LinkedHashMap<>();
    public final Map<String, String> etcdFlags = new LinkedHashMap<>();

    private final boolean isKubeadm;

    FakeNode(int number, boolean isKubeadm) {
        this.name = "node" + number;
        this.configuredAddress = "10.0.0." + number;
        this.address = configuredAddress;
        this.isKubeadm = isKubeadm;
        Stream.of("kubelet", "containerd").forEach(service -> service(service, "active", "running", null));
        if (!isKubeadm) {
            service("etcd", "active", "running", null);
        }
        StaticPod.CONTROL_PLANE.stream()
                .filter(pod -> isKubeadm || !pod.equals(StaticPod.ETCD))
                .forEach(pod -> pods.put(
                        pod,
                        new StaticPod(
                                pod,
                                List.of(MANIFESTS + pod + ".yaml"),
                                pod.equals(StaticPod.API_SERVER) ? Map.of("advertise-address", address) : Map.of(),
                                StaticPod.State.RUNNING,
                                0,
                                Optional.empty(),
                                false,
                                List.of())));
        etcdFlags.put("name", name);
        etcdFlags.put("data-dir", "/var/lib/etcd");
        Stream.of("initial-advertise-peer-urls", "listen-peer-urls").forEach(flag -> etcdFlags.put(flag, peerUrl()));
        Stream.of("advertise-client-urls", "listen-client-urls").forEach(flag -> etcdFlags.put(flag, clientUrl()));
        String ofKubespray = "/etc/ssl/etcd/ssl/member-" + name + ".pem";
        etcdFiles("", isKubeadm ? PKI + "etcd/server.crt" : ofKubespray);
        etcdFiles("peer-", isKubeadm ? PKI + "etcd/peer.crt" : ofKubespray);
        Stream.of("ca.crt", "front-proxy-ca.crt").forEach(file -> certificate(PKI + file, Purpose.CA));
        certificate(PKI + "apiserver.crt", Purpose.SERVER);
        Stream.of(
                        PKI + "apiserver-kubelet-client.crt",
                        PKI + "front-proxy-client.crt",
                        isKubeadm ? PKI + "apiserver-etcd-client.crt" : "/etc/ssl/etcd/ssl/node-" + name + ".pem",
                        "/etc/kubernetes/admin.conf",
                        "/etc/kubernetes/controller-manager.conf",
                        "/etc/kubernetes/scheduler.conf",
                        "/var/lib/kubelet/pki/kubelet-client-current.pem")
                .forEach(file -> certificate(file, Purpose.CLIENT));
    }

    /** The failure of a login for a reason such as {@link SshMessage#NO_ANSWER}. */
    public static Problem notConnected(SshMessage reason) {
        return new Problem(
                ExitCode.FAILED,
                SshMessage.NOT_CONNECTED,
                "node",
                "10.0.0.1:22",
                new Problem(ExitCode.FAILED, reason, 10));
    }

    /** Adds a static Pod, or gives one other mounts. */
    public FakeNode mount(String pod, StaticPod.Mount... mounts) {
        StaticPod.State state = pods.containsKey(pod) ? StaticPod.State.RUNNING : StaticPod.State.UNKNOWN;
        pods.put(
                pod,
                new StaticPod(
                        pod,
                        List.of(MANIFESTS + pod + ".yaml"),
                        Map.of(),
                        state,
                        0,
                        Optional.empty(),
                        false,
                        List.of(mounts)));
        return this;
    }

    private void etcdFiles(String prefix, String certificate) {
        String ca = isKubeadm ? PKI + "etcd/ca.crt" : "/etc/ssl/etcd/ssl/ca.pem";
        etcdFlags.put(prefix + "trusted-ca-file", ca);
        etcdFlags.put(prefix + "cert-file", certificate);
        etcdFlags.put(prefix + "key-file", certificate.replace(".crt", ".key").replace(".pem", "-key.pem"));
        certificate(ca, Purpose.CA);
        certificate(certificate, Purpose.PEER);
    }

    private void certificate(String file, Purpose purpose) {
        certificate(file, purpose, FakeCluster.NOW.plus(Duration.ofDays(200)));
    }

    /** Adds or replaces a certificate that is valid for a year. */
    public FakeNode certificate(String file, Purpose purpose, Instant ends) {
        certificates.put(file, new HostCertificate(file, name, purpose, ends.minus(Duration.ofDays(365)), ends));
        return this;
    }

    /** Lets the certificates whose path matches a regular expression expire yesterday. */
    public FakeNode expire(String files) {
        List.copyOf(certificates.values()).stream()
                .filter(one -> one.file().matches(files))
                .forEach(one -> certificate(one.file(), one.purpose(), FakeCluster.NOW.minus(Duration.ofDays(1))));
        return this;
    }

    private void service(String service, String state, String detail, @Nullable String error) {
        services.put(
                service,
                new HostService(service, state, detail, true, Optional.empty(), 0, Optional.ofNullable(error)));
    }

    /** Lets a static Pod or service keep exiting with a log line. */
    public FakeNode exits(String program, String line) {
        if (services.containsKey(program)) {
            service(program, "activating", "auto-restart", line);
        }
        pods.computeIfPresent(
                program,
                (_, pod) -> new StaticPod(
                        program,
                        pod.manifests(),
                        pod.flags(),
                        StaticPod.State.EXITED,
                        5,
                        Optional.of(line),
                        false,
                        List.of()));
        return this;
    }

    /** Stops static Pods or services without an error. */
    public FakeNode stop(String... programs) {
        for (String program : programs) {
            if (services.containsKey(program)) {
                service(program, "inactive", "dead", null);
            }
            pods.computeIfPresent(
                    program,
                    (_, pod) -> new StaticPod(
                            program,
                            pod.manifests(),
                            pod.flags(),
                            StaticPod.State.EXITED,
                            0,
                            Optional.empty(),
                            false,
                            List.of()));
        }
        return this;
    }

    /** Adds a further file, by its name in the manifests directory, that defines a static Pod. */
    public FakeNode copyManifest(String program, String file) {
        pods.computeIfPresent(
                program,
                (_, pod) -> new StaticPod(
                        program,
                        Stream.concat(pod.manifests().stream(), Stream.of(MANIFESTS + file))
                                .sorted()
                                .toList(),
                        pod.flags(),
                        pod.state(),
                        pod.restarts(),
                        pod.lastError(),
                        false,
                        List.of()));
        return this;
    }

    public String peerUrl() {
        return "https://" + configuredAddress + ":2380";
    }

    public String clientUrl() {
        return "https://" + configuredAddress + ":2379";
    }

    boolean isEtcdRunning() {
        return isKubeadm
                ? Optional.ofNullable(pods.get(StaticPod.ETCD))
                        .filter(pod -> !pod.isDown())
                        .isPresent()
                : Optional.ofNullable(services.get("etcd"))
                        .filter(HostService::isRunning)
                        .isPresent();
    }

    private Optional<EtcdInstallation> etcd() {
        Optional<EtcdRunner> runner = isKubeadm
                ? Optional.ofNullable(pods.get(StaticPod.ETCD)).map(pod -> new EtcdRunner.StaticPod(pod.manifest()))
                : Optional.ofNullable(services.get("etcd")).map(_ -> new EtcdRunner.SystemdUnit("etcd.service"));
        return runner.map(by -> {
            List<EtcdParameter> parameters = etcdFlags.entrySet().stream()
                    .map(flag -> new EtcdParameter(
                            flag.getKey(), flag.getValue(), isKubeadm ? by.startedBy() : "/etc/etcd.env"))
                    .toList();
            Optional<CertificateFiles> client = new EtcdInstallation(by, parameters, Optional.empty()).serverFiles();
            return new EtcdInstallation(by, parameters, client);
        });
    }

    HostStatus status() {
        var host = new Host(
                name,
                address,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                HostValue.NONE,
                Become.ROOT,
                List.of(),
                Set.of(HostRole.CONTROL_PLANE, HostRole.ETCD),
                HostValue.NONE,
                HostValue.NONE,
                HostValue.NONE);
        if (!isReachable) {
            return new HostStatus(host, Optional.empty(), Optional.of(unreachable));
        }
        var facts = new HostFacts(
                "Debian GNU/Linux 12 (bookworm)",
                "6.1 x86_64",
                Duration.ofDays(3),
                Optional.of(clockAhead),
                new Memory(8L << 30, 4L << 30),
                List.of(disk),
                List.copyOf(services.values()),
                etcd().stream().toList(),
                List.copyOf(certificates.values()),
                Optional.empty(),
                new StaticPods(List.copyOf(pods.values()), invalidManifests),
                etcd().filter(_ -> isEtcdRunning() || isEtcdRestarting).stream()
                        .map(etcd -> new EtcdProcess(
                                etcd.startedBy(),
                                100,
                                isEtcdRestarting ? Duration.ofSeconds(1) : Duration.ofDays(3),
                                List.of()))
                        .toList(),
                List.of(InetAddress.ofLiteral(address)),
                rejections,
                Optional.empty());
        return new HostStatus(host, Optional.of(facts), Optional.empty());
    }
}
