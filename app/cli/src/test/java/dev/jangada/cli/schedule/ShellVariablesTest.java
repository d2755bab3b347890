package dev.jangada.cli.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a backup finds by hand, and at night not. */
@Tag("gate")
@Tag("status")
class ShellVariablesTest {

    @TempDir
    private Path folder;

    @SuppressWarnings("NullAway.Init") // JUnit fills the field in
    ShellVariablesTest() {}

    private String said(String settings) throws IOException {
        Path file = Files.writeString(folder.resolve("jangada.yaml"), settings);
        Map<String, String> shell = Map.of(
                "KUBECONFIG",
                "/root/admin.conf",
                "JANGADA_PASSWORD_FILE",
                "/root/passphrase",
                "AWS_SECRET_ACCESS_KEY",
                "geheim",
                "JANGADA_REPOSITORY",
                "",
                "RESTIC_REST_PASSWORD",
                "geheim",
                "RCLONE_CONFIG",
                "/root/rclone.conf",
                "PATH",
                folder + ":/usr/bin:/bin",
                "XDG_CONFIG_HOME",
                folder.toString());
        CliResult ran = CliResult.withEnvironment(
                shell,
                false,
                "schedule",
                "install",
                "--user",
                "--dry-run",
                "--program",
                "/opt/jangada",
                "--config",
                file.toString());
        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(ran.err()).doesNotContain("geheim");
        return ran.err();
    }

    @Test
    void runsGetTheProxyOfTheShellInAPrivateFile() throws IOException {
        Path kept = Files.writeString(folder.resolve("environment"), "AWS_ACCESS_KEY_ID=a");
        Files.setPosixFilePermissions(kept, PosixFilePermissions.fromString("rw-r--r--"));
        var shell = new ShellVariables(
                Map.of("HTTPS_PROXY", "http://ana:a$b@proxy:3128", "no_proxy", ".corp", "HTTP_PROXY", "", "HOME", "/"),
                kept);
        String expected = "AWS_ACCESS_KEY_ID=a\nHTTPS_PROXY=\"http://ana:a\\$b@proxy:3128\"\nno_proxy=\".corp\"\n";
        assertThat(shell.keepProxies()).isTrue();
        assertThat(kept).hasContent(expected);
        assertThat(PrivateFiles.isOpenToOthers(kept)).isFalse();
        assertThat(shell.otherProxies()).isEmpty();

        var other = new ShellVariables(Map.of("HTTPS_PROXY", "http://other:3128", "no_proxy", ".corp"), kept);
        assertThat(other.keepProxies()).isFalse();
        assertThat(other.otherProxies()).containsExactly("HTTPS_PROXY");
        assertThat(kept).hasContent(expected);
    }

    @Test
    void eachKindOfStorageNeedsItsOwnVariablesUnlessItHasAFile() throws IOException {
        String start = "{cluster: {name: c, kubeconfig: k}, repository: {url: 'sftp:nas:/r'}, copies: [{name: far, ";

        assertThat(said(start + "url: 'rest:https://vault/r'}]}"))
                .contains(": JANGADA_PASSWORD_FILE, RESTIC_REST_PASSWORD, XDG");
        assertThat(said(start + "url: 'rest:https://vault/r', credentialsFile: f}]}"))
                .contains(": JANGADA_PASSWORD_FILE, XDG");
        assertThat(said(start + "url: 'rclone:b2:r'}]}"))
                .contains(": AWS_SECRET_ACCESS_KEY, JANGADA_PASSWORD_FILE, RCLONE_CONFIG, XDG");
    }

    @Test
    void whatARunWillMissIsNamed() throws IOException {
        String bucket = "{cluster: {name: c}, repository: {url: 's3:https://s3.example.org/b'}}";
        assertThat(said(bucket))
                .contains(
                        "AWS_SECRET_ACCESS_KEY, JANGADA_PASSWORD_FILE, XDG_STATE_HOME.",
                        "Set cluster.kubeconfig",
                        "No retention rules");
        assertThat(said("{cluster: {name: c, kubeconfig: k}, repository: {url: r}}"))
                .contains(": JANGADA_PASSWORD_FILE, XDG_STATE_HOME.");
        Path own = Files.createFile(folder.resolve("our-vault"));
        Files.setPosixFilePermissions(own, PosixFilePermissions.fromString("rwx------"));
        assertThat(said("{cluster: {name: c, kubeconfig: k}, repository: {url: r, passwordCommand: [our-vault]}}"))
                .contains(": JANGADA_PASSWORD_FILE, PATH, XDG_STATE_HOME.");
        Path kept = Files.createDirectories(folder.resolve("jangada")).resolve("environment");
        Files.writeString(kept, "JANGADA_PASSWORD_FILE=/root/passphrase\nAWS_SECRET_ACCESS_KEY=\"x\"\n");
        Files.setPosixFilePermissions(kept, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(said(bucket)).contains(": XDG_STATE_HOME.").contains("users of this machine can read " + kept);
        Files.setPosixFilePermissions(kept, PosixFilePermissions.fromString("rw-------"));
        assertThat(said(bucket)).doesNotContain("can read");
    }
}
