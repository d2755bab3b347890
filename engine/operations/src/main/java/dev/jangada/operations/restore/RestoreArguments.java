package dev.jangada.operations.restore;

import dev.jangada.operations.source.SelectionArguments;
import dev.jangada.restore.ExistingPolicy;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.VolumePolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The options of a restore as words of a command line. */
public final class RestoreArguments {

    private RestoreArguments() {}

    /** The options as they would be typed; without those that have their default value. */
    public static List<String> of(RestoreOptions options) {
        if (options.flags().contains(RestoreFlag.VERBATIM)) {
            // Only undo and start use it, and no option selects it.
            return List.of();
        }
        var arguments = new ArrayList<>(SelectionArguments.of(options.selection()));
        if (!options.release().isEmpty()) {
            arguments.addAll(List.of("--release", options.release()));
        }
        if (options.existing() != ExistingPolicy.SKIP) {
            arguments.addAll(List.of("--existing", options.existing().code()));
        }
        if (options.volumes() != VolumePolicy.REATTACH) {
            arguments.addAll(List.of("--volumes", options.volumes().code()));
        }
        options.flags().stream()
                .filter(choice -> choice != RestoreFlag.MANAGED_FIELDS && choice != RestoreFlag.VOLUME_DATA)
                .sorted()
                .map(choice -> "--" + choice.code())
                .forEach(arguments::add);
        if (!options.flags().contains(RestoreFlag.MANAGED_FIELDS)) {
            arguments.add("--no-managed-fields");
        }
        options.statusKinds().forEach(kind -> arguments.addAll(List.of("--status", kind)));
        mapping(arguments, "--namespace-mapping", options.namespaceMapping());
        mapping(arguments, "--node-mapping", options.nodeMapping());
        options.mappings().words().forEach(word -> arguments.addAll(List.of("--map", word)));
        if (!options.modifiers().isEmpty()) {
            arguments.add("--resource-modifiers");
        }
        return arguments;
    }

    private static void mapping(List<String> arguments, String option, Map<String, String> mapping) {
        if (!mapping.isEmpty()) {
            arguments.addAll(List.of(
                    option,
                    mapping.entrySet().stream()
                            .sorted(Map.Entry.comparingByKey())
                            .map(entry -> entry.getKey() + "=" + entry.getValue())
                            .collect(Collectors.joining(","))));
        }
    }
}
