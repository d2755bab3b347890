package dev.jangada.filetree;

import dev.jangada.filetree.entry.StoredEntries;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.hosts.CommandResult;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Patterns for the paths in a directory that a capture leaves out and a restore leaves alone, each with everything below it.
 *
 * <p>A pattern is a path from the root of the directory. An asterisk stands for any part of one name, and two asterisks as the first name
 * for any number of directories.
 */
public final class ExcludedPaths {

    /** Excludes nothing. */
    public static final ExcludedPaths NONE = new ExcludedPaths(List.of());

    private static final String ANY_DEPTH = "**/";

    /** All patterns are one argument of a command on the host. */
    private static final int MAX_TOTAL_LENGTH = 8_000;

    /** Other tools give these a meaning, so a pattern with them would not do what its author expects. */
    private static final Pattern UNSUPPORTED = Pattern.compile("^!|[?\\[\\]{}\\\\\\p{Cntrl}]|\\*\\*");

    private final List<String> patterns;
    private final List<Glob> globs;

    /** A pattern as its names, each split at the asterisks, with one char for each byte. */
    record Glob(boolean isAtAnyDepth, List<List<String>> names) {
        static Glob of(String pattern) {
            var bytes = new String(pattern.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
            return new Glob(
                    pattern.startsWith(ANY_DEPTH),
                    Stream.of(withoutDepth(bytes).split("/", -1))
                            .map(name -> List.of(name.split("\\*", -1)))
                            .toList());
        }

        boolean covers(String[] path) {
            int lastStart = path.length - names.size();
            for (int start = 0; start <= (isAtAnyDepth ? lastStart : Math.min(0, lastStart)); start++) {
                int same = 0;
                while (same < names.size() && matches(names.get(same), path[start + same])) {
                    same++;
                }
                if (same == names.size()) {
                    return true;
                }
            }
            return false;
        }

        /** Not a regular expression, which could take exponential time for a pattern from an annotation. */
        static boolean matches(List<String> parts, String name) {
            if (parts.size() == 1 || !name.startsWith(parts.getFirst())) {
                return parts.size() == 1 && name.equals(parts.getFirst());
            }
            int at = parts.getFirst().length();
            for (String part : parts.subList(1, parts.size() - 1)) {
                int found = name.indexOf(part, at);
                if (found < 0) {
                    return false;
                }
                at = found + part.length();
            }
            return name.length() - parts.getLast().length() >= at && name.endsWith(parts.getLast());
        }
    }

    private ExcludedPaths(List<String> patterns) {
        this.patterns = patterns;
        this.globs = patterns.stream().map(Glob::of).toList();
    }

    /**
     * Checks patterns. A leading slash or {@code ./}, a final slash and repetitions are dropped.
     *
     * @throws Problem if one is not valid, or would exclude everything
     */
    public static ExcludedPaths of(List<String> patterns) {
        if (patterns.stream().mapToLong(String::length).sum() > MAX_TOTAL_LENGTH) {
            throw new Problem(ExitCode.USAGE, TreeMessage.PATTERNS_TOO_LONG, MAX_TOTAL_LENGTH);
        }
        return new ExcludedPaths(
                patterns.stream().map(ExcludedPaths::checked).distinct().toList());
    }

    private static String checked(String pattern) {
        String clean = pattern.replaceFirst("^\\.?/", "").replaceFirst("/$", "");
        String path = withoutDepth(clean);
        if (path.matches("[*/]*|\\.")) {
            throw new Problem(ExitCode.USAGE, TreeMessage.PATTERN_EXCLUDES_ALL, pattern);
        }
        if (UNSUPPORTED.matcher(path).find()
                || Stream.of(path.split("/", -1)).anyMatch(name -> name.matches("\\.{0,2}"))) {
            throw new Problem(ExitCode.USAGE, TreeMessage.PATTERN_INVALID, CommandResult.printable(pattern));
        }
        return clean;
    }

    private static String withoutDepth(String pattern) {
        return pattern.startsWith(ANY_DEPTH) ? pattern.substring(ANY_DEPTH.length()) : pattern;
    }

    /** Returns the patterns in their normal form. */
    public List<String> patterns() {
        return patterns;
    }

    public boolean isEmpty() {
        return patterns.isEmpty();
    }

    /** Whether a path, or a directory above it, matches a pattern. */
    public boolean covers(TreePath path) {
        if (isEmpty() || path.isRoot()) {
            return false;
        }
        String[] names = path.key().split("\0", -1);
        return globs.stream().anyMatch(glob -> glob.covers(names));
    }

    /**
     * Returns the total size of the excluded files in a stored tree; empty if no entry of it is excluded.
     *
     * @throws Problem if the tree is damaged
     */
    public OptionalLong bytesIn(StoredTree tree) {
        var sizes = new LongSummaryStatistics();
        if (!isEmpty()) {
            new StoredEntries(tree, _ -> true).forEach(entry -> {
                if (covers(entry.path())) {
                    sizes.accept(entry.isFile() ? entry.node().size() : 0);
                }
            });
        }
        return sizes.getCount() == 0 ? OptionalLong.empty() : OptionalLong.of(sizes.getSum());
    }

    /** Returns these patterns and those of another set. */
    public ExcludedPaths plus(ExcludedPaths other) {
        return new ExcludedPaths(Stream.concat(patterns.stream(), other.patterns.stream())
                .distinct()
                .toList());
    }

    /** Returns the patterns that pass a test, which gets each of them alone. */
    public ExcludedPaths filter(Predicate<ExcludedPaths> test) {
        return new ExcludedPaths(patterns.stream()
                .filter(pattern -> test.test(new ExcludedPaths(List.of(pattern))))
                .toList());
    }

    /** Returns a POSIX extended regular expression for the matching paths as {@code find .} names them; empty without patterns. */
    public String findExpression() {
        return patterns.stream()
                .map(pattern -> (pattern.startsWith(ANY_DEPTH) ? "\\./(.*/)?" : "\\./")
                        + withoutDepth(pattern)
                                .replaceAll("[.+^$()|]", "\\\\$0")
                                .replace("*", "[^/]*"))
                .collect(Collectors.joining("|"));
    }

    /** Returns the options with which {@code tar --create .} leaves out these paths and no others. */
    public List<String> tarOptions() {
        var options = new ArrayList<>(List.of("--wildcards", "--no-wildcards-match-slash"));
        for (String pattern : patterns) {
            Glob glob = Glob.of(pattern);
            if (!glob.isAtAnyDepth) {
                options.addAll(List.of("--anchored", "--exclude=./" + pattern));
            } else if (!Glob.matches(glob.names.getFirst(), ".")) {
                // Tar would take the dot that begins each path for a name.
                options.addAll(List.of("--no-anchored", "--exclude=" + withoutDepth(pattern)));
            }
        }
        return options;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ExcludedPaths paths && patterns.equals(paths.patterns);
    }

    @Override
    public int hashCode() {
        return patterns.hashCode();
    }

    @Override
    public String toString() {
        return String.join(", ", patterns);
    }
}
