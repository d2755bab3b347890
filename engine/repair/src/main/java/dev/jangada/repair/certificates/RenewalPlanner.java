package dev.jangada.repair.certificates;

import dev.jangada.hosts.Distribution;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.pki.Authorities;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.NameList;
import dev.jangada.repair.certificates.RenewalSelection.Change;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.HostBackup;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.procedure.RepairDraft;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Turns a renewal into steps. Nodes that expired certificates have stopped come first and all at once, because their etcd members need each
 * other. Working nodes follow one at a time, and workers come last.
 */
final class RenewalPlanner {

    /** A clock that differs more would give wrong dates. New certificates are backdated by at least as much. */
    private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofHours(1);

    private final Observation observation;
    private final RepairDraft draft;
    private final Instant now;
    private final List<NodeCertificates> nodes;
    private final Map<String, String> backups = new LinkedHashMap<>();
    private final RenewalSelection selection;
    private final MountedFiles mounted;

    private RenewalPlanner(
            ClusterCertificates certificates,
            Validity validity,
            RenewalRequest request,
            Observation observation,
            RepairDraft draft) {
        this.observation = observation;
        this.draft = draft;
        this.mounted = new MountedFiles(draft);
        this.now = observation.now().truncatedTo(ChronoUnit.SECONDS);
        this.nodes = certificates.nodes();
        var first = new RenewalSelection(certificates, validity, request, now);
        this.selection = first.lacksKey()
                ? new RenewalSelection(certificates.with(keysInBackups()), validity, request, now)
                : first;
        if (selection.changes().equals(first.changes())) {
            // The steps need not open the repository.
            backups.clear();
        }
    }

    /** Reads the certificates of all hosts, and adds the steps to a draft. */
    static void plan(RenewalRequest request, Observation observation, RepairDraft draft) {
        HostConnections hosts = draft.access().hosts();
        ClusterCertificates certificates =
                ClusterCertificates.read(hosts, name -> observation.host(name).map(ObservedHost::facts));
        Validity validity = certificates.nodes().stream()
                .filter(node -> node.host().roles().contains(HostRole.CONTROL_PLANE))
                .findFirst()
                .map(node -> Validity.read(hosts.get(node.name()).asRoot(), node.facts()))
                .orElse(Validity.of("", ""));
        plan(certificates, validity, request, observation, draft);
    }

    /** Adds the steps for certificates that were read already. */
    static void plan(
            ClusterCertificates certificates,
            Validity validity,
            RenewalRequest request,
            Observation observation,
            RepairDraft draft) {
        var planner = new RenewalPlanner(certificates, validity, request, observation, draft);
        certificates.unreadable().forEach((host, why) -> {
            if (request.hosts().contains(host)) {
                draft.obstacle(CertificateMessage.HOST_NOT_READ, host, why);
            } else if (request.includes(host)) {
                draft.warning(CertificateWarning.HOST_SKIPPED, host, why);
            }
        });
        planner.checkClocks(request);
        planner.addReasons();
        planner.addSteps();
    }

    private Authorities keysInBackups() {
        var keys = new ArrayList<Authorities>();
        for (NodeCertificates node : nodes) {
            Optional<HostBackup> backup = node.isWorker() ? Optional.empty() : observation.lastBackup(node.name());
            backup.ifPresent(found -> {
                backups.put(node.name(), found.name());
                keys.add(Authorities.readKeys(found.files().saved(), node.authorityFiles()));
            });
        }
        return Authorities.merge(keys);
    }

    private void checkClocks(RenewalRequest request) {
        for (NodeCertificates node : nodes) {
            Duration difference =
                    node.facts().clockAhead().orElse(Duration.ZERO).abs();
            if (request.includes(node.name()) && difference.compareTo(MAX_CLOCK_DIFFERENCE) > 0) {
                // The clock of one worker must not keep the control plane down.
                if (node.isWorker()) {
                    draft.warning(CertificateWarning.CLOCK_DIFFERS, node.name(), difference);
                } else {
                    draft.obstacle(CertificateWarning.CLOCK_DIFFERS, node.name(), difference);
                }
            }
        }
    }

