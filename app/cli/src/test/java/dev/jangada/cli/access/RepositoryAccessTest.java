package dev.jangada.cli.access;

import static dev.jangada.cli.CliResult.jangada;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the repository is and what opens it: command line, environment, settings, person, in this order. */
@Tag("gate")
@Tag("cli")
class RepositoryAccessTest {

    @TempDir
    Path folder;

    private String place;
    private String right;
    private String wrong;

    @BeforeEach
    void make() throws IOException {
        place = folder.resolve("repository").toString();
        right = secret("right", "correct horse\n");
        wrong = secret("wrong", "wrong horse\n");
        CliResult made = jangada("repository", "init", "-r", place, "--password-file", right, "--no-cache");
        assertThat(made.code()).as(made.err()).isZero();
    }

    private String secret(String name, String text) throws IOException {
        Path file = Files.writeString(folder.resolve(name), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        return file.toString();
    }

    private static CliResult info(Map<String, String> environment, String... more) {
        String[] words = new String[more.length + 3];
        words[0] = "repository";
        words[1] = "info";
        words[2] = "--no-cache";
        System.arraycopy(more, 0, words, 3, more.length);
        return CliResult.withEnvironment(environment, false, words);
    }

    @Test
    void theCommandLineStandsBeforeTheEnvironmentAndThatBeforeTheSettings() throws IOException {
        Path settings =
                Files.writeString(folder.resolve("j.yaml"), "repository: {url: repository, passwordFile: right}\n");
        String config = settings.toString();
        assertThat(info(Map.of(), "--config", config).code()).isZero();
        assertThat(info(Map.of("JANGADA_PASSWORD_FILE", wrong), "--config", config)
                        .code())
                .isEqualTo(1);
        assertThat(info(Map.of("JANGADA_PASSWORD", "wrong"), "--config", config, "--password-file", right)
                        .code())
                .isZero();
        Map<String, String> elsewhere = Map.of("JANGADA_REPOSITORY", folder.toString());
        assertThat(info(elsewhere, "--config", config).err()).contains(folder + " is not a repository");
        assertThat(info(elsewhere, "--config", config, "--repository", place).code())
                .isZero();
    }

    @Test
    void aPassphraseComesFromAVariableAFileOrAProgram() {
        assertThat(info(Map.of("JANGADA_PASSWORD", "correct horse"), "-r", place)
                        .code())
                .isZero();
        assertThat(info(Map.of("JANGADA_PASSWORD_FILE", right, "JANGADA_REPOSITORY", place))
                        .code())
                .isZero();
        assertThat(info(Map.of("JANGADA_PASSWORD_COMMAND", "cat '" + right + "'"), "-r", place)
                        .code())
                .isZero();
        assertThat(info(Map.of(), "-r", place, "--password-command", "cat " + right)
                        .code())
                .isZero();
    }

    /** As editors, PowerShell and web pages leave a line; restic opens the repository by each of these files. */
    @ParameterizedTest
    @CsvSource({
        "UTF-8, 'correct horse'",
        "UTF-8, '\uFEFFcorrect horse\r\n'",
        "UTF-16LE, '\uFEFFcorrect horse\r\n'",
        "UTF-16BE, '\uFEFFcorrect horse\r\n'",
        "UTF-8, '\u00A0 correct horse\u202F\t\n'"
    })
    void aFileWithAPassphraseIsReadAsResticReadsIt(String charset, String text) throws IOException {
        Files.write(Path.of(right), text.getBytes(Charset.forName(charset)));
        CliResult opened = info(Map.of(), "-r", place, "--password-file", right);
        assertThat(opened.code()).as(opened.err()).isZero();
        assertThat(opened.err()).isEmpty();
    }

    /** Nothing is asked: there is no passphrase, and no such host either. */
    @Test
    void plainHttpIsToldBeforeAnythingIsSent() {
        CliResult ran = info(Map.of(), "-r", "s3:http://store.invalid/backups");
        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err()).containsOnlyOnce("is not encrypted").contains("passphrase");
    }

    @Test
    void aPersonIsAskedOnceAndThePassphraseIsNotShown() {
        CliResult ran = CliResult.typing(Map.of(), "correct horse\n", "repository", "info", "--no-cache", "-r", place);
        assertThat(ran.code()).as(ran.err()).isZero();
        // A line of progress may have been there.
        assertThat(ran.err()).isEqualTo("\r\033[KPassphrase of " + place + ": \n");
        assertThat(ran.out()).doesNotContain("horse");
    }

