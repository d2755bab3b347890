package dev.jangada.problem;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A message with its arguments, which can be printed in any language. Small enough to keep thousands, unlike a
 * {@link Problem}, which has a stack trace.
 *
 * @param arguments the values of its placeholders; a {@link Problem} or another localized message among them is printed
 *     in the same language, and a time or duration as in {@link PrintedTime}
 */
public record LocalizedMessage(Message message, List<@Nullable Object> arguments) {

    public LocalizedMessage {
        arguments = Collections.unmodifiableList(new ArrayList<>(arguments));
    }

    /** A message with the values of its placeholders. */
    public static LocalizedMessage of(Message message, @Nullable Object... arguments) {
        return new LocalizedMessage(message, Arrays.asList(arguments));
    }

    /** The text in a language. */
    public String in(Locale locale) {
        return message.in(
                locale,
                arguments.stream()
                        .map(argument -> switch (argument) {
                            case Problem problem -> problem.in(locale);
                            case LocalizedMessage other -> other.in(locale);
                            case ByteSize.Argument size -> ByteSize.in(locale, size.bytes());
                            case Instant time -> PrintedTime.of(time);
                            case Duration duration -> PrintedTime.duration(locale, duration);
                            case null, default -> argument;
                        })
                        .toArray());
    }

    /** The stable code of the message, for scripts: {@link Message#code()}. */
    public String code() {
        return message.code();
    }

    /** The text in English, for logs. */
    @Override
    public String toString() {
        return in(Locale.ENGLISH);
    }
}
