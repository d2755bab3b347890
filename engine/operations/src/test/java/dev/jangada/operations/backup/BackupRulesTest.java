package dev.jangada.operations.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.verify.Verification;
import dev.jangada.concurrent.Backoff;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.operations.access.HostFinder;
import dev.jangada.operations.access.HostOverrides;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.backend.RetryPolicy;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules that hold for every way to create or verify a backup: by hand, on a schedule, and before a change of the cluster. */
@Tag("gate")
@Tag("backup")
class BackupRulesTest {

    @TempDir
    private Path folder;

    @Test
    void theSettingsCanIncludeWorkers() throws IOException {
        Path settings = Files.writeString(
                folder.resolve("jangada.yaml"),
                "hosts: [{name: worker1, roles: worker}]\nselection: {includeWorkers: always}\n");
        var finder = new HostFinder(
                new FakeUser().setup(Map.of("HOME", folder.toString()), Optional.of(settings)), HostOverrides.NONE);
        try (BackupHosts hosts = BackupHosts.find(finder, false)) {
            assertThat(hosts.files().orElseThrow().hosts())
                    .extracting(Host::name)
                    .containsExactly("worker1");
        }
    }

    @Test
    void aVerdictThatCannotBeRecordedIsOnlyAWarning() throws IOException {
        RepositoryOptions options = RepositoryOptions.defaults()
                .withRetryPolicy(RetryPolicy.silent(
                        Backoff.doubling(Duration.ZERO, Duration.ZERO).withRetries(1)));
        Path place = folder.resolve("repository");
        try (Repository repository = Repository.init(new LocalBackend(place), "passphrase".toCharArray(), options)
                .repository()) {
            Id id = Id.of(new byte[0]);
            var backup = new Backup(
                    id, new Snapshot(Instant.now(), id, Optional.empty(), List.of(), "c", "ana", List.of(), "jangada"));
            Files.deleteIfExists(place.resolve("locks"));
            Files.createFile(place.resolve("locks"));
            var verification = new Verification(backup, Instant.now(), Duration.ZERO, 0, 0, 0, false, List.of());

            assertThat(VerifyBackup.record(repository, verification, "jangada").map(Problem::message))
                    .contains(BackupOperationMessage.EVIDENCE_NOT_KEPT);
        }
    }
}
