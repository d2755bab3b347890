package dev.jangada.kubespray.check;

import static dev.jangada.problem.Severity.ERROR;
import static dev.jangada.problem.Severity.NOTE;
import static dev.jangada.problem.Severity.WARNING;

import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.cluster.VariableValues;
import dev.jangada.kubespray.network.AddressRange;
import dev.jangada.kubespray.release.KubesprayRelease;
import dev.jangada.kubespray.release.KubesprayReleases;
import dev.jangada.kubespray.release.VersionNumber;
import dev.jangada.kubespray.variable.KnownVariable;
import dev.jangada.kubespray.variable.KubesprayVariables;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Changes that a running cluster does not survive, or that Kubespray does not make. */
final class UpgradeRules {

    /** Source: Kubespray 2.31, roles/etcd/tasks: "You need to upgrade etcd to 3.5.26 or later before upgrade to 3.6". */
    private static final VersionNumber ETCD_GATE = new VersionNumber(List.of(3, 5, 26));

    private static final VersionNumber BEHIND_GATE = new VersionNumber(List.of(3, 6));

    private final PlannedCluster before;
    private final PlannedCluster after;
    private final List<Finding> findings = new ArrayList<>();

    private UpgradeRules(PlannedCluster before, PlannedCluster after) {
        this.before = before;
        this.after = after;
    }

    static List<Finding> check(PlannedCluster before, PlannedCluster after) {
        var rules = new UpgradeRules(before, after);
        rules.release(before.release().version());
        before.values().kubernetes().ifPresent(rules::kubernetes);
        before.values().etcd().ifPresent(rules::etcd);
        rules.hosts();
        rules.values(before.fixedValues(), before.hosts());
        rules.unknownValues();
        return rules.findings;
    }

    /** Checks versions and values alone, of a cluster whose inventory from before is not known. */
    static List<Finding> check(
            Optional<VersionNumber> release,
            Map<String, String> values,
            List<VersionNumber> kubernetes,
            List<VersionNumber> etcd,
            PlannedCluster after) {
        var rules = new UpgradeRules(after, after);
        release.ifPresent(rules::release);
        kubernetes.forEach(rules::kubernetes);
        etcd.forEach(rules::etcd);
        rules.values(values, List.of());
        return rules.findings;
    }

    private void release(VersionNumber from) {
        VersionNumber to = after.release().version();
        if (!to.isAtLeast(from)) {
            findings.add(Finding.of(ERROR, Rule.OLDER_RELEASE, from, to));
        } else if (to.minorNumber() > from.minorNumber() + 1) {
            VersionNumber next = from.plusMinors(1);
            VersionNumber patch = KubesprayReleases.all().stream()
                    .map(KubesprayRelease::version)
                    .filter(known -> known.minor().equals(next))
                    .findFirst()
                    .orElse(next);
            findings.add(Finding.of(ERROR, Rule.SKIPPED_RELEASE, from, to, patch));
        }
    }

    private void kubernetes(VersionNumber from) {
        after.values().kubernetes().ifPresent(to -> {
            if (!to.isAtLeast(from)) {
                findings.add(Finding.of(ERROR, Rule.OLDER_KUBERNETES, from, to));
            } else if (to.minorNumber() > from.minorNumber() + 1) {
                findings.add(Finding.of(ERROR, Rule.SKIPPED_KUBERNETES, from, to, from.plusMinors(1)));
            }
        });
    }

    /** An older patch release reads the same data, and an older minor release does not start with it. */
    private void etcd(VersionNumber from) {
        after.values().etcd().ifPresent(to -> {
            if (!to.isAtLeast(from.minor())) {
                findings.add(Finding.of(ERROR, Rule.OLDER_ETCD, from, to));
            } else if (!from.isAtLeast(ETCD_GATE) && to.isAtLeast(BEHIND_GATE)) {
                findings.add(Finding.of(ERROR, Rule.OLD_ETCD, from, to));
            }
        });
    }

    private void hosts() {
        first("kube_control_plane", HostRole.CONTROL_PLANE);
        first("etcd", HostRole.ETCD);
        for (String host : before.hosts()) {
            if (!after.hosts().contains(host)) {
                findings.add(Finding.on(host, ERROR, Rule.MISSING_HOST, host));
                continue;
            }
            roles(host);
            addresses(host);
            Optional<String> name = before.memberName(host);
            Optional<String> other = after.memberName(host);
            if (name.isPresent() && other.isPresent() && !name.equals(other)) {
                findings.add(Finding.on(host, ERROR, Rule.CHANGED_MEMBER_NAME, host, name.get(), other.get()));
            }
        }
    }

