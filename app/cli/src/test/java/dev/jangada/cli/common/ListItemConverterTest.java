package dev.jangada.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import picocli.CommandLine;

/** Names in a list, as they are typed, and copied from chats and web pages. */
@Tag("gate")
@Tag("cli")
class ListItemConverterTest {

    private static final List<String> BLANKS = List.of("", " ", "  ", "\t", "\u00A0", "\u202F", "\n");
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz0123456789-.:*ãЖ日";

    /** Has one such list. */
    @CommandLine.Command
    private static final class Listing {
        @CommandLine.Option(names = "-n", split = ",", converter = ListItemConverter.class)
        private final List<String> names = new ArrayList<>();
    }

    private static List<String> read(String... words) {
        var command = new Listing();
        new CommandLine(command).parseArgs(words);
        return command.names;
    }

    @RepeatedTest(50)
    void blanksAroundANameAreNotPartOfIt(RepetitionInfo repetition) {
        var random = new Random(repetition.getCurrentRepetition());
        var names = new ArrayList<String>();
        var typed = new ArrayList<String>();
        for (int i = random.nextInt(4); i >= 0; i--) {
            var name = new StringBuilder();
            random.ints(1 + random.nextInt(10), 0, LETTERS.length()).forEach(at -> name.append(LETTERS.charAt(at)));
            names.add(name.toString());
            typed.add(BLANKS.get(random.nextInt(BLANKS.size())) + name + BLANKS.get(random.nextInt(BLANKS.size())));
        }
        String list = String.join(",", typed);
        assertThat(read("-n", list)).as(list).isEqualTo(names);
        assertThat(read(typed.stream().map(name -> "-n=" + name).toArray(String[]::new)))
                .as(list)
                .isEqualTo(names);
    }
}
