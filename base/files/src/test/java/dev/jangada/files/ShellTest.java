package dev.jangada.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("base")
class ShellTest {

    /** Characters that a shell gives a meaning to, and some that it does not. */
    private static final String CHARACTERS = "ab1 '\"\\$`!*?[]{}()<>|&;#~=%^-\n\t\r\u0001é世";

    @Test
    void plainWordsStayReadable() {
        assertThat(Shell.line(List.of("systemctl", "stop", "--", "etcd.service")))
                .isEqualTo("systemctl stop -- etcd.service");
        assertThat(Shell.line(List.of("A=b", "--c=d", "E=f", "=g"))).isEqualTo("'A=b' --c=d E=f '=g'");
        assertThat(Shell.line(List.of("echo", "it's", ""))).isEqualTo("echo 'it'\"'\"'s' ''");
    }

    /** Whatever the words are, a shell reads exactly them. */
    @Test
    void aShellReadsTheSameWords() throws IOException {
        long seed = Long.getLong("jangada.seed", 1);
        var random = new Random(seed);
        List<String> words = new ArrayList<>(List.of("printf", "%s\\0"));
        for (int i = 0; i < 3_000; i++) {
            var word = new StringBuilder();
            for (int length = random.nextInt(8); length > 0; length--) {
                word.append(CHARACTERS.charAt(random.nextInt(CHARACTERS.length())));
            }
            words.add(word.toString());
        }
        String output;
        try (var shell = new ChildProcess(
                ChildProcess.command(List.of("sh", "-c", Shell.line(words))).start())) {
            output = new String(shell.output(Integer.MAX_VALUE), StandardCharsets.UTF_8);
        }
        assertThat(output.split("\0", -1))
                .as("seed " + seed)
                .containsExactlyElementsOf(
                        Stream.concat(words.stream().skip(2), Stream.of("")).toList());
    }
}
