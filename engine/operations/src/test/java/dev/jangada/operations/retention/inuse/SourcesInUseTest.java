package dev.jangada.operations.retention.inuse;

import static dev.jangada.operations.repository.catalog.StoredNights.night;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.backup.evidence.SourceUse.Operation;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.retention.RetentionPeriod;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.operations.access.UserPrompt;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.operations.retention.ForgetBackups;
import dev.jangada.operations.retention.ForgetBackups.Request;
import dev.jangada.operations.retention.PinBackup;
import dev.jangada.operations.retention.inuse.SourcesInUse.Source;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("retention")
class SourcesInUseTest {

    private static final Operation RESTORE = new Operation(SourceUse.Type.RESTORE, "1");
    private static final Operation MOVE = new Operation(SourceUse.Type.MOVE, "2");

    private final StoredNights stored;
    private final FakeUser user = new FakeUser();
    private final SourcesInUse uses;
    private final Backup first;
    private final Backup second;
    private final Backup newest;

    SourcesInUseTest(@TempDir Path directory) {
        stored = new StoredNights(directory, "");
        uses = new SourcesInUse(stored.cluster().withDialog(user, UserPrompt.NONE));
        first = stored.backUpWith(0, "db");
        second = stored.backUpWith(1, "db");
        newest = stored.backUpWith(2, "db");
    }

    @AfterEach
    void close() {
        stored.close();
    }

    @Test
    void aBackupStaysWithItsVolumesUntilItsLastOperationEnds() {
        uses.keep(stored.repository(), RESTORE, new Source(first));
        uses.keep(stored.repository(), MOVE, new Source(first));
        uses.end(RESTORE);

        assertThat(keptByRules()).containsExactly(first, newest);
        assertThat(stored.volumes()).containsExactly("db@0", "db@2");

        uses.end(MOVE);

        assertThat(keptByRules()).containsExactly(newest);
        assertThat(stored.volumes()).containsExactly("db@2");
    }

    @Test
    void theVolumeDataOfAnotherBackupStaysEvenIfItIsNamed() {
        uses.keep(stored.repository(), RESTORE, new Source(newest, false, List.of(stored.volume("db@0"))));

        assertThat(keptByRules()).containsExactly(newest);
        var _ = plan(Request.byIds(List.of(stored.volume("db@0").id().toString())))
                .run();

        assertThat(stored.volumes()).containsExactly("db@0", "db@2");
    }

    @Test
    void aMoveFreesTheBackupsOfItsEarlierRounds() {
        uses.keepForNow(stored.repository(), MOVE, new Source(first));
        uses.keepForNow(stored.repository(), MOVE, new Source(second));
        uses.endAllBut(stored.repository(), MOVE, use -> use.isOf(second));

        assertThat(keptByRules()).containsExactly(second, newest);
    }

    @Test
    void aUseWithoutAnEndOutlastsTheAuditRecordsAndAnotherOneExpires() {
        store(RESTORE, first, night(-1000), Optional.empty());
        store(MOVE, first, night(-999), Optional.of(night(-999)));
        store(MOVE, second, night(-998), Optional.of(night(-998).plus(SourceUse.GRACE)));

        assertThat(keptByRules()).containsExactly(first, newest);
        assertThat(stored.catalog().auditRecords(Optional.empty())).hasSize(1);
        assertThat(keptByRules()).containsExactly(first, newest);
    }

    @Test
    void anyMachineEndsAUseEvenIfAClockWasAhead() {
        store(RESTORE, first, night(50_000), Optional.empty());

        assertThat(new PinBackup(stored.cluster(), stored.repository()).unpin(first))
                .isTrue();

        assertThat(keptByRules()).containsExactly(newest);
    }

    @Test
    void thisMachineKeepsTheSourceIfTheRepositoryCannotBeWritten() {
        stored.beforeCall((name, _) -> {
            if (name.startsWith("save") || name.startsWith("create")) {
                throw new Problem(ExitCode.FAILED, InUseMessage.SOURCE_REMOVED, "", "");
            }
        });
        uses.keep(stored.repository(), RESTORE, new Source(first));
        stored.beforeCall((_, _) -> {});

        assertThat(user.warnings()).containsExactly("use-not-stored");
        assertThat(stored.catalog().auditRecords(Optional.empty())).isEmpty();
        assertThat(keptByRules()).containsExactly(first, newest);

        uses.end(RESTORE);

        assertThat(keptByRules()).containsExactly(newest);
    }

    @Test
    void anOperationThatBeginsAfterThePlanStopsTheRemoval() {
        ForgetBackups plan = plan(Request.byPolicy(RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 1)));
        uses.keep(stored.repository(), RESTORE, new Source(first));
        assertThatThrownBy(plan::run)
                .isInstanceOfSatisfying(
                        Problem.class, refusal -> assertThat(refusal.code()).isEqualTo("in-use-stays"));

        uses.end(RESTORE);
        uses.keep(stored.repository(), MOVE, new Source(newest, false, List.of(stored.volume("db@1"))));
        assertThatThrownBy(plan::run)
                .isInstanceOfSatisfying(
                        Problem.class, refusal -> assertThat(refusal.code()).isEqualTo("forget-in-use-meanwhile"));
        assertThat(stored.volumes()).contains("db@1");
    }

    @Test
    void anOperationDoesNotBeginWithASourceThatWasJustRemoved() {
        var _ = keptByRules();

        assertThatThrownBy(() -> uses.keep(stored.repository(), RESTORE, new Source(first)))
                .isInstanceOfSatisfying(
                        Problem.class, gone -> assertThat(gone.code()).isEqualTo("source-removed"));
    }

    private void store(Operation operation, Backup backup, Instant since, Optional<Instant> until) {
        var _ = new EvidenceStore(stored.repository())
                .addUse(new SourceUse(operation, Evidence.Subject.of(backup), since, until, false, Set.of()), "test");
    }

    private ForgetBackups plan(Request request) {
        return ForgetBackups.plan(stored.cluster(), stored.repository(), request);
    }

    private List<Backup> keptByRules() {
        var _ = plan(Request.byPolicy(RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 1)))
                .run();
        return stored.catalog().backups(Optional.empty());
    }
}
