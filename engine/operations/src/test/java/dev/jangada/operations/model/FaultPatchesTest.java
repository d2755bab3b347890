package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code put-faults-back} takes too long for every change, so this only checks that it could still apply its patches. */
@Tag("gate")
@Tag("retention")
class FaultPatchesTest {

    private static final Path ROOT = Path.of(System.getProperty("jangada.root"));

    static List<Path> patches() throws IOException {
        try (Stream<Path> files = Files.list(ROOT.resolve("engine/operations/src/test/faults"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("patches")
    void theCodeThatAPatchChangesStillExists(Path patch) throws IOException {
        List<String> files = List.of(Files.readString(patch).split("(?m)^--- a/.*\n\\+\\+\\+ b/", -1));
        assertThat(files).hasSizeGreaterThan(1);
        assertThat(files.getFirst()).containsPattern("(?m)^Breaks: guarantee \\d$");
        for (String file : files.subList(1, files.size())) {
            List<String> hunks = List.of(file.split("(?m)^@@.*\n", -1));
            String source = Files.readString(ROOT.resolve(hunks.getFirst().strip()));
            for (String hunk : hunks.subList(1, hunks.size())) {
                String old = hunk.lines()
                        .filter(line -> !line.startsWith("+"))
                        .map(line -> line.isEmpty() ? "" : line.substring(1))
                        .collect(Collectors.joining("\n", "\n", "\n"));
                assertThat(source.contains(old))
                        .as(
                                "%s has these lines; otherwise write the same fault for the current code:%s",
                                hunks.getFirst(), old)
                        .isTrue();
            }
        }
    }
}
