package dev.jangada.problem;

import java.util.Locale;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A stored warning, reason or result. It keeps its text in both languages, because a later release may no longer have the message.
 *
 * @param code the {@link Message#code() code} of the original message
 * @param nature that of the original problem; it is not stored, and does not count for equality
 */
public record Remark(String code, String english, String portuguese, Nature nature) implements Message {

    private static final Locale PORTUGUESE = Locale.of("pt", "BR");

    /** A remark that was stored. */
    public Remark(String code, String english, String portuguese) {
        this(code, english, portuguese, Nature.LASTING);
    }

    /** A message as it reads now. */
    public static Remark of(LocalizedMessage message) {
        return new Remark(message.code(), message.in(Locale.ENGLISH), message.in(PORTUGUESE));
    }

    /** The message of a problem. */
    public static Remark of(Problem problem) {
        return new Remark(problem.code(), problem.in(Locale.ENGLISH), problem.in(PORTUGUESE), problem.nature());
    }

    /** A text that is stored in only one language, which both fields then have. */
    public static Remark untranslated(String code, String text) {
        return new Remark(code, text, text);
    }

    /** Reads the fields that {@link #write} has stored. */
    public static Remark read(UnaryOperator<String> field) {
        return new Remark(field.apply("code"), field.apply("en"), field.apply("pt-BR"));
    }

    /** Stores this remark as fields with a name and a value. */
    public void write(BiConsumer<String, String> field) {
        field.accept("code", code);
        field.accept("en", english);
        field.accept("pt-BR", portuguese);
    }

    /** This text as an argument of another message. */
    public LocalizedMessage localized() {
        return LocalizedMessage.of(this);
    }

    @Override
    public String name() {
        return code;
    }

    @Override
    public String in(Locale locale, @Nullable Object... arguments) {
        return locale.getLanguage().equals(PORTUGUESE.getLanguage()) ? portuguese : english;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Remark remark
                && code.equals(remark.code)
                && english.equals(remark.english)
                && portuguese.equals(remark.portuguese);
    }

    @Override
    public int hashCode() {
        return Objects.hash(code, english, portuguese);
    }
}
