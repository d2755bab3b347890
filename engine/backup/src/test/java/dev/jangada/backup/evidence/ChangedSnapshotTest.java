package dev.jangada.backup.evidence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.BackupForgetter;
import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.Evidence.By;
import dev.jangada.backup.evidence.Evidence.Kind;
import dev.jangada.backup.evidence.Evidence.Subject;
import dev.jangada.backup.evidence.Evidence.Verdict;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.play.PlainRepository;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.Snapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Evidence about backups whose snapshots restic has written anew, under another id. */
@Tag("release")
@Tag("status")
@Tag("lab")
class ChangedSnapshotTest {

    private final Instant now = Instant.now();

    @TempDir
    Path directory;

    private Repository repository;

    @SuppressWarnings("NullAway.Init") // the method below fills the fields in
    ChangedSnapshotTest() {}

    @BeforeEach
    void init() {
        repository = PlainRepository.init(directory);
    }

    @AfterEach
    void close() {
        repository.close();
    }

    private Backup backup(Duration age, String content) {
        Instant time = now.minus(age);
        try (var writer = repository.write()) {
            writer.root().file("manifest.json", NodeAttributes.of(0600, time), content.getBytes(UTF_8));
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

    private void verified(Subject subject, Verdict verdict) {
        new EvidenceStore(repository)
                .add(new Evidence(
                        Kind.VERIFY,
                        subject,
                        now.minusSeconds(60),
                        Duration.ofSeconds(1),
                        verdict,
                        new By("ana", "raft"),
                        "jangada",
                        Map.of(),
                        List.of()));
    }

    private static Subject asOlderVersionsWroteIt(Backup backup) {
        return new Subject(backup.id().toString(), backup.time(), backup.cluster(), backup.complete());
    }

    private List<Backup> all() {
        return new Backups(repository).list(Optional.empty());
    }

    private EvidenceIndex evidence() {
        return new EvidenceIndex(new EvidenceStore(repository).list(Optional.empty()), TrustedTime.at(now));
    }

    /** As {@code restic rewrite --forget} does with a file less. */
    private Backup rewritten(Backup backup, Id tree) throws IOException {
        Snapshot old = backup.snapshot();
        var changed = new Snapshot(
                old.time(),
                tree,
                Optional.empty(),
                old.paths(),
                old.host(),
                old.user(),
                old.tags(),
                old.program(),
                Optional.of(backup.original()));
        Id id = new EncryptedFiles(new LocalBackend(directory), PlainRepository.key(directory))
                .save(FileKind.SNAPSHOT, changed.bytes());
        repository.forget(List.of(backup.id()));
        return Backup.of(id, changed).orElseThrow();
    }

    @Test
    void anotherTagLeavesABackupVerified() {
        Backup good = backup(Duration.ofDays(2), "{}");
        verified(Subject.of(good), Verdict.OK);
        backup(Duration.ofDays(1), "{ }");
        for (String tag : List.of("keep", "again")) {
            PlainRepository.restic(
                    directory, Map.of(), List.of("tag", "--add", tag, "--tag", "jangada", "--host", "production"));
            Backup tagged = all().getFirst();
            assertThat(tagged.id()).isNotEqualTo(good.id());
            assertThat(evidence().verified(tagged)).isTrue();
            assertThat(evidence().about(tagged)).hasSize(1);
            assertThatThrownBy(() -> new BackupForgetter(repository).plan(List.of(tagged), false, now))
                    .hasMessageContaining("newest verified backup");
        }
        MonthReport report = MonthReport.of(
                "production",
                YearMonth.from(good.time().atZone(ZoneOffset.UTC)),
                ZoneOffset.UTC,
                all(),
                new EvidenceStore(repository).list(Optional.empty()),
                Optional.empty(),
                now);
        assertThat(report.backups()).allMatch(MonthReport.Line::present);
        assertThat(report.backups().getFirst().verified()).isTrue();
    }

    @Test
    void aBadVerdictStaysToo() {
        verified(Subject.of(backup(Duration.ofDays(2), "{}")), Verdict.FAILED);
        verified(asOlderVersionsWroteIt(backup(Duration.ofDays(1), "{ }")), Verdict.FAILED);
        PlainRepository.restic(directory, Map.of(), List.of("tag", "--add", "keep", "--tag", "jangada"));
        assertThat(all())
                .hasSize(2)
                .allSatisfy(
                        backup -> assertThat(evidence().verification(backup)).isPresent())
                .noneMatch(evidence()::verified);
    }

    @Test
    void anotherTreeIsNotVerified() throws IOException {
        Backup good = backup(Duration.ofDays(2), "{}");
        Backup old = backup(Duration.ofDays(1), "{ }");
        verified(Subject.of(good), Verdict.OK);
        verified(asOlderVersionsWroteIt(old), Verdict.OK);
        assertThat(all()).allMatch(evidence()::verified);
        Id other = backup(Duration.ofDays(3), "[]").tree();
        for (Backup each : List.of(good, old)) {
            assertThat(evidence().verification(rewritten(each, other))).isEmpty();
        }
    }
}
