package dev.jangada.server.frame;

import static dev.jangada.server.frame.PageParts.*;
import static dev.jangada.server.html.Html.*;

import dev.jangada.problem.Problem;
import dev.jangada.server.html.Html;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Renders the messages of findings and problems. The first sentence says what is wrong, and the others what to do. */
public final class Sentences {

    /** A command at the end, after a colon. */
    private static final Pattern COMMAND =
            Pattern.compile("(.*: )((?:jangada|etcdctl|kubeadm|kubectl|systemctl) .+?)(\\.?)", Pattern.DOTALL);

    /** The second sentence can also begin with the location of a repository. */
    private static final Pattern FIRST = Pattern.compile("(.+?[.!?]) (?=\\p{Lu}|/|s3:)(.+)", Pattern.DOTALL);

    private Sentences() {}

    /** The first sentence as a heading, the others under it. */
    public static Html headed(String text) {
        Matcher parts = FIRST.matcher(text);
        return parts.matches()
                ? Html.all(tag("h3", withoutStop(parts.group(1))), paragraph(parts.group(2)))
                : Html.all(tag("h3", withCommand(withoutStop(text))));
    }

    /** The first sentence, without its full stop. */
    public static String first(String text) {
        Matcher parts = FIRST.matcher(text);
        return withoutStop(parts.matches() ? parts.group(1) : text);
    }

    /** The message of a problem in a paragraph. */
    public static Html paragraph(Problem problem) {
        return Html.localized(locale -> paragraph(problem.in(locale)));
    }

    /** All sentences in a paragraph. */
    public static Html paragraph(String text) {
        return p(withCommand(text));
    }

    private static String withoutStop(String sentence) {
        return sentence.endsWith(".") ? sentence.substring(0, sentence.length() - 1) : sentence;
    }

    private static Html withCommand(String text) {
        Matcher parts = COMMAND.matcher(text);
        return parts.matches() ? Html.all(parts.group(1), code(parts.group(2))) : Html.all(text);
    }
}
