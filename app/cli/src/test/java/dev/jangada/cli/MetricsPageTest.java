package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The page about monitoring has the metrics that the program writes, and no others. */
@Tag("gate")
@Tag("manual")
class MetricsPageTest {

    private static final Path ROOT = Path.of(System.getProperty("jangada.root"));
    private static final Pattern WRITTEN = Pattern.compile("\"(jangada_[a-z_]+)\"");
    private static final Pattern EXPLAINED = Pattern.compile("`(jangada_[a-z_]+)`");

    @ParameterizedTest
    @ValueSource(strings = {"en", "pt-BR"})
    void everyMetricIsExplained(String language) throws IOException {
        var written = new TreeSet<String>();
        for (String module : new String[] {"engine/backup", "engine/operations", "app/server"}) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    written.addAll(names(WRITTEN, Files.readString(file)));
                }
            }
        }
        assertThat(written).hasSizeGreaterThan(20);
        assertThat(names(EXPLAINED, Files.readString(ROOT.resolve("docs/" + language + "/monitoring.md"))))
                .isEqualTo(written);
    }

    private static Set<String> names(Pattern pattern, String text) {
        var names = new TreeSet<String>();
        pattern.matcher(text)
                .results()
                .map((MatchResult found) -> found.group(1))
                .forEach(names::add);
        return names;
    }
}
