package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.SourceTree;
import dev.jangada.problem.Warning;
import dev.jangada.problem.Warning.Outcome;
import dev.jangada.restore.RestoreMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The table in {@code docs/design/warnings.md} has every warning of the code, so a change of an outcome shows in a review. */
@Tag("gate")
@Tag("manual")
class WarningsTest {
    private static final Path PAGE = Path.of(System.getProperty("jangada.root"), "docs/design/warnings.md");
    private static final String HEADING = "| declared in |";
    private static final Pattern ENUM = Pattern.compile("\\benum (\\w+) implements [^{]*Warning\\b");

    private record Row(String declaredIn, String name, Outcome outcome) {}

    @Test
    void theTableHasEveryWarning() throws IOException, ClassNotFoundException {
        List<Row> rows = rows();
        var table = new StringBuilder(HEADING + " put right | held back | noted |\n|---|---|---|---|\n");
        rows.stream().map(Row::declaredIn).distinct().sorted().forEach(type -> {
            table.append("| `").append(type).append("` |");
            for (Outcome outcome : Outcome.values()) {
                table.append(rows.stream()
                        .filter(row -> row.declaredIn().equals(type) && row.outcome() == outcome)
                        .map(row -> "`" + row.name() + "`")
                        .collect(Collectors.joining(", ", " ", " |")));
            }
            table.append('\n');
        });
        table.append(Arrays.stream(Outcome.values())
                .map(outcome -> "**"
                        + rows.stream().filter(row -> row.outcome() == outcome).count() + "**")
                .collect(Collectors.joining(" | ", "| **all " + rows.size() + "** | ", " |\n")));
        String page = Files.readString(PAGE);
        String expected = page.substring(0, page.indexOf(HEADING)) + table;
        if (System.getenv("JANGADA_WRITE_PAGES") != null) {
            Files.writeString(PAGE, expected);
        }

        assertThat(PAGE).as("JANGADA_WRITE_PAGES=1 writes it").hasContent(expected);
    }

    private static List<Row> rows() throws IOException, ClassNotFoundException {
        var rows = new ArrayList<Row>();
        for (RestoreMessage note : RestoreMessage.values()) {
            note.outcome().ifPresent(outcome -> rows.add(new Row("RestoreMessage", note.name(), outcome)));
        }
        for (Path module : SourceTree.modules()) {
            Path sources = module.resolve("src/main/java");
            try (Stream<Path> files = Files.isDirectory(sources) ? Files.walk(sources) : Stream.empty()) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    var declared = ENUM.matcher(Files.readString(file));
                    if (declared.find()) {
                        String folder = sources.relativize(file.getParent()).toString();
                        Class<?> type = Class.forName(folder.replace('/', '.') + "." + declared.group(1));
                        for (Object constant : type.getEnumConstants()) {
                            rows.add(new Row(
                                    type.getSimpleName(), ((Enum<?>) constant).name(), ((Warning) constant).outcome()));
                        }
                    }
                }
            }
        }
        return rows;
    }
}
