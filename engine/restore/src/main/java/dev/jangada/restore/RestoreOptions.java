package dev.jangada.restore;

import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.transform.MappingType;
import dev.jangada.kube.model.transform.Mappings;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The options of a restore.
 *
 * @param selection the objects to restore
 * @param existing what is done with objects that exist in the target and differ
 * @param volumes what is done with PersistentVolumes and PersistentVolumeClaims
 * @param flags the boolean options that are on
 * @param statusKinds kinds whose status is restored too, by resource name, such as {@code certificates.cert-manager.io}
 * @param namespaceMapping new names of namespaces, by their names in the source
 * @param nodeMapping new names of nodes, by their names in the source
 * @param modifiers the content of a resource modifier file, empty for none
 * @param sourceNamespace the namespace of objects that do not name one, as in manifests
 * @param release the Helm release to which the selection is limited, as {@code NAMESPACE/NAME}; empty for none
 * @param mappings new names of classes, images, hosts and Services
 */
public record RestoreOptions(
        Selection selection,
        ExistingPolicy existing,
        VolumePolicy volumes,
        Set<RestoreFlag> flags,
        List<String> statusKinds,
        Map<String, String> namespaceMapping,
        Map<String, String> nodeMapping,
        String modifiers,
        String sourceNamespace,
        String release,
        Mappings mappings) {

    /** Creates missing objects, with their {@code managedFields}, and changes no existing one. */
    public static final RestoreOptions DEFAULT = new RestoreOptions(
            Selection.ALL,
            ExistingPolicy.SKIP,
            VolumePolicy.REATTACH,
            Set.of(RestoreFlag.MANAGED_FIELDS),
            List.of(),
            Map.of(),
            Map.of(),
            "",
            "default",
            "",
            Mappings.NONE);

    public RestoreOptions {
        flags = Set.copyOf(flags);
        statusKinds = List.copyOf(statusKinds);
        namespaceMapping = Map.copyOf(namespaceMapping);
        nodeMapping = Map.copyOf(nodeMapping);
    }

    /** Limits the selection to a Helm release. */
    public RestoreOptions withRelease(String other) {
        return changed(copy -> copy.release = other);
    }

    /** Replaces the mappings of classes, images, hosts and Services. */
    public RestoreOptions with(Mappings others) {
        return changed(copy -> copy.mappings = others);
    }

    /** Replaces the selection. */
    public RestoreOptions with(Selection other) {
        return changed(copy -> copy.selection = other);
    }

    /** Replaces the policy for existing objects. */
    public RestoreOptions with(ExistingPolicy other) {
        return changed(copy -> copy.existing = other);
    }

    /** Replaces the policy for volumes. */
    public RestoreOptions with(VolumePolicy other) {
        return changed(copy -> copy.volumes = other);
    }

    /** Replaces the boolean options. */
    public RestoreOptions with(Set<RestoreFlag> others) {
        return changed(copy -> copy.flags = others);
    }

    /** Turns a boolean option on. */
    public RestoreOptions and(RestoreFlag flag) {
        var all = EnumSet.of(flag);
        all.addAll(flags);
        return with(all);
    }

    /** The name in the source of a namespace of the target. */
    public String originalNamespace(String namespace) {
        return namespaceMapping.entrySet().stream()
                .filter(entry -> entry.getValue().equals(namespace))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(namespace);
    }

    /** Whether a boolean option is on. */
    public boolean has(RestoreFlag choice) {
        return flags.contains(choice);
    }

    /** What is left out of the source and its objects. */
    public SanitizeOptions sanitizeOptions() {
        if (has(RestoreFlag.VERBATIM)) {
            return SanitizeOptions.NONE;
        }
        return new SanitizeOptions(
                SanitizeOptions.Level.GUIDE, has(RestoreFlag.SYSTEM_NAMESPACES), has(RestoreFlag.FINISHED_JOBS), false);
    }

    /** Whether known dangers hold objects back. An undo or a start does what the user has seen and asked for. */
    public boolean holdsBack() {
        return !has(RestoreFlag.FORCE) && !has(RestoreFlag.VERBATIM);
    }

    /** Maps the Service names of each mapped namespace too, unless the user has mapped them. */
    public RestoreOptions withMappedServices() {
        return with(mappings.withDefaults(MappingType.SERVICE, namespaceMapping));
    }

    /** Whether any workloads are restored stopped. */
    public boolean stopsWorkloads() {
        return has(RestoreFlag.STOPPED) || has(RestoreFlag.SCALE_TO_ZERO) || has(RestoreFlag.SUSPEND_CRON_JOBS);
    }

    private RestoreOptions changed(Consumer<Copy> change) {
        var copy = new Copy();
        change.accept(copy);
        return new RestoreOptions(
                copy.selection,
                copy.existing,
                copy.volumes,
                copy.flags,
                statusKinds,
                namespaceMapping,
                nodeMapping,
                modifiers,
                sourceNamespace,
                copy.release,
                copy.mappings);
    }

    /** The components that a copy can change. */
    private final class Copy {
        Selection selection = selection();
        ExistingPolicy existing = existing();
        VolumePolicy volumes = volumes();
        Set<RestoreFlag> flags = flags();
        String release = release();
        Mappings mappings = mappings();
    }
}
