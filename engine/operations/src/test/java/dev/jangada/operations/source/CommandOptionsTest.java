package dev.jangada.operations.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.Selection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("objects")
class CommandOptionsTest {

    private final CommandOptions options = new CommandOptions(new CommandHints() {
        @Override
        public String command(String... words) {
            return String.join(" ", words) + " --fleet /f --cluster a";
        }

        @Override
        public String options(Selection selection) {
            return "";
        }
    });

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Run: jangada hosts restore --host n1 | Run: jangada hosts restore --fleet /f --cluster a --host n1
        Use "jangada recover run", or "jangada status". | Use "jangada recover run --fleet /f --cluster a", or "jangada status --fleet /f --cluster a".
        Run: jangada etcd defrag | Run: jangada etcd defrag --fleet /f --cluster a
        Run: jangada restore resume 12ab | Run: jangada restore resume --fleet /f --cluster a 12ab
        """)
    void aRecommendedCommandSelectsTheCluster(String text, String expected) {
        assertThat(options.apply(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Run: jangada backup verify --fleet /f --cluster a",
                "Run: jangada serve add-user NAME",
                "Made by jangada 0.1.0"
            })
    void otherTextsStay(String text) {
        assertThat(options.apply(text)).isEqualTo(text);
    }
}
