package dev.jangada.backup.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.Evidence.By;
import dev.jangada.backup.evidence.Evidence.Kind;
import dev.jangada.backup.evidence.Evidence.Subject;
import dev.jangada.backup.evidence.Evidence.Verdict;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.AgeLimit;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.play.PlainRepository;
import dev.jangada.backup.schedule.Headroom.Certificate;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepResult;
import dev.jangada.backup.schedule.StepResult.Outcome;
import dev.jangada.etcd.client.Alarm;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.MemberStatus;
import dev.jangada.etcd.client.ResponseHeader;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.PrintedTime;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.messages.RepositoryMessage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
@Tag("status")
@Tag("lab")
class StatusEvaluatorTest {

    private static final Instant NOW = Instant.parse("2026-11-28T12:00:00Z");
    private static final String RENEW = " To renew the certificates on the hosts, run: jangada certificates renew";

    private OptionalLong quota = OptionalLong.empty();
    private Optional<Duration> verifiedMaxAge = Optional.of(Duration.ofHours(50));

    private StatusEvaluator findings() {
        return new StatusEvaluator(
                new StatusRequest(
                        "production",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(AgeLimit.fixed(Duration.ofHours(26))),
                        verifiedMaxAge.map(AgeLimit::fixed),
                        Optional.empty(),
                        Duration.ofSeconds(10),
                        () -> Duration.ZERO,
                        words -> String.join(" ", words) + " -r here",
                        List::of,
                        Optional.empty(),
                        Setup.NONE),
                NOW);
    }

    private static List<String> codes(StatusEvaluator findings) {
        return findings.worstFirst().stream()
                .map(finding ->
                        finding.severityWord() + " " + finding.sentence().code())
                .toList();
    }

    @Test
    void nodes() {
        assertThat(codes(nodes(3, List.of()))).isEmpty();
        assertThat(codes(nodes(3, List.of("b")))).containsExactly("degraded nodes-not-ready");
        assertThat(codes(nodes(2, List.of("a", "b")))).containsExactly("down no-node-ready");
        StatusEvaluator many = nodes(9, List.of("a", "b", "c", "d", "e", "f", "g"));
        assertThat(many.worstFirst().getFirst().sentence())
                .hasMessage("7 of 9 nodes are not ready: a, b, c, d, e (+2).");
    }

    private StatusEvaluator nodes(int all, List<String> notReady) {
        StatusEvaluator findings = findings();
        findings.api(
                new ApiStatus(
                        Optional.empty(),
                        Optional.of("https://x"),
                        Optional.of("v1.36.1"),
                        Optional.empty(),
                        all,
                        notReady,
                        Optional.empty(),
                        Optional.empty()),
                Optional.empty(),
                Optional.empty());
        return findings;
    }

    @Test
    void etcdNearItsQuotaAndWithAlarms() {
        assertThat(codes(etcd(1L << 30))).isEmpty();
        assertThat(codes(etcd(1_900L << 20))).containsExactly("note etcd-near-usual-quota");
        quota = OptionalLong.of(8L << 30);
        assertThat(codes(etcd(1_900L << 20))).isEmpty();
        StatusEvaluator near = etcd(7L << 30, new Alarm(255, Alarm.Kind.NOSPACE), new Alarm(1, Alarm.Kind.UNKNOWN));
        assertThat(codes(near)).containsExactly("down etcd-nospace", "degraded etcd-alarm");
        assertThat(codes(etcd(7L << 30))).containsExactly("degraded etcd-near-quota");
        assertThat(near.worstFirst().getFirst().sentence()).hasMessageContaining("member ff");
    }

    private StatusEvaluator etcd(long size, Alarm... alarms) {
        Endpoint endpoint = Endpoint.of("https://10.0.0.1:2379", true);
        var status = new MemberStatus(
                endpoint,
                new ResponseHeader(1, 2, 3, 4),
                "3.6.16",
                "3.6.0",
                size,
                size / 2,
                2,
                10,
                10,
                4,
                false,
                List.of(),
                quota);
        StatusEvaluator findings = findings();
        findings.etcd(
                new EtcdStatus(
                        List.of(new EtcdStatus.EtcdMember(
                                endpoint, Optional.of("etcd1"), Optional.of(status), Optional.empty())),
                        List.of(),
                        List.of(alarms),
                        1,
                        Optional.empty(),
                        List.of()),
                List.of());
        return findings;
    }

