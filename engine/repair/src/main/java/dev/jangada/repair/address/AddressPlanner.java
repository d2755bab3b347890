package dev.jangada.repair.address;

import dev.jangada.hosts.AddressText;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.pki.Authorities;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.procedure.RepairDraft;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Plans the steps for changed addresses. It decides from its arguments alone, and reads no host. */
final class AddressPlanner {

    private static final String EVENTS_ETCD = "etcd-events";
    private static final String KUBELET = Component.KUBELET.program();

    /** Restarted only if their files change. */
    private static final List<String> LOAD_BALANCERS = List.of("haproxy", "keepalived");

    private final Observation observation;
    private final AddressSurvey survey;
    private final RepairDraft draft;
    private final Moves moves;
    private final Authorities authorities;

    /** The files that change, by host. */
    private final Map<String, List<String>> changes = new LinkedHashMap<>();

    AddressPlanner(Observation observation, AddressSurvey survey, RepairDraft draft) {
        this.observation = observation;
        this.survey = survey;
        this.draft = draft;
        this.moves = LostAddress.moves(survey.lost(), observation);
        this.authorities = Authorities.merge(survey.authorities().values());
        for (AddressFiles files : survey.files()) {
            List<String> paths = files.rewritten(moves, authorities).keySet().stream()
                    .sorted()
                    .toList();
            if (!paths.isEmpty()) {
                changes.put(files.host(), paths);
            }
        }
    }

    /** Plans only the member list, for hosts whose files are correct. */
    static void planPeerUrls(Observation observation, RepairDraft draft) {
        var urls = new TreeMap<String, List<String>>();
        PeerUrls.outdated(observation).stream()
                .flatMap(host -> host.etcd().stream())
                .forEach(etcd -> urls.put(etcd.memberName(), etcd.peerUrls()));
        draft.add(
                AddressRepair.PEER_URLS,
                List.of(),
                new PeerUrls(/* isForEvents= */ false, membersToAsk(observation), urls),
                String.join(", ", urls.keySet()));
    }

    private static List<String> membersToAsk(Observation observation) {
        return ObservedHost.names(observation.hosts(HostRole.ETCD).stream()
                .sorted(Comparator.comparing(host -> !host.isEtcdHealthy()))
                .toList());
    }

    void plan() {
        List<String> unreadMembers = observation.unobservedMembers();
        int read = observation.hosts(HostRole.ETCD).size();
        int members = read + unreadMembers.size();
        int moved = newPeerUrls(HostFacts::clusterEtcd).size();
        boolean replacesData = !observation.hasQuorum() && members > 1 && (members - moved) * 2 <= members;
        if (!observation.hasQuorum() && !unreadMembers.isEmpty() && (replacesData || read * 2 <= members)) {
            draft.obstacle(AddressMessage.MEMBERS_UNREAD, String.join(", ", unreadMembers));
        }
        checkAddresses();
        checkCertificates();
        checkEndpoint();
        showChanges();
        if (replacesData) {
            planWithNewData();
        } else {
            planWithQuorum();
        }
        List<String> workers = changes.keySet().stream()
                .filter(host -> observation.host(host).isEmpty())
                .toList();
        rewrite(workers);
        workers.stream()
                .map(this::users)
                .distinct()
                .forEach(programs -> draft.restart(
                        workers.stream()
                                .filter(host -> users(host).equals(programs))
                                .toList(),
                        programs));
        Moves everywhere = moves.only(move -> !move.isReused());
        observation.hosts(HostRole.CONTROL_PLANE).stream()
                .filter(host -> host.pod(Component.API_SERVER).isPresent()
                        && !everywhere.moves().isEmpty())
                .findFirst()
                .ifPresent(host -> draft.addLast(AddressRepair.CONFIG_MAPS, List.of(host.name()), everywhere));
    }

