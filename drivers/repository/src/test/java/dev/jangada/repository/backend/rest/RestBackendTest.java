package dev.jangada.repository.backend.rest;

import static dev.jangada.repository.play.Scenario.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.StorageServer;
import dev.jangada.lab.Wait;
import dev.jangada.lab.fault.Line;
import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.StorageOptions;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.BackendContract;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.backend.TransientException;
import dev.jangada.repository.backend.TruncatedFileException;
import dev.jangada.repository.play.Play;
import dev.jangada.repository.play.Restic;
import dev.jangada.repository.play.Scenario;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
@Tag("storage")
@Standalone
class RestBackendTest extends BackendContract {

    private static final Map<String, String> LOGIN =
            Map.of("RESTIC_REST_USERNAME", "ana", "RESTIC_REST_PASSWORD", "s@l:1");
    private static final AtomicInteger NAMES = new AtomicInteger();

    @TempDir
    private static Path served;

    private static StorageServer server;

    @TempDir
    private Path folder;

    private final String name = "r" + NAMES.incrementAndGet();

    @BeforeAll
    static void start() {
        server = StorageServer.rest(served, "--user=ana", "--pass=s@l:1");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static StorageOptions options(Map<String, String> environment) {
        return StorageOptions.NONE.withUser(environment, StorageOptions.NONE.sshPrompt());
    }

    private RepositoryLocation location(String endpoint, StorageOptions options) {
        return RepositoryLocation.parse("rest:" + endpoint + "/" + name + "/", options);
    }

    @Override
    protected Backend connect() {
        return location(server.endpoint(), options(LOGIN)).connect();
    }

    @Override
    protected boolean createsAtomically() {
        return false;
    }

    @Test
    void resticReadsWhatWasWrittenOverALineThatBreaks() throws IOException {
        var random = new Random(Long.getLong("jangada.seed", 1));
        try (Line line = Line.to(server.port(), Duration.ZERO)) {
            line.cutAfter(() -> random.nextInt(100, 600_000));
            Scenario.backUpAndPrune(location("http://127.0.0.1:" + line.port(), options(LOGIN)), folder);
            assertThat(line.cuts()).isGreaterThan(3);
        }
        String url = "rest:http://ana:s%40l%3A1@127.0.0.1:" + server.port() + "/" + name;
        Scenario.readWithRestic(new Restic(url, Play.PASSPHRASE, Map.of()), folder);
    }

    /** rclone deletes the file of a broken upload when it notices the break, even if another upload has completed it. */
    @Test
    void anUploadIsNotRepeatedWhileTheServerWaitsForTheRestOfIt() throws IOException {
        byte[] content = content(1, 100_000);
        Handle index = handle(FileKind.INDEX, content);
        Path file = served.resolve(name).resolve(index.path());
        try (Line line = Line.to(server.port(), Duration.ZERO);
                Backend other = location("http://127.0.0.1:" + line.port(), options(LOGIN))
                        .connect()) {
            line.hideCutsFromServer();
            line.cutAfter(() -> 50_000);
            assertThatThrownBy(() -> other.save(index, Payload.of(content))).isInstanceOf(TransientException.class);
            Wait.until(Duration.ofSeconds(30), () -> Files.exists(file), () -> new LabException("no upload began"));

            line.cutAfter(() -> Long.MAX_VALUE);
            assertThatThrownBy(() -> other.save(index, Payload.of(content)))
                    .isInstanceOf(TransientException.class)
                    .hasMessageContaining("stays incomplete");

            line.cutAll();
            Wait.until(Duration.ofSeconds(30), () -> Files.notExists(file), () -> new LabException("a part stays"));
            Scenario.PATIENT.retryPolicy().call(other.location(), _ -> {
                other.save(index, Payload.of(content));
                return true;
            });
        }
        assertThat(file).hasBinaryContent(content);
    }

    @Test
    void aCredentialsFileReplacesTheEnvironmentAndIsReadAgainAfterARefusal() throws IOException {
        Path file = Files.writeString(folder.resolve("env"), "RESTIC_REST_USERNAME=ana\nRESTIC_REST_PASSWORD=geheim\n");
        try (Backend other = location(server.endpoint(), options(LOGIN).withCredentialsFile(Optional.of(file)))
                .connect()) {
            assertThatThrownBy(() -> other.load(Handle.CONFIG))
                    .satisfies(problem("rest-login-failed"))
                    .hasMessageNotContaining("geheim");

            Files.writeString(file, "RESTIC_REST_USERNAME=ana\nRESTIC_REST_PASSWORD=s@l:1\n");
            assertThatThrownBy(() -> other.load(Handle.CONFIG)).isInstanceOf(MissingFileException.class);
        }
    }

    @Test
    void theCertificateIsChecked() throws IOException {
        Authority authority = Authority.create("rest-lab");
        Identity identity = authority.server("rest", "127.0.0.1");
        Path ca = Files.writeString(folder.resolve("ca.crt"), authority.self().certificatePem());
        try (StorageServer secure = StorageServer.rest(
                served,
                "--cert=" + Files.writeString(folder.resolve("tls.crt"), identity.certificatePem()),
                "--key=" + Files.writeString(folder.resolve("tls.key"), identity.keyPem()))) {
            String endpoint = "https://127.0.0.1:" + secure.port();
            assertThatThrownBy(() -> Scenario.init(location(endpoint, StorageOptions.NONE)))
                    .satisfies(problem("certificate-unknown"));
            Scenario.init(location(endpoint, StorageOptions.NONE.withCaFile(Optional.of(ca))))
                    .close();
        }
        assertThat(served.resolve(name + "/config")).exists();
        assertThatThrownBy(() -> Scenario.open(location("https://127.0.0.1:" + server.port(), StorageOptions.NONE)))
                .satisfies(problem("rest-no-tls"));
    }

    @Test
    void theEmptyFileOfAFailedUploadIsNotListed() throws IOException {
        Files.createFile(
                Files.createDirectories(served.resolve(name + "/index")).resolve("a".repeat(64)));

        assertThat(list(FileKind.INDEX)).isEmpty();
    }

    @Test
    void aFileThatTheServerCannotOpenIsNotMissing() throws IOException {
        HttpServer fake = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        fake.createContext("/", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().set("Content-Length", "9");
                exchange.sendResponseHeaders(exchange.getRequestMethod().equals("HEAD") ? 200 : 404, -1);
            }
        });
        fake.start();
        Handle pack = handle(FileKind.PACK, content(1, 9));
        try (Backend other = location("http://127.0.0.1:" + fake.getAddress().getPort(), StorageOptions.NONE)
                .connect()) {
            assertThatThrownBy(() -> other.load(pack)).isInstanceOf(TransientException.class);
            assertThatThrownBy(() -> other.load(pack, 1, 8)).isInstanceOf(TransientException.class);
            assertThatThrownBy(() -> other.load(pack, 1, 9)).isInstanceOf(TruncatedFileException.class);
        } finally {
            fake.stop(0);
        }
    }

    @Test
    void aPathIsPercentEncoded() {
        RepositoryLocation location =
                RepositoryLocation.parse("rest:" + server.endpoint() + "/copies%20100%2520", options(LOGIN));
        try (Backend other =
                RepositoryLocation.parse(location.toString(), options(LOGIN)).connect()) {
            other.create(Handle.CONFIG, Payload.of(content(1, 9)));
        }
        assertThat(served.resolve("copies 100%20/config")).exists();
    }

    @Test
    void aRepositoryThatDisappearsIsNotTakenForAnEmptyOne() throws IOException {
        backend().create(Handle.CONFIG, Payload.of(content(1, 9)));
        Files.move(served.resolve(name), served.resolve(name + "-moved"));

        assertThatThrownBy(() -> list(FileKind.SNAPSHOT)).satisfies(problem("repository-gone"));
        assertThatThrownBy(() -> backend().load(handle(FileKind.PACK, content(1, 9))))
                .satisfies(problem("repository-gone"));
    }

    @Test
    void aStatusDocumentOfADirectoryCountsUntilItIsReplaced() throws IOException {
        Handle document = Handle.of(FileKind.STATUS, "cluster.json");
        new LocalBackend(served.resolve(name)).save(document, Payload.of(content(1, 9)));
        assertThat(backend().load(document)).isEqualTo(content(1, 9));

        backend().save(document, Payload.of(content(2, 9)));
        Files.writeString(served.resolve(name + "/status/locks/" + "a".repeat(64)), "cluster.json 99\nunfinished");
        try (Backend other = connect()) {
            assertThat(other.load(document)).isEqualTo(content(2, 9));
        }
    }
}
