package dev.jangada.problem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("base")
class LocalizedMessageTest {

    private static final Locale PORTUGUESE = Locale.of("pt", "BR");

    /** Says its name, its language and its arguments. */
    private enum Spoken implements Message {
        OUTER,
        IN_NER;

        @Override
        public String in(Locale locale, @Nullable Object... arguments) {
            return name() + "-" + locale.getLanguage() + Arrays.toString(arguments);
        }
    }

    @Test
    void argumentsAreToldInTheLanguageOfTheSentence() {
        var inner = LocalizedMessage.of(Spoken.IN_NER, 1, null);
        var outer = LocalizedMessage.of(Spoken.OUTER, inner, new Problem(null, ExitCode.FAILED, inner), "x");
        assertThat(outer).hasToString("OUTER-en[IN_NER-en[1, null], IN_NER-en[1, null], x]");
        assertThat(outer.in(PORTUGUESE)).isEqualTo("OUTER-pt[IN_NER-pt[1, null], IN_NER-pt[1, null], x]");
        assertThat(new Problem(ExitCode.FAILED, Spoken.OUTER, inner).in(PORTUGUESE))
                .isEqualTo("OUTER-pt[IN_NER-pt[1, null]]");
        assertThat(inner.code()).isEqualTo("in-ner");
    }
}
