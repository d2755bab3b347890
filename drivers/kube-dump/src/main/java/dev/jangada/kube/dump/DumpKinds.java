package dev.jangada.kube.dump;

import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.order.KindOrder;
import dev.jangada.kube.model.sanitize.Sanitizer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/** Selects the kinds of a source that are written to a dump. */
final class DumpKinds {

    private static final Comparator<ResourceKind> ORDER = Comparator.comparing(
            ResourceKind::groupKind, KindOrder.comparator().thenComparing(Comparator.naturalOrder()));

    private DumpKinds() {}

    /** Returns the kinds to write, in order. */
    static List<ResourceKind> of(ObjectSource source, DumpOptions options) {
        var guide = new HashSet<>(KindOrder.guideKinds());
        guide.add(DumpFiles.NODE);
        guide.add(DumpFiles.NAMESPACE);
        boolean asRead = options.sanitize().level() == SanitizeOptions.Level.NONE;
        return source.kinds().all().stream()
                .filter(DumpKinds::canComeBack)
                .filter(kind -> options.selection().wants(kind))
                .filter(kind -> isNamed(kind, options.selection())
                        || (options.allKinds()
                                ? asRead || !Sanitizer.isTransient(kind.groupKind())
                                : guide.contains(kind.groupKind())))
                .sorted(ORDER)
                .toList();
    }

    /**
     * Returns the selection for reading the source: the given kinds, and requested names that match no kind, so that
     * these are reported.
     */
    static Selection selection(List<ResourceKind> kinds, DumpOptions options) {
        Selection selection = options.selection();
        return options.allKinds()
                ? selection
                : selection.withKinds(
                        Stream.concat(
                                        kinds.stream().map(kind -> Glob.of(kind.resourceName())),
                                        selection.kinds().stream().filter(Glob::isLiteral))
                                .toList(),
                        selection.exceptKinds());
    }

    /** Whether a kind was requested by its name; then it is written even if it is not a basic kind. */
    private static boolean isNamed(ResourceKind kind, Selection selection) {
        List<Glob> names = selection.kinds().stream().filter(Glob::isLiteral).toList();
        return !names.isEmpty() && Selection.ALL.withKinds(names, List.of()).wants(kind);
    }

    private static boolean canComeBack(ResourceKind kind) {
        return kind.verbs().isEmpty() || kind.verbs().containsAll(List.of("list", "get", "create"));
    }
}
