package dev.jangada.kube.model.transform;

import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the DNS names in a text. */
final class DnsNames {

    private static final Pattern WORD = Pattern.compile("\\w[-\\w.]*+");

    /** The longest part of an email address before the at sign, by RFC 5321. */
    private static final int MAX_MAILBOX_LENGTH = 64;

    private static final Pattern MAILBOX = Pattern.compile("(^|[\\s\"'=,<]|mailto:)[-\\w.+]+@$");

    private DnsNames() {}

    /** Replaces the names that have a dot, except in email addresses. */
    static String replace(String text, UnaryOperator<String> by) {
        if (text.indexOf('.') < 0) {
            return text;
        }
        return WORD.matcher(text).replaceAll(match -> {
            String word = match.group();
            String name = word.endsWith(".") ? word.substring(0, word.length() - 1) : word;
            return name.indexOf('.') < 0 || isOfEmail(text, match.start())
                    ? "$0"
                    : Matcher.quoteReplacement(by.apply(name) + word.substring(name.length()));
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
