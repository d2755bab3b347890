package dev.jangada.hosts.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.LocalHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("hosts")
class LoginShellTest {

    private static final String CHARACTERS = "ab01c '\"\\$`!*?[]{}()<>|&;#~=%^-\n\t\r\u0001\u007f";

    /** {@code -Dlogin.shell=/bin/tcsh} runs this with a shell that the lab does not have. */
    @Test
    void aShellPassesOnTheSameWords() {
        long seed = Long.getLong("jangada.seed", 1);
        var random = new Random(seed);
        var words = new ArrayList<>(List.of("printf", "%s\\0", "é世"));
        for (int i = 0; i < 1_000; i++) {
            var word = new StringBuilder();
            random.ints(random.nextInt(8), 0, CHARACTERS.length()).forEach(at -> word.append(CHARACTERS.charAt(at)));
            words.add(word.toString());
        }
        String line = LoginShell.line(words, "mark:");
        assertThat(line).as("what tcsh and fish read differently").doesNotContain("\n", "!", "\\\\", "\\'");

        CommandResult result = new LocalHost().run(Command.of(System.getProperty("login.shell", "bash"), "-c", line));
        assertThat(result.text())
                .as("seed " + seed)
                .isEqualTo("mark:" + String.join("\0", words.subList(2, words.size())) + "\0");
        assertThat(result.errors()).endsWith("mark:");
    }
}
