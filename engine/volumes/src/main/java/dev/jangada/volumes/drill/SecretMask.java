package dev.jangada.volumes.drill;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.Pods;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Removes secrets from what the containers of a drill print. */
final class SecretMask {

    /** Shorter values, such as a user name, are also ordinary words. */
    private static final int MIN_LENGTH = 6;

    private static final String HIDDEN = "***";
    private static final Pattern SECRET_NAME = Pattern.compile("(?i).*(pass(word|wd)?|secret|token|key|cookie)");

    /** An application may also have secrets in its own files. These are the password of a URL, and assignments. */
    private static final Pattern LIKE_A_SECRET = Pattern.compile(
            "(?i)(://[^\\s/:@]{0,100}:)[^\\s/]{1,200}(?=@)|((?:passw(?:or)?d|secret|token|api_?key)\"?(?:=|\": ?)\"?)[^\\s\"&,;]+");

    /** Longer values first, because one may contain another. */
    private final NavigableSet<String> values =
            new TreeSet<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    void hide(Stream<String> secrets) {
        secrets.filter(value -> value.length() >= MIN_LENGTH).forEach(values::add);
    }

    /** Hides the passwords that the spec of a Pod has in clear text. */
    void hideVariables(JsonNode pod) {
        hide(Pods.containers(pod)
                .flatMap(container -> container.path("env").valueStream())
                .filter(variable ->
                        SECRET_NAME.matcher(variable.path("name").asText()).matches())
                .map(variable -> variable.path("value").asText("")));
    }

    String apply(String text) {
        String rest = text;
        for (String value : values) {
            rest = rest.replace(value, HIDDEN);
        }
        return LIKE_A_SECRET.matcher(rest).replaceAll("$1$2" + HIDDEN);
    }

    LocalizedMessage apply(LocalizedMessage sentence) {
        return LocalizedMessage.of(
                sentence.message(),
                sentence.arguments().stream().map(this::ofArgument).toArray());
    }

    private @Nullable Object ofArgument(@Nullable Object argument) {
        return switch (argument) {
            case String text -> apply(text);
            case LocalizedMessage reason -> apply(reason);
            case Problem cause -> apply(cause.localized());
            case null, default -> argument;
        };
    }
}
