package dev.jangada.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FaultyBackend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.crypto.ScryptCost;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.RepositoryConfig;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.play.Play;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys that somebody has planted who may only add files to the store. */
@Tag("gate")
@Tag("repository")
class KeySearchTest {

    @TempDir
    private Path directory;

    private Path keys;
    private String honest;
    private byte[] content;

    @BeforeEach
    void makeRepository() throws IOException {
        Repository.init(
                        new LocalBackend(directory),
                        Play.passphrase(),
                        Play.options().withNewKeyCost(new ScryptCost(1024, 8, 1)))
                .repository()
                .close();
        keys = directory.resolve("keys");
        try (var files = Files.newDirectoryStream(keys)) {
            Path key = files.iterator().next();
            honest = key.getFileName().toString();
            content = Files.readAllBytes(key);
        }
        age(honest, 1000);
    }

    private void age(String key, int seconds) throws IOException {
        Files.setLastModifiedTime(keys.resolve(key), FileTime.from(Instant.now().minusSeconds(seconds)));
    }

    /** Another key that asks for some memory ({@code 128 · n · 8} bytes) and work, and that no passphrase opens. */
    private String plant(int n, int p) throws IOException {
        byte[] planted = new String(content, StandardCharsets.UTF_8)
                .replace("\"N\":1024", "\"N\":" + n)
                .replace("\"p\":1", "\"p\":" + p)
                .replace("\"salt\":\"", "\"salt\":\"AAAA")
                .getBytes(StandardCharsets.UTF_8);
        String name = Id.of(planted).toString();
        Files.write(keys.resolve(name), planted);
        return name;
    }

    /** Each would take minutes, or more memory than there is. */
    @Test
    void whatIsCostlyWaitsAlsoWhereItIsOlder() throws IOException {
        for (int p = 50; p < 60; p++) {
            age(plant(1 << 18, p), 2000);
        }
        age(plant(1 << 23, 1), 3000);
        try (Repository repository = Play.open(directory)) {
            assertThat(repository.keys().list()).hasSize(12);
        }
    }

    @Test
    void whatWasAddedLaterIsNotEvenRead() throws IOException {
        for (int p = 1; p < 50; p++) {
            plant(1024, p);
        }
        var read = new ArrayList<String>();
        var backend = new FaultyBackend(new LocalBackend(directory), (what, handle) -> {
            if (what.equals("load") && handle.kind() == FileKind.KEY) {
                read.add(handle.name());
            }
        });
        Repository.open(backend, Play.passphrase(), Play.options()).close();
        assertThat(read).containsExactly(honest);
    }

    /** As one is that root has made, where the members of a group share the repository. */
    @Test
    void aKeyThatMayNotBeReadStopsNoOther() throws IOException {
        String closed = plant(1024, 2);
        age(closed, 2000);
        var refused = new AtomicBoolean();
        var backend = new FaultyBackend(new LocalBackend(directory), (what, handle) -> {
            if (what.equals("load") && handle.name().equals(closed)) {
                refused.set(true);
                throw new Problem(ExitCode.FAILED, RepositoryMessage.NOT_ALLOWED, keys.resolve(closed));
            }
        });
        Repository.open(backend, Play.passphrase(), Play.options()).close();
        assertThat(refused).isTrue();
    }

    @Test
    void whatIsLeftOutIsNamedWhereNothingElseOpens() throws IOException {
        String costly = plant(1 << 23, 1);
        assertThatThrownBy(() -> Repository.open(new LocalBackend(directory), "guessed".toCharArray(), Play.options()))
                .isInstanceOf(Problem.class)
                .hasMessageContaining(
                        "The key " + costly.substring(0, 8) + " was skipped, because it needs 8,192 MiB of memory");
    }

    @Test
    void allTogetherTakeNoMoreThanTheirShare() throws IOException {
        long one = 128L * 1024 * 8;
        age(plant(1024, 2), 3000);
        age(plant(1024, 3), 2000);
        var enough = new KeySearch(new LocalBackend(directory), Play.passphrase(), 6 * one);
        assertThat(enough.findKey(_ -> new RepositoryConfig(RepositoryConfig.VERSION, "", 0))
                        .keyFile()
                        .map(OpenedKey::id))
                .contains(Id.parse(honest));
        var tooLittle = new KeySearch(new LocalBackend(directory), Play.passphrase(), 5 * one);
        assertThatThrownBy(() -> tooLittle.findKey(key -> {
                    throw new IllegalStateException("found");
                }))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("The key " + honest.substring(0, 8) + " was skipped");
    }
}