    private void first(String group, HostRole role) {
        Optional<String> host = before.hosts(role).stream().findFirst();
        Optional<String> other = after.hosts(role).stream().findFirst();
        if (host.isPresent() && other.isPresent() && !host.equals(other)) {
            findings.add(Finding.on(other.get(), ERROR, Rule.CHANGED_FIRST_HOST, group, host.get(), other.get()));
        }
    }

    /** Kubespray removes nothing from a host that only leaves a group. */
    private void roles(String host) {
        for (HostRole role : List.of(HostRole.CONTROL_PLANE, HostRole.ETCD)) {
            if (before.hosts(role).contains(host) && !after.hosts(role).contains(host)) {
                findings.add(Finding.on(
                        host, ERROR, Rule.LEFT_GROUP, host, role == HostRole.ETCD ? "etcd" : "kube_control_plane"));
            }
        }
    }

    /** Certificates and etcd's member list contain the addresses. A worker only registers again. */
    private void addresses(String host) {
        boolean isWorkerOnly = !before.hosts(HostRole.CONTROL_PLANE).contains(host)
                && !before.hosts(HostRole.ETCD).contains(host);
        for (String name : List.of("ip", "access_ip", "ip6", "access_ip6")) {
            Optional<AddressRange> from = before.values(host).text(name).flatMap(AddressRange::address);
            Optional<AddressRange> to = after.values(host).text(name).flatMap(AddressRange::address);
            if (from.isPresent() && to.isPresent() && !from.equals(to)) {
                findings.add(Finding.on(
                                host,
                                isWorkerOnly ? WARNING : ERROR,
                                Rule.CHANGED_ADDRESS,
                                host,
                                name,
                                from.get(),
                                to.get())
                        .about(name, after.values(host)));
                return;
            }
        }
    }

    /**
     * Compares the fixed values.
     *
     * @param installed the {@link PlannedCluster#fixedValues} of the running cluster
     * @param installedHosts the hosts that are known to have the common value unless they have their own
     */
    private void values(Map<String, String> installed, List<String> installedHosts) {
        var changed = new HashSet<String>();
        for (KnownVariable variable : KubesprayVariables.all()) {
            String name = variable.name();
            if (!variable.isFixed()
                    || variable.follows().filter(changed::contains).isPresent()) {
                continue;
            }
            List<String> readers = after.readersOf(name);
            Optional<Finding> finding = change(variable, installed.get(name), after.values())
                    .or(() -> readers.stream()
                            .flatMap(host -> change(
                                    variable,
                                    installed.getOrDefault(
                                            name + PlannedCluster.ON_HOST + host,
                                            installedHosts.contains(host)
                                                            && before.readersOf(name)
                                                                    .contains(host)
                                                    ? installed.get(name)
                                                    : null),
                                    after.values(host))
                                    .map(found -> found.on(host))
                                    .stream())
                            .findFirst());
            finding.ifPresent(found -> {
                findings.add(found);
                changed.add(name);
            });
        }
    }

    private static Optional<Finding> change(KnownVariable variable, @Nullable String installed, VariableValues values) {
        if (installed == null) {
            return Optional.empty();
        }
        String name = variable.name();
        return PlannedCluster.fixedValue(values, name)
                .filter(value -> !isSame(installed, value) && !(variable.isAdditive() && isExtension(installed, value)))
                .map(value -> Finding.of(ERROR, Rule.CHANGED_VALUE, name, installed, value)
                        .about(name, values));
    }

    /** An IPv6 network has several spellings. */
    private static boolean isSame(String installed, String value) {
        return installed.equals(value)
                || AddressRange.network(installed)
                        .filter(network -> AddressRange.network(value).equals(Optional.of(network)))
                        .isPresent();
    }

    /** Whether a feature is switched on, or a list keeps all its items. */
    private static boolean isExtension(String installed, String value) {
        return installed.equalsIgnoreCase("false")
                || List.of(value.toLowerCase(Locale.ROOT).split(",", -1))
                        .containsAll(List.of(installed.toLowerCase(Locale.ROOT).split(",", -1)));
    }

    /** The installed inventory is checked nowhere else, so what could not be read in it is reported here. */
    private void unknownValues() {
        before.unreadFiles().stream()
                .filter(file -> !after.unreadFiles().contains(file))
                .forEach(file -> findings.add(Finding.of(WARNING, Rule.ENCRYPTED_FILE, file)));
        KubesprayVariables.all().stream()
                .filter(KnownVariable::isFixed)
                .map(KnownVariable::name)
                .filter(name -> before.values().written(name).isPresent()
                        && before.values().isUnknown(name)
                        && !after.values().isUnknown(name))
                .forEach(name ->
                        findings.add(Finding.of(NOTE, Rule.NOT_CHECKED, name).about(name, before.values())));
    }
}
