package dev.jangada.problem;

import java.util.Collection;
import java.util.stream.Collectors;

/** Shortens a list of names so that it fits into a message. It is not for names on each of which the user must act. */
public final class NameList {
    private static final int MAX_NAMES = 5;

    private NameList() {}

    /** The first few names, and the number of the others: {@code a, b, c, d, e (+7)}. */
    public static String of(Collection<?> names) {
        return of(names, MAX_NAMES);
    }

    /** As {@link #of(Collection)}, with at most {@code max} names. */
    public static String of(Collection<?> names, int max) {
        return names.stream()
                .limit(max)
                .map(String::valueOf)
                .collect(Collectors.joining(", ", "", names.size() > max ? " (+" + (names.size() - max) + ")" : ""));
    }
}
