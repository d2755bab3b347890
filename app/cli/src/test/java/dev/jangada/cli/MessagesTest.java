package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.SourceTree;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every message of every module exists in both languages, with the same arguments, and can be formatted. */
@Tag("gate")
@Tag("cli")
class MessagesTest {

    /** An enum in a source file, or the line of a bundle from which one is generated. */
    private static final Pattern ENUM =
            Pattern.compile("(?m)\\benum (\\w+)(?: implements [^{]*(?:Message|Warning)\\b|$)");

    private static final Pattern ARGUMENT = Pattern.compile("\\{(\\d+)");

    /** The folder of each pair of bundles, with the names in the enums of its package. */
    static Stream<Arguments> messages() throws IOException, ClassNotFoundException {
        var found = new TreeMap<Path, List<String>>();
        var bundles = new TreeSet<Path>();
        for (Path module : SourceTree.modules()) {
            Path resources = module.resolve("src/main/resources");
            for (Path sources : List.of(module.resolve("src/main/java"), resources)) {
                for (Path file : walk(sources, sources.equals(resources) ? "messages.properties" : ".java")) {
                    var declared = ENUM.matcher(Files.readString(file));
                    if (declared.find()) {
                        Path folder = sources.relativize(file.getParent());
                        String name = folder.toString().replace('/', '.') + "." + declared.group(1);
                        Arrays.stream(Class.forName(name).getEnumConstants())
                                .map(constant -> ((Enum<?>) constant).name())
                                .forEach(found.computeIfAbsent(resources.resolve(folder), _ -> new ArrayList<>())::add);
                    }
                }
            }
            walk(resources, "messages.properties").forEach(file -> bundles.add(file.getParent()));
        }
        assertThat(found.keySet())
                .as("a bundle has an enum, and an enum has a bundle")
                .containsExactlyInAnyOrderElementsOf(bundles)
                .hasSizeGreaterThan(30);
        return found.entrySet().stream().map(each -> Arguments.of(each.getKey(), each.getValue()));
    }

    private static List<Path> walk(Path folder, String end) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(end)).toList();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("messages")
    void bothLanguagesSayTheSame(Path folder, List<String> names) throws IOException {
        Properties english = read(folder.resolve("messages.properties"));
        Properties portuguese = read(folder.resolve("messages_pt_BR.properties"));
        assertThat(english.stringPropertyNames()).containsExactlyInAnyOrderElementsOf(names);
        assertThat(portuguese.stringPropertyNames()).containsExactlyInAnyOrderElementsOf(names);
        for (String name : names) {
            assertThat(arguments(portuguese.getProperty(name)))
                    .as(name)
                    .isEqualTo(arguments(english.getProperty(name)));
            canBeFormatted(name, english.getProperty(name));
            canBeFormatted(name, portuguese.getProperty(name));
        }
    }

    private static void canBeFormatted(String name, String pattern) {
        assertThat(pattern.replace("''", ""))
                .as("%s: an apostrophe must be written twice", name)
                .doesNotContain("'");
        assertThat(new MessageFormat(pattern, Locale.ENGLISH).format(new Object[] {1, 2, 3, 4, 5, 6}))
                .as(name)
                .isNotBlank();
    }

    private static Properties read(Path file) throws IOException {
        var properties = new Properties();
        try (Reader in = Files.newBufferedReader(file)) {
            properties.load(in);
        }
        return properties;
    }

    private static Set<String> arguments(String pattern) {
        var found = new TreeSet<String>();
        ARGUMENT.matcher(pattern).results().forEach(match -> found.add(match.group(1)));
        return found;
    }
}
