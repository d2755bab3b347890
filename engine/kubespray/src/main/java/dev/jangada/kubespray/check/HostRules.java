package dev.jangada.kubespray.check;

import static dev.jangada.problem.Severity.ERROR;
import static dev.jangada.problem.Severity.WARNING;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.inventory.ansible.HostVariables;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.cluster.VariableValues;
import dev.jangada.kubespray.network.AddressRange;
import dev.jangada.problem.NameList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Names, addresses and passwords of the hosts. */
final class HostRules {

    /** Source: Kubespray 2.31, roles/kubernetes/preinstall/tasks/0040-verify-settings.yml, "Stop if bad hostname". */
    private static final Pattern NAME =
            Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");

    /** The variables in which Ansible looks for passwords. */
    private static final List<String> PASSWORDS = List.of(
            "ansible_password",
            "ansible_ssh_pass",
            "ansible_ssh_password",
            "ansible_become_password",
            "ansible_become_pass",
            "ansible_sudo_pass");

    /** The variables that go before what Jangada tells Ansible about host keys. */
    private static final List<String> KEY_CHECKS =
            List.of("ansible_host_key_checking", "ansible_ssh_host_key_checking");

    private static final List<String> SSH_ARGUMENTS =
            List.of("ansible_ssh_args", "ansible_ssh_common_args", "ansible_ssh_extra_args");

    private static final Pattern NO_KEY_CHECK = Pattern.compile("(?i)StrictHostKeyChecking[= ]+[\"']?(?:no|off)\\b");

    private HostRules() {}

    static List<Finding> check(PlannedCluster cluster) {
        var findings = new ArrayList<Finding>();
        cluster.hosts().stream()
                .filter(host -> !NAME.matcher(host).matches())
                .forEach(host -> findings.add(Finding.on(host, ERROR, Rule.BAD_HOST_NAME, host)
                        .in(cluster.inventory().ansible().fileOf(host))));
        cluster.hosts().stream()
                .filter(cluster.groups()::containsKey)
                .forEach(host -> findings.add(Finding.on(host, ERROR, Rule.HOST_NAMED_LIKE_GROUP, host)));
        containedNames(cluster, findings);
        for (String variable : List.of("ip", "access_ip")) {
            addresses(cluster, variable, findings);
        }
        sshAddresses(cluster, findings);
        members(cluster, findings);
        all(cluster.hosts(), host -> isUnset(cluster.values(host), "ip"), Rule.NO_IP, findings);
        all(cluster.hosts(), host -> hasPassword(cluster.values(host)), Rule.PASSWORD_IN_CLEAR, findings);
        all(cluster.hosts(), host -> ignoresHostKey(cluster.values(host)), Rule.HOST_KEYS_NOT_CHECKED, findings);
        return findings;
    }

    /**
     * To replace a member of etcd, Kubespray deletes all certificates with its name in theirs.
     *
     * <p>Source: Kubespray 2.31, roles/recover_control_plane/etcd/tasks/main.yml: {@code rm …/*node1*}.
     */
    private static void containedNames(PlannedCluster cluster, List<Finding> findings) {
        for (String member : cluster.hosts(HostRole.ETCD)) {
            List<String> others = cluster.hosts().stream()
                    .filter(host -> !host.equals(member) && host.contains(member))
                    .toList();
            if (!others.isEmpty()) {
                findings.add(Finding.on(member, WARNING, Rule.CONTAINED_HOST_NAME, member, NameList.of(others)));
            }
        }
    }

    private static void addresses(PlannedCluster cluster, String variable, List<Finding> findings) {
        var known = new HashMap<AddressRange, String>();
        for (String host : cluster.hosts()) {
            cluster.values(host).text(variable).ifPresent(text -> {
                var address = AddressRange.address(text);
                if (address.isEmpty()) {
                    findings.add(Finding.on(host, ERROR, Rule.NOT_AN_ADDRESS, variable, text)
                            .about(variable, cluster.values(host)));
                    return;
                }
                String other = known.putIfAbsent(address.get(), host);
                if (other != null) {
                    findings.add(Finding.on(host, ERROR, Rule.DUPLICATE_ADDRESS, other, host, text, variable)
                            .about(variable, cluster.values(host)));
                }
            });
        }
    }

    /** Two names for one machine. Hosts behind a gateway can share its address, with a port for each. Ansible prefers the old variable names. */
    static void sshAddresses(PlannedCluster cluster, List<Finding> findings) {
        var known = new HashMap<String, String>();
        for (String host : cluster.hosts()) {
            VariableValues values = cluster.values(host);
            values.text("ansible_ssh_host")
                    .or(() -> values.text("ansible_host"))
                    .ifPresent(address -> {
                        String port = values.text("ansible_ssh_port")
                                .or(() -> values.text("ansible_port"))
                                .orElse("22");
                        String other = known.putIfAbsent(address + " " + port, host);
                        if (other != null) {
                            findings.add(Finding.on(
                                            host, ERROR, Rule.DUPLICATE_ADDRESS, other, host, address, "ansible_host")
                                    .in(cluster.inventory().ansible().fileOf(host)));
                        }
                    });
        }
    }

    private static void members(PlannedCluster cluster, List<Finding> findings) {
        Map<String, String> known = new HashMap<>();
        for (String host : cluster.hosts(HostRole.ETCD)) {
            cluster.memberName(host).ifPresent(name -> {
                String other = known.putIfAbsent(name, host);
                if (other != null) {
                    findings.add(Finding.on(host, ERROR, Rule.DUPLICATE_MEMBER_NAME, other, host, name)
                            .about("etcd_member_name", cluster.values(host)));
                }
            });
        }
        all(
                cluster.inventory().hasKubeadmEtcd()
                        ? List.of()
                        : cluster.groups().getOrDefault("etcd", List.of()),
                host -> isUnset(cluster.values(host), "etcd_member_name"),
                Rule.NO_MEMBER_NAME,
                findings);
    }

    private static boolean isUnset(VariableValues values, String name) {
        return values.written(name).isEmpty() && !values.isUnknown(name);
    }

    /** A template or an encrypted value is no password that others can read. */
    private static boolean hasPassword(VariableValues values) {
        return PASSWORDS.stream()
                .filter(name -> values.origin(name)
                        .filter(HostVariables.Origin::isEncrypted)
                        .isEmpty())
                .flatMap(name -> values.written(name).stream())
                .anyMatch(HostRules::isClearText);
    }

    private static boolean isClearText(JsonNode value) {
        return value.isValueNode()
                && !value.asText().isEmpty()
                && !value.asText().contains("{{");
    }

    private static boolean ignoresHostKey(VariableValues values) {
        return KEY_CHECKS.stream().anyMatch(name -> values.text(name).isPresent() && !values.isTrue(name))
                || SSH_ARGUMENTS.stream()
                        .flatMap(name -> values.written(name).stream())
                        .anyMatch(value -> NO_KEY_CHECK.matcher(value.asText()).find());
    }

    /** One finding for all hosts to which something applies. */
    private static void all(List<String> hosts, Predicate<String> applies, Rule rule, List<Finding> findings) {
        List<String> found = hosts.stream().filter(applies).toList();
        if (!found.isEmpty()) {
            findings.add(Finding.of(WARNING, rule, NameList.of(found)));
        }
    }
}
