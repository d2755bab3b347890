package dev.jangada.cli.recover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.status.FindingType;
import dev.jangada.cli.PackagedProgram;
import dev.jangada.cli.Suggestions;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.EtcdGateway;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three etcd hosts that are known only from an inventory, and a fourth host that runs the recorder as a service. */
@Tag("release")
@Tag("recovery")
@Standalone
@Tag("root")
@Timeout(1200)
@SuppressWarnings("NullAway.Init") // start() sets the fields
class RecorderOnHostsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String HOME = "/usr/lib/jangada";
    private static final String JANGADA = HOME + "/bin/jangada --config /etc/jangada/jangada.yaml ";
    private static final String SERVICE = "jangada-record@cais.service";
    private static final String KILL_ETCD = "systemctl kill --signal=KILL etcd; systemctl stop etcd";

    @TempDir
    Path folder;

    @AutoClose
    private HostCluster cluster;

    @AutoClose
    private SystemdHost workstation;

    @AutoClose
    private Repository repository;

    private BackupFixture jangada;

    @Test
    void recordsThroughFailuresAndRecoveries() throws IOException {
        start();
        theLongestWalOfStoppedMembersIsRead();

        var _ = workstation.shell(JANGADA + "schedule install --continuous");
        await("a first backup", () -> !log().windows().isEmpty());
        awaitStored(put("node1", "recorded"));

        aMemberIsCutOff();
        aHostLosesPower();
        workstation.shutDown();
        long missed = put("node1", "during-the-reboot");
        workstation.boot();
        awaitStored(missed);
        assertThat(log().timelines())
                .singleElement()
                .matches(timeline -> timeline.gaps().isEmpty());

        aRecoveryFromTheLogStartsATimeline();
        aRecoveryFromAFileGoesByItsLeases();
        thePackageAndTheCommandStopTheService();
        System.out.println(journal());
    }

    private void start() throws IOException {
        cluster = HostCluster.start(options -> options.masters(3));
        cluster.etcd("node1").put("/registry/namespaces/kube-system", """
                {"apiVersion":"v1","kind":"Namespace",
                 "metadata":{"name":"kube-system","uid":"u1","creationTimestamp":"2026-01-01T00:00:00Z"}}""".getBytes(UTF_8));
        jangada = BackupFixture.onDirectory(folder, cluster.kubeconfig());
        Path settings = folder.resolve("jangada.yaml");
        Files.writeString(
                settings,
                Files.readString(settings)
                        .replace("cluster:\n", "cluster:\n  inventory: \"%s\"\n".formatted(cluster.inventory())));
        jangada.init();
        repository = Repository.open(
                new LocalBackend(Path.of(jangada.url())),
                BackupFixture.PASSPHRASE.toCharArray(),
                RepositoryOptions.defaults());

        workstation = SystemdHost.start(
                options -> options.shown(Parts.root().resolve("dist/src/main/sh/jangada"), HOME + "/bin/jangada")
                        .shown(Parts.root().resolve("dist/src/main/deb"), "/opt/deb")
                        .shown(Path.of(System.getProperty("java.home")), HOME + "/runtime")
                        .shown(PackagedProgram.get().lib(), HOME + "/lib")
                        .kept(Path.of(jangada.url()), "/srv/repository"));
        workstation.write("/root/.ssh/key", Files.readString(cluster.privateKey()));
        workstation.write("/root/.ssh/known_hosts", Files.readString(cluster.knownHosts()));
        workstation.write(
                "/root/inventory/hosts.yaml",
                Files.readString(cluster.inventory())
                        .replace(cluster.privateKey().toString(), "/root/.ssh/key")
                        .replace(cluster.knownHosts().toString(), "/root/.ssh/known_hosts"));
        workstation.write("/etc/jangada/kubeconfig", Files.readString(cluster.kubeconfig()));
        workstation.write("/etc/jangada/passphrase", BackupFixture.PASSPHRASE);
        workstation.write("/etc/jangada/jangada.yaml", """
                cluster: {name: cais, inventory: /root/inventory/hosts.yaml, kubeconfig: kubeconfig}
                repository: {url: /srv/repository, passwordFile: passphrase}
                schedule: {calendar: "2199-01-01"}
                """);
    }

    private void theLongestWalOfStoppedMembersIsRead() {
        jangada.must("backup", "create", "--no-api");
        var _ = put("node1", "on-all-members");
        var _ = cluster.host("node1").shell("systemctl stop etcd");
        var _ = put("node2", "on-two-members");
        // An entry counts once the log says that it is committed, which the next entry writes.
        var _ = put("node2", "last");
        List.of("node2", "node3").forEach(name -> cluster.host(name).shell(KILL_ETCD));

        assertThat(configMaps("backup:@now")).contains("on-all-members", "on-two-members");

        cluster.all(host -> host.shell("systemctl start --no-block etcd"));
        cluster.awaitEtcd();
    }

    /** The recorder still reaches it. */
    private void aMemberIsCutOff() {
        SystemdHost host = cluster.host(watched());
        List<SystemdHost> others = othersThan(host);
        changeRoutes("add", host, others);

        awaitStored(put(others.getFirst().name(), "while-cut-off"));
        await("another member", () -> !watched().equals(host.name()));

        changeRoutes("delete", host, others);
        cluster.awaitEtcd();
    }

    private List<SystemdHost> othersThan(SystemdHost host) {
        return cluster.hosts().stream().filter(other -> !other.equals(host)).toList();
    }

    /** Both directions, because an open connection would still deliver entries to the member. */
    private static void changeRoutes(String verb, SystemdHost host, List<SystemdHost> others) {
        for (SystemdHost other : others) {
            var _ = host.shell("ip route " + verb + " blackhole " + other.address());
            var _ = other.shell("ip route " + verb + " blackhole " + host.address());
        }
    }

    private void aHostLosesPower() {
        SystemdHost host = cluster.host(watched());
        host.cutPower();

        awaitStored(put(othersThan(host).getFirst().name(), "without-power"));

        host.boot();
        cluster.awaitEtcd();
    }

    private void aRecoveryFromTheLogStartsATimeline() {
        long wanted = put("node1", "wanted");
        awaitStored(put("node1", "accident"));
        String accident = "backup:@" + log().storedUpTo().orElseThrow().time();

        jangada.must("recover", "run", "--yes", "--from", "backup:@" + wanted);

        awaitRestorable(put("node1", "afterwards"));
        assertThat(configMaps("backup:@now")).contains("wanted", "afterwards").doesNotContain("accident");
        assertThat(configMaps(accident)).contains("wanted", "accident").doesNotContain("afterwards");
    }

    private void aRecoveryFromAFileGoesByItsLeases() {
        var _ = put("node1", "before-the-time");
        Instant moment = renewLease();
        var _ = put("node1", "after-the-time");
        var _ = renewLease();
        Path file = folder.resolve("snapshot.db");
        var _ = cluster.etcdctl("node1", "snapshot", "save", file.toString()).orFail();

        jangada.must("recover", "run", "--yes", "--from", "etcd:" + file + "@" + moment);

        EtcdGateway etcd = cluster.etcd("node2");
        assertThat(etcd.get(key("before-the-time"))).isPresent();
        assertThat(etcd.get(key("after-the-time"))).isEmpty();
        awaitRestorable(put("node1", "at-last"));
        assertThat(configMaps("backup:@now"))
                .contains("before-the-time", "at-last")
                .doesNotContain("after-the-time");
    }

    private void thePackageAndTheCommandStopTheService() {
        assertThat(workstation.shell("systemctl show --value --property=NRestarts " + SERVICE))
                .isEqualTo("0\n");
        assertThat(stateAfter("sh /opt/deb/prerm upgrade")).isEqualTo("inactive enabled");
        assertThat(stateAfter("sh /opt/deb/postinst configure")).isEqualTo("active enabled");
        awaitStored(put("node1", "upgraded"));
        assertThat(stateAfter("sh /opt/deb/prerm remove")).isEqualTo("inactive disabled");
        assertThat(stateAfter("sh /opt/deb/postinst configure")).isEqualTo("active enabled");
        awaitStored(put("node1", "installed-again"));

        assertThat(stateAfter(JANGADA + "schedule remove")).isEqualTo("inactive");
        String advice = Suggestions.finding(
                        BackupFixture.json(workstation.shell(JANGADA + "status --timeout 2m -o json || :")),
                        FindingType.RECORDER_STOPPED)
                .orElseThrow();
        assertThat(stateAfter(HOME + "/bin/" + advice.substring(advice.indexOf("jangada schedule"))))
                .isEqualTo("active enabled");
        awaitStored(put("node1", "switched-on-again"));
        assertThat(stateAfter(JANGADA + "schedule remove")).isEqualTo("inactive");
        assertThat(workstation.shell("find /etc/systemd -name '*jangada*'")).isEmpty();
    }

    /** Runs a script, and returns the state of the service once systemd has no job left for it. */
    private String stateAfter(String script) {
        var _ = workstation.shell(script);
        await("systemd's jobs", () -> !workstation.shell("systemctl list-jobs").contains(SERVICE));
        return workstation
                .shell("echo $(systemctl show --value --property=ActiveState,UnitFileState " + SERVICE + ")")
                .strip();
    }

    private static String key(String configMap) {
        return "/registry/configmaps/default/" + configMap;
    }

    /** Writes a ConfigMap, as soon as the member has a leader, and returns the revision. */
    private long put(String host, String name) {
        byte[] value = """
                {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s","namespace":"default"}}""".formatted(name).getBytes(UTF_8);
        long[] revision = {0};
        await("a leader", () -> {
            try {
                revision[0] = cluster.etcd(host).put(key(name), value);
                return true;
            } catch (LabException election) {
                return false;
            }
        });
        return revision[0];
    }

    private Instant renewLease() {
        Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        cluster.etcd("node1").put("/registry/leases/kube-system/kube-scheduler", """
                {"apiVersion":"coordination.k8s.io/v1","kind":"Lease",
                 "metadata":{"name":"kube-scheduler","namespace":"kube-system"},"spec":{"renewTime":"%s"}}""".formatted(now)
                .getBytes(UTF_8));
        return now;
    }

    private String configMaps(String source) {
        return jangada.must("get", "configmaps", "-A", "--from", source);
    }

    private ChangeLog log() {
        return ChangeLog.open(repository, "cais");
    }

    private void awaitStored(long revision) {
        await("revision " + revision, () -> log().storedUpTo().orElseThrow().revision() >= revision);
    }

    private void awaitRestorable(long revision) {
        awaitStored(revision);
        await("a backup", () -> {
            ChangeLog log = log();
            return log.storedUpTo().flatMap(log::base).isPresent();
        });
    }

    /** The host that the recorder follows, by its log. */
    private String watched() {
        String journal = journal();
        return cluster.hosts().stream()
                .max(Comparator.comparingInt(host -> journal.lastIndexOf("from https://" + host.address() + ":2379")))
                .orElseThrow()
                .name();
    }

    private String journal() {
        CommandResult read =
                workstation.run("sh", "-c", "journalctl --sync; journalctl --no-pager -o short-precise -u " + SERVICE);
        return read.stdout() + read.stderr();
    }

    private void await(String what, BooleanSupplier condition) {
        Wait.until(TIMEOUT, condition, () -> new IllegalStateException("still waiting for " + what + "\n" + journal()));
    }
}
