package dev.jangada.kube.model.transform;

import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the DNS names in a text. */
final class DnsNames {

    private static final Pattern WORD = Pattern.compile("\\w[-\\w.]*+");

    /** The longest part of an email address before the at sign, by RFC 5321. */
    private static final int MAX_MAILBOX_LENGTH = 64;

    private static final Pattern MAILBOX = Pattern.compile("(^|[\\s\"'=,<]|mailto:)[-\\w.+]+@$");

    private DnsNames() {}

    /** A name, with the text around it. */
    record Found(String name, String text, int start) {

        boolean isInUrl() {
            return text.startsWith("//", start - 2) || text.startsWith("@", start - 1);
        }

        boolean hasPort() {
            int end = start + name.length();
            return text.startsWith(":", end) && end + 1 < text.length() && Character.isDigit(text.charAt(end + 1));
        }

        /** Whether it begins a label key, an API version or an image. */
        boolean isPrefix() {
            return !isInUrl() && text.startsWith("/", start + name.length());
        }

        /** Enough of the text before it to see a key or a scheme. */
        String before() {
            return text.substring(Math.max(0, start - MAX_MAILBOX_LENGTH), start);
        }
    }

    /** Replaces the names that have a dot, except in paths and email addresses. */
    static String replace(String text, Function<Found, String> by) {
        if (text.indexOf('.') < 0) {
            return text;
        }
        return WORD.matcher(text).replaceAll(match -> {
            String word = match.group();
            var found =
                    new Found(word.endsWith(".") ? word.substring(0, word.length() - 1) : word, text, match.start());
            boolean isInPath = text.startsWith("/", found.start() - 1) && !found.isInUrl();
            return found.name().indexOf('.') < 0 || isInPath || isOfEmail(text, found.start())
                    ? "$0"
                    : Matcher.quoteReplacement(
                            by.apply(found) + word.substring(found.name().length()));
        });
    }

    /** In a URL, the at sign follows a slash or a colon and the user's name or password. */
    private static boolean isOfEmail(String text, int start) {
        return start > 0
                && text.charAt(start - 1) == '@'
                && MAILBOX.matcher(text)
                        .region(Math.max(0, start - MAX_MAILBOX_LENGTH), start)
                        .find();
    }
}
