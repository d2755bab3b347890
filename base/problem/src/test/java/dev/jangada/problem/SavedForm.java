package dev.jangada.problem;

import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One of the many forms in which people, editors, templates and Windows save a text in YAML. All of them mean the same, so whatever
 * reads such files must make the same of each. Texts with blocks ({@code |}) are not for this: in them white space counts.
 *
 * @param name what was done to the text, for the message of a test that fails
 * @param text the text without a byte order mark
 * @param marked whether there is one before it, which UTF-16 requires
 * @param encoding what the file is written in
 */
public record SavedForm(String name, String text, boolean marked, String encoding) {

    private static final String KEY = "(?m)^( *(?:- +)*)([A-Za-z][A-Za-z-]*):";

    private record Step(String name, UnaryOperator<String> change) {}

    private static final List<Step> STEPS = List.of(
            new Step("spaces at the ends", text -> text.replace("\n", "  \n")),
            new Step("comments between", text -> text.replaceAll("(?m)^", "# não mexer\n\n")),
            new Step("comments behind", text -> text.replace("\n", " # ok\n")),
            new Step(
                    "wider",
                    text -> text.replaceAll("(?m)(?:^|\\G) {2}", "    ").replaceAll("(?m)^( *)- ", "$1-   ")),
            new Step("quoted keys", text -> text.replaceAll(KEY, "$1\"$2\":")),
            new Step("tabs behind colons", text -> text.replaceAll(KEY + " (?=\\S)", "$1$2:\t")),
            new Step("marked begin", text -> "---\n" + text),
            new Step("marked end", text -> text + "...\n"),
            new Step("no last line end", text -> text.substring(0, text.length() - 1)),
            new Step("Windows line ends", text -> text.replace("\n", "\r\n")));

    private static final List<String> ENCODINGS = List.of("UTF-8", "UTF-16LE", "UTF-16BE");

    /**
     * A text as it is, with each of the changes alone, and with some of them by chance.
     *
     * @param yaml in lines, indented by two spaces, ending with a line end
     * @param seed of chance
     */
    public static Stream<SavedForm> of(String yaml, long seed) {
        var random = new Random(seed);
        Stream<List<Step>> chosen = Stream.concat(
                Stream.concat(Stream.of(List.of()), STEPS.stream().map(List::of)),
                IntStream.range(0, 20)
                        .mapToObj(form -> STEPS.stream()
                                .filter(step -> random.nextInt(3) == 0)
                                .toList()));
        return chosen.map(steps -> {
            boolean marked = random.nextBoolean();
            String encoding = ENCODINGS.get(random.nextInt(3));
            return form(yaml, steps, marked || !encoding.equals("UTF-8"), encoding, seed);
        });
    }

    private static SavedForm form(String yaml, List<Step> steps, boolean marked, String encoding, long seed) {
        String text = yaml;
        var names = new ArrayList<String>();
        for (Step step : steps) {
            text = step.change().apply(text);
            names.add(step.name());
        }
        String mark = marked ? " with a mark" : "";
        return new SavedForm("%s in %s%s, seed %d".formatted(names, encoding, mark, seed), text, marked, encoding);
    }

    /** What is in the file. */
    public byte[] bytes() {
        return ((marked ? "\uFEFF" : "") + text).getBytes(Charset.forName(encoding));
    }

    @Override
    public String toString() {
        return name;
    }
}
