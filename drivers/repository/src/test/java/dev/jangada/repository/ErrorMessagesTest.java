package dev.jangada.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.jangada.lab.S3Gateway;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.backend.s3.S3Backend;
import dev.jangada.repository.backend.s3.S3Location;
import dev.jangada.repository.crypto.KeyFile;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.RepositoryConfig;
import dev.jangada.repository.lock.ProcessIdentity;
import dev.jangada.repository.play.Bucket;
import dev.jangada.repository.play.FileTree;
import dev.jangada.repository.play.Play;
import dev.jangada.repository.play.Restic;
import dev.jangada.repository.write.WrittenSnapshot;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What goes wrong most is one sentence each, in both languages: what, where, and what to do. */
@Tag("release")
@Tag("repository")
@Tag("lab")
class ErrorMessagesTest {

    private static final Locale BRAZIL = Locale.of("pt", "BR");

    @TempDir
    private Path directory;

    private void says(ThrowingCallable work, String english, String portuguese) {
        Problem problem = catchThrowableOfType(Problem.class, work);
        assertThat(problem).as(english).isNotNull();
        assertThat(problem.in(Locale.ENGLISH).replace(directory.toString(), "DIR"))
                .isEqualTo(english);
        assertThat(problem.in(BRAZIL).replace(directory.toString(), "DIR")).isEqualTo(portuguese);
    }

    private void open(String passphrase) {
        Repository.open(new LocalBackend(directory), passphrase.toCharArray(), Play.options())
                .close();
    }

    @Test
    void notARepository() {
        says(
                () -> open(Play.PASSPHRASE),
                "DIR is not a repository: check the location, or create one there with jangada repository init.",
                "DIR não é um repositório: verifique o local ou crie um ali com jangada repository init.");
    }

    @Test
    void aWrongPassphrase() {
        Play.init(directory).close();
        says(
                () -> open("guessed"),
                "Wrong passphrase for DIR: check which passphrase belongs to this repository.",
                "Senha errada para DIR: verifique qual senha pertence a este repositório.");
    }

    @Test
    void versionOne() {
        Restic.on(directory, Play.PASSPHRASE).must("init", "--repository-version", "1");
        says(
                () -> open(Play.PASSPHRASE),
                "DIR has format version 1, which Jangada does not support: upgrade it with restic migrate"
                        + " upgrade_repo_v2.",
                "DIR tem a versão 1 do formato, que o Jangada não suporta: atualize-o com restic migrate"
                        + " upgrade_repo_v2.");
    }

    @Test
    void anUnknownVersion() throws IOException {
        Play.init(directory).close();
        try (var keys = Files.newDirectoryStream(directory.resolve("keys"))) {
            KeyFile key = KeyFile.parse(Files.readAllBytes(keys.iterator().next()));
            Files.write(
                    directory.resolve("config"),
                    new RepositoryConfig(7, "x", 0x25b468838dcb75L)
                            .encrypt(key.decryptKey(Play.passphrase()).orElseThrow()));
        }
        says(
                () -> open(Play.PASSPHRASE),
                "DIR has format version 7, but this version of Jangada only supports 2: use a newer one.",
                "DIR tem a versão 7 do formato, mas esta versão do Jangada só suporta a 2: use uma mais nova.");
    }

    @Test
    void aClockThatIsWrong() {
        var self = new ProcessIdentity("elsewhere", "ana", 7, 0, 0);
        RepositoryOptions theirs = Play.options()
                .withIdentity(self)
                .withClock(
                        Clock.offset(Clock.systemUTC(), Duration.ofMinutes(90).plusSeconds(30)));
        Play.init(directory).close();
        try (Repository ahead = Repository.open(new LocalBackend(directory), Play.passphrase(), theirs);
                var lock = ahead.locks().lockExclusive();
                Repository here = Play.open(directory)) {
            lock.ensureHeld();
            says(
                    () -> here.write(),
                    "DIR is in use by ana@elsewhere (PID 7), whose clock is 90 minutes ahead of this machine's: wait"
                            + " until it has finished, and synchronize the clocks.",
                    "DIR está em uso por ana@elsewhere (PID 7), cujo relógio está 90 minutos adiantado em relação a"
                            + " esta máquina: espere até que termine e sincronize os relógios.");
        }
    }