    private void planWithNewData() {
        List<String> hosts = ObservedHost.names(observation.hosts());
        List<String> members = ObservedHost.names(observation.members());
        draft.add(AddressRepair.STOP, hosts);
        rewrite(hosts);
        draft.add(AddressRepair.REPLACE_DATA, List.of(), new ReplaceData(members), String.join(", ", members));
        draft.add(AddressRepair.START, hosts);
        draft.restart(
                hosts,
                everything(hosts).stream()
                        .filter(program -> !program.startsWith(StaticPod.ETCD))
                        .toList());
        if (!newPeerUrls(HostFacts::eventsEtcd).isEmpty()) {
            draft.warning(AddressWarning.EVENTS_ETCD);
        }
    }

    /** The moved hosts come first, so that the quorum survives the restart of each other host. */
    private void planWithQuorum() {
        updatePeerUrls(/* isForEvents= */ false, newPeerUrls(HostFacts::clusterEtcd));
        updatePeerUrls(/* isForEvents= */ true, newPeerUrls(HostFacts::eventsEtcd));
        List<String> hosts = ObservedHost.names(observation.hosts());
        List<String> moved = hosts.stream().filter(moves.hosts()::contains).toList();
        rewrite(moved);
        draft.restart(moved, everything(moved));
        for (String host : hosts) {
            if (!moved.contains(host) && changes.containsKey(host)) {
                rewrite(List.of(host));
                draft.restart(List.of(host), users(host));
            }
        }
    }

    private Map<String, List<String>> newPeerUrls(Function<HostFacts, Optional<EtcdInstallation>> which) {
        var urls = new TreeMap<String, List<String>>();
        for (ObservedHost host : observation.hosts()) {
            which.apply(host.facts()).ifPresent(etcd -> {
                List<String> after = etcd.peerUrls().stream()
                        .map(moves.of(host.name())::apply)
                        .toList();
                if (!after.equals(etcd.peerUrls())) {
                    urls.put(etcd.memberName(), after);
                }
            });
        }
        return urls;
    }

    private void updatePeerUrls(boolean isForEvents, Map<String, List<String>> urls) {
        if (urls.isEmpty()) {
            return;
        }
        var parameters = new PeerUrls(isForEvents, membersToAsk(observation), urls);
        String names = String.join(", ", urls.keySet());
        if (observation.hasQuorum()) {
            draft.add(AddressRepair.PEER_URLS, List.of(), parameters, names);
        } else {
            // A member that has moved can still connect to the others, so a quorum forms when it starts.
            draft.addLast(AddressRepair.PEER_URLS, List.of(), parameters, names);
        }
    }

    private void rewrite(List<String> hosts) {
        draft.add(
                AddressRepair.REWRITE,
                hosts.stream().filter(changes::containsKey).toList(),
                new RewriteFiles(moves, signers(), AddressSurvey.authorityFiles(observation)));
    }

    /** One host with the key for each CA. */
    private List<String> signers() {
        return authorities.certificates().stream()
                .flatMap(authority -> survey.authorities().entrySet().stream()
                        .filter(host -> host.getValue().canSign(authority))
                        .map(Map.Entry::getKey)
                        .limit(1))
                .distinct()
                .toList();
    }

