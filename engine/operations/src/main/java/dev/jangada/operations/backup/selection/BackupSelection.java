package dev.jangada.operations.backup.selection;

import dev.jangada.kube.model.BuiltinKinds;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.KindCatalog;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.Problem;
import dev.jangada.settings.SelectionSettings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The objects that a backup contains.
 *
 * @param settings {@code selection} of {@code jangada.yaml}
 * @param namespaces the namespaces that the caller passes, which replace those of the settings; empty for none
 */
public record BackupSelection(SelectionSettings settings, List<String> namespaces) {

    /**
     * The selection.
     *
     * @param api the kinds of the cluster, by which short names are known
     * @throws Problem if a kind is named that the cluster does not have
     */
    public Selection selection(Optional<KindCatalog> api) {
        return Selection.ALL
                .withKinds(kinds(settings.includeKinds(), api), kinds(settings.excludeKinds(), api))
                .withNamespaces(
                        globs(namespaces.isEmpty() ? settings.includeNamespaces() : namespaces),
                        globs(settings.excludeNamespaces()))
                .withNames(globs(settings.includeNames()), globs(settings.excludeNames()))
                .withSelectors(settings.selector(), settings.fieldSelector());
    }

    /** Whether the caller selects other namespaces than the settings, so that this is not one of the cluster's regular backups. */
    public boolean isPart() {
        Set<String> passed = Set.copyOf(namespaces);
        return !passed.isEmpty() && !passed.contains("*") && !passed.equals(Set.copyOf(settings.includeNamespaces()));
    }

    private static List<Glob> kinds(List<String> words, Optional<KindCatalog> api) {
        return globs(words).stream()
                .flatMap(glob -> glob.isLiteral() ? known(glob, api) : Stream.of(glob))
                .toList();
    }

    /** etcd does not know short names: without the API, those of the built-in kinds are understood. */
    private static Stream<Glob> known(Glob glob, Optional<KindCatalog> api) {
        try {
            return api.orElseGet(() -> new KindCatalog("etcd", BuiltinKinds.all())).find(glob.toString()).stream()
                    .map(ResourceKind::resourceName)
                    .map(Glob::of);
        } catch (Problem unknown) {
            if (api.isPresent()) {
                throw unknown;
            }
            return Stream.of(glob);
        }
    }

    private static List<Glob> globs(List<String> words) {
        return words.stream().map(Glob::of).toList();
    }
}
