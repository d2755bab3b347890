package dev.jangada.cli;

import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Model.OptionSpec;

/** The groups in which the help of a command shows its options, if it has many. */
enum HelpGroup {
    SOURCE("--from --to --switch --back --target-is-down --plan-file --save --dry-run --rehearsal"),
    SELECTION(
            "--all-namespaces --namespace --all --workload --release --selector --include-kinds --exclude-kinds --include-names --exclude-names"
                    + " --namespace-selector --exclude-namespaces --field-selector --all-kinds --include-cluster-resources --system-namespaces"
                    + " --finished-jobs --node-owned"),
    EXISTING("--existing --force-conflicts --prune --prune-definitions --prune-volumes --confirm"),
    CHANGES("--map --namespace-mapping --node-mapping --resource-modifiers --stopped"
            + " --keep-service-addresses --drop-finalizers --managed-fields --status"),
    VOLUMES("--volumes --no-volumes --wait-for-volumes"),
    /** Everything else. */
    OTHER("");

    private final String options;

    HelpGroup(String options) {
        this.options = options;
    }

    static HelpGroup of(OptionSpec option) {
        // Kubespray's release selects no objects, unlike Helm's.
        if (option.longestName().equals("--release") && option.paramLabel().equals("VERSION")) {
            return OTHER;
        }
        for (HelpGroup group : values()) {
            if (group.place(option) >= 0) {
                return group;
            }
        }
        return OTHER;
    }

    /** The place of an option in this group, or -1. */
    int place(OptionSpec option) {
        return List.of(options.split(" ")).indexOf(option.longestName());
    }

    /** The key of its heading in the help texts. */
    String heading() {
        return "usage.group." + name().toLowerCase(Locale.ROOT);
    }
}
