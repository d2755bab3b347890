package dev.jangada.server.data;

import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.compare.DiffListener;
import dev.jangada.kube.model.compare.DiffSummary;
import dev.jangada.kube.model.compare.ObjectDiff;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.operations.source.SourceComparison;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceOpener;
import dev.jangada.operations.source.SourcePair;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * How the cluster differs now from a backup, namespace by namespace.
 *
 * @param different the namespaces in which something differs
 * @param same the others of the backup
 * @param gaps what could not be compared
 */
public record NamespaceDifferences(SortedMap<String, Counts> different, List<String> same, List<Gap> gaps) {

    private static final GroupKind NAMESPACE = new GroupKind("", "Namespace");

    /**
     * How many objects of a namespace differ.
     *
     * @param gone those that only the backup has
     * @param changed those that both have
     * @param added those that only the cluster has
     */
    public record Counts(int gone, int changed, int added) {

        Counts plus(Counts other) {
            return new Counts(gone + other.gone, changed + other.changed, added + other.added);
        }
    }

    public NamespaceDifferences {
        same = List.copyOf(same);
        gaps = List.copyOf(gaps);
    }

    /**
     * Compares a backup with the cluster.
     *
     * @param backup as in {@code backup:ID}
     * @throws dev.jangada.problem.Problem if one of them cannot be opened
     */
    public static NamespaceDifferences of(SourceOpener sources, String backup) {
        var counts = new TreeMap<String, Counts>();
        var all = new TreeSet<String>();
        DiffSummary summary;
        try (SourcePair both = sources.openBoth(SourceName.parse(backup), SourceName.Live.CURRENT)) {
            both.before().kinds().find(NAMESPACE).ifPresent(kind -> {
                var _ = both.before().read(kind, Selection.ALL, namespace -> all.add(namespace.name()));
            });
            summary = SourceComparison.run(
                    both.before(),
                    both.after(),
                    SourceComparison.options(both.before(), both.after(), Selection.ALL, false, Optional.empty()),
                    new Counting(counts));
        }
        // What a restore leaves alone was not compared.
        all.removeAll(Sanitizer.SYSTEM_NAMESPACES);
        all.removeAll(counts.keySet());
        return new NamespaceDifferences(
                counts,
                List.copyOf(all),
                Stream.concat(summary.before().gaps().stream(), summary.after().gaps().stream())
                        .toList());
    }

    private record Counting(Map<String, Counts> counts) implements DiffListener {

        @Override
        public void onAdded(KubeObject object) {
            add(object.key(), new Counts(0, 0, 1));
        }

        @Override
        public void onRemoved(KubeObject object) {
            add(object.key(), new Counts(1, 0, 0));
        }

        @Override
        public void onChanged(ObjectDiff diff) {
            add(diff.key(), new Counts(0, 1, 0));
        }

        private void add(ObjectKey key, Counts one) {
            String namespace = key.groupKind().equals(NAMESPACE) ? key.name() : key.namespace();
            if (!namespace.isEmpty()) {
                counts.merge(namespace, one, Counts::plus);
            }
        }
    }
}
