package dev.jangada.server.jobs;

import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.kube.model.transform.Mappings;
import dev.jangada.operations.restore.RestoreArguments;
import dev.jangada.operations.source.SourceName.StoredBackup;
import dev.jangada.restore.ExistingPolicy;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.VolumePolicy;
import dev.jangada.restore.source.ReleaseScope;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a user has chosen to restore.
 *
 * @param from the backup, as in {@code backup:ID}
 * @param namespaces their names; none for all
 * @param kinds kinds with commas between, as for kubectl; empty for all
 * @param names patterns for names with commas between; empty for all
 * @param labels a label selector; empty for all
 * @param release a Helm release; empty for all objects
 * @param extent how far to go
 * @param isStopped whether all workloads are restored stopped
 * @param hasNewVolumes whether restored PVCs get new, empty volumes instead of their own
 * @param targetNamespace the namespace that the one selected namespace is restored into; empty for its own
 * @param isForced whether nothing is held back because of a known danger, as with {@code --force}
 */
public record RestoreChoice(
        String from,
        List<String> namespaces,
        String kinds,
        String names,
        String labels,
        String release,
        Extent extent,
        boolean isStopped,
        boolean hasNewVolumes,
        String targetNamespace,
        boolean isForced) {

    /** How far a restore goes. Each goes further than those before it. */
    public enum Extent {
        /** Creates what is gone. */
        CREATE,
        /** Also changes back what has changed. */
        REVERT,
        /** Also deletes what the backup does not have. */
        PRUNE
    }

    public RestoreChoice {
        namespaces = List.copyOf(namespaces);
    }

    /** The choice that makes the same plan again; empty if the plan has options that the web UI does not offer. */
    public static Optional<RestoreChoice> of(PlanHeader header) {
        RestoreOptions options = header.options();
        Selection selection = options.selection();
        Extent extent = options.has(RestoreFlag.PRUNE)
                ? Extent.PRUNE
                : options.existing() == ExistingPolicy.SKIP ? Extent.CREATE : Extent.REVERT;
        var choice = new RestoreChoice(
                header.source(),
                selection.namespaces().stream().map(Glob::toString).toList(),
                joined(selection.kinds()),
                joined(selection.names()),
                selection.labels().toString(),
                options.release(),
                extent,
                options.has(RestoreFlag.STOPPED),
                options.volumes() == VolumePolicy.PROVISION,
                String.join(",", options.namespaceMapping().values()),
                options.has(RestoreFlag.FORCE));
        boolean isSame = StoredBackup.from(header.source()).isPresent()
                && options.modifiers().isEmpty()
                && !options.has(RestoreFlag.VERBATIM)
                && choice.hasValidTarget()
                && RestoreArguments.of(choice.options(selection.kinds(), options.sourceNamespace())
                                .withRelease(options.release())
                                .withMappedServices())
                        .equals(RestoreArguments.of(options));
        return isSame ? Optional.of(choice) : Optional.empty();
    }

    private static String joined(List<Glob> globs) {
        return globs.stream().map(Glob::toString).collect(Collectors.joining(", "));
    }

    /** The same objects, restored in another way. */
    public RestoreChoice with(Extent otherExtent, boolean stopped) {
        return with(from, otherExtent, stopped, isForced);
    }

    /** The same choice, regardless of known dangers. */
    public RestoreChoice forced() {
        return with(from, extent, isStopped, true);
    }

    /** The same choice from another backup. */
    public RestoreChoice withSource(String other) {
        return with(other, extent, isStopped, isForced);
    }

    /** Whether there is no target namespace, or exactly one other namespace to restore into it. A pattern would not be mapped. */
    public boolean hasValidTarget() {
        return targetNamespace.isEmpty()
                || (namespaces.size() == 1 && Glob.of(namespaces.getFirst()).isLiteral() && !isCopyOntoItself());
    }

    /** Whether the target namespace is a selected one, so that the copy would change its original. */
    public boolean isCopyOntoItself() {
        return namespaces.contains(targetNamespace);
    }

    private Map<String, String> mapping() {
        return targetNamespace.isEmpty() ? Map.of() : Map.of(namespaces.getFirst(), targetNamespace);
    }

    /** Whether anything narrows it down; if not, it would be the whole cluster. */
    public boolean isNarrow() {
        return !namespaces.isEmpty()
                || !labels.isBlank()
                || !release.isEmpty()
                || Stream.of(names, kinds)
                        .anyMatch(text -> words(text).findAny().isPresent());
    }

    /**
     * The options of the command that does the same.
     *
     * @param namespace the namespace of objects that name none
     * @throws dev.jangada.problem.Problem if there is no such kind, or the labels are not a selector
     */
    RestoreOptions options(ObjectSource source, String namespace) {
        RestoreOptions options = options(
                words(kinds)
                        .flatMap(word -> source.kinds().find(word).stream())
                        .map(kind -> Glob.of(kind.resourceName()))
                        .toList(),
                namespace);
        return release.isEmpty() ? options : ReleaseScope.select(source, options, release);
    }

    private RestoreOptions options(List<Glob> selectedKinds, String namespace) {
        Set<RestoreFlag> flags = EnumSet.of(RestoreFlag.MANAGED_FIELDS);
        if (extent == Extent.PRUNE) {
            flags.add(RestoreFlag.PRUNE);
        }
        if (isStopped) {
            flags.add(RestoreFlag.STOPPED);
        }
        if (isForced) {
            flags.add(RestoreFlag.FORCE);
        }
        // Otherwise the plan for a namespace that the user has named would be empty.
        if (namespaces.stream().anyMatch(Sanitizer.SYSTEM_NAMESPACES::contains)) {
            flags.add(RestoreFlag.SYSTEM_NAMESPACES);
        }
        Selection selection = Selection.ALL
                .withKinds(selectedKinds, List.of())
                .withNamespaces(namespaces.stream().map(Glob::of).toList(), List.of())
                .withNames(words(names).map(Glob::of).toList(), List.of())
                .withSelectors(LabelSelector.of(labels.strip()), FieldSelector.ALL);
        return new RestoreOptions(
                selection,
                extent == Extent.CREATE ? ExistingPolicy.SKIP : ExistingPolicy.REPLACE,
                hasNewVolumes ? VolumePolicy.PROVISION : VolumePolicy.REATTACH,
                flags,
                List.of(),
                mapping(),
                Map.of(),
                "",
                namespace,
                "",
                Mappings.NONE);
    }

    private static Stream<String> words(String text) {
        return Stream.of(text.split(",")).map(String::strip).filter(word -> !word.isEmpty());
    }

    private RestoreChoice with(String source, Extent otherExtent, boolean stopped, boolean forced) {
        return new RestoreChoice(
                source,
                namespaces,
                kinds,
                names,
                labels,
                release,
                otherExtent,
                stopped,
                hasNewVolumes,
                targetNamespace,
                forced);
    }
}