    @Test
    void certificatesThatEndSoonOrHave() {
        StatusEvaluator findings = findings();
        findings.certificate(new Certificate("far", NOW.plus(Duration.ofDays(31))));
        findings.certificate(new Certificate("soon", NOW.plus(Duration.ofDays(29))));
        findings.certificate(new Certificate("over", NOW));
        assertThat(findings.worstFirst())
                .extracting(finding -> finding.sentence().getMessage())
                .containsExactly(
                        "The certificate soon expires on " + printed("2026-12-27T12:00:00Z") + ", in 29 days." + RENEW,
                        "The certificate over expired on " + printed("2026-11-28T12:00:00Z") + "." + RENEW);
    }

    @Test
    void backupsThatAreTooOldOrNotProven(@TempDir Path directory) {
        try (Repository repository = PlainRepository.init(directory)) {
            assertThat(codes(backups(repository))).containsExactly("degraded no-backup");
            assertThat(backups(repository).worstFirst().getFirst().sentence())
                    .hasMessageEndingWith(" To create one: jangada backup create -r here");
            backup(repository, NOW.minus(Duration.ofHours(27)), "complete");
            assertThat(codes(backups(repository)))
                    .containsExactly("degraded backup-too-old", "degraded never-verified");
            Backup good = backup(repository, NOW.minus(Duration.ofHours(3)), "complete");
            verify(repository, good, Verdict.OK);
            assertThat(codes(backups(repository))).isEmpty();
            backup(repository, NOW.minus(Duration.ofHours(1)), "incomplete");
            assertThat(codes(backups(repository))).containsExactly("note newest-incomplete");
            verify(repository, good, Verdict.FAILED);
            assertThat(codes(backups(repository)))
                    .containsExactly(
                            "degraded verification-failed", "degraded never-verified", "note newest-incomplete");
            verifiedMaxAge = Optional.empty();
            Backup newer = backup(repository, NOW.minus(Duration.ofMinutes(30)), "complete");
            assertThat(codes(backups(repository)))
                    .as("a newer backup may share the damaged data")
                    .containsExactly("degraded verification-failed");
            assertThat(backups(repository).worstFirst().getFirst().sentence())
                    .hasMessageContaining(good.id().brief())
                    .hasMessageEndingWith("jangada backup verify " + newer.id().brief() + " -r here");
            verify(repository, newer, Verdict.OK);
            assertThat(backups(repository).worstFirst().getFirst().sentence())
                    .hasMessageContaining("jangada repository check");
            repository.forget(List.of(good.id()));
            assertThat(codes(backups(repository))).isEmpty();
            assertThat(status(repository, "another").listed().count()).isZero();
        }
    }

    @Test
    void aBackupWhoseDocumentIsDamagedIsNotSilentlyReplacedByAnOlderOne(@TempDir Path directory) throws Exception {
        try (Repository repository = PlainRepository.init(directory)) {
            verify(repository, backup(repository, NOW.minus(Duration.ofHours(3)), "complete"), Verdict.OK);
            Backup newest = backup(repository, NOW.minus(Duration.ofHours(1)), "complete");
            Path document = directory.resolve("snapshots").resolve(newest.id().toString());
            byte[] bytes = Files.readAllBytes(document);
            document.toFile().setWritable(true);
            Files.write(document, Arrays.copyOf(bytes, bytes.length / 2));
            assertThat(codes(backups(repository))).containsExactly("degraded snapshots-damaged");
            assertThat(backups(repository).worstFirst().getFirst().sentence())
                    .hasMessageStartingWith("1 snapshot file in the repository is damaged ("
                            + newest.id().brief() + "), so");
        }
    }

