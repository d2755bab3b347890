package dev.jangada.server.html;

import static dev.jangada.server.html.Html.tag;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("web-ui")
class HtmlTest {

    @Test
    void elementsHaveTheirAttributesFirstAndTheirContentInOrder() {
        assertThat(tag(
                        "p#a.b.c",
                        "x",
                        Attribute.attr("lang", "pt"),
                        Optional.of(tag("br")),
                        Optional.empty(),
                        List.of("y", tag("b", "z"))))
                .hasToString("<p id=\"a\" class=\"b c\" lang=\"pt\">x<br>y<b>z</b></p>");
    }

    @Test
    void whateverAStringHoldsIsText() {
        String text = "</title><script>alert('1')</script> & \"";
        assertThat(tag("p", text, Attribute.attr("title", text)).toString())
                .isEqualTo("<p title=\"&lt;/title&gt;&lt;script&gt;alert(&#39;1&#39;)&lt;/script&gt; &amp; &quot;\">"
                        + "&lt;/title&gt;&lt;script&gt;alert(&#39;1&#39;)&lt;/script&gt; &amp; &quot;</p>");
        assertThat(tag("p", "a\u0000\u001b[31m\u202eb\n")).hasToString("<p>a\ufffd\ufffd[31m\ufffdb\n</p>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"p onclick=x", "p><script", "", "P", "p.a b", "p#\""})
    void aSelectorCannotBringInMarkup(String selector) {
        assertThatThrownBy(() -> tag(selector)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"onclick", "href", "src", "action", "formaction", "style", "srcdoc", "a b", "a=\"", ""})
    void anAttributeThatRunsOrLoadsSomethingTakesNoText(String name) {
        assertThatThrownBy(() -> Attribute.attr(name, "x")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void anAddressStaysOnThisServer() {
        assertThat(Address.of()).hasToString("/");
        assertThat(Address.of("javascript:alert(1)", "..", "//evil")
                        .with("q", "a&b=\"c\" d")
                        .with("none", ""))
                .hasToString("/javascript%3Aalert%281%29/../%2F%2Fevil?q=a%26b%3D%22c%22%20d");
        assertThat(Address.here("x\"y")).hasToString("#x%22y");
    }

    @Test
    void messagesAreTranslatedAndEscapedWhenTheDocumentIsWritten() {
        Message message = FakeMessage.ECHO;
        Html page = tag("p", message, Html.text(message, "&"), LocalizedMessage.of(message, 1));

        assertThat(page.document("", "", Locale.of("pt")))
                .endsWith("<p>&lt;pt&gt;[]&lt;pt&gt;[&amp;]&lt;pt&gt;[1]</p>");
    }

    private enum FakeMessage implements Message {
        ECHO;

        @Override
        public String in(Locale locale, @Nullable Object... arguments) {
            return "<" + locale + ">" + Arrays.toString(arguments);
        }
    }

    @Test
    void aNumberHasToBeWrittenForALanguageFirst() {
        assertThatThrownBy(() -> tag("p", 1234)).isInstanceOf(IllegalArgumentException.class);
    }
}
