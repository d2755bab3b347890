package dev.jangada.repository.backend.rest;

import static dev.jangada.repository.play.Scenario.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.FakeRestServer;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.play.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** restic's own rest-server. */
@Tag("gate")
@Tag("storage")
class RestServerLimitsTest {

    @AutoClose
    private final FakeRestServer server = new FakeRestServer();

    @Test
    void itHoldsBackupsVolumesAndStatusButNoRecentFiles(@TempDir Path folder) throws IOException {
        RepositoryLocation location = RepositoryLocation.parse(server.url("production"));
        Scenario.backUpAndPrune(location, folder);

        try (Repository repository = Scenario.open(location)) {
            assertThat(repository.recent().checkSupport().orElseThrow()).satisfies(problem("rest-no-recent-files"));
            assertThat(repository.recent().list()).isEmpty();
            assertThat(repository.record().recorded())
                    .isNotEmpty()
                    .isEqualTo(repository.snapshots().ids());
            assertThatThrownBy(() -> repository.recent().save("0123456789abcdef-1", new byte[1]))
                    .satisfies(problem("rest-no-recent-files"));
        }
    }

    @Test
    void aPathThatIsTooDeepIsRefusedBeforeAnythingIsStored() {
        RepositoryLocation location = RepositoryLocation.parse(server.url("ana/production"));

        assertThatThrownBy(() -> Scenario.init(location)).satisfies(problem("rest-no-subdirectories"));
        try (Backend backend = location.connect()) {
            assertThat(backend.modificationTimes(FileKind.KEY)).isEmpty();
        }
    }

    /** Otherwise, the lease of a running backup would be removed as stale. */
    @Test
    void aFileWithoutATimeCountsAsNew() {
        Handle lock = Handle.of(FileKind.LOCK, "a".repeat(64));
        try (Backend backend =
                RepositoryLocation.parse(server.url("production")).connect()) {
            backend.save(lock, Payload.of(new byte[1]));
            Instant before = backend.now();

            assertThat(backend.modificationTimes(FileKind.LOCK).get(lock.name()))
                    .isBetween(before, Instant.now());
        }
    }
}
