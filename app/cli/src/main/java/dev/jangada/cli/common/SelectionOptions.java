package dev.jangada.cli.common;

import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that select objects of many kinds, for {@code @Mixin}. Values are globs; each option may be repeated or hold commas. */
public final class SelectionOptions {

    @Option(names = "--namespace-selector", paramLabel = "LABELS", descriptionKey = "selection.namespace-selector")
    String namespaceLabels = "";

    @Option(
            names = "--exclude-namespaces",
            split = ",",
            converter = ListItemConverter.class,
            paramLabel = "NS",
            descriptionKey = "selection.exclude-namespaces")
    List<String> exceptNamespaces = new ArrayList<>();

    @Option(
            names = "--include-kinds",
            split = ",",
            converter = ListItemConverter.class,
            paramLabel = "KIND",
            descriptionKey = "selection.include-kinds")
    List<String> kinds = new ArrayList<>();

    @Option(
            names = "--exclude-kinds",
            split = ",",
            converter = ListItemConverter.class,
            paramLabel = "KIND",
            descriptionKey = "selection.exclude-kinds")
    List<String> exceptKinds = new ArrayList<>();

    @Option(
            names = "--include-names",
            split = ",",
            converter = ListItemConverter.class,
            paramLabel = "NAME",
            descriptionKey = "selection.include-names")
    List<String> names = new ArrayList<>();

    @Option(
            names = "--exclude-names",
            split = ",",
            converter = ListItemConverter.class,
            paramLabel = "NAME",
            descriptionKey = "selection.exclude-names")
    List<String> exceptNames = new ArrayList<>();

    @Option(
            names = {"-l", "--selector"},
            paramLabel = "SELECTOR",
            descriptionKey = "selection.labels")
    String labels = "";

    @Option(names = "--field-selector", paramLabel = "SELECTOR", descriptionKey = "selection.fields")
    String fields = "";

    /**
     * The selection for some sources. Selected namespaces do not exclude cluster-scoped objects, because a dump of a namespace needs its
     * volumes and cluster roles too.
     *
     * @param only the namespaces that are wanted, empty for all
     * @throws Problem if a selector cannot be understood, or no source has a kind that is named
     */
    public Selection selection(List<String> only, ObjectSource... sources) {
        return Selection.ALL
                .withKinds(kindGlobs(kinds, sources), kindGlobs(exceptKinds, sources))
                .withNamespaces(globs(labelled(only, sources)), globs(exceptNamespaces))
                .withNames(globs(names), globs(exceptNames))
                .withSelectors(LabelSelector.of(labels), FieldSelector.of(fields));
    }

    /** Those of the wanted namespaces that have the labels in any source. No names would mean all, so that is refused. */
    private List<String> labelled(List<String> only, ObjectSource... sources) {
        LabelSelector selector = LabelSelector.of(namespaceLabels);
        if (selector.isAll()) {
            return only;
        }
        Selection wanted =
                Selection.ALL.withNamespaces(globs(only), List.of()).withSelectors(selector, FieldSelector.ALL);
        var names = new TreeSet<String>();
        for (ObjectSource source : sources) {
            source.kinds().find(new GroupKind("", "Namespace")).ifPresent(kind -> {
                var _ = source.read(kind, wanted, namespace -> names.add(namespace.name()));
            });
        }
        if (names.isEmpty()) {
            throw new Problem(
                    ExitCode.USAGE,
                    CommandMessage.NO_NAMESPACE_WITH_LABELS,
                    namespaceLabels,
                    sources[0].provenance().source());
        }
        return List.copyOf(names);
    }

    /** Finds the kinds of some words. A word that matches no kind is refused, because it is probably mistyped. */
    private static List<Glob> kindGlobs(List<String> words, ObjectSource... sources) {
        var globs = new ArrayList<Glob>();
        for (Glob glob : globs(words)) {
            if (glob.isLiteral()) {
                kinds(glob.toString(), sources).forEach(kind -> globs.add(Glob.of(kind.resourceName())));
            } else if (Stream.of(sources)
                    .flatMap(source -> source.kinds().all().stream())
                    .noneMatch(Selection.ALL.withKinds(List.of(glob), List.of())::wants)) {
                throw new Problem(ExitCode.USAGE, CommandMessage.NO_KIND_FITS, glob);
            } else {
                globs.add(glob);
            }
        }
        return globs;
    }

    private static List<ResourceKind> kinds(String word, ObjectSource... sources) {
        Problem unknown = null;
        for (ObjectSource source : sources) {
            try {
                return source.kinds().find(word);
            } catch (Problem problem) {
                unknown = problem;
            }
        }
        throw Objects.requireNonNull(unknown);
    }

    /** Warns of names and fields that no object had; to be called when all objects have been read. */
    public static void warnOfUnusedNames(Jangada jangada, Selection selection) {
        selection.fields().unknownFieldsWarning().ifPresent(jangada.terminal()::warn);
        List<Glob> unused = selection.unusedNames();
        if (!unused.isEmpty()) {
            jangada.terminal()
                    .warn(
                            CommandMessage.NO_SUCH_NAME,
                            unused.stream().map(Glob::toString).collect(Collectors.joining(", ")));
        }
    }

    private static List<Glob> globs(List<String> words) {
        return words.stream().map(Glob::of).toList();
    }
}
