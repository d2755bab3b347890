package dev.jangada.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Why an object is not restored, or what else a user must know about it. Plans and journals store it by its code.
 *
 * @param message the sentence
 * @param arguments what its placeholders stand for; never a credential
 * @param portuguese the arguments for the Portuguese sentence, which differ if they are sentences themselves
 */
public record Reason(RestoreMessage message, List<String> arguments, List<String> portuguese) {

    private static final Locale PORTUGUESE = Locale.of("pt", "BR");

    public Reason {
        arguments = List.copyOf(arguments);
        portuguese = List.copyOf(portuguese);
    }

    /** A reason whose arguments are the same in both languages. */
    public Reason(RestoreMessage message, List<String> arguments) {
        this(message, arguments, arguments);
    }

    /** A reason that quotes the message of another module. Both languages are stored, because a later release may not have that message. */
    public static Reason quoting(RestoreMessage message, Function<Locale, List<String>> arguments) {
        return new Reason(message, arguments.apply(Locale.ENGLISH), arguments.apply(PORTUGUESE));
    }

    /** A reason whose only argument is the message of another module. */
    public static Reason of(RestoreMessage message, LocalizedMessage quoted) {
        return quoting(message, locale -> List.of(quoted.in(locale)));
    }

    /** A reason with the arguments that the sentence has placeholders for. */
    public static Reason of(RestoreMessage message, String... arguments) {
        return new Reason(message, List.of(arguments));
    }

    /** The English sentence of a problem, as a reason. */
    public static Reason of(Problem problem) {
        return of(RestoreMessage.BECAUSE, String.valueOf(problem.getMessage()));
    }

    /** A problem with this sentence. As an argument of another problem it is printed in the same language. */
    public Problem toProblem(ExitCode exitCode) {
        return new Problem(exitCode, message, arguments.toArray());
    }

    /** The sentence in a language. */
    public String in(Locale locale) {
        boolean isPortuguese = locale.getLanguage().equals(PORTUGUESE.getLanguage());
        return message.in(locale, (isPortuguese ? portuguese : arguments).toArray());
    }

    /** The code of the sentence, for scripts. */
    public String code() {
        return message.code();
    }

    ObjectNode toJson() {
        ObjectNode json = Json.object().put("code", message.storedCode());
        if (!arguments.isEmpty()) {
            arguments.forEach(json.putArray("arguments")::add);
        }
        if (!portuguese.equals(arguments)) {
            portuguese.forEach(json.putArray("portuguese")::add);
        }
        return json;
    }

    static Reason of(JsonNode json) {
        // Releases up to 1.2.0 stored most reasons twice: as a sentence, and by their code in this field.
        if (json.has("exact")) {
            return of(json.path("exact"));
        }
        List<String> arguments = texts(json.path("arguments"));
        return new Reason(
                Coded.parse(RestoreMessage.class, json.path("code").asText()),
                arguments,
                json.has("portuguese") ? texts(json.path("portuguese")) : arguments);
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }
}
