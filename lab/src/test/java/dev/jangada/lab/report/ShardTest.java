package dev.jangada.lab.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reads the sources, because the tests of later modules are not compiled yet. */
final class ShardTest {
    private static final Pattern PARENTS = Pattern.compile("\\b(?:extends|implements) (\\w+)");
    private static final Pattern FULL = Pattern.compile("(?m)^ *@Tag\\(\"full\"\\)");

    /** The source of each class in the test directories, by its qualified name. */
    private final Map<String, String> sources = new TreeMap<>();

    @BeforeEach
    void readSources() throws IOException {
        for (Path module : SourceTree.modules()) {
            Path tests = module.resolve("src/test/java");
            if (Files.isDirectory(tests)) {
                try (Stream<Path> files = Files.walk(tests)) {
                    for (Path file : files.filter(Files::isRegularFile).toList()) {
                        sources.put(
                                tests.relativize(file)
                                        .toString()
                                        .replace(".java", "")
                                        .replace('/', '.'),
                                Files.readString(file));
                    }
                }
            }
        }
    }

    @Test
    void everyFullTestBelongsToOneShardAndEveryEntryNamesOne() throws IOException {
        List<String> classes = sources.keySet().stream()
                .filter(name -> name.endsWith("Test") && hasFullTests(name))
                .toList();
        List<String> entries = Shard.all().stream()
                .filter(shard -> shard.kind() == Shard.Kind.FULL)
                .flatMap(shard -> shard.classes().stream())
                .toList();

        assertThat(classes)
                .as("with its own tag, and with an inherited one")
                .contains("dev.jangada.cli.TotalLossTest", "dev.jangada.cli.recover.EtcdRepairsTest");
        assertThat(classes)
                .filteredOn(name -> entries.stream()
                                .filter(entry -> Shard.names(entry, name))
                                .count()
                        != 1)
                .as("classes that .ci/shards must name exactly once")
                .isEmpty();
        assertThat(entries)
                .filteredOn(entry -> classes.stream()
                                .filter(name -> Shard.names(entry, name))
                                .count()
                        != 1)
                .as("entries of .ci/shards that do not name exactly one class with full tests")
                .isEmpty();
    }

    private boolean hasFullTests(String className) {
        String source = sources.getOrDefault(className, "");
        return FULL.matcher(source).find()
                || PARENTS.matcher(source)
                        .results()
                        .flatMap(parent ->
                                sources.keySet().stream().filter(name -> name.endsWith("." + parent.group(1))))
                        .anyMatch(parent -> !parent.equals(className) && hasFullTests(parent));
    }
}
