package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.UUID;
import java.util.stream.Stream;

/** An empty home directory with an SSH key and the keys of its hosts. Commands run in a process of their own, and are printed with their output. */
final class Workstation {

    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private final Path home;
    private JavaCommand jangada;

    /** @param passphrase that of a recovery sheet; empty if there is none yet */
    Workstation(Path home, Path privateKey, Path knownHosts, String passphrase) throws IOException {
        this.home = home;
        Path ssh = Files.createDirectories(home.resolve(".ssh"));
        Files.copy(privateKey, ssh.resolve("id_ed25519"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(
                ssh.resolve("known_hosts"), Files.readString(knownHosts).replaceAll("(?m)^\\w+,", ""));
        jangada = PackagedProgram.command()
                .withOptions("-Duser.home=" + home, "-XX:TieredStopAtLevel=4")
                .withEnvironment("HOME", home.toString());
        if (!passphrase.isEmpty()) {
            jangada = jangada.withEnvironment("JANGADA_PASSWORD", passphrase);
        }
    }

    private Workstation(Path home, JavaCommand jangada) {
        this.home = home;
        this.jangada = jangada;
    }

    /** Another machine with the same settings and keys, and an empty state directory. */
    Workstation colleague() {
        return new Workstation(
                home,
                jangada.withEnvironment(
                        "XDG_STATE_HOME",
                        home.resolve("state-" + UUID.randomUUID()).toString()));
    }

    Workstation with(String variable, String value) {
        jangada = jangada.withEnvironment(variable, value);
        return this;
    }

    Path home() {
        return home;
    }

    /** The recovery sheet that a setup has written here. */
    String sheet() throws IOException {
        try (Stream<Path> files = Files.list(home.resolve(".config/jangada"))) {
            String sheet = Files.readString(files.filter(file -> file.toString().endsWith("recovery-sheet.txt"))
                    .findAny()
                    .orElseThrow());
            System.out.println(sheet);
            return sheet;
        }
    }

    static String passphrase(String sheet) {
        return sheet.lines()
                .filter(line -> line.matches(" {4}\\S+"))
                .findFirst()
                .orElseThrow()
                .strip();
    }

    /** The first command on a sheet that has these words after {@code jangada}. */
    static String command(String sheet, String beginning) {
        return sheet.lines()
                .map(String::strip)
                .filter(line -> line.startsWith("jangada " + beginning))
                .findFirst()
                .orElseThrow();
    }

    ChildJvm start(String line) {
        System.out.println("$ " + line);
        return jangada.start(
                Stream.of(line.replace("~", home.toString()).split(" ")).skip(1).toArray(String[]::new));
    }

    CommandResult run(String line) {
        long start = System.nanoTime();
        try (ChildJvm process = start(line)) {
            CommandResult result = process.awaitEnd(TIMEOUT);
            System.out.printf(
                    "%s%s# exit %d, %d s%n%n",
                    result.stdout(),
                    result.stderr(),
                    result.exit(),
                    Duration.ofNanos(System.nanoTime() - start).toSeconds());
            return result;
        }
    }

    String must(String line) {
        CommandResult result = run(line);
        assertThat(result.exit()).as(line).isZero();
        return result.stdout() + result.stderr();
    }
}