    private void addReasons() {
        selection.obstacles().forEach(draft::obstacle);
        for (LocalizedMessage reason : selection.warnings()) {
            if (selection.changes().isEmpty()) {
                draft.obstacle(reason);
            } else {
                draft.warning(
                        (CertificateWarning) reason.message(),
                        reason.arguments().toArray());
            }
        }
        selection.changes().stream()
                .flatMap(change -> change.until().stream())
                .min(Comparator.naturalOrder())
                .ifPresent(end -> draft.warning(CertificateWarning.VALID_UNTIL, end));
        if (!backups.isEmpty()) {
            draft.warning(
                    CertificateWarning.KEY_FROM_BACKUP,
                    NameList.of(backups.values().stream().distinct().toList()));
        }
    }

    private void addSteps() {
        List<String> stopped = hosts(node -> !node.isWorker() && isStopped(node));
        List<String> withEtcd = stopped.stream()
                .filter(host -> components(List.of(host)).contains(StaticPod.ETCD))
                .toList();
        renew(stopped);
        draft.restart(withEtcd, components(withEtcd));
        List<String> withoutEtcd =
                stopped.stream().filter(host -> !withEtcd.contains(host)).toList();
        draft.restart(withoutEtcd, components(withoutEtcd));
        restartMounters(stopped);
        List<String> working = hosts(node -> !node.isWorker() && !stopped.contains(node.name()));
        working.forEach(host -> renewAndRestart(List.of(host)));
        renewAndRestart(hosts(NodeCertificates::isWorker));
        if (!stopped.isEmpty()) {
            draft.warning(CertificateWarning.RESTARTED_AT_ONCE, stopped.size(), NameList.of(stopped));
        }
        if (interruptsApi(components(working), stopped)) {
            draft.warning(CertificateWarning.NO_REDUNDANCY);
        }
        mounted.nameOthers();
        addLastSteps();
    }

    /** Whether the restart of one node leaves no API server or no quorum. Hosts that could not be checked count as down. */
    private boolean interruptsApi(List<String> restarted, List<String> repaired) {
        int members = observation.hosts(HostRole.ETCD).size()
                + observation.unobservedMembers().size();
        return (restarted.contains(StaticPod.API_SERVER) && running(Component.API_SERVER, repaired) <= 1)
                || (restarted.contains(StaticPod.ETCD) && running(Component.ETCD, repaired) - 1 <= members / 2);
    }

    private long running(Component component, List<String> repaired) {
        return observation.hosts().stream()
                .filter(host -> host.isRunning(component)
                        || (repaired.contains(host.name()) && has(host.facts(), component.program())))
                .count();
    }

    private void addLastSteps() {
        Optional<Change> admin = selection.changes().stream()
                .filter(change -> change.file().equals(Distribution.ADMIN_KUBECONFIG))
                .filter(change -> observation
                        .host(change.host())
                        .filter(host -> host.is(HostRole.CONTROL_PLANE))
                        .isPresent())
                .findFirst();
        if (selection.changes().stream().anyMatch(change -> change.use() == CertificateUse.CA)) {
            selection.authoritiesUntil().ifPresent(end -> draft.warning(CertificateWarning.CA_EXTENDED, end));
            admin.ifPresent(
                    change -> draft.add(CertificateRepair.CLUSTER_INFO, List.of(change.host()), parameters(List.of())));
        }
        // If it has expired, so has the user's copy, and the checks at the end write a new one.
        admin.filter(change -> !change.isExpired())
                .ifPresent(change -> draft.add(CertificateRepair.KUBECONFIG, List.of(change.host())));
    }

    /** The hosts with changes that meet a condition. */
    private List<String> hosts(Predicate<NodeCertificates> condition) {
        return nodes.stream()
                .filter(node -> !changes(List.of(node.name())).isEmpty() && condition.test(node))
                .map(NodeCertificates::name)
                .toList();
    }

    private List<Change> changes(List<String> hosts) {
        return selection.changes().stream()
                .filter(change -> hosts.contains(change.host()))
                .toList();
    }