    @Test
    void wrongClocksAreSaidAndHideNothing(@TempDir Path directory) {
        try (Repository repository = PlainRepository.init(directory)) {
            verify(repository, backup(repository, NOW.minus(Duration.ofHours(30)), "complete"), Verdict.OK);
            Backup ahead = backup(repository, Instant.parse("2099-01-01T00:00:00Z"), "complete");
            verify(repository, ahead, Verdict.OK);
            // The repository was written long after the fixed time of this test.
            assertThat(codes(backups(repository)))
                    .containsExactly(
                            "degraded clock-behind",
                            "degraded backups-misdated",
                            "degraded backup-too-old",
                            "degraded verified-too-old");
            assertThat(backups(repository).worstFirst().get(1).sentence())
                    .hasMessageContainingAll(
                            "is dated " + printed("2099-01-01T00:00:00Z"),
                            "jangada backup forget " + ahead.id().brief() + " -r here");
        }
    }

    @Test
    void aNewestBackupThatSomebodyRemovedIsMissed(@TempDir Path directory) {
        try (Repository repository = PlainRepository.init(directory)) {
            backup(repository, NOW.minus(Duration.ofHours(30)), "complete");
            Backup made = backup(repository, NOW.minus(Duration.ofHours(6)), "complete");
            RunStatus run = new RunStatus(
                    "production",
                    "jangada",
                    NOW,
                    NOW,
                    List.of(),
                    Map.of(),
                    Map.of("asOf", made.time().getEpochSecond(), "gaps", 0L),
                    Optional.empty());
            assertThat(codes(lastMade(run, repository))).isEmpty();
            repository.forget(List.of(made.id()));
            assertThat(codes(lastMade(run, repository))).containsExactly("degraded last-made-missing");
            backup(repository, NOW.minus(Duration.ofHours(1)), "complete");
            assertThat(codes(lastMade(run, repository))).as("another machine's").isEmpty();
        }
    }

    @Test
    void interruptedRestoresIntoThisClusterAreReportedHoweverOld() {
        StatusEvaluator findings = findings();
        Instant recently = NOW.minus(Duration.ofHours(1));
        findings.restores(
                () -> List.of(
                        new InterruptedRestore("same-uid", "backup:1", recently, "uid", "https://other"),
                        new InterruptedRestore("same-server", "backup:1", recently, "", "https://x"),
                        new InterruptedRestore("rehearsal", "backup:1", recently, "other", "https://x"),
                        new InterruptedRestore("old", "backup:1", NOW.minus(Duration.ofDays(8)), "uid", "https://x")),
                Optional.of("uid"),
                Optional.of("https://x"));

        assertThat(codes(findings)).containsOnly("degraded restore-interrupted");
        assertThat(findings.worstFirst())
                .extracting(finding -> finding.next().orElseThrow())
                .containsExactly(
                        new NextStep.OpenRestore("same-uid"),
                        new NextStep.OpenRestore("same-server"),
                        new NextStep.OpenRestore("old"));
    }

    @Test
    void aRepositoryThatIsLateIsUnknownAndOneThatFailsIsAnIncident() {
        StatusEvaluator findings = findings();
        findings.backups(BackupStatus.unreadable(new Problem(ExitCode.FAILED, StatusMessage.NOT_IN_TIME, 8), NOW));
        findings.backups(
                BackupStatus.unreadable(new Problem(ExitCode.FAILED, RepositoryMessage.REPOSITORY_GONE, "/mnt"), NOW));

        assertThat(codes(findings)).containsExactly("degraded repository-unreadable", "degraded repository-unknown");
        assertThat(findings.worstFirst()).extracting(StatusFinding::isIncident).containsExactly(true, false);
        assertThat(findings.worstFirst()).extracting(StatusFinding::isUnknown).containsExactly(false, true);
    }

    private StatusEvaluator lastMade(RunStatus run, Repository repository) {
        StatusEvaluator findings = findings();
        findings.lastMade(run, status(repository, "production"));
        return findings;
    }

    private StatusEvaluator backups(Repository repository) {
        StatusEvaluator findings = findings();
        findings.backups(status(repository, "production"));
        return findings;
    }

