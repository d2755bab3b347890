package dev.jangada.operations.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("repository")
class PassphraseCommandTest {

    @Test
    void spacesPartWordsAndQuotesHoldThemTogether() {
        assertThat(PassphraseCommand.split("  pass show\tjangada/prod "))
                .contains(List.of("pass", "show", "jangada/prod"));
        assertThat(PassphraseCommand.split("a 'b c' \"d 'e\" f'g'h ''"))
                .contains(List.of("a", "b c", "d 'e", "fgh", ""));
        assertThat(PassphraseCommand.split("a $HOME \\n")).contains(List.of("a", "$HOME", "\\n"));
    }

    @Test
    void whatIsNoCommandIsNone() {
        assertThat(List.of("", "  ", "'a", "a \"b", "'' x"))
                .allMatch(text -> PassphraseCommand.split(text).equals(Optional.empty()));
    }
}
