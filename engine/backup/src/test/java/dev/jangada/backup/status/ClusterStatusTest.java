package dev.jangada.backup.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.format.AgeLimit;
import dev.jangada.backup.play.PlainRepository;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.schedule.Headroom;
import dev.jangada.concurrent.Backoff;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.ObjectNames;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.EtcdMember;
import dev.jangada.lab.Lab;
import dev.jangada.lab.SourceCluster;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real clusters, as they look from outside. */
@Tag("release")
@Tag("status")
@Lab
class ClusterStatusTest {

    private static StatusRequest order(Optional<Supplier<StatusRequest.Api>> api, Optional<EtcdAccess> etcd) {
        return order(api, etcd, Optional.empty(), Duration.ofSeconds(20));
    }

    private static StatusRequest order(
            Optional<Supplier<StatusRequest.Api>> api,
            Optional<EtcdAccess> etcd,
            Optional<StatusRequest.BackupsReader> backups,
            Duration limit) {
        return new StatusRequest(
                "production",
                api,
                etcd,
                backups,
                Optional.empty(),
                Optional.of(AgeLimit.fixed(Duration.ofHours(26))),
                Optional.empty(),
                Optional.empty(),
                limit,
                () -> Duration.ZERO,
                words -> String.join(" ", words),
                List::of,
                Optional.empty(),
                Setup.NONE);
    }

    private static StatusRequest.Api connect(ControlPlane cluster) {
        LiveSource live =
                LiveCluster.open(new KubeconfigContext(Optional.of(cluster.kubeconfig()), Optional.empty(), "live"));
        return new StatusRequest.Api(
                live,
                kind -> ObjectNames.of(live, kind),
                Optional.empty(),
                live.clientCertificateEnds(),
                live.replacedServer(),
                _ -> {});
    }

    private static void node(ControlPlane cluster, String name, String ready) throws Exception {
        cluster.apply(Json.mapper()
                .readTree("{\"apiVersion\":\"v1\",\"kind\":\"Node\",\"metadata\":{\"name\":\"" + name + "\"}}"));
        cluster.kubectl(
                        "patch",
                        "node",
                        name,
                        "--subresource=status",
                        "-p",
                        "{\"status\":{\"conditions\":[{\"type\":\"Ready\",\"status\":\"" + ready + "\"}]}}")
                .orFail();
    }

    @Test
    void theApiServerItsNodesAndCertificatesAreSeen(@SourceCluster ControlPlane cluster) throws Exception {
        node(cluster, "status-a", "True");
        node(cluster, "status-b", "False");
        try {
            ClusterStatus status =
                    ClusterStatus.of(order(Optional.of(() -> connect(cluster)), Optional.empty()), Clock.systemUTC());
            ApiStatus api = status.api().orElseThrow();
            assertThat(api.down()).isEmpty();
            assertThat(api.version().orElseThrow()).startsWith("v1.");
            assertThat(api.notReady()).contains("status-b").doesNotContain("status-a");
            assertThat(status.findings())
                    .filteredOn(finding -> finding.area() == StatusFinding.Area.NODES)
                    .singleElement()
                    .satisfies(finding ->
                            assertThat(finding.sentence().in(Locale.ENGLISH)).contains("status-b"));
            assertThat(status.certificates())
                    .extracting(Headroom.Certificate::name)
                    .contains("api-server", "api-client");
            assertThat(status.certificates()).allMatch(one -> one.ends().isAfter(Instant.now()));
        } finally {
            cluster.kubectl("delete", "node", "status-a", "status-b");
        }
    }

    @Test
    void aSlowRepositoryIsReadWhateverTheTimeoutOfTheCluster(@TempDir Path directory) {
        try (Repository repository = PlainRepository.init(directory)) {
            StatusRequest.BackupsReader slow = reader -> {
                Backoff.sleep(Duration.ofMillis(500));
                reader.accept(repository);
            };
            Supplier<StatusRequest.Api> silent = () -> {
                Backoff.sleep(Duration.ofMinutes(5));
                throw new IllegalStateException("not interrupted");
            };

            ClusterStatus status = ClusterStatus.of(
                    order(Optional.of(silent), Optional.empty(), Optional.of(slow), Duration.ofMillis(10)),
                    Clock.systemUTC());

            assertThat(status.api().orElseThrow().isKnown()).isFalse();
            assertThat(status.backups().orElseThrow().unreadable()).isEmpty();
            assertThat(status.has(FindingType.NO_BACKUP)).isTrue();
            assertThat(status.protection().layers(State.UNKNOWN)).isEmpty();
        }
    }

