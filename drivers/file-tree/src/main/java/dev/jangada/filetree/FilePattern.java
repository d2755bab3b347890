package dev.jangada.filetree;

import dev.jangada.filetree.entry.TreePath;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * What a user searches for: a part of a name, or a pattern for the last names of a path in which an asterisk stands for any part of one
 * name. With a leading slash, it is the whole path. Case and accents make no difference, in either Unicode form.
 */
public final class FilePattern implements TreeSearch.Filter {

    private static final Pattern ACCENTS = Pattern.compile("\\p{InCombiningDiacriticalMarks}");

    private final boolean isWholePath;

    /** Each split at its asterisks. */
    private final List<List<String>> names;

    public FilePattern(String text) {
        List<String> typed = StoredTree.names(folded(text).replaceFirst("^\\*\\*/", ""));
        boolean isPartOfName = typed.isEmpty() || !(text.contains("*") || text.contains("/"));
        isWholePath = text.startsWith("/");
        names = (isPartOfName ? List.of("*" + String.join("", typed) + "*") : typed)
                .stream().map(name -> List.of(name.split("\\*", -1))).toList();
    }

    private static String folded(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        for (int i = 0; i < lower.length(); i++) {
            if (lower.charAt(i) > '~') {
                return ACCENTS.matcher(Normalizer.normalize(lower, Normalizer.Form.NFD))
                        .replaceAll("");
            }
        }
        return lower;
    }

    @Override
    public boolean mayMatch(String name) {
        return ExcludedPaths.Glob.matches(names.getLast(), folded(name));
    }

    @Override
    public boolean matches(TreePath path) {
        List<String> all = StoredTree.names(folded(path.text()));
        int above = all.size() - names.size();
        return (isWholePath ? above == 0 : above >= 0) && beginsWith(all.subList(above, all.size()));
    }

    @Override
    public boolean enters(TreePath directory) {
        if (!isWholePath) {
            return true;
        }
        List<String> all = StoredTree.names(folded(directory.text()));
        return all.size() < names.size() && beginsWith(all);
    }

    private boolean beginsWith(List<String> some) {
        return IntStream.range(0, some.size()).allMatch(i -> ExcludedPaths.Glob.matches(names.get(i), some.get(i)));
    }
}