    @Test
    void whatIsMissingOrDoesNotFitIsToldInOneSentence() throws IOException {
        told(2, "No repository is set", info(Map.of(), "--password-file", right));
        told(2, "there is no terminal to ask", info(Map.of(), "-r", place));
        told(1, "Wrong passphrase for", info(Map.of(), "-r", place, "--password-file", wrong));
        told(
                2,
                "both set the passphrase",
                info(Map.of(), "-r", place, "--password-file", right, "--password-command", "cat x"));
        told(
                2,
                "JANGADA_PASSWORD_FILE and JANGADA_PASSWORD both",
                info(Map.of("JANGADA_PASSWORD", "a", "JANGADA_PASSWORD_FILE", right), "-r", place));
        told(1, "has several lines", info(Map.of(), "-r", place, "--password-file", secret("two", "a\nb\n")));
        told(1, "is empty", info(Map.of(), "-r", place, "--password-file", secret("empty", "\n")));
        told(1, "does not exist", info(Map.of(), "-r", place, "--password-file", place + "/missing"));
        told(1, "failed with exit code 1", info(Map.of(), "-r", place, "--password-command", "false"));
        command("The passphrase command no-such-program was not found", "no-such-program");
        command("The passphrase command /no/such was not found", "/no/such");
        String text = Files.writeString(folder.resolve("text"), "x").toString();
        command("this user cannot run the passphrase command " + text, text);
        Path broken = Files.writeString(folder.resolve("broken"), "#!/no/such/interpreter\n");
        Files.setPosixFilePermissions(broken, PosixFilePermissions.fromString("rwx------"));
        command("Cannot run the passphrase command " + broken + " (no such file or directory).", broken.toString());
        told(2, "an unclosed quotation mark", info(Map.of(), "-r", place, "--password-command", "echo 'a"));
        told(2, "is not a valid repository location", info(Map.of(), "-r", "sftp:host", "--password-file", right));
    }

    private void command(String sentence, String program) {
        CliResult ran = info(Map.of(), "-r", place, "--password-command", program);
        told(1, sentence, ran);
        assertThat(ran.err()).doesNotContain("Cannot run program", "error:");
    }

    private static void told(int code, String sentence, CliResult ran) {
        assertThat(ran.err()).contains(sentence).hasLineCount(1).doesNotContain("Exception");
        assertThat(ran.code()).as(ran.err()).isEqualTo(code);
        assertThat(ran.out()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-r--r--", "rw-r-----"})
    void aFileThatOthersCanOpenIsToldAndStillUsed(String mode) throws IOException {
        Files.setPosixFilePermissions(Path.of(right), PosixFilePermissions.fromString(mode));
        CliResult ran = info(Map.of(), "-r", place, "--password-file", right);
        assertThat(ran.code()).isZero();
        assertThat(ran.err()).contains("chmod 0600").hasLineCount(1);
    }

    @Test
    void theCacheIsWhereTheUserKeepsCachesAndForThisUserAlone() throws IOException {
        Path caches = folder.resolve("caches");
        CliResult ran = CliResult.withEnvironment(
                Map.of("XDG_CACHE_HOME", caches.toString()),
                false,
                "repository",
                "info",
                "-r",
                place,
                "--password-file",
                right);
        assertThat(ran.code()).as(ran.err()).isZero();
        if (Files.exists(caches)) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(caches.resolve("jangada"))))
                    .isEqualTo("rwx------");
        }
    }

    @Test
    void aPassphraseThatTheFirstReleaseReadWronglyStillOpensAndANewKeyIsAdvised() throws IOException {
        // As JANGADA_PASSWORD='segrédo' came out of an environment under LC_ALL=C.
        String garbled = secret("garbled", "segr\uFFFD\uFFFDdo\n");
        String old = folder.resolve("old").toString();
        assertThat(jangada("repository", "init", "-r", old, "--password-file", garbled, "--no-cache")
                        .code())
                .isZero();

        CliResult opened = info(Map.of("JANGADA_PASSWORD", "segrédo"), "-r", old);
        assertThat(opened.code()).as(opened.err()).isZero();
        assertThat(opened.err()).contains("jangada repository key add");

        // The first release kept a no-break space at the end, and restic drops it.
        String typed = folder.resolve("typed").toString();
        String space = "segredo\u00A0";
        CliResult made = CliResult.withEnvironment(
                Map.of("JANGADA_PASSWORD", space), false, "repository", "init", "-r", typed, "--no-cache");
        assertThat(made.code()).as(made.err()).isZero();
        CliResult spaced = info(Map.of(), "-r", typed, "--password-file", secret("space", space + "\n"));
        assertThat(spaced.code()).as(spaced.err()).isZero();
        assertThat(spaced.err()).contains("jangada repository key add");

        CliResult refused = info(Map.of("JANGADA_PASSWORD", "segrêda"), "-r", old);
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).contains("passphrase").doesNotContain("key add");
    }
}
