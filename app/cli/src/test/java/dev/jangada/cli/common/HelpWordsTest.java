package dev.jangada.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("cli")
class HelpWordsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"", "/", "Default: ./jangada.yaml, then ~/.kube/config.", "s3:https://host/bucket, a=b,c!=d"})
    void theHelpHasItsOriginalCharacters(String text) {
        assertThat(HelpWords.restored(HelpWords.unbreakable(text))).isEqualTo(text);
    }

    @Test
    void pathsAndNamesOfSettingsStayOnOneLine() {
        assertThat(CliResult.jangada("options").out())
                .contains(
                        " ./jangada.yaml",
                        " ~/.kube/config",
                        " cluster.etcd.encryptionConfigFile",
                        " s3:https://host/");
    }

    /** Without a command, the help goes to standard error. */
    @Test
    void theHelpAfterAMistakeHasThemToo() {
        assertThat(CliResult.jangada("etcd").err()).contains("--endpoints https://10.0.0.11:2379 ");
    }
}
