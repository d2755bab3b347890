package dev.jangada.backup.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.BackupForgetter;
import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.DrillRecord.Check;
import dev.jangada.backup.evidence.DrillRecord.State;
import dev.jangada.backup.evidence.DrillRecord.Verdict;
import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.evidence.MonthReport;
import dev.jangada.backup.format.AgeLimit;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.metrics.PrometheusText;
import dev.jangada.backup.play.PlainRepository;
import dev.jangada.backup.retention.RetentionPeriod;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.Snapshot;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("drills")
class DrillStatusTest {

    private static final Instant NOW = Instant.parse("2026-11-28T12:00:00Z");
    private static final Remark REASON = new Remark("missing-file", "A file is missing.", "Falta um arquivo.");
    private static final RetentionPolicy POLICY = RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 1);

    @SuppressWarnings("NullAway.Init")
    private Repository repository;

    private Optional<Duration> maxAge = Optional.empty();

    @BeforeEach
    void open(@TempDir Path directory) {
        repository = PlainRepository.init(directory);
    }

    @AfterEach
    void close() {
        repository.close();
    }

    @Test
    void aReportIsReadAsItWasStored() {
        Backup backup = backup(1);
        var store = new EvidenceStore(repository);
        for (Verdict verdict : Verdict.values()) {
            EvidenceEntry entry = drill(backup, verdict, 1);
            assertThat(store.readDrill(entry)).isEqualTo(report(backup, verdict, "files"));
            assertThat(Verdict.of(entry)).isEqualTo(verdict);
            assertThat(store.findDrill("production", entry.id().brief())).contains(entry);
            assertThat(store.findDrill("another", entry.id().brief())).isEmpty();
        }
    }

    @Test
    void aFailureIsUrgentUntilThatBackupOrANewerOnePasses() {
        Backup old = backup(20);
        Backup broken = backup(10);
        drill(broken, Verdict.FAILED, 10);
        assertThat(codes()).containsExactly("degraded drill-failed");
        assertThat(findings().getFirst().isIncident()).isTrue();
        assertThat(findings().getFirst().sentence().in(Locale.of("pt", "BR"))).contains(REASON.portuguese());

        drill(old, Verdict.PASSED, 9);
        drill(broken, Verdict.NOT_RUN, 8);
        assertThat(codes()).as("neither says anything about the failure").containsExactly("degraded drill-failed");
        assertThat(metrics()).contains("jangada_drill_failed{cluster=\"production\"} 1");

        drill(backup(5), Verdict.PASSED, 5);
        assertThat(codes()).containsExactly("note older-drill-failed");
        assertThat(metrics()).contains("jangada_drill_failed{cluster=\"production\"} 0");

        drill(broken, Verdict.PASSED, 4);
        assertThat(codes()).isEmpty();
    }

    @Test
    void onlyADrillWithACheckClearsTheFailureOfACheck() {
        Backup broken = backup(10);
        EvidenceEntry failure = drill(broken, Verdict.FAILED, 10, "command");
        drill(broken, Verdict.PASSED, 9);
        Backup newer = backup(8);
        drill(newer, Verdict.PASSED, 8);
        assertThat(codes()).containsExactly("degraded drill-failed");
        assertThat(history().decidingFor(broken)).contains(failure);

        drill(newer, Verdict.PASSED, 7, "command");
        assertThat(codes()).containsExactly("note older-drill-failed");

        EvidenceEntry passed = drill(broken, Verdict.PASSED, 6, "command");
        drill(broken, Verdict.NOT_RUN, 5);
        assertThat(codes()).isEmpty();
        assertThat(history().decidingFor(broken)).contains(passed);
        assertThat(history().decidingFor(backup(1))).isEmpty();
    }

    @Test
    void aDrillOfObjectsClearsOnlyTheFailureOfAnother() {
        drill(backup(12), Verdict.FAILED, 12, "control-plane");
        drill(backup(11), Verdict.PASSED, 11, "control-plane");
        assertThat(codes()).containsExactly("note older-drill-failed");

        drill(backup(10), Verdict.FAILED, 10);
        drill(backup(9), Verdict.PASSED, 9, "control-plane");
        assertThat(codes()).contains("degraded drill-failed");
    }

    private DrillHistory history() {
        return new DrillHistory(new EvidenceStore(repository).list(Optional.empty()));
    }

    @Test
    void anOlderBackupThatFailsRaisesNoAlarmAboutNewerOnes() {
        Backup old = backup(20);
        drill(backup(7), Verdict.PASSED, 7);
        drill(old, Verdict.FAILED, 0);
        assertThat(codes()).containsExactly("note older-drill-failed");
        repository.forget(List.of(old.id()));
        assertThat(codes()).isEmpty();
    }

    @Test
    void aDrillThatCouldNotRunIsNeitherDamageNorATest() {
        Backup backup = backup(20);
        maxAge = Optional.of(Duration.ofDays(15));
        assertThat(codes()).containsExactly("note no-drill");
        drill(backup, Verdict.NOT_RUN, 14);
        assertThat(codes()).containsExactly("note drill-not-run");
        drill(backup, Verdict.NOT_RUN, 16);
        assertThat(codes()).containsExactly("note drill-not-run", "degraded drill-too-old");
        assertThat(status().restores().rehearsed()).isEmpty();
        assertThat(status().verifications().failed()).isEmpty();
        assertThat(metrics()).contains("jangada_drill_last_passed_timestamp_seconds{cluster=\"production\"} 0\n");
        assertThat(month().failures()).isZero();
        assertThat(month().lastRehearsed()).isEmpty();

        EvidenceEntry passed = drill(backup, Verdict.PASSED, 1);
        assertThat(codes()).isEmpty();
        assertThat(status().restores().rehearsed()).contains(passed);
        assertThat(month().lastRehearsed()).contains(passed);
    }

    @Test
    void retentionKeepsTheBackupFromWhichAWorkloadLastStarted() {
        Backup good = backup(100);
        drillWorkload(good, 100, DrilledWorkload.State.PASSED);
        Backup newer = backup(93);
        assertThat(keptOn(60)).containsExactly(newer.id(), good.id());
        assertThat(keptOn(50)).as("drills no longer take it").containsExactly(newer.id());

        drillWorkload(newer, 93, DrilledWorkload.State.FAILED);
        assertThat(keptOn(0)).containsExactly(newer.id(), good.id());
        assertThat(findings().getFirst().sentence().in(Locale.ENGLISH))
                .contains("shop/db.pod last started from " + good.sourceName());

        drillWorkload(newer, 50, DrilledWorkload.State.GONE);
        assertThat(keptOn(10)).as("it may only seem to be gone").containsExactly(newer.id(), good.id());
        assertThat(keptOn(0)).containsExactly(newer.id());

        drillWorkload(newer, 40, DrilledWorkload.State.STARTED);
        assertThat(keptOn(39)).containsExactly(newer.id());
    }

    @Test
    void aWorkloadThatScheduledDrillsCannotCheckIsReported() {
        Backup backup = backup(3);
        drillWorkload(backup, 3, DrilledWorkload.State.NOT_CHECKED);
        assertThat(codes()).isEmpty();

        maxAge = Optional.of(Duration.ofDays(15));
        assertThat(codes()).containsExactly("note workloads-not-checked");
        assertThat(findings().getFirst().type().alarm()).isPresent();
        assertThat(findings().getFirst().sentence().in(Locale.ENGLISH)).contains("shop/db.pod");

        drillWorkload(backup, 2, DrilledWorkload.State.GONE);
        assertThat(codes()).isEmpty();
    }

    @Test
    void aDrillWithAClockThatWasAheadHidesNoLaterFailure() {
        drillWorkload(backup(-300), -300, DrilledWorkload.State.PASSED);
        drillWorkload(backup(1), 1, DrilledWorkload.State.FAILED);

        assertThat(codes()).containsExactly("degraded drill-failed");
        assertThat(status().drills().workloads().failed()).containsExactly("shop/db.pod");
    }

    private void drillWorkload(Backup backup, int daysAgo, DrilledWorkload.State state) {
        drill(
                backup,
                state == DrilledWorkload.State.FAILED ? Verdict.FAILED : Verdict.PASSED,
                daysAgo,
                "workloads",
                new DrilledWorkload("shop/db.pod", state, Optional.of(Duration.ZERO), OptionalLong.empty()));
    }

    private List<Id> keptOn(int daysAgo) {
        return new BackupForgetter(repository)
                .plan(POLICY, Optional.empty(), NOW.minus(Duration.ofDays(daysAgo))).kept().stream()
                        .map(kept -> Id.parse(kept.backup().id()))
                        .toList();
    }

    private MonthReport month() {
        return MonthReport.of(
                "production",
                YearMonth.of(2026, 11),
                ZoneOffset.UTC,
                List.of(),
                new EvidenceStore(repository).list(Optional.empty()),
                Optional.empty(),
                NOW);
    }

    private BackupStatus status() {
        return BackupStatus.of(repository, "production", NOW, new StatusRequest.BackupsReader() {
            @Override
            public void read(Consumer<Repository> reader) {
                reader.accept(repository);
            }

            @Override
            public Optional<AgeLimit> drillMaxAge() {
                return maxAge.map(AgeLimit::fixed);
            }

            @Override
            public boolean drillsWorkloads() {
                return maxAge.isPresent();
            }
        });
    }

    private List<StatusFinding> findings() {
        return DrillFindings.of(status().drills(), NOW, words -> String.join(" ", words));
    }

    private List<String> codes() {
        return findings().stream()
                .map(finding ->
                        finding.severityWord() + " " + finding.sentence().code())
                .toList();
    }

    private String metrics() {
        var out = new PrometheusText("production");
        DrillMetrics.add(status().drills(), out);
        return out.toString();
    }

    private EvidenceEntry drill(Backup backup, Verdict verdict, int daysAgo) {
        return drill(backup, verdict, daysAgo, "files");
    }

    private EvidenceEntry drill(
            Backup backup, Verdict verdict, int daysAgo, String check, DrilledWorkload... workloads) {
        DrillRecord report = report(backup, verdict, check, workloads);
        Instant begun = NOW.minus(Duration.ofDays(daysAgo));
        return new EvidenceStore(repository)
                .add(
                        Evidence.of(
                                Evidence.Kind.DRILL,
                                backup,
                                begun,
                                report.took(),
                                report.verdict().stored(),
                                "jangada",
                                Map.of(),
                                List.of()),
                        report)
                .entry();
    }

    private static DrillRecord report(Backup backup, Verdict verdict, String check, DrilledWorkload... workloads) {
        return new DrillRecord(
                backup.sourceName(),
                backup.time(),
                Duration.ofMillis(48_123),
                Optional.of(new DrillRecord.Servers("node2", "3.6.4", "1.34.3", "node1")),
                Optional.of(REASON).filter(_ -> verdict == Verdict.NOT_RUN),
                List.of(new Check(check, verdict == Verdict.FAILED ? State.FAILED : State.PASSED, REASON)),
                List.of(new DrillRecord.Step(
                        new Remark("start-etcd", "Starting etcd", "Iniciando o etcd"), Duration.ofMillis(1500))),
                Map.of("objects", 15_302L),
                List.of(workloads));
    }

    private Backup backup(int daysAgo) {
        Instant time = NOW.minus(Duration.ofDays(daysAgo));
        try (var writer = repository.write()) {
            writer.root().file("manifest.json", NodeAttributes.of(0600, time), new byte[] {'{', '}'});
            var written = writer.finish(tree -> new Snapshot(
                    time,
                    tree,
                    Optional.empty(),
                    List.of("/objects"),
                    "production",
                    "ana",
                    List.of("jangada", "complete"),
                    "jangada"));
            return Backup.of(written.id(), written.snapshot()).orElseThrow();
        }
    }
}
