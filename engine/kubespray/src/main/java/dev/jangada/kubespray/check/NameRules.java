package dev.jangada.kubespray.check;

import static dev.jangada.problem.Severity.ERROR;
import static dev.jangada.problem.Severity.WARNING;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.cluster.VariableValues;
import dev.jangada.kubespray.release.KubesprayRelease;
import dev.jangada.kubespray.variable.KubesprayVariables;
import dev.jangada.kubespray.variable.VariableName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Variables and variable files that have no effect, because no role or playbook of the release reads them. */
final class NameRules {

    /** Kubespray's sample for sites without internet access has these names, so users rely on them. */
    private static final Set<String> MIRROR_VARIABLES = Set.of("files_repo", "registry_host");

    /** Every sample inventory still sets these, although nothing reads them. Users did not choose them, and lose nothing. */
    private static final Set<String> SAMPLE_LEFTOVERS = Set.of("default_kubelet_config_dir", "kube_ovn_vlan_name");

    private static final Pattern TEMPLATE = Pattern.compile("\\{[{%].*?[%}]}");
    private static final Pattern NOT_A_WORD = Pattern.compile("\\W+");

    private NameRules() {}

    static List<Finding> check(PlannedCluster cluster) {
        var firstHosts = new TreeMap<String, String>();
        var values = new HashSet<JsonNode>();
        for (String host : cluster.hosts()) {
            VariableValues variables = cluster.values(host);
            variables.names().stream()
                    .filter(name -> isEnabled(variables, name))
                    .forEach(name -> firstHosts.putIfAbsent(name, host));
            variables.names().forEach(name -> variables.written(name).ifPresent(values::add));
        }
        // A variable that another one refers to has an effect through that one.
        values.stream()
                .flatMap(value -> TEMPLATE.matcher(value.toString()).results())
                .flatMap(template -> NOT_A_WORD.splitAsStream(template.group()))
                .forEach(firstHosts::remove);
        var findings = new ArrayList<Finding>();
        firstHosts.forEach((name, host) ->
                name(cluster, name).ifPresent(finding -> findings.add(finding.about(name, cluster.values(host)))));
        cluster.unusedFiles().forEach(file -> findings.add(Finding.of(WARNING, Rule.FILE_NOT_READ, file)));
        return findings;
    }

    /** Old samples switch off much that is gone, such as {@code krew_root_dir} with {@code krew_enabled}; nothing is lost with that. */
    private static boolean isEnabled(VariableValues values, String name) {
        for (int end = name.indexOf('_'); end > 0; end = name.indexOf('_', end + 1)) {
            String toggle = name.substring(0, end) + "_enabled";
            if (values.written(toggle).filter(NameRules::isOff).isPresent() && !MIRROR_VARIABLES.contains(name)) {
                return false;
            }
        }
        return values.written(name).filter(value -> !isOff(value)).isPresent();
    }

    private static boolean isOff(JsonNode value) {
        return value.isContainerNode()
                ? value.isEmpty()
                : value.asText().isEmpty() || value.asText().equalsIgnoreCase("false");
    }

    private static Optional<Finding> name(PlannedCluster cluster, String name) {
        KubesprayRelease release = cluster.release();
        if (name.startsWith("ansible_") || SAMPLE_LEFTOVERS.contains(name) || !name.matches(".*[-_].*")) {
            return Optional.empty();
        }
        if (MIRROR_VARIABLES.contains(name)) {
            return Optional.of(Finding.of(cluster.unreadFiles().isEmpty() ? ERROR : WARNING, Rule.UNUSED_MIRROR, name));
        }
        Optional<VariableName> known = KubesprayVariables.name(name);
        if (known.isEmpty()) {
            return KubesprayVariables.suggestion(name, release)
                    .map(similar -> Finding.of(WARNING, Rule.UNKNOWN_VARIABLE, name, similar));
        }
        return known.filter(found -> !found.isReadBy(release))
                .map(found -> found.first()
                        .filter(first -> !release.version().isAtLeast(first))
                        .map(first -> Finding.of(WARNING, Rule.NEWER_VARIABLE, name, first, release))
                        .or(() -> found.last().map(last -> Finding.of(WARNING, Rule.REMOVED_VARIABLE, name, last)))
                        .orElseGet(() -> Finding.of(WARNING, Rule.UNREAD_VARIABLE, name)));
    }
}
