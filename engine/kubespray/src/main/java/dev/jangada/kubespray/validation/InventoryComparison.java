package dev.jangada.kubespray.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.jangada.hosts.inventory.ansible.AnsibleInventory;
import dev.jangada.kubespray.check.Finding;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.playbook.ListedInventory;
import dev.jangada.kubespray.playbook.Passwords;
import dev.jangada.kubespray.toolchain.Toolchain;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Severity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Compares Jangada's reading of an inventory with Ansible's. Ansible is the authority: after a difference, a playbook would change other
 * hosts, or use other values, than those that were checked and confirmed. Findings never contain values.
 */
public final class InventoryComparison {

    private static final String ALL = "all";
    private static final String VAULT = "__ansible_vault";
    private static final String UNSAFE = "__ansible_unsafe";

    private final ListedInventory listed;
    private final List<Finding> findings = new ArrayList<>();

    private InventoryComparison(ListedInventory listed) {
        this.listed = listed;
    }

    /**
     * Compares the inventory of a cluster, with the variables of the groups that Kubespray creates at run time.
     *
     * @param variables selects the variables to compare
     * @throws dev.jangada.problem.Problem if Ansible cannot read the inventory
     */
    public static List<Finding> of(
            PlannedCluster cluster,
            Path inventory,
            Toolchain toolchain,
            Passwords passwords,
            Predicate<String> variables) {
        var comparison = new InventoryComparison(ListedInventory.read(
                toolchain.python(),
                Optional.of(toolchain.kubespray()),
                inventory,
                passwords,
                cluster.inventory().runtimeGroups()));
        comparison.groups(cluster.groups());
        comparison.variables(
                // With a file that only Ansible can decrypt, Jangada treats the values as unknown.
                cluster.hosts().stream()
                        .filter(host -> cluster.values(host).unreadFiles().isEmpty())
                        .toList(),
                host -> cluster.values(host).names(),
                (host, name) -> cluster.values(host).written(name),
                variables);
        return List.copyOf(comparison.findings);
    }

    /**
     * Compares an inventory as it is written.
     *
     * @param listed Ansible's reading, without run-time groups
     * @param variables selects the variables to compare
     */
    public static List<Finding> of(AnsibleInventory inventory, ListedInventory listed, Predicate<String> variables) {
        var comparison = new InventoryComparison(listed);
        comparison.groups(inventory.groups());
        comparison.variables(
                inventory.hosts(),
                host -> inventory.variables(host).names(),
                (host, name) -> inventory.variables(host).value(name),
                variables);
        return List.copyOf(comparison.findings);
    }

    private void groups(Map<String, List<String>> own) {
        Map<String, List<String>> ansible = listed.groups();
        var names = new LinkedHashSet<>(List.of(ALL));
        names.addAll(ansible.keySet());
        names.addAll(own.keySet());
        names.remove("ungrouped");
        // A host that only one side knows is reported once, not for each of its groups.
        var reported = new HashSet<String>();
        for (String group : names) {
            List<String> theirs = without(ansible.getOrDefault(group, List.of()), reported);
            List<String> ours = without(own.getOrDefault(group, List.of()), reported);
            List<String> extra = without(theirs, Set.copyOf(ours));
            List<String> missing = without(ours, Set.copyOf(theirs));
            if (!extra.isEmpty()) {
                add(ValidationMessage.ANSIBLE_HAS_MORE_HOSTS, group, String.join(", ", extra));
            }
            if (!missing.isEmpty()) {
                add(ValidationMessage.ANSIBLE_HAS_FEWER_HOSTS, group, String.join(", ", missing));
            }
            if (group.equals(ALL)) {
                reported.addAll(extra);
                reported.addAll(missing);
            } else if (extra.isEmpty() && missing.isEmpty() && isOrdered(group) && !theirs.equals(ours)) {
                add(ValidationMessage.ANSIBLE_HAS_OTHER_ORDER, group, String.join(", ", theirs));
            }
        }
    }

    /** Kubespray starts on the first host of these groups, and names etcd members by position. */
    private static boolean isOrdered(String group) {
        return Set.of("kube_control_plane", "kube-master", "etcd").contains(group);
    }

    private static List<String> without(List<String> hosts, Set<String> others) {
        return hosts.stream().filter(host -> !others.contains(host)).toList();
    }

    private void variables(
            List<String> hosts,
            Function<String, Collection<String>> ownNames,
            BiFunction<String, String, Optional<JsonNode>> ownValue,
            Predicate<String> isCompared) {
        var differing = new TreeMap<String, List<String>>();
        for (String host : hosts) {
            JsonNode theirs = listed.variables(host);
            if (theirs.isMissingNode()) {
                continue;
            }
            var names = new HashSet<>(ownNames.apply(host));
            theirs.fieldNames().forEachRemaining(names::add);
            names.stream()
                    .filter(isCompared)
                    .filter(name -> !isSame(ownValue.apply(host, name).orElse(NullNode.instance), theirs.path(name)))
                    .forEach(name -> differing
                            .computeIfAbsent(name, _ -> new ArrayList<>())
                            .add(host));
        }
        differing.forEach(
                (name, names) -> add(ValidationMessage.ANSIBLE_HAS_OTHER_VALUE, name, String.join(", ", names)));
    }

    private static boolean isSame(JsonNode ours, JsonNode theirs) {
        if (theirs.has(VAULT)) {
            // Ansible lists the ciphertext, and Jangada may have decrypted it.
            return ours.isTextual() || ours.has(VAULT);
        }
        if (ours.has(UNSAFE)) {
            return isSame(ours.path(UNSAFE), theirs.has(UNSAFE) ? theirs.path(UNSAFE) : theirs);
        }
        if (ours.isNumber() && theirs.isNumber()) {
            return ours.asDouble() == theirs.asDouble();
        }
        if (ours.isArray() && theirs.isArray()) {
            return ours.size() == theirs.size()
                    && IntStream.range(0, ours.size()).allMatch(i -> isSame(ours.path(i), theirs.path(i)));
        }
        if (ours.isObject() && theirs.isObject()) {
            return ours.size() == theirs.size()
                    && ours.propertyStream().allMatch(field -> isSame(field.getValue(), theirs.path(field.getKey())));
        }
        return ours.equals(theirs.isMissingNode() ? NullNode.instance : theirs);
    }

    private void add(ValidationMessage message, String subject, String hosts) {
        findings.add(new Finding(Severity.ERROR, Optional.empty(), LocalizedMessage.of(message, subject, hosts)));
    }
}
