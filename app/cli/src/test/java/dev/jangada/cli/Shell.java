package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.Parts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A shell that knows {@code jangada}, {@code kubectl} and {@code jq}, for commands as a person types them. */
public final class Shell implements AutoCloseable {

    private final Path folder;
    private final Path directory;
    private final Path kubeconfig;
    private final Path tools;
    private final Map<String, String> variables = new HashMap<>();

    @Nullable
    private Process commands;

    private Shell(Path folder, Path directory, Path kubeconfig, Path tools) {
        this.folder = folder;
        this.directory = directory;
        this.kubeconfig = kubeconfig;
        this.tools = tools;
    }

    /**
     * What a command ended with.
     *
     * @param output what it wrote, to standard output and standard error
     */
    public record Ended(int exit, String output) {}

    /**
     * A shell.
     *
     * @param folder where it keeps its own things
     * @param directory where its commands run
     * @param kubeconfig the cluster that they talk to
     */
    public static Shell in(Path folder, Path directory, Path kubeconfig) throws IOException {
        Path tools = Files.createDirectories(folder.resolve("tools"));
        Files.createSymbolicLink(tools.resolve("kubectl"), Parts.path("kubectl"));
        Path jangada = tools.resolve("jangada");
        Files.writeString(jangada, "#!/bin/sh\nexec " + PackagedProgram.shellCommand() + " \"$@\"\n");
        assertThat(jangada.toFile().setExecutable(true)).isTrue();
        // The guide uses it.
        var _ = Parts.installed("jq", "jq");
        return new Shell(folder, directory, kubeconfig, tools);
    }

    /**
     * A shell for many commands, one after the other, which a single {@link CommandProcess} runs. Only those that start other programs or read
     * standard input get a process of their own.
     */
    public static Shell forMany(Path folder, Path directory, Path kubeconfig) throws IOException {
        Shell shell = in(folder, directory, kubeconfig);
        Path requests = folder.resolve("requests");
        assertThat(shell.run("mkfifo '" + requests + "'").exit()).isZero();
        Path jangada = shell.tools.resolve("jangada");
        Path alone = Files.move(jangada, shell.tools.resolve("jangada-alone"));
        Files.writeString(jangada, """
            #!/bin/bash
            for word; do
              case $word in serve | exec | dump:-) exec '%s' "$@" ;; esac
            done
            [ "$PWD" = '%s' ] || exec '%s' "$@"
            request=$(mktemp -d '%s/request.XXXXXX')
            printf '%%s\\0' "$@" >"$request/arguments"
            env -0 >"$request/environment"
            mkfifo "$request/code"
            echo "$request" | timeout 60 tee '%s' >/dev/null
            code=$(timeout 300 cat "$request/code")
            cat "$request/err" >&2
            cat "$request/out"
            rm -r "$request"
            exit "${code:-70}"
            """.formatted(alone, directory.toRealPath(), alone, folder, requests));
        assertThat(jangada.toFile().setExecutable(true)).isTrue();
        var commands = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx512m",
                        PackagedProgram.WEAK_KEYS,
                        PackagedProgram.LONG_TIMEOUT,
                        "-Duser.timezone=UTC",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        CommandProcess.class.getName(),
                        requests.toString())
                .directory(directory.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(folder.resolve("errors").toFile());
        // Some variables, such as KUBECONFIG, are read from the process and not from the command.
        shell.prepare(commands.environment());
        shell.commands = commands.start();
        return shell;
    }

    /** Ends the process that runs the commands, if there is one. */
    @Override
    public void close() {
        if (commands != null) {
            commands.destroyForcibly();
        }
    }

    /** Sets a variable for the commands that follow. */
    public void set(String variable, String value) {
        variables.put(variable, value);
    }

    private void prepare(Map<String, String> environment) {
        environment.put("PATH", tools + File.pathSeparator + System.getenv("PATH"));
        environment.put("KUBECONFIG", kubeconfig.toString());
        environment.put("KUBECACHEDIR", folder.resolve("kube-cache").toString());
        environment.put("XDG_STATE_HOME", folder.resolve("state").toString());
        environment.put("XDG_CONFIG_HOME", folder.resolve("config").toString());
        environment.putAll(variables);
    }

    public Ended run(String command) throws IOException {
        return run(command, Map.of());
    }

    /** Runs a command of a {@link #forMany} shell on a {@link Screen}. */
    Ended onScreen(String command, String answer) throws IOException {
        return run(command, Map.of(CommandProcess.ANSWER, answer));
    }

    private Ended run(String command, Map<String, String> more) throws IOException {
        Path output = folder.resolve("output");
        var builder = new ProcessBuilder("bash", "-c", command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        prepare(builder.environment());
        builder.environment().putAll(more);
        try {
            int exit = builder.start().waitFor();
            return new Ended(exit, Files.readString(output));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while running " + command, e);
        }
    }
}
