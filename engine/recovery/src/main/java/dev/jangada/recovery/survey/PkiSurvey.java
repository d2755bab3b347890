package dev.jangada.recovery.survey;

import dev.jangada.concurrent.Workers;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.pki.ClusterPki;
import dev.jangada.hosts.pki.HostPki;
import dev.jangada.hosts.pki.ReissueReason.ChangedAddresses;
import dev.jangada.hosts.procedure.HostConnections;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The certificates and keys of the hosts, compared with those of the cluster whose backup is restored.
 *
 * @param different the hosts whose certificates and keys are not those of the backup
 * @param oldAddresses the files that name an address that a host no longer has, by their host
 * @param moved the former addresses with the present ones
 * @param unreachable workers whose certificates cannot be looked at
 * @param expired the CAs of the backup that have expired
 */
public record PkiSurvey(
        List<String> different,
        Map<String, List<String>> oldAddresses,
        Map<String, String> moved,
        List<String> unreachable,
        List<String> expired) {

    /** No backup, or one without files of hosts. */
    public static final PkiSurvey NONE = new PkiSurvey(List.of(), Map.of(), Map.of(), List.of(), List.of());

    public PkiSurvey {
        different = List.copyOf(different);
        oldAddresses = new LinkedHashMap<>(oldAddresses);
        moved = Map.copyOf(moved);
        unreachable = List.copyOf(unreachable);
        expired = List.copyOf(expired);
    }

    /** What was found on a host. */
    private record Finding(Host host, boolean isDifferent, List<String> old) {}

    /**
     * Looks at the hosts, also at the workers if it is another cluster. Nothing is changed there.
     *
     * @param members what is known of etcd on the hosts
     * @param pki the CAs and keys of the backup
     */
    public static PkiSurvey of(HostConnections hosts, List<HostSurvey> members, ClusterPki pki) {
        if (pki.isEmpty()) {
            return NONE;
        }
        if (!isOtherCluster(members, pki)) {
            // Its CAs may have been renewed since the backup.
            return NONE;
        }
        Map<String, String> moved = moved(hosts, pki);
        List<Host> wanted =
                Stream.concat(hosts.all().stream(), hosts.workers().stream()).toList();
        List<Host> present = wanted.stream()
                .filter(host -> hosts.problem(host.name()).isEmpty())
                .toList();
        var findings = new ArrayList<Finding>();
        Workers.<Host, Finding>inOrder(
                present,
                Math.max(1, present.size()),
                host -> {
                    HostPki own = HostPki.read(hosts.get(host.name()).asRoot(), pki, new ChangedAddresses(moved));
                    return new Finding(host, !own.differences().isEmpty(), own.filesWithOldAddresses());
                },
                findings::add);
        return new PkiSurvey(
                findings.stream()
                        .filter(Finding::isDifferent)
                        .map(found -> found.host().name())
                        .toList(),
                findings.stream()
                        .filter(found -> !found.old().isEmpty())
                        .collect(Collectors.toMap(
                                found -> found.host().name(), Finding::old, (one, _) -> one, LinkedHashMap::new)),
                moved,
                hosts.workers().stream()
                        .filter(host -> !present.contains(host))
                        .map(Host::name)
                        .toList(),
                pki.expired());
    }

    /** Whether hosts may have been reinstalled: none has usable data, or one that does belongs to another cluster than the backup. */
    private static boolean isOtherCluster(List<HostSurvey> members, ClusterPki pki) {
        List<MemberData> usable = members.stream()
                .map(HostSurvey::data)
                .filter(MemberData::isUsable)
                .toList();
        return usable.isEmpty()
                || usable.stream()
                        .anyMatch(data -> data.cluster()
                                .map(own -> pki.clusterUid()
                                        .filter(uid -> !uid.equals(own.uid()))
                                        .isPresent())
                                .orElse(true));
    }

    /** The addresses of hosts that have another one now. One that another host has got is not among them. */
    private static Map<String, String> moved(HostConnections hosts, ClusterPki pki) {
        Map<String, String> now = Stream.concat(hosts.all().stream(), hosts.workers().stream())
                .collect(Collectors.toMap(Host::name, HostConnections::address, (one, _) -> one));
        Map<String, String> moved = new HashMap<>();
        pki.addresses().forEach((host, old) -> {
            String address = now.getOrDefault(host, old);
            if (!now.containsValue(old) && address.matches("[0-9.]+") && !hasAddress(hosts, host, old)) {
                moved.put(old, address);
            }
        });
        return moved;
    }

    /** Whether a host has an address on one of its interfaces. Without "ip" in the inventory, only the one for SSH is known, which may be NAT's. */
    private static boolean hasAddress(HostConnections hosts, String host, String address) {
        return hosts.isKnown(host)
                && hosts.problem(host).isEmpty()
                && hosts.get(host).run(Command.of("ip", "-o", "address")).text().contains(" " + address + "/");
    }
}
