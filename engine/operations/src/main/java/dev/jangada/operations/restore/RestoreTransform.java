package dev.jangada.operations.restore;

import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.transform.FieldMapping;
import dev.jangada.kube.model.transform.FixedAddresses;
import dev.jangada.kube.model.transform.Mappings;
import dev.jangada.kube.model.transform.NamespaceMapping;
import dev.jangada.kube.model.transform.NodeMapping;
import dev.jangada.kube.model.transform.ResourceModifiers;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.kube.model.transform.WorkloadSuspension;
import dev.jangada.problem.Problem;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreOptions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** The changes to objects on their way to the target, as the options of a restore want them. */
public final class RestoreTransform {

    /** The name of the rules in messages. */
    private static final String MODIFIERS = "--resource-modifiers";

    private RestoreTransform() {}

    /**
     * The changes in the order that {@code docs/design/transform.md} gives.
     *
     * @throws Problem if a mapping contradicts itself, or the rules cannot be understood
     */
    public static Transform of(RestoreOptions options, ObjectSource source) {
        var steps = new ArrayList<Transform>();
        modifiers(options, source).ifPresent(steps::add);
        if (!options.mappings().equals(Mappings.NONE)) {
            steps.add(new FieldMapping(options.mappings(), source, options.selection())
                    .implying(options.namespaceMapping().keySet()));
        }
        if (!options.namespaceMapping().isEmpty()) {
            steps.add(NamespaceMapping.of(options.namespaceMapping()));
        }
        if (!options.nodeMapping().isEmpty()) {
            steps.add(NodeMapping.of(options.nodeMapping()));
        }
        if (options.flags().contains(RestoreFlag.SUSPEND_CRON_JOBS)) {
            steps.add(WorkloadSuspension.suspendCronJobs());
        }
        if (options.flags().contains(RestoreFlag.SCALE_TO_ZERO)) {
            steps.add(WorkloadSuspension.scaleToZero());
        }
        if (options.has(RestoreFlag.STOPPED)) {
            steps.add(WorkloadSuspension.stopAll());
        }
        if (options.has(RestoreFlag.WITHOUT_ADDRESSES)) {
            steps.add(FixedAddresses.withdrawAll());
        }
        return Transform.of(steps);
    }

    private static Optional<ResourceModifiers> modifiers(RestoreOptions options, ObjectSource source) {
        return options.modifiers().isEmpty()
                ? Optional.empty()
                : Optional.of(ResourceModifiers.of(MODIFIERS, options.modifiers(), source.kinds()::find));
    }

    /**
     * Checks mappings and rules against the source, before a plan is made.
     *
     * @return warnings for the user
     * @throws Problem if two namespaces would become one
     */
    public static List<Problem> check(RestoreOptions options, ObjectSource source) {
        Optional<ResourceKind> namespaces = source.kinds().find(new GroupKind("", "Namespace"));
        if (!options.namespaceMapping().isEmpty() && namespaces.isPresent()) {
            var names = new HashSet<String>();
            var _ = source.read(namespaces.get(), options.selection(), namespace -> names.add(namespace.name()));
            NamespaceMapping.of(options.namespaceMapping()).requireDistinct(names);
        }
        return modifiers(options, source)
                .map(rules -> rules.withoutKind(source.kinds()))
                .orElse(List.of());
    }
}
