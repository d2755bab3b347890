package dev.jangada.kube.model.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("objects")
class ChangeExcerptTest {

    private static final int WIDTH = 80;
    private static final String FILE = numbered("line ", 300);

    @Test
    void showsTheChangedLinesWithContext() {
        String changed = FILE.replace("line 201\n", "changed\n").replace("line 250\n", "line 250\nadded\n");
        assertThat(excerpt("ConfigMap", FILE, changed).lines())
                .containsExactly(
                        "@@ -199 +199 @@",
                        " line 199",
                        " line 200",
                        "-line 201",
                        "+changed",
                        " line 202",
                        " line 203",
                        "@@ -249 +249 @@",
                        " line 249",
                        " line 250",
                        "+added",
                        " line 251",
                        " line 252");
    }

    @Test
    void cutsALongLineAroundTheFirstDifference() {
        String emoji = "🚣".repeat(500);
        ChangeExcerpt excerpt = excerpt("ConfigMap", emoji + " old " + emoji, emoji + " new " + emoji);
        assertThat(excerpt.lines()).isEmpty();
        assertThat(excerpt.before().orElseThrow()).matches("…(🚣)+ old (🚣)+…");
        assertThat(excerpt.after().orElseThrow()).matches("…(🚣)+ new (🚣)+…");
        assertThat(excerpt("ConfigMap", "a\n" + emoji + " old", "a\n" + emoji + " new")
                        .lines()
                        .getLast())
                .matches("\\+…(🚣)+ new");
    }

    @Test
    void showsChangedLineEndings() {
        assertThat(excerpt("ConfigMap", FILE, FILE.replace("line 7\n", "line 7\r\n"))
                        .lines())
                .contains("-line 7", "+line 7\\r");
        assertThat(excerpt("ConfigMap", FILE, FILE.stripTrailing()).lines()).endsWith(" line 300", "-");
    }

    @Test
    void limitsTheLinesOfARewrittenFile() {
        List<String> lines = excerpt("ConfigMap", numbered("a", 100_000), numbered("b", 100_000))
                .lines();
        assertThat(lines).contains("-a1", "+b1").endsWith("…").hasSizeLessThan(70);
    }

    @Test
    void masksSecretsAndFilesWithCredentials() {
        String withPassword = FILE + "password: hunter2\n";
        for (ChangeExcerpt excerpt : List.of(
                excerpt("Secret", FILE, FILE.replace("line 201", "line 999")),
                excerpt("ConfigMap", withPassword, withPassword.replace("line 300", "line 999")),
                excerpt("ConfigMap", FILE, withPassword))) {
            assertThat(excerpt.masked()).isTrue();
            assertThat(excerpt.lines()).isEmpty();
            assertThat(excerpt.toString()).doesNotContain("line 2", "999", "hunter2");
        }
    }

    @Test
    void theLinesTurnTheEarlierTextIntoTheLaterOne() {
        long seed = 27;
        var random = new Random(seed);
        for (int round = 0; round < 300; round++) {
            // Few distinct lines, so that several alignments are possible.
            List<String> before =
                    random.ints(60, 0, 4).mapToObj(n -> "line " + n).toList();
            var after = new ArrayList<>(before);
            after.remove(random.nextInt(after.size()));
            after.add(random.nextInt(after.size() + 1), "new");
            after.add(random.nextInt(after.size() + 1), "line 0");
            var patched = new ArrayList<String>();
            int read = 0;
            for (String line : LineDiff.of(String.join("\n", before), String.join("\n", after), WIDTH)) {
                if (line.startsWith("@@")) {
                    int start = Integer.parseInt(line.substring("@@ -".length(), line.indexOf(" +"))) - 1;
                    patched.addAll(before.subList(read, start));
                    read = start;
                    continue;
                }
                if (!line.startsWith("+")) {
                    assertThat(line.substring(1)).isEqualTo(before.get(read++));
                }
                if (!line.startsWith("-")) {
                    patched.add(line.substring(1));
                }
            }
            patched.addAll(before.subList(read, before.size()));
            assertThat(patched).as("seed %d, round %d", seed, round).isEqualTo(after);
        }
    }

    private static String numbered(String prefix, int count) {
        return IntStream.rangeClosed(1, count).mapToObj(n -> prefix + n + "\n").collect(Collectors.joining());
    }

    private static ChangeExcerpt excerpt(String kind, String before, String after) {
        return ChangeExcerpt.of(
                ObjectDiff.of(object(kind, before), object(kind, after), NormalForm.standard())
                        .changes()
                        .getFirst(),
                WIDTH);
    }

    private static KubeObject object(String kind, String text) {
        var tree = Json.object().put("apiVersion", "v1").put("kind", kind);
        tree.putObject("metadata").put("name", "web");
        tree.putObject("data").put("conf", text);
        return KubeObject.of(tree);
    }
}
