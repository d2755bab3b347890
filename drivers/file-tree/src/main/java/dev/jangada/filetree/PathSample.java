package dev.jangada.filetree;

import java.util.ArrayList;
import java.util.List;

/**
 * A number of files, with the first few as examples.
 *
 * @param examples up to 20 paths, relative to the directory and without control characters
 */
public record PathSample(long count, List<String> examples) {

    /** No files. */
    public static final PathSample NONE = new PathSample(0, List.of());

    private static final int MAX_EXAMPLES = 20;

    public PathSample {
        examples = List.copyOf(examples);
    }

    public boolean isEmpty() {
        return count == 0;
    }

    /** Returns a copy with those examples of another sample that this one cannot have counted. */
    public PathSample withExamplesOf(PathSample other) {
        PathSample all = this;
        for (String path : other.examples) {
            all = examples.contains(path) || count > examples.size() ? all : all.plus(path);
        }
        return all;
    }

    /** Returns a copy with one more file, whose {@code toString} is its path. */
    public PathSample plus(Object path) {
        if (examples.size() >= MAX_EXAMPLES) {
            return new PathSample(count + 1, examples);
        }
        var more = new ArrayList<>(examples);
        more.add(path.toString());
        return new PathSample(count + 1, more);
    }
}
