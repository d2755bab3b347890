package dev.jangada.cli.common;

import static dev.jangada.cli.CliResult.jangada;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.cli.SampleDumps;
import dev.jangada.cli.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
@Tag("cli")
@Tag("lab")
class GlobalOptionsTest {

    @TempDir
    Path folder;

    private String config(String text) throws IOException {
        return Files.writeString(folder.resolve("c.yaml"), text).toString();
    }

    @Test
    void namesTheKubeconfigTheContextAndTheNamespace() throws IOException {
        Files.writeString(folder.resolve("kube"), """
                clusters: [{name: c, cluster: {server: "https://127.0.0.1:1"}}]
                contexts: [{name: c, context: {cluster: c}}]
                """);
        String config = config("cluster:\n  kubeconfig: kube\n  context: nope\n");
        assertThat(jangada("get", "pods", "--config", config).err())
                .contains("nope")
                .contains(folder.resolve("kube").toString());
        assertThat(jangada("get", "pods", "--config", config, "--context", "flag")
                        .err())
                .contains("flag")
                .doesNotContain("nope");
        assertThat(CliResult.withEnvironment(
                                Map.of("KUBECONFIG", "elsewhere"), false, "get", "pods", "--config", config)
                        .err())
                .as("the environment stands before the settings file")
                .doesNotContain(folder.resolve("kube").toString());
        Path dump = SampleDumps.unpack().resolve("before");
        assertThat(jangada("get", "cm", "--from", "dump:" + dump, "--config", config("cluster: {namespace: mail-0}\n"))
                        .out())
                .contains("gateway-9-settings-0");
    }

    @Test
    void aFileThatIsNamedMustBeThere() {
        CliResult ran =
                jangada("get", "pods", "--config", folder.resolve("missing").toString());
        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err()).contains("missing");
    }

    private static Path writableByAll(Path file) throws IOException {
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
    }

    /** Settings and kubeconfigs name programs that run as the user. */
    @Test
    void aNamedFileThatOthersCanWriteIsToldAndUsed() throws IOException {
        String dump = "dump:" + Files.writeString(folder.resolve("all.yaml"), """
                {apiVersion: v1, kind: ConfigMap, metadata: {name: one, namespace: shop}}
                """);
        String config = config("cluster: {namespace: shop}\n");
        writableByAll(Path.of(config));
        String warning = "warning: every user of this machine can write to " + config;
        CliResult ran = jangada("get", "cm", "--from", dump, "--config", config);
        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(ran.out()).contains("one");
        assertThat(ran.err()).contains(warning).hasLineCount(1);
        CliResult check = jangada("config", "check", config);
        assertThat(check.code()).as(check.err()).isZero();
        assertThat(check.err()).contains(warning).hasLineCount(1);
    }

    @Test
    void aKubeconfigOfOthersThatIsOnlyFoundIsNotUsed() throws IOException {
        Path here = Files.createDirectory(folder.resolve("here"));
        Shell shell = Shell.in(folder, here, folder);
        shell.set("KUBECONFIG", "");
        // It has no such context, so nobody is asked anything, whatever is made of it.
        writableByAll(Files.writeString(here.resolve("kube"), "current-context: none\n"));
        Path settings = Files.writeString(here.resolve("jangada.yaml"), "cluster: {kubeconfig: kube}\n");
        Shell.Ended refused = shell.run("jangada get pods");
        assertThat(refused.exit()).as(refused.output()).isEqualTo(5);
        assertThat(refused.output()).contains("kube, set in this directory's settings file, is ignored");

        Files.move(settings, here.resolve("jangada.yml"));
        Shell.Ended misnamed = shell.run("jangada get pods --kubeconfig kube");
        assertThat(misnamed.output()).contains("warning: jangada.yml is ignored");
    }

    @Test
    void settingsThatAreFoundAreMentionedOnlyIfTheyRunAProgram() throws IOException {
        Path here = Files.createDirectory(folder.resolve("here")).toRealPath();
        Shell shell = Shell.in(folder, here, folder);
        shell.set("JANGADA_STDERR_TTY", "1");
        Files.writeString(here.resolve("all.yaml"), "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}\n");
        String get = "jangada get ns --from dump:all.yaml";
        Path settings = Files.writeString(here.resolve("jangada.yaml"), "repository: {url: backups}\n");
        assertThat(shell.run(get).output()).contains("shop").doesNotContain(settings.toString());
        assertThat(shell.run(get + " -v").output()).contains("shop", settings.toString());
        Files.writeString(settings, "repository: {url: backups, passwordCommand: [cat, passphrase]}\n");
        assertThat(shell.run(get).output()).contains("shop", settings.toString());
    }

    /** As a full disk leaves it; the cluster of the kubeconfig would answer, and no exclusion count. */
    @Test
    void aFileThatIsEmptyIsNamed() throws IOException {
        Path dump = SampleDumps.unpack().resolve("before");
        CliResult ran = jangada("get", "ns", "--from", "dump:" + dump, "--config", config(""));
        assertThat(ran.code()).isZero();
        assertThat(ran.err()).contains("c.yaml is empty").hasLineCount(1);
        assertThat(jangada("get", "ns", "--from", "dump:" + dump, "--config", config("# nothing yet\n"))
                        .err())
                .isEmpty();
    }
}
