package dev.jangada.repository.backend.rclone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.Standalone;
import dev.jangada.lab.StorageServer;
import dev.jangada.lab.fault.Line;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.StorageOptions;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.BackendContract;
import dev.jangada.repository.play.Play;
import dev.jangada.repository.play.Restic;
import dev.jangada.repository.play.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Azurite behind rclone. */
@Tag("nightly")
@Tag("storage")
@Standalone
class AzureBackendTest extends BackendContract {

    private static final AtomicInteger NAMES = new AtomicInteger();
    private static StorageServer azurite;

    @TempDir
    private Path folder;

    private final String url = "rclone:azure:backups/r" + NAMES.incrementAndGet();

    @BeforeAll
    static void start() {
        azurite = StorageServer.azure();
    }

    @AfterAll
    static void stop() {
        azurite.close();
    }

    private Map<String, String> environment(int port) {
        var environment = new HashMap<>(StorageServer.withRclone(folder));
        environment.putAll(StorageServer.azureRemote(port));
        return environment;
    }

    private RepositoryLocation location(Map<String, String> environment) {
        return RepositoryLocation.parse(
                url, StorageOptions.NONE.withUser(environment, StorageOptions.NONE.sshPrompt()));
    }

    @Override
    protected Backend connect() {
        return location(environment(azurite.port())).connect();
    }

    @Override
    protected boolean createsAtomically() {
        return false;
    }

    @Test
    void resticReadsWhatWasWrittenOverALineThatBreaks() throws IOException {
        var random = new Random(Long.getLong("jangada.seed", 1));
        try (Line line = Line.to(azurite.port(), Duration.ZERO)) {
            line.cutAfter(() -> random.nextInt(100, 900_000));
            Scenario.backUpAndPrune(location(environment(line.port())), folder);
            assertThat(line.cuts()).isGreaterThan(2);
        }
        Scenario.readWithRestic(new Restic(url, Play.PASSPHRASE, environment(azurite.port())), folder);
    }

    @Test
    void aWrongKeyIsReportedInRclonesWords() {
        Map<String, String> environment = environment(azurite.port());
        environment.put("RCLONE_CONFIG_AZURE_KEY", "d3Jvbmc=");

        assertThatThrownBy(() -> Repository.init(location(environment).connect(), Play.passphrase(), Play.options()))
                .hasMessageContaining("403");
    }
}