    /** Whether a certificate has expired without which its API server or etcd member is of no use to clients. */
    private boolean isStopped(NodeCertificates node) {
        return changes(List.of(node.name())).stream()
                .filter(Change::isExpired)
                .anyMatch(change -> switch (change.use()) {
                    case CA, ETCD, API_SERVER -> true;
                    case KUBELET -> isPodDown(node, Component.API_SERVER) || isPodDown(node, Component.ETCD);
                    case API_SERVER_CLIENT, CONTROLLER_MANAGER, SCHEDULER, ADMIN, COPY -> false;
                });
    }

    private boolean isPodDown(NodeCertificates node, Component component) {
        return observation
                .host(node.name())
                .filter(host -> host.pod(component).isPresent() && !host.isRunning(component))
                .isPresent();
    }

    /** What uses the changed files of some hosts. After an expiry also their static Pods that are down, which may be in a long backoff. */
    private List<String> components(List<String> hosts) {
        Stream<String> users = changes(hosts).stream().flatMap(change -> users(change.use()));
        Stream<String> down = nodes.stream()
                .filter(node -> hosts.contains(node.name()) && isStopped(node))
                .flatMap(node -> Stream.of(Component.values())
                        .filter(component -> isPodDown(node, component))
                        .map(Component::program));
        List<String> all = Stream.concat(users, down).toList();
        List<NodeCertificates> affected =
                nodes.stream().filter(node -> hosts.contains(node.name())).toList();
        return Stream.of(Component.values())
                .map(Component::program)
                .filter(all::contains)
                .flatMap(name -> name.equals(StaticPod.ETCD) ? Stream.of(name, "etcd-events") : Stream.of(name))
                .filter(name -> affected.stream().anyMatch(node -> has(node.facts(), name)))
                .toList();
    }

    private static boolean has(HostFacts facts, String component) {
        return facts.staticPods().pod(component).isPresent()
                || facts.service(component).isPresent();
    }

    private static Stream<String> users(CertificateUse use) {
        Stream<Component> components = switch (use) {
            case CA -> Stream.of(Component.values());
            case ETCD -> Stream.of(Component.ETCD);
            case API_SERVER, API_SERVER_CLIENT -> Stream.of(Component.API_SERVER);
            case CONTROLLER_MANAGER -> Stream.of(Component.CONTROLLER_MANAGER);
            case SCHEDULER -> Stream.of(Component.SCHEDULER);
            case KUBELET -> Stream.of(Component.KUBELET);
            case ADMIN, COPY -> Stream.of();
        };
        return components.map(Component::program);
    }

    private void renewAndRestart(List<String> hosts) {
        renew(hosts);
        draft.restart(
                hosts.stream()
                        .filter(host -> !components(List.of(host)).isEmpty())
                        .toList(),
                components(hosts));
        restartMounters(hosts);
    }

    private void restartMounters(List<String> hosts) {
        mounted.restart(
                nodes.stream().filter(node -> hosts.contains(node.name())).toList(),
                host -> changes(List.of(host)).stream().map(Change::file).toList(),
                host -> components(List.of(host)));
    }

    private void renew(List<String> hosts) {
        List<Change> changes = changes(hosts);
        draft.add(
                CertificateRepair.RENEW,
                hosts,
                parameters(hosts),
                Names.ofFiles(changes.stream().map(Change::file).toList()));
    }

    /** Hosts with the same changes share an entry, which keeps the plan of a large cluster small. */
    private RenewFiles.Parameters parameters(List<String> hosts) {
        Map<List<RenewFiles.File>, List<String>> groups = new LinkedHashMap<>();
        hosts.forEach(host -> groups.computeIfAbsent(
                        changes(List.of(host)).stream()
                                .map(change -> new RenewFiles.File(change.file(), text(change.until())))
                                .toList(),
                        _ -> new ArrayList<>())
                .add(host));
        return new RenewFiles.Parameters(
                now.toString(),
                text(selection.authoritiesUntil()),
                nodes.stream()
                        .filter(node -> !node.isWorker())
                        .flatMap(node -> node.authorityFiles().stream())
                        .distinct()
                        .toList(),
                backups,
                groups.entrySet().stream()
                        .map(group -> new RenewFiles.Group(group.getValue(), group.getKey()))
                        .toList());
    }

    private static String text(Optional<Instant> time) {
        return time.map(Instant::toString).orElse("");
    }
}
