package dev.jangada.problem;

import java.text.MessageFormat;
import java.util.Locale;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/**
 * A message for users in all supported languages.
 *
 * <p>A package declares an enum that implements this interface. The constant {@code NOT_JSON} of an enum in package
 * {@code dev.jangada.kube.dump} is the entry {@code NOT_JSON} of {@code dev/jangada/kube/dump/messages.properties}
 * (English) and {@code messages_pt_BR.properties}. Entries are {@link MessageFormat} patterns: arguments are
 * <code>{0}</code>, <code>{1}</code> …, and an apostrophe is written twice.
 *
 * <p>The build generates the enum from the entries below a line {@code # Generates public enum NAME} of the English file. A line
 * {@code # nature: TRANSIENT} or {@code # code: other-code} sets that property of the entry below it. Only an enum with other behavior,
 * such as a {@link Warning}, is written by hand; its entries stand above that line.
 */
public interface Message {

    /** The name of the entry, from the enum. */
    String name();

    /**
     * The stable code of the message for scripts: its name in lower case with dashes. Enums whose codes are stored
     * override this, so that constants can be renamed.
     */
    default String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** What can end a problem with this message. */
    default Nature nature() {
        return Nature.LASTING;
    }

    /** This message with the values of its placeholders. */
    default LocalizedMessage of(@Nullable Object... arguments) {
        return LocalizedMessage.of(this, arguments);
    }

    /**
     * The text in a language.
     *
     * @param locale the language; English for all except Portuguese
     * @param arguments the values of the placeholders; numbers and dates are formatted for the locale
     */
    default String in(Locale locale, @Nullable Object... arguments) {
        Class<?> declaring = getClass().isEnum() ? getClass() : getClass().getSuperclass();
        ResourceBundle bundle = ResourceBundle.getBundle(
                declaring.getPackageName() + ".messages", locale, declaring.getClassLoader(), BundleFiles.CONTROL);
        return new MessageFormat(bundle.getString(name()), locale).format(arguments);
    }
}