    @Test
    void whatTheLastRunWarnedOfIsANote(@TempDir Path directory) throws Exception {
        assertThat(codes(runs(directory))).isEmpty();
        RunStatusFile file = RunStatusFile.in(directory, "production");
        Files.createDirectories(RunStatusFile.folder(directory));
        file.write(run(NOW.minus(Duration.ofHours(10))));
        assertThat(runs(directory).worstFirst())
                .extracting(finding ->
                        finding.severityWord() + " " + finding.sentence().getMessage())
                .containsExactly(
                        "degraded The last scheduled run (" + printed("2026-11-28T02:00:00Z")
                                + ") had errors: No room.",
                        "note The last scheduled run on this machine (" + printed("2026-11-28T02:00:00Z")
                                + ") had a warning: No API.");
        file.write(run(NOW.minus(Duration.ofHours(30))));
        assertThat(codes(runs(directory)))
                .as("a warning expires, a failure does not")
                .containsExactly("degraded run-not-well", "note runs-stopped");
    }

    @Test
    void aDamagedStatusOfRunsIsANote(@TempDir Path directory) throws Exception {
        RunStatusFile file = RunStatusFile.in(directory, "production");
        Files.createDirectories(RunStatusFile.folder(directory));
        Files.writeString(file.path(), "{");
        assertThat(codes(runs(directory))).containsExactly("note runs-unknown");
    }

    private StatusEvaluator runs(Path state) {
        StatusEvaluator findings = findings();
        runs(
                findings,
                StatusProbes.probeRuns(new StatusRequest(
                        "production",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(RunStatusFile.in(state, "production")),
                        Optional.of(AgeLimit.fixed(Duration.ofHours(26))),
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ofSeconds(10),
                        () -> Duration.ZERO,
                        words -> String.join(" ", words),
                        List::of,
                        Optional.empty(),
                        Setup.NONE)));
        return findings;
    }

    private static RunStatus run(Instant begun) {
        return RunStatus.of(
                Optional.empty(),
                "production",
                "jangada",
                begun,
                begun.plusSeconds(60),
                List.of(
                        step(
                                Step.CREATE,
                                Outcome.OK,
                                Optional.empty(),
                                List.of(Remark.untranslated("without-api", "No API."))),
                        step(
                                Step.PRUNE,
                                Outcome.INCOMPLETE,
                                Optional.of(Remark.untranslated("full", "No room.")),
                                List.of())),
                Optional.empty());
    }

    private static StepResult step(Step step, Outcome outcome, Optional<Remark> failure, List<Remark> warnings) {
        return new StepResult(
                step, outcome, NOW, Duration.ofSeconds(1), ExitCode.INCOMPLETE, failure, warnings, Map.of());
    }

    private int verifications;

    private void verify(Repository repository, Backup backup, Verdict verdict) {
        new EvidenceStore(repository)
                .add(new Evidence(
                        Kind.VERIFY,
                        new Subject(backup.id().toString(), backup.time(), backup.cluster(), backup.complete()),
                        backup.time().plusSeconds(60L * ++verifications),
                        Duration.ofSeconds(1),
                        verdict,
                        new By("ana", "raft"),
                        "jangada",
                        Map.of(),
                        List.of()));
    }

    private static Backup backup(Repository repository, Instant time, String completeness) {
        try (var writer = repository.write()) {
            writer.root().file("manifest.json", NodeAttributes.of(0600, time), new byte[] {'{', '}'});
            var written = writer.finish(tree -> new Snapshot(
                    time,
                    tree,
                    Optional.empty(),
                    List.of("/objects"),
                    "production",
                    "ana",
                    List.of("jangada", completeness),
                    "jangada"));
            return Backup.of(written.id(), written.snapshot()).orElseThrow();
        }
    }

    private static String printed(String time) {
        return PrintedTime.of(Instant.parse(time));
    }

    private static void runs(StatusEvaluator findings, StatusProbes.RunProbe runs) {
        findings.runs(runs, Optional.empty());
    }

    private static BackupStatus status(Repository repository, String cluster) {
        return BackupStatus.of(repository, cluster, NOW, reader -> reader.accept(repository));
    }
}
