package dev.jangada.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.PrivateFiles;
import dev.jangada.kube.model.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A private copy of what {@code src/test/released/make-hosts} has saved, and today's Jangada working in it.
 *
 * @param path the copy, which is also the user's home
 */
record ReleasedFolder(Path path) {

    /** The files as the release wrote them. */
    static final Path ORIGINAL = Path.of("src/test/released/v2");

    /**
     * Copies the files.
     *
     * @param change applied to every file outside the repository
     */
    static ReleasedFolder copy(Path target, UnaryOperator<String> change) throws IOException {
        for (Path file : files(ORIGINAL)) {
            Path copy = target.resolve(ORIGINAL.relativize(file));
            String content = Files.readString(file, ISO_8859_1);
            if (!file.startsWith(ORIGINAL.resolve("repository"))) {
                content = change.apply(content.replace("/srv/released", target.toString()));
            }
            PrivateFiles.createDirectories(copy.resolveSibling(""));
            Files.writeString(copy, content, ISO_8859_1);
            Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
        }
        return new ReleasedFolder(target);
    }

    /** The regular files below a folder. */
    static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    /**
     * Asserts that today's Jangada reads the same values from stored files as the release did. Today's answer may have further fields.
     *
     * @param changing the fields that depend on when and where a command runs
     */
    static void assertSameValues(String name, JsonNode released, JsonNode today, List<String> changing) {
        assertThat(changedValues("", released, today, changing)).as(name).isEmpty();
    }

    private static Stream<String> changedValues(String path, JsonNode released, JsonNode today, List<String> changing) {
        if (released.isObject() && today.isObject()) {
            return released.propertyStream()
                    .filter(field -> !changing.contains(field.getKey()))
                    .flatMap(field -> changedValues(
                            path + "/" + field.getKey(), field.getValue(), today.path(field.getKey()), changing));
        }
        if (released.isArray() && today.isArray() && released.size() == today.size()) {
            return IntStream.range(0, released.size())
                    .boxed()
                    .flatMap(i -> changedValues(path + "/" + i, released.path(i), today.path(i), changing));
        }
        return released.equals(today) ? Stream.of() : Stream.of(path + ": " + released + " is now " + today);
    }

    JsonNode json(String file) throws IOException {
        return Json.mapper().readTree(path.resolve(file).toFile());
    }

    /**
     * The user's environment.
     *
     * @param state the state folder, relative to this one
     */
    Map<String, String> environment(String state) {
        return Map.of(
                "HOME", path.toString(), "XDG_STATE_HOME", path.resolve(state).toString());
    }

    /** Runs a command line without quotes, with this folder's settings unless it names others. */
    CliResult run(String state, String command) {
        String line = command.contains("--config ")
                ? command.replace("--config ", "--config " + path + "/")
                : command + " --config " + path.resolve("jangada.yaml");
        return CliResult.withEnvironment(environment(state), false, line.split(" "));
    }

    /** The output of a command that must succeed. */
    String output(String state, String command) {
        CliResult ran = run(state, command);
        assertThat(ran.code()).as(command + "\n" + ran.out() + ran.err()).isZero();
        return ran.out();
    }
}
