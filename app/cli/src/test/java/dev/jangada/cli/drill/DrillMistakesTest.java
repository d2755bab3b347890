package dev.jangada.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.cli.CliResult;
import dev.jangada.cli.common.CommandMessage;
import dev.jangada.problem.Problem;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("drills")
class DrillMistakesTest {

    @ParameterizedTest
    @ValueSource(strings = {"a | b", "a|b", "a && b", "a || b", "a > file", "a 2>&1", "a <file", "a; b", "a &"})
    void aCheckWithAShellOperatorIsRefused(String command) {
        assertThatThrownBy(() -> DrillCommand.words(command))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo("check-needs-shell"));
    }

    @Test
    void quotedOperatorsAndUrlsAreArguments() {
        assertThat(DrillCommand.words("sh -c 'a | b' \";\" /api?a=1&b=2 size>1"))
                .containsExactly("sh", "-c", "a | b", ";", "/api?a=1&b=2", "size>1");
    }

    @Test
    void aCheckWithoutQuotesGetsAHint() {
        String hint = CommandMessage.USAGE_QUOTE_COMMAND.in(Locale.ENGLISH, "--check");

        assertThat(CliResult.jangada("backup", "drill", "--check", "kubectl", "get", "ns")
                        .err())
                .contains(hint);
        assertThat(CliResult.jangada("backup", "drill", "--check", "kubectl get ns", "--locl")
                        .err())
                .contains("--locl")
                .doesNotContain(hint);
    }
}
