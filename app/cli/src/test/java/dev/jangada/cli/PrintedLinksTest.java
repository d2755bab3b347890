package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A page that a message, the chart or a manifest names exists. */
@Tag("gate")
@Tag("manual")
class PrintedLinksTest {

    private static final Path ROOT = Path.of(System.getProperty("jangada.root"));
    private static final Pattern PAGE = Pattern.compile("docs/(en|pt-BR)/[a-z0-9/-]+\\.md");

    @Test
    void thePagesThatThisProgramNamesExist() throws IOException {
        var directories = new ArrayList<>(List.of(ROOT.resolve("helm"), ROOT.resolve("docs")));
        SourceTree.modules().forEach(module -> directories.add(module.resolve("src/main/resources")));
        var named = new ArrayList<String>();
        for (Path directory : directories.stream().filter(Files::isDirectory).toList()) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.filter(each -> each.toString().matches(".*\\.(properties|yaml|tpl)"))
                        .toList()) {
                    PAGE.matcher(Files.readString(file))
                            .results()
                            .map(MatchResult::group)
                            .forEach(named::add);
                }
            }
        }
        assertThat(named)
                .contains("docs/pt-BR/replace-node.md")
                .allSatisfy(page -> assertThat(ROOT.resolve(page)).exists());
    }
}