    @Test
    void aBucketThatIsMissingAndACertificateThatNobodyKnows() {
        try (S3Gateway gateway = S3Gateway.startWithTls()) {
            Bucket.useCredentials(gateway);
            var bucket = new Bucket(gateway, "nowhere", "r");
            says(
                    () -> Repository.open(new S3Backend(bucket.location()), Play.passphrase(), Play.options()),
                    "The bucket nowhere does not exist at " + gateway.endpoint() + ": create it, or correct its name.",
                    "O bucket nowhere não existe em " + gateway.endpoint() + ": crie-o ou corrija o nome.");
            var unknown =
                    new S3Location(URI.create(gateway.endpoint()), "nowhere", "r", S3Gateway.REGION, Optional.empty());
            says(
                    () -> Repository.open(new S3Backend(unknown), Play.passphrase(), Play.options()),
                    "The certificate of " + gateway.endpoint()
                            + " was signed by a CA that this machine does not trust: set repository.caFile to"
                            + " the CA certificate.",
                    "O certificado de " + gateway.endpoint()
                            + " foi assinado por uma CA em que esta máquina não confia: informe o certificado da CA"
                            + " em repository.caFile.");
        } finally {
            Bucket.forgetCredentials();
        }
    }

    @Test
    void aServerThatSpeaksNoTls() {
        try (S3Gateway gateway = S3Gateway.start()) {
            Bucket.useCredentials(gateway);
            String endpoint = gateway.endpoint().replace("http:", "https:");
            var location = new S3Location(URI.create(endpoint), "raft", "r", S3Gateway.REGION, Optional.empty());
            says(
                    () -> Repository.open(new S3Backend(location), Play.passphrase(), Play.options()),
                    endpoint + " does not use TLS: correct the address, or use s3:http:// if the connection should"
                            + " not be encrypted.",
                    endpoint + " não usa TLS: corrija o endereço ou use s3:http:// se a conexão dispensar"
                            + " criptografia.");
        } finally {
            Bucket.forgetCredentials();
        }
    }

    /** It takes the greeting of TLS for a request that makes no sense, and closes the connection. */
    @Test
    void aServerWithoutTlsThatHangsUp() throws IOException {
        System.setProperty("aws.accessKeyId", "a");
        System.setProperty("aws.secretAccessKey", "b");
        try (var server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> hangUp(server));
            String endpoint = "https://127.0.0.1:" + server.getLocalPort();
            var location = new S3Location(URI.create(endpoint), "raft", "r", S3Gateway.REGION, Optional.empty());
            says(
                    () -> Repository.open(new S3Backend(location), Play.passphrase(), Play.options()),
                    "s3:" + endpoint + "/raft/r could not be reached after several attempts (the server closed the"
                            + " connection during the TLS handshake; if it has no TLS, use s3:http://): check the"
                            + " address and the network.",
                    "Não foi possível acessar s3:" + endpoint
                            + "/raft/r depois de várias tentativas (o servidor fechou a"
                            + " conexão durante o handshake TLS; se ele não usar TLS, use s3:http://): verifique o"
                            + " endereço e a rede.");
        } finally {
            Bucket.forgetCredentials();
        }
    }

    private static void hangUp(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket connection = server.accept()) {
                connection.shutdownOutput();
                // What is left unread would make it a reset.
                connection.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException _) {
                // The test is over, or the client has gone.
            }
        }
    }

    @Test
    void aPackThatIsMissingDamagedOrTooShort() throws IOException {
        WrittenSnapshot written;
        byte[] content = FileTree.noise(new Random(1), 1000);
        try (Repository repository = Play.init(directory);
                var writer = repository.write()) {
            writer.root().file("f", NodeAttributes.of(0600, Instant.EPOCH), content);
            written = writer.finish(Play.snapshot("x"));
        }
        Path pack;
        try (var packs = Files.walk(directory.resolve("data"))) {
            pack = packs.filter(
                            file -> Files.isRegularFile(file) && file.toFile().length() > 1000)
                    .findFirst()
                    .orElseThrow();
        }
        String name = directory.relativize(pack).toString();
        byte[] sound = Files.readAllBytes(pack);
        byte[] damaged = sound.clone();
        damaged[100] ^= 1;
        Files.write(pack, damaged);
        cannotRead(
                written,
                content,
                "it was changed after it was encrypted, or encrypted with another key",
                "foi alterado depois de criptografado, ou criptografado com outra chave");
        Files.write(pack, Arrays.copyOf(sound, 500));
        cannotRead(written, content, name + " is truncated", name + " está truncado");
        Files.delete(pack);
        cannotRead(written, content, name + " does not exist", name + " não existe");
    }

    private void cannotRead(WrittenSnapshot written, byte[] content, String english, String portuguese)
            throws IOException {
        String blob = Id.of(content).brief();
        try (Repository repository = Play.open(directory)) {
            String pack = repository
                    .reloadIndex()
                    .find(Blob.data(Id.of(content)))
                    .getFirst()
                    .pack()
                    .brief();
            says(
                    () -> repository.tree(written.snapshot().tree()).read("f").readAllBytes(),
                    "The blob " + blob + " of DIR in the pack " + pack + " cannot be read (" + english
                            + "): run jangada repository check --read-data to see what is affected.",
                    "O blob " + blob + " de DIR no pack " + pack + " não pode ser lido (" + portuguese
                            + "): execute jangada repository check --read-data para ver o que é afetado.");
        }
    }
}
