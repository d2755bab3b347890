package dev.jangada.operations.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.RecorderSwitch;
import dev.jangada.backup.changes.Window;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.retention.RetentionPeriod;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.operations.retention.ForgetBackups.Request;
import dev.jangada.operations.retention.ForgetBackups.Scope;
import dev.jangada.operations.status.CollectStatus;
import dev.jangada.problem.Problem;
import dev.jangada.problem.ResticDuration;
import dev.jangada.repository.Repository;
import dev.jangada.repository.messages.RepositoryMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without the repository's index, the change log looks empty, although a repair brings all of its moments back. */
@Tag("gate")
@Tag("retention")
class HiddenMomentsTest {
    private static final RetentionPolicy POLICY =
            RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 1).keepChanges(ResticDuration.parse("7d"));

    private final StoredNights stored;
    private final Backup base;

    HiddenMomentsTest(@TempDir Path directory) {
        stored = new StoredNights(directory, "");
        base = stored.backUpWith(0, "db");
        stored.backUpWith(1, "db");
        stored.backUpWith(2, "db");
        stored.recordUpTo(2);
        stored.fold();
    }

    @AfterEach
    void close() {
        stored.close();
    }

    /** Deletes or damages all index files, and opens the repository as a machine without a cache does. */
    private Repository withoutIndex(boolean isDamaged) throws IOException {
        try (Stream<Path> files = Files.list(Path.of(stored.repository().location(), "index"))) {
            for (Path file : files.toList()) {
                Files.delete(file);
                if (isDamaged) {
                    Files.write(file, new byte[100]);
                }
            }
        }
        return stored.cluster().repository().openUncached();
    }

    @Test
    void thePacksStandInForADamagedIndex() throws IOException {
        List<Window> windows =
                ChangeLog.open(stored.repository(), StoredNights.CLUSTER).windows();
        try (Repository repository = withoutIndex(true)) {
            assertThat(ChangeLog.open(repository, StoredNights.CLUSTER).windows())
                    .isNotEmpty()
                    .isEqualTo(windows);
            assertThat(ForgetBackups.plan(stored.cluster(), repository, Request.byPolicy(POLICY))
                            .isEmpty())
                    .as("the moments need all backups")
                    .isTrue();
        }
    }

    @Test
    void nothingIsRemovedUntilTheIndexIsRepaired() throws IOException {
        try (Repository repository = withoutIndex(false)) {
            for (Request request : List.of(
                    Request.byPolicy(POLICY),
                    Request.scheduled(POLICY, Scope.ONLY_VOLUMES, Set.of()),
                    Request.byIds(List.of(base.id().toString())))) {
                assertThat(catchThrowableOfType(
                                Problem.class, () -> ForgetBackups.plan(stored.cluster(), repository, request)))
                        .as("%s", request)
                        .isNotNull()
                        .extracting(Problem::message)
                        .isEqualTo(RepositoryMessage.INDEX_NEEDS_REPAIR);
            }
            assertThat(repository.repairIndex(false).written()).isTrue();
        }
        try (Repository repaired = stored.cluster().repository().openUncached()) {
            assertThat(ForgetBackups.plan(stored.cluster(), repaired, Request.byPolicy(POLICY))
                            .isEmpty())
                    .as("the moments need all backups")
                    .isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theStatusReportsTheDamage(boolean hasSwitch) throws IOException {
        if (hasSwitch) {
            RecorderSwitch.switchOn(stored.repository(), StoredNights.CLUSTER);
        }
        try (Repository repository = withoutIndex(false)) {
            ClusterStatus status = new CollectStatus(
                            stored.cluster(),
                            Duration.ofMinutes(1),
                            stored.cluster().clock())
                    .backups(StoredNights.CLUSTER, reader -> reader.accept(repository));

            assertThat(status.findings())
                    .extracting(StatusFinding::type)
                    .contains(FindingType.CHANGES_LOG_DAMAGED)
                    .doesNotContain(FindingType.RECORDER_MISSING);
            assertThat(status.protection().layers(State.FAILING)).contains(Layer.CONTINUOUS_BACKUP);
        }
    }
}