    @Test
    void aServerThatDoesNotAnswerIsDown() {
        ClusterStatus status = ClusterStatus.of(
                order(
                        Optional.of(() -> {
                            throw new Problem(ExitCode.FAILED, StatusMessage.ETCD_ALARM, "x");
                        }),
                        Optional.of(EtcdAccess.to(List.of(Endpoint.of("http://127.0.0.1:1", false))))),
                Clock.systemUTC());
        assertThat(status.verdict()).isEqualTo(OverallStatus.DOWN);
        assertThat(status.verdict().exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(status.findings())
                .extracting(finding -> finding.sentence().code())
                .as("the worst first, and that nobody has looked at backups")
                .containsExactly("api-down", "etcd-down", "no-repository");
    }

    @Test
    void aClusterThatWasNotAskedIsNotDown() {
        ClusterStatus status = ClusterStatus.of(
                order(
                        Optional.of(() -> {
                            throw new Problem(ExitCode.USAGE, StatusMessage.ETCD_ALARM, "no kubeconfig");
                        }),
                        Optional.empty()),
                Clock.systemUTC());
        assertThat(status.verdict()).isEqualTo(OverallStatus.DEGRADED);
        assertThat(status.findings())
                .extracting(finding -> finding.sentence().code())
                .containsExactly("api-unknown", "no-repository");
    }

    /** As an API server whose etcd has lost its majority, which keeps a request for a minute. */
    @Test
    void whatHangsHidesNothingElse() {
        var others = new CountDownLatch(2);
        var asked = new StatusRequest(
                "production",
                Optional.of(() -> {
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException given) {
                        Thread.currentThread().interrupt();
                    }
                    throw new CancellationException("given up");
                }),
                Optional.of(EtcdAccess.to(List.of(Endpoint.of("http://127.0.0.1:1", false)))),
                Optional.empty(),
                Optional.empty(),
                Optional.of(AgeLimit.fixed(Duration.ofHours(26))),
                Optional.empty(),
                Optional.empty(),
                Duration.ofSeconds(5),
                () -> Duration.ZERO,
                words -> String.join(" ", words),
                List::of,
                Optional.empty(),
                Setup.NONE);
        ClusterStatus status = ClusterStatus.of(asked, Clock.systemUTC(), part -> {
            if (part.api().isPresent()) {
                assertThat(others.getCount()).as("etcd and backups came before").isZero();
            }
            others.countDown();
        });
        assertThat(status.verdict()).isEqualTo(OverallStatus.DOWN);
        assertThat(status.findings())
                .extracting(finding ->
                        finding.severityWord() + " " + finding.sentence().getMessage())
                .anyMatch(text -> text.startsWith("down etcd has no quorum"))
                .anyMatch(text -> text.startsWith(
                        "degraded It is unknown whether the API server is up. No response within 5 s."));
        assertThat(status.etcd().orElseThrow().members()).hasSize(1);
    }

    @Test
    void etcdIsSeenWithMembersThatNobodyNamed() {
        try (EtcdCluster cluster =
                EtcdCluster.start(options -> options.members(3).tls())) {
            // The leader stays, so that nobody has to be elected while the test looks.
            EtcdMember leader = cluster.leader();
            List<EtcdMember> others = cluster.members().stream()
                    .filter(member -> !member.equals(leader))
                    .toList();
            EtcdAccess one = new EtcdAccess(
                    List.of(Endpoint.of(leader.endpoint(), true)),
                    Optional.of(cluster.caFile()),
                    Optional.of(cluster.clientCertificateFile()),
                    Optional.of(cluster.clientKeyFile()),
                    Optional.empty(),
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(10),
                    true,
                    Optional.empty());
            ClusterStatus good = ClusterStatus.of(order(Optional.empty(), Optional.of(one)), Clock.systemUTC());
            assertThat(good.etcd().orElseThrow().members()).hasSize(3).allMatch(EtcdStatus.EtcdMember::healthy);
            assertThat(good.certificates())
                    .as("one of each member, though they ask for a certificate, and this side's")
                    .hasSize(4);
            assertThat(good.findings())
                    .filteredOn(finding -> finding.area() == StatusFinding.Area.ETCD)
                    .isEmpty();
            assertThat(good.etcd().orElseThrow().mayFail()).isEqualTo(1);
            assertThat(good.etcd().orElseThrow().comparison().orElseThrow().different())
                    .isEmpty();
            Headroom margins = good.headroom();
            assertThat(margins.databases()).hasSize(3).allMatch(database -> database.size() > 0);

            others.getFirst().kill();
            ClusterStatus degraded = ClusterStatus.of(order(Optional.empty(), Optional.of(one)), Clock.systemUTC());
            assertThat(degraded.findings())
                    .filteredOn(finding -> finding.area() == StatusFinding.Area.ETCD)
                    .extracting(finding -> finding.sentence().code())
                    .containsExactly("etcd-member-down", "etcd-no-spare-member");
            assertThat(degraded.verdict()).isEqualTo(OverallStatus.DEGRADED);

            others.getLast().kill();
            ClusterStatus down = ClusterStatus.of(order(Optional.empty(), Optional.of(one)), Clock.systemUTC());
            assertThat(down.verdict()).isEqualTo(OverallStatus.DOWN);
            assertThat(down.findings())
                    .extracting(finding -> finding.sentence().code())
                    .contains("etcd-down");
            assertThat(down.findings().getFirst().sentence().getMessage())
                    .startsWith("etcd has lost its quorum and rejects writes. Of 3 members, only these respond: "
                            + leader.name() + ". Not responding: ");
        }
    }
}
