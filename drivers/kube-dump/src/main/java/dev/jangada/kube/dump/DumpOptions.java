package dev.jangada.kube.dump;

import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.Selection;

/**
 * Options for writing a dump.
 *
 * @param sanitize which fields and objects are removed; level NONE removes nothing and ignores the other settings
 * @param allKinds whether to write all kinds, or only the basic ones that kubectl applies in one pass
 * @param selection which objects of the source to write
 * @param parallelism the number of kinds to read in parallel, at least 1
 * @param force whether to replace an existing dump
 * @param convert whether to convert objects from removed API versions to current ones, so that clusters accept them;
 *     ignored at level NONE
 */
public record DumpOptions(
        SanitizeOptions sanitize,
        boolean allKinds,
        Selection selection,
        int parallelism,
        boolean force,
        boolean convert) {

    /** All kinds and the default removals, with four kinds in parallel. */
    public static final DumpOptions DEFAULT = new DumpOptions(SanitizeOptions.GUIDE, true, Selection.ALL, 4, false);

    public DumpOptions {
        sanitize = sanitize.level() == SanitizeOptions.Level.NONE ? SanitizeOptions.NONE : sanitize;
        convert = convert && sanitize.level() != SanitizeOptions.Level.NONE;
    }

    /** Creates options without conversion. */
    public DumpOptions(
            SanitizeOptions sanitize, boolean allKinds, Selection selection, int parallelism, boolean force) {
        this(sanitize, allKinds, selection, parallelism, force, false);
    }

    public DumpOptions withAllKinds() {
        return new DumpOptions(sanitize, true, selection, parallelism, force, convert);
    }

    /** Returns a copy with conversion of removed API versions. */
    public DumpOptions withConversion() {
        return new DumpOptions(sanitize, allKinds, selection, parallelism, force, true);
    }
}
