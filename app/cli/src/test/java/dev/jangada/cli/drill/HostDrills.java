package dev.jangada.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.EtcdGateway;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.HostCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Drills of a backup of lab hosts, and what each of them must leave unchanged. */
public final class HostDrills {

    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final String LEFTOVERS = """
        systemctl list-units --all --no-legend 'jangada-drill-*'
        pgrep --list-name --full 'jangada-drill-[0-9a-f]|/programs/[d]rill-' || :
        ls -d /var/tmp/*jangada* /run/jangada-image-* 2>/dev/null || :
        grep -e jangada-drill -e jangada-image /proc/1/mounts || :
        """;

    private final HostCluster cluster;
    private final BackupFixture jangada;

    /** Takes the backup. */
    public HostDrills(HostCluster cluster, Path folder) throws IOException {
        this.cluster = cluster;
        this.jangada = BackupFixture.onDirectory(folder, cluster.kubeconfig());
        jangada.init();
        jangada.must("backup", "create", "--inventory", cluster.inventory().toString());
    }

    /** Runs a drill that must pass without changing the real etcd, and returns the host that it ran on. */
    public String assertPasses(String... options) {
        return passedReport(options).path("host").asText();
    }

    /** The same, but returns the whole report. */
    JsonNode passedReport(String... options) {
        // In a new cluster, the controller manager has yet to pass the rules of view and edit on to admin.
        Wait.until(
                TIMEOUT,
                () -> cluster.api()
                        .get("/apis/rbac.authorization.k8s.io/v1/clusterroles/admin")
                        .toString()
                        .contains("pods/log"),
                () -> new IllegalStateException("the ClusterRoles are not aggregated"));
        List<Object> before = etcdState();

        CliResult result = jangada.run(words(options));

        assertThat(result.code()).as(result.err() + result.out()).isZero();
        JsonNode report = BackupFixture.json(result.out());
        assertThat(report.path("verdict").asText()).isEqualTo("passed");
        assertThat(report.path("checks")
                        .valueStream()
                        .filter(check -> check.path("state").asText().equals("passed"))
                        .map(check -> check.path("check").asText()))
                .contains("etcd", "api-server", "objects", "certificates");
        assertThat(etcdState()).isEqualTo(before);
        assertThat(leftovers()).isBlank();
        return report;
    }

    /**
     * The members, the leader and its term, and the keys that only people change. A drill creates and deletes a Secret and a ServiceAccount,
     * and its API server would register its address.
     */
    private List<Object> etcdState() {
        EtcdGateway etcd = cluster.etcd("node1");
        JsonNode status = etcd.status();
        var state = new ArrayList<Object>(
                List.of(etcd.memberList().path("members"), status.path("leader"), status.path("raftTerm")));
        for (String prefix : List.of("secrets/default/", "configmaps/default/", "namespaces/", "clusterroles/")) {
            state.add(etcd.range("/registry/" + prefix).path("kvs"));
        }
        state.add(etcd.count("/registry/masterleases/127.0.0.1"));
        return state;
    }

    BackupFixture jangada() {
        return jangada;
    }

    CliResult run(String... options) {
        return jangada.run(words(options));
    }

    ChildJvm start(String... options) {
        return jangada.start(words(options));
    }

    private String[] words(String... options) {
        return Stream.concat(
                        Stream.of(
                                "backup",
                                "drill",
                                "-o",
                                "json",
                                "--inventory",
                                cluster.inventory().toString()),
                        Stream.of(options))
                .toArray(String[]::new);
    }

    void awaitNoLeftovers() {
        Wait.until(TIMEOUT, () -> leftovers().isBlank(), () -> new IllegalStateException(leftovers()));
    }

    String leftovers() {
        return cluster.hosts().stream()
                .filter(SystemdHost::isOn)
                .map(host -> host.shell(LEFTOVERS))
                .collect(Collectors.joining());
    }
}
