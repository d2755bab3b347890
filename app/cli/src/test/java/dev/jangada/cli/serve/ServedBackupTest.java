package dev.jangada.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CheapKey;
import dev.jangada.kube.model.Json;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The answers to clients whose backup can no longer be read: a sentence, and never a part of a list as if it were complete. */
@Tag("gate")
@Tag("serve")
class ServedBackupTest {

    private static final String SECRETS = "/api/v1/namespaces/shop/secrets";

    @TempDir
    private Path folder;

    private Path repository;

    @BeforeEach
    void copy() throws IOException {
        Path released = Path.of("src/test/released/v1");
        repository = folder.resolve("repository");
        try (Stream<Path> files = Files.walk(released.resolve("repository"))) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(released.relativize(file).toString()));
            }
        }
        Path passphrase = Files.copy(released.resolve("passphrase"), folder.resolve("passphrase"));
        Files.setPosixFilePermissions(passphrase, PosixFilePermissions.fromString("rw-------"));
        CheapKey.replaceIn(repository, Files.readString(passphrase).strip());
    }

    private RunningServe serve() {
        Map<String, String> environment = Map.of(
                "JANGADA_REPOSITORY", repository.toString(),
                "JANGADA_PASSWORD_FILE", folder.resolve("passphrase").toString());
        // The same backup by two names, which is served once: kubectl takes no two contexts of one name.
        return RunningServe.start(
                folder, environment, "--from", "backup:latest", "--from", "backup:a9c52480", "--cluster", "shop");
    }

    private List<Path> packs() throws IOException {
        try (Stream<Path> files = Files.walk(repository.resolve("data"))) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private static void assertThatItIsASentence(HttpResponse<String> answer) throws IOException {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(500);
        assertThat(Json.mapper().readTree(answer.body()).path("message").asText())
                .as(answer.body())
                .hasLineCount(1)
                .endsWith(".")
                .doesNotContain("Exception");
    }

    @Test
    void aDamagedBackupIsASentence() throws Exception {
        try (RunningServe server = serve()) {
            for (Path pack : packs()) {
                byte[] bytes = Files.readAllBytes(pack);
                for (int i = 0; i < bytes.length; i += 64) {
                    bytes[i] ^= 1;
                }
                Files.setPosixFilePermissions(pack, PosixFilePermissions.fromString("rw-------"));
                Files.write(pack, bytes);
            }
            assertThatItIsASentence(server.get(SECRETS));
        }
    }

    @Test
    void aRepositoryThatGoesAwayIsASentenceAndMayComeBack() throws Exception {
        try (RunningServe server = serve()) {
            assertThat(Files.readString(server.kubeconfig())).containsOnlyOnce("server: ");
            Path away = Files.move(repository, folder.resolve("away"));
            assertThatItIsASentence(server.get(SECRETS));
            Files.move(away, repository);
            HttpResponse<String> answer = server.get(SECRETS);
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            assertThat(Json.mapper().readTree(answer.body()).path("items")).isNotEmpty();
        }
    }
}
