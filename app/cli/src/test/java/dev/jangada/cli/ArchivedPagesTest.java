package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who unpacks the archive where there is no network has the whole guide: no page leads to one that is not there. */
@Tag("gate")
@Tag("manual")
class ArchivedPagesTest {

    private static final Path ROOT = Path.of(System.getProperty("jangada.root"));

    /** Where a link leads: the file, and the heading in it. Other sites are left out. */
    private static final Pattern LINK = Pattern.compile("]\\((?![a-z]+:)([^)#\\s]*)(?:#([^)\\s]+))?\\)");

    private static final Pattern BLOCK = Pattern.compile("```.*?```", Pattern.DOTALL);
    private static final Pattern HEADING = Pattern.compile("^#+ (.*)$", Pattern.MULTILINE);

    @Test
    void everyLinkOfAPageLeadsToAPlaceInTheArchive(@TempDir Path archive) throws IOException, InterruptedException {
        // The very line that copies the pages into the archive.
        List<String> copying = Files.readAllLines(ROOT.resolve("dist/src/main/sh/assemble")).stream()
                .filter(line -> line.contains("cp -a --parents "))
                .toList();
        assertThat(copying).hasSize(1);
        var shell = new ProcessBuilder("bash", "-c", copying.getFirst()).inheritIO();
        shell.environment().put("root", ROOT.toString());
        shell.environment().put("fresh", archive.toString());
        assertThat(shell.start().waitFor()).isZero();

        List<Path> pages;
        try (Stream<Path> files = Files.walk(archive)) {
            pages = files.filter(file -> file.toString().endsWith(".md")).toList();
        }
        assertThat(pages).contains(archive.resolve("LEIAME.md"), archive.resolve("docs/en/etcd-restore.md"));
        for (Path page : pages) {
            for (MatchResult link : LINK.matcher(text(page)).results().toList()) {
                Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                assertThat(target)
                        .as("%s: %s", archive.relativize(page), link.group())
                        .exists();
                if (link.group(2) != null && target.toString().endsWith(".md")) {
                    assertThat(anchors(target))
                            .as("%s: %s", archive.relativize(page), link.group())
                            .contains(link.group(2));
                }
            }
        }
    }

    private static String text(Path page) throws IOException {
        return BLOCK.matcher(Files.readString(page)).replaceAll("");
    }

    /** The names that a site gives the headings of a page. */
    private static List<String> anchors(Path page) throws IOException {
        return HEADING.matcher(text(page))
                .results()
                .map((MatchResult heading) -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                        .replace(' ', '-'))
                .toList();
    }
}
