package dev.jangada.cli.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.SharedHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real hosts with etcd, of which nothing is known but an inventory. There is no API server. */
@Tag("release")
@Tag("status")
@Tag("lab")
@Tag("root")
class HostsStatusTest {

    /** On a busy machine, a healthy host may need longer than the default. */
    private static final String LONG_TIMEOUT = "--timeout=60s";

    @TempDir
    Path home;

    private HostCluster cluster;

    @BeforeEach
    void take(@SharedHosts(masters = 3) HostCluster shared) {
        cluster = shared;
    }

    private CliResult status(String... options) {
        return CliResult.withEnvironment(
                Map.of("HOME", home.toString()),
                false,
                Stream.concat(
                                Stream.of(
                                        "status",
                                        "--cluster",
                                        "production",
                                        "--inventory",
                                        cluster.inventory().toString()),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    /** Looks again while a text is missing: on a busy machine, a host that is well may take too long. */
    private CliResult statusWith(String text) {
        var pages = new ArrayList<CliResult>();
        Wait.until(
                Duration.ofMinutes(1),
                () -> {
                    pages.add(status());
                    return pages.getLast().out().contains(text);
                },
                () -> new IllegalStateException(pages.toString()));
        return pages.getLast();
    }

    private JsonNode json(String... options) throws IOException {
        return Json.mapper()
                .readTree(status(Stream.concat(Stream.of("-o", "json"), Stream.of(options))
                                .toArray(String[]::new))
                        .out());
    }

    private static List<String> codes(JsonNode status) {
        return status.path("findings").findValuesAsText("code");
    }

    @Test
    void threeHostsThatAreWell() throws IOException {
        cluster.awaitEtcd();
        CliResult page = status(LONG_TIMEOUT);
        assertThat(page.out())
                .contains("3 of 3 members up, 1 more may fail, same data on all")
                .containsOnlyOnce("DISK FREE")
                .containsPattern("node1 +up +\\d+ % +\\d+ % +\\S+ s +off +Debian")
                .containsPattern("etcd2 +(leader|follower) +3\\.6\\.");
        assertThat(page.out().lines().filter(line -> !line.startsWith("*")))
                .as("for a terminal with 80 columns")
                .allMatch(line -> line.length() <= 80, "fits");

        JsonNode seen = json(LONG_TIMEOUT);
        assertThat(codes(seen)).containsExactly("api-unknown", "no-repository");
        assertThat(seen.at("/etcd/mayFail").asInt()).isEqualTo(1);
        JsonNode etcd = seen.at("/hosts/0/etcd/0");
        assertThat(etcd.path("layout").asText()).isEqualTo("service");
        assertThat(etcd.path("parameters"))
                .extracting(
                        one -> one.path("name").asText(),
                        one -> one.path("file").asText())
                .contains(tuple("data-dir", "/etc/etcd.env"));
        assertThat(seen.at("/hosts/0/certificates").findValuesAsText("purpose")).contains("ca", "peer");
        assertThat(seen.toString()).doesNotContain("PRIVATE KEY");
        try (Stream<Path> files = Files.walk(home)) {
            assertThat(files.filter(Files::isRegularFile))
                    .as("the certificates of the hosts are only in memory")
                    .noneMatch(file -> file.toString().endsWith(".pem"));
        }
    }

    @Test
    void oneHostWithAllItsTroubles() {
        SystemdHost host = cluster.host("node2");
        CliResult well = status("--host", "node2", LONG_TIMEOUT);
        assertThat(well.code()).as(well.out()).isZero();
        assertThat(well.out())
                .contains("systemd service etcd.service, data in /var/lib/etcd")
                .containsPattern("settings from /etc/etcd.env:\n( .*\n)* +initial-cluster-token +k8s_etcd");

        Instant now = Instant.now();
        String over = cluster.etcdAuthority()
                .client("kubernetes-admin", now.minus(Duration.ofDays(365)), now.minus(Duration.ofDays(1)))
                .certificatePem();
        host.write("/etc/kubernetes/ssl/extra-client.crt", over);
        // A stand-in for date shows it; the host has the clock of this machine.
        host.showClock(Duration.ofMinutes(-3));
        host.fillDisk();
        try {
            CliResult page = status("--host", "node2", LONG_TIMEOUT);
            assertThat(page.code()).isEqualTo(3);
            assertThat(page.out())
                    .contains("* The clock of host node2 is 180 s slow.")
                    .contains("* Only 0 % of the disk with /, /var, /var/lib/etcd, ")
                    .contains("* 1 certificate on host node2 expired on ")
                    .contains(": /etc/kubernetes/ssl/extra-client.crt. Renew it");
        } finally {
            host.freeDisk();
            host.run("rm", "-rf", "/usr/local/bin/date", "/etc/kubernetes/ssl/extra-client.crt")
                    .orFail();
        }
    }

    /** The page used to take 109 s if the majority was lost. */
    @Test
    void oneMemberIsLostAndThenTheMajority() throws IOException {
        try {
            cluster.host("node3").cutPower();
            CliResult one = statusWith("2 of 3 members up, no more may fail");
            assertThat(one.out())
                    .containsPattern("node3 +unknown")
                    .contains("Cause: node3 cannot be reached over SSH.", "* Cannot connect to host node3")
                    .contains("* If one more etcd member fails, the cluster goes down.");

            cluster.host("node2").cutPower();
            long begin = System.nanoTime();
            CliResult two = status();
            Duration took = Duration.ofNanos(System.nanoTime() - begin);
            System.out.println("status without a majority of etcd: " + took.toMillis() + " ms");
            assertThat(two.code()).isEqualTo(1);
            assertThat(two.out())
                    .contains("down: no quorum (3 members)")
                    .contains("node2, node3 cannot be reached over SSH.");
        } finally {
            cluster.bootAll();
        }
    }
}
