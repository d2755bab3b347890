package dev.jangada.operations.source;

import dev.jangada.kube.dump.convert.VersionConverter;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.compare.DiffListener;
import dev.jangada.kube.model.compare.DiffOptions;
import dev.jangada.kube.model.compare.DiffSummary;
import dev.jangada.kube.model.compare.NormalForm;
import dev.jangada.kube.model.compare.SourceDiff;
import dev.jangada.volumes.store.VolumeStore;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares two open sources, and chooses what is left out of the comparison by what they are. */
public final class SourceComparison {

    private static final int KINDS_AT_A_TIME = 4;

    private SourceComparison() {}

    /** Whether a source has the files of volumes too, which a comparison of objects does not look at. */
    public static boolean omitsVolumes(SourcePair sources) {
        return Stream.of(sources.before(), sources.after())
                .flatMap(source -> source.as(ClusterStateSource.class).flatMap(ClusterStateSource::origin).stream())
                .anyMatch(origin -> new VolumeStore(origin.repository())
                        .runs().list(Optional.of(origin.backup().cluster())).stream()
                                .anyMatch(run -> run.withoutImages() > 0));
    }

    /**
     * What to compare, and how.
     *
     * @param selected the objects that the user selects
     * @param everything whether fields are compared that the server and controllers set
     * @param scrub what is ignored, if the user says so. By default two clusters, or a cluster and its backup, are compared only in what a
     *     restore would copy, because the rest always differs
     */
    public static DiffOptions options(
            ObjectSource before,
            ObjectSource after,
            Selection selected,
            boolean everything,
            Optional<SanitizeOptions.Level> scrub) {
        return new DiffOptions(
                within(selected, before, after),
                everything ? NormalForm.asRead() : NormalForm.standard(),
                scrub(before, after, everything, scrub),
                KINDS_AT_A_TIME,
                isOfSomeNamespaces(selected));
    }

    /** Whether the user asks for some namespaces, rather than for all of them or for certain kinds. */
    private static boolean isOfSomeNamespaces(Selection selected) {
        return !selected.namespaces().isEmpty()
                && selected.namespaces().stream()
                        .noneMatch(glob -> glob.toString().equals("*"))
                && selected.kinds().isEmpty();
    }

    /**
     * Runs a comparison. Kinds that only one source covers are not told if it has no objects of them.
     *
     * @param listener receives the differences
     */
    public static DiffSummary run(ObjectSource before, ObjectSource after, DiffOptions options, DiffListener listener) {
        DiffSummary summary =
                new SourceDiff(before, after, options, new VersionConverter(), FileSpool::new).run(listener);
        return new DiffSummary(
                summary.same(),
                summary.added(),
                summary.removed(),
                summary.changed(),
                summary.notComparable(),
                summary.sanitized(),
                withoutEmptyKinds(summary.before(), before),
                withoutEmptyKinds(summary.after(), after));
    }

    /** The namespaces to compare. Manifests are compared with a cluster only in their own namespaces, unless the user names others. */
    private static Selection within(Selection selected, ObjectSource first, ObjectSource second) {
        boolean excerpt = first.coverage().excerpt();
        if (excerpt == second.coverage().excerpt() || !selected.namespaces().isEmpty()) {
            return selected;
        }
        List<Glob> namespaces = (excerpt ? first : second)
                .usedNamespaces().stream().sorted().map(Glob::of).toList();
        return namespaces.isEmpty() ? selected : selected.withNamespaces(namespaces, selected.exceptNamespaces());
    }

    private static DiffSummary.Side withoutEmptyKinds(DiffSummary.Side side, ObjectSource source) {
        return source.as(ClusterStateSource.class)
                .map(stored -> new DiffSummary.Side(
                        side.selection(),
                        side.onlyHere().stream().filter(stored::hasObjects).toList(),
                        side.leftOut(),
                        side.gaps(),
                        side.spanning()))
                .orElse(side);
    }

    private static SanitizeOptions scrub(
            ObjectSource first, ObjectSource second, boolean everything, Optional<SanitizeOptions.Level> chosen) {
        Optional<String> one = first.provenance().clusterUid();
        Optional<String> other = second.provenance().clusterUid();
        boolean two = one.isPresent() && other.isPresent() && !one.equals(other);
        boolean restored = first.as(ClusterStateSource.class).isPresent()
                != second.as(ClusterStateSource.class).isPresent();
        SanitizeOptions.Level usual =
                (two || restored) && !everything ? SanitizeOptions.Level.GUIDE : SanitizeOptions.Level.NONE;
        SanitizeOptions.Level level = chosen.orElse(usual);
        return level == SanitizeOptions.Level.NONE
                ? SanitizeOptions.NONE
                : new SanitizeOptions(level, false, false, false);
    }
}
