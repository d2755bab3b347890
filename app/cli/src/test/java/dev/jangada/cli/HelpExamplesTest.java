package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("cli")
class HelpExamplesTest {

    private static final int WIDTH = 30;

    private static String fold(String command) {
        var folded = new StringBuilder();
        HelpExamples.fold(command, WIDTH, folded);
        return folded.toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "  jangada status",
                "  jangada etcd save monday.db --cacert ca.pem --cert node.pem",
                "  jangada etcd save monday.db --endpoints https://10.0.0.11:2379,https://10.0.0.12:2379 --key k",
                "  sudo sh -c 'set -a; . /etc/etcd.env; jangada etcd save monday.db' && ls",
                "  jangada get deploy -A -o wide   # as kubectl does, with all columns",
                "  one-word-that-is-longer-than-any-line"
            })
    void aFoldedCommandIsTheSameCommand(String command) {
        assertThat(fold(command).replaceAll("\\\\\\R *", "")).isEqualTo(command + "\n");
    }

    @Test
    void linesAreNoWiderThanTheHelpWhereWordsAllowIt() {
        assertThat(fold("  jangada etcd save monday.db --cacert ca.pem --cert node.pem")
                        .lines())
                .hasSize(3)
                .allMatch(line -> line.length() <= WIDTH);
    }

    @Test
    void addressesInAHelpStayWhole() {
        assertThat(CliResult.jangada("etcd", "save", "--help").out())
                .contains(" https://10.0.0.11:2379,https://10.0.0.12:2379 ");
    }
}
