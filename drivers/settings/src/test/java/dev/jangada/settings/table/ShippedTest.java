package dev.jangada.settings.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.settings.SettingsSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Schema and documents are those of the table. With JANGADA_WRITE_SETTINGS in the environment they are written again.
 */
@Tag("gate")
@Tag("setup")
class ShippedTest {

    private static final Path ROOT = Path.of(System.getProperty("jangada.root"));
    private static final String BEGIN = "<!-- made of the table: begin -->\n";
    private static final String END = "<!-- made of the table: end -->\n";

    private static final boolean WRITE = System.getenv("JANGADA_WRITE_SETTINGS") != null;

    @Test
    void theSchemaIsThatOfTheTable() throws IOException {
        if (WRITE) {
            Files.writeString(
                    ROOT.resolve("drivers/settings/src/main/resources/dev/jangada/settings/" + SettingsSchema.FILE),
                    SchemaWriter.schema());
            return;
        }
        assertThat(SettingsSchema.text()).isEqualTo(SchemaWriter.schema());
    }

    @Test
    void theChartHasTheSchema() throws IOException {
        Path file = ROOT.resolve("helm/jangada/values.schema.json");
        String text = Files.readString(file);
        String key = "\"jangadaYaml\": ";
        // It is the last definition.
        String current = text.substring(0, text.indexOf(key)) + key
                + ChartSchema.of(SchemaWriter.schema()).indent(4).stripLeading() + "  }\n}\n";
        if (WRITE) {
            Files.writeString(file, current);
            return;
        }

        assertThat(text).isEqualTo(current);
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "pt-BR"})
    void thePageHasEveryKey(String language) throws IOException {
        Path file = ROOT.resolve("docs").resolve(language).resolve("settings.md");
        String text = Files.readString(file);
        int begin = text.indexOf(BEGIN) + BEGIN.length();
        int end = text.indexOf(END);
        String table = table(Locale.forLanguageTag(language));
        if (WRITE) {
            Files.writeString(file, text.substring(0, begin) + table + text.substring(end));
            return;
        }
        assertThat(text.substring(begin, end)).isEqualTo(table);
    }

    /** How the page in Portuguese says what a value is; longer phrases come first. */
    private static final Map<String, String> PORTUGUESE = new LinkedHashMap<>();

    static {
        PORTUGUESE.put("number from 1 to", "número de 1 a");
        PORTUGUESE.put("number from", "número a partir de");
        PORTUGUESE.put("list of addresses", "lista de endereços");
        PORTUGUESE.put("list of networks", "lista de redes");
        PORTUGUESE.put("list of texts", "lista de textos");
        PORTUGUESE.put("list of `NAMESPACE/NAME`", "lista de `NAMESPACE/NOME`");
        PORTUGUESE.put("list of words", "lista de palavras");
        PORTUGUESE.put("list of", "lista de");
        PORTUGUESE.put("time span", "duração");
        PORTUGUESE.put("selector", "seletor");
        PORTUGUESE.put("path", "caminho");
        PORTUGUESE.put("text", "texto");
        PORTUGUESE.put("word", "palavra");
    }

    private static final Pattern PHRASE = Pattern.compile(String.join("|", PORTUGUESE.keySet()));

    /** A line for each section and key, except those that a copy repeats. */
    private static String table(Locale language) {
        boolean english = language.getLanguage().equals("en");
        return (english ? "| key | description *(value)* |\n" : "| chave | descrição *(valor)* |\n")
                + "|---|---|\n"
                + Stream.of(Setting.values())
                        .filter(setting -> setting.original().isEmpty())
                        .map(setting -> setting.type().isSection()
                                ? "| **`%s`** | %s |%n".formatted(setting.key(), setting.in(language))
                                : key(setting, language))
                        .collect(Collectors.joining());
    }

    private static String key(Setting setting, Locale language) {
        boolean english = language.getLanguage().equals("en");
        String type = setting.type().word();
        return "| `%s` | %s *(%s%s)* |%n"
                .formatted(
                        setting.key(),
                        setting.in(language),
                        english ? type : portuguese(type),
                        setting.defaultValue()
                                .map(text -> (english ? "; default: `" : "; padrão: `") + text + "`")
                                .orElse(""));
    }

    private static String portuguese(String type) {
        // What is in code marks is typed as it is.
        String[] parts = type.split("(?=`)|(?<=`)", -1);
        boolean code = false;
        var translated = new StringBuilder();
        for (String part : parts) {
            code ^= part.equals("`");
            translated.append(
                    code ? part : PHRASE.matcher(part).replaceAll(found -> PORTUGUESE.getOrDefault(found.group(), "")));
        }
        return translated.toString();
    }
}
