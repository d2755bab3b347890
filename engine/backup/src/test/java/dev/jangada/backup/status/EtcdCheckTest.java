package dev.jangada.backup.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.status.EtcdStatus.EtcdMember;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.problem.LocalizedMessage;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real etcd members in the states that are easy to misread. The commands that findings recommend are run. */
@Tag("release")
@Tag("status")
@Standalone
class EtcdCheckTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static EtcdStatus check(Duration timeout, String... endpoints) {
        return EtcdCheck.run(
                EtcdAccess.to(
                        Stream.of(endpoints).map(url -> Endpoint.of(url, false)).toList()),
                timeout);
    }

    private static List<String> codes(List<StatusFinding> findings) {
        return findings.stream()
                .map(finding ->
                        finding.severityWord() + " " + finding.sentence().code())
                .toList();
    }

    private static void followAdvice(EtcdCluster etcd, StatusFinding finding) {
        String text = finding.sentence().in(Locale.ENGLISH);
        for (String command : text.substring(text.indexOf(": etcdctl ") + 2).split("; ", -1)) {
            etcd.etcdctl(command.substring("etcdctl ".length()).split(" ", -1)).orFail();
        }
    }

    @Test
    void endpointsOfTwoClusters() {
        try (EtcdCluster real = EtcdCluster.start(options -> options.members(2));
                EtcdCluster empty = EtcdCluster.start(options -> options.members(1))) {
            real.etcdctl("put", "a", "b").orFail();
            EtcdStatus status = check(
                    TIMEOUT,
                    empty.endpoints(),
                    real.member(0).endpoint(),
                    real.member(1).endpoint());
            assertThat(status.outsiders())
                    .extracting(member -> member.endpoint().toString())
                    .containsExactly(empty.endpoints());
            assertThat(status.members()).extracting(EtcdMember::label).containsExactly("m1", "m2");
            assertThat(codes(EtcdFindings.of(status, List.of()))).containsExactly("down etcd-two-clusters");
        }
    }

    @Test
    void theReadOfAMemberWhosePeersAreDownIsNotAwaitedInFull() {
        try (EtcdCluster etcd = EtcdCluster.start(options -> options.members(2))) {
            etcd.member(1).kill();

            EtcdStatus status = check(TIMEOUT, etcd.member(0).endpoint());

            assertThat(status.running()).isZero();
            assertThat(status.isUnknown()).isFalse();
            assertThat(status.members())
                    .filteredOn(member -> member.status().isPresent())
                    .extracting(member -> member.problem().orElseThrow().localized())
                    .containsExactly(LocalizedMessage.of(StatusMessage.NOT_IN_TIME, 2L));
        }
    }

    @ParameterizedTest
    @CsvSource({"ETCD_NEAR_QUOTA, 32, 16", "ETCD_FRAGMENTED, 1024, 108"})
    void unusedSpaceIsFreed(FindingType type, int quotaMebibytes, int writes) {
        try (EtcdCluster etcd = EtcdCluster.start(
                options -> options.members(1).flags("--quota-backend-bytes=" + (quotaMebibytes << 20)))) {
            Supplier<List<StatusFinding>> findings = () -> EtcdFindings.of(check(TIMEOUT, etcd.endpoints()), List.of());
            IntStream.range(0, writes).forEach(_ -> etcd.gateway().put("a", new byte[1 << 20]));
            if (type == FindingType.ETCD_FRAGMENTED) {
                etcd.gateway().compact(etcd.gateway().revision());
            }
            // Small steps stay below the quota, and let etcd count its free pages again.
            Wait.until(
                    Duration.ofMinutes(2),
                    () -> etcd.gateway().put("a", new byte[1 << 19]) > 0
                            && !findings.get().isEmpty(),
                    () -> new IllegalStateException("no finding"));
            StatusFinding found = findings.get().getFirst();
            assertThat(found.type()).isEqualTo(type);

            followAdvice(etcd, found);

            assertThat(findings.get()).isEmpty();
        }
    }

    @Test
    void aLeftoverLearnerAFullDatabaseAndNoAnswer() {
        try (EtcdCluster etcd =
                EtcdCluster.start(options -> options.members(1).flags("--quota-backend-bytes=1048576"))) {
            etcd.etcdctl(
                            "member",
                            "add",
                            "cp2",
                            "--learner",
                            "--peer-urls=" + etcd.member(0).endpoint())
                    .orFail();
            StatusFinding learner =
                    EtcdFindings.of(check(TIMEOUT, etcd.endpoints()), List.of()).getFirst();
            assertThat(learner.sentence()).hasMessageContainingAll("learner", "at http://127.0.0.1:");
            followAdvice(etcd, learner);
            assertThat(EtcdFindings.of(check(TIMEOUT, etcd.endpoints()), List.of()))
                    .isEmpty();

            Wait.until(
                    Duration.ofMinutes(2),
                    () -> etcd.etcdctl("put", "a", "x".repeat(120_000)).stderr().contains("space exceeded"),
                    () -> new IllegalStateException("etcd does not reach its quota"));
            List<StatusFinding> full = EtcdFindings.of(check(TIMEOUT, etcd.endpoints()), List.of());
            assertThat(codes(full)).containsExactly("down etcd-nospace");
            assertThat(full.getFirst().sentence()).hasMessageContaining("member m1");
            followAdvice(etcd, full.getFirst());
            etcd.etcdctl("put", "a", "b").orFail();

            etcd.member(0).pause();
            assertThat(codes(EtcdFindings.of(check(Duration.ofSeconds(1), etcd.endpoints()), List.of())))
                    .containsExactly("degraded etcd-unknown");
            etcd.member(0).kill();
            EtcdStatus stopped = check(TIMEOUT, etcd.endpoints());
            assertThat(codes(EtcdFindings.of(stopped, List.of()))).containsExactly("down etcd-down");
            assertThat(codes(EtcdFindings.ofEvents(stopped))).containsExactly("down events-etcd-down");
        }
    }
}
