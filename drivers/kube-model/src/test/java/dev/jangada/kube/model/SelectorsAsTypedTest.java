package dev.jangada.kube.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;

/** Selectors with blanks wherever people put them, beside what each part of them means by Kubernetes' documentation. */
@Tag("gate")
@Tag("objects")
class SelectorsAsTypedTest {

    private static final List<String> KEYS = List.of("app", "tier", "example.org/in", "notin", "a.b_c-d");
    private static final List<String> VALUES = List.of("web", "db", "v1.2", "7", "");

    private record Part(String text, boolean met) {}

    private static <T> T any(Random random, List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    private static String blank(Random random) {
        return " ".repeat(random.nextInt(3));
    }

    private static Part label(Random random, ObjectNode labels) {
        String key = any(random, KEYS);
        String value = any(random, VALUES);
        List<String> values = List.of(value, any(random, VALUES));
        String blank = blank(random);
        boolean there = labels.has(key);
        String is = labels.path(key).asText();
        String list =
                values.stream().map(one -> blank(random) + one + blank(random)).collect(Collectors.joining(","));
        return switch (random.nextInt(7)) {
            case 0 -> new Part(key + blank + "=" + blank + value, there && is.equals(value));
            case 1 -> new Part(key + blank + "==" + blank + value, there && is.equals(value));
            case 2 -> new Part(key + blank + "!=" + blank + value, !there || !is.equals(value));
            case 3 -> new Part(key + " " + blank + "in" + blank + "(" + list + ")", there && values.contains(is));
            case 4 -> new Part(key + " " + blank + "notin" + blank + "(" + list + ")", !there || !values.contains(is));
            case 5 -> new Part(key, there);
            default -> new Part("!" + blank + key, !there);
        };
    }

    @RepeatedTest(100)
    void labelsAreSelectedAsEachPartSays(RepetitionInfo repetition) {
        var random = new Random(repetition.getCurrentRepetition());
        ObjectNode object = Json.object();
        ObjectNode labels = object.putObject("metadata").putObject("labels");
        KEYS.stream().filter(_ -> random.nextBoolean()).forEach(key -> labels.put(key, any(random, VALUES)));
        var parts = new ArrayList<Part>();
        for (int i = random.nextInt(4); i >= 0; i--) {
            parts.add(label(random, labels));
        }
        String text = parts.stream()
                .map(part -> blank(random) + part.text() + blank(random))
                .collect(Collectors.joining(","));
        assertThat(LabelSelector.of(text).matches(object))
                .as("%s on %s, seed %d", text, labels, repetition.getCurrentRepetition())
                .isEqualTo(parts.stream().allMatch(Part::met));
    }

    /** A ClusterRole may have any characters but a slash and a percent sign in its name. */
    @RepeatedTest(50)
    void aFieldIsFoundByAnyValue(RepetitionInfo repetition) {
        var random = new Random(repetition.getCurrentRepetition());
        String name = random.ints(1 + random.nextInt(12), 0, 12)
                .mapToObj(i -> "ab:,=\\!ã.- x".substring(i, i + 1))
                .collect(Collectors.joining())
                .strip();
        ObjectNode object = Json.object();
        object.putObject("metadata").put("name", name).put("other", "x");
        String escaped = name.replace("\\", "\\\\").replace(",", "\\,").replace("=", "\\=");
        String text = "metadata.other=x,metadata.name=" + escaped;
        assertThat(FieldSelector.of(text).matches(object)).as(text).isTrue();
        assertThat(FieldSelector.of("metadata.name!=" + escaped).matches(object))
                .as(text)
                .isFalse();
        assertThat(FieldSelector.of(text + "b").matches(object)).as(text).isFalse();
    }
}