    private List<String> everything(List<String> hosts) {
        boolean hasEvents = observation.hosts().stream()
                .anyMatch(host -> host.facts().eventsEtcd().isPresent());
        return Stream.of(
                        Stream.of(Component.values()).map(Component::program),
                        Stream.of(EVENTS_ETCD).filter(_ -> hasEvents),
                        hosts.stream().flatMap(host -> users(host).stream()))
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    /** The programs that read the changed files of a host; their names are in the paths. */
    private List<String> users(String host) {
        List<String> paths = changes.getOrDefault(host, List.of());
        boolean isWorker = observation.host(host).isEmpty();
        Stream<String> programs = isWorker
                ? Stream.of(KUBELET)
                : Stream.of(
                        StaticPod.ETCD,
                        EVENTS_ETCD,
                        StaticPod.API_SERVER,
                        Component.CONTROLLER_MANAGER.program(),
                        Component.SCHEDULER.program(),
                        KUBELET);
        return Stream.concat(programs, LOAD_BALANCERS.stream())
                .filter(program -> paths.stream().anyMatch(path -> path.contains(program.replaceFirst("^kube-", ""))))
                .toList();
    }

    private void checkAddresses() {
        for (LostAddress lost : survey.lost()) {
            if (lost.doubt().isPresent() && observation.host(lost.host()).isEmpty()) {
                draft.warning(
                        AddressWarning.WORKER_DOUBTED,
                        lost.host(),
                        lost.address(),
                        lost.doubt().get());
            } else if (lost.doubt().isPresent() && !observation.hasQuorum()) {
                draft.obstacle(AddressMessage.DECIDE_FIRST, lost.host());
            }
        }
        for (Moves.Move move : moves.moves()) {
            if (!moves.from(move.from()).equals(Optional.of(move))
                    || !moves.to(move.to()).equals(Optional.of(move))) {
                draft.obstacle(AddressMessage.AMBIGUOUS, move.host(), move.from(), move.to());
            } else if (move.isReused()) {
                draft.warning(AddressWarning.REUSED, move.host(), move.from(), move.to());
            }
        }
        if (!survey.unread().isEmpty()) {
            draft.warning(AddressWarning.HOSTS_UNREAD, String.join(", ", survey.unread()), moves.describe());
        }
    }

    /** A host cannot work with a server certificate for its old address; any other certificate is only named. */
    private void checkCertificates() {
        for (AddressFiles files : survey.files()) {
            observation.host(files.host()).ifPresent(host -> {
                Moves own = moves.of(host.name());
                files.unsignable(own, authorities)
                        .forEach((path, certificate) -> authorities
                                .issuerOf(certificate)
                                .ifPresentOrElse(
                                        issuer -> draft.obstacle(
                                                AddressMessage.NO_CA_KEY,
                                                host.name(),
                                                path,
                                                authorities.fileOf(issuer)),
                                        () -> draft.warning(AddressWarning.FOREIGN_CERTIFICATE, host.name(), path)));
            });
        }
    }

    /** Nobody but the administrator knows the new place of a virtual address or load balancer. */
    private void checkEndpoint() {
        survey.files().stream()
                .flatMap(files -> files.servers().stream())
                .distinct()
                .filter(server -> moves.from(server).isEmpty())
                .filter(server ->
                        observation.hosts().stream().noneMatch(host -> AddressText.areSame(host.address(), server)))
                .filter(server ->
                        observation.hosts(HostRole.CONTROL_PLANE).stream().allMatch(host -> hasLeft(host, server)))
                .forEach(server -> draft.warning(AddressWarning.ENDPOINT_LEFT_BEHIND, server));
    }

    /** Whether a host was in the subnet of an address, and no longer is. The old prefix is taken to be as long as the new one. */
    private boolean hasLeft(ObservedHost host, String address) {
        return moves.of(host.name()).moves().stream()
                .anyMatch(move -> observation
                        .get(new HostNetwork.Reading(move.host(), move.from()))
                        .filter(network -> !network.covers(address))
                        .flatMap(network -> network.with(move.to()))
                        .filter(now -> new HostNetwork.Interface(move.from(), now.prefix()).covers(address))
                        .isPresent());
    }

    private void showChanges() {
        Map<List<String>, Collection<String>> hostsByPaths = new LinkedHashMap<>();
        changes.forEach((host, paths) ->
                hostsByPaths.computeIfAbsent(paths, _ -> new ArrayList<>()).add(host));
        hostsByPaths.forEach((paths, hosts) -> draft.show(Stream.concat(
                        Stream.of(String.join(", ", hosts) + ":"),
                        paths.stream().map(path -> "  " + path))
                .toList()));
    }
}
