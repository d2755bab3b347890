package dev.jangada.repair.address;

import dev.jangada.hosts.AddressText;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostValue;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repair.address.Moves.Move;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An address that a host is configured with and no longer has. Either its replacement is known, or there is a reason to doubt that it has one.
 *
 * @param replacement the new address; empty if the interface may merely be down
 * @param doubt why there is no replacement
 */
record LostAddress(String host, String address, Optional<String> replacement, Optional<LocalizedMessage> doubt) {

    /** The lost addresses of all control plane nodes and etcd hosts. Only hosts that may have lost one are probed. */
    static List<LostAddress> all(Observation observation) {
        var all = new ArrayList<LostAddress>();
        for (ObservedHost host : observation.hosts()) {
            List<String> lost = listeners(host).isEmpty() ? advertised(host, observation) : listeners(host);
            lost.forEach(address -> all.add(
                    lost.size() == 1
                            ? of(host.host(), address, observation)
                            : doubted(host.host(), address, AddressMessage.SEVERAL.of(host.name()))));
        }
        return all;
    }

    private static List<String> listeners(ObservedHost host) {
        return host.facts().etcd().stream()
                .flatMap(etcd -> host.facts().missingAddresses(etcd).stream())
                .filter(address -> AddressText.parse(address).isPresent())
                .distinct()
                .toList();
    }

    /**
     * An address that a host only advertises may belong to NAT or a load balancer. It counts if a component fails and the host is still in
     * its subnet, or if other hosts have certainly lost theirs.
     */
    private static List<String> advertised(ObservedHost host, Observation observation) {
        boolean haveOthersMoved =
                observation.hosts().stream().anyMatch(other -> !listeners(other).isEmpty());
        boolean fails = host.etcd().isPresent()
                ? !host.isEtcdHealthy()
                : haveOthersMoved || host.lastError(Component.API_SERVER).isPresent();
        List<String> own = configured(host);
        if (!fails || host.facts().addresses().isEmpty() || own.stream().anyMatch(address -> has(host, address))) {
            return List.of();
        }
        return own.stream()
                .filter(address -> !isAlias(host, address))
                .filter(address -> haveOthersMoved
                        || observation
                                .get(new HostNetwork.Reading(host.name(), address))
                                .filter(network -> network.covers(address))
                                .isPresent())
                .toList();
    }

    /** Whether the settings say that others reach a host under an address, for example through NAT. */
    static boolean isAlias(ObservedHost host, String address) {
        return AddressText.areSame(address, host.host().address())
                || AddressText.areSame(address, value(host.host().accessIp()));
    }

    /** The addresses that etcd and the API server of a host take for their own. */
    private static List<String> configured(ObservedHost host) {
        Stream<String> ofEtcd = host.etcd().stream()
                .flatMap(
                        (EtcdInstallation etcd) -> Stream.concat(etcd.listenUrls().stream(), etcd.peerUrls().stream()));
        Stream<String> ofApiServer =
                host.pod(Component.API_SERVER).stream().map(pod -> pod.flags().getOrDefault("advertise-address", ""));
        return AddressText.in(
                String.join(" ", Stream.concat(ofEtcd, ofApiServer).toList()));
    }

    /** Whether a host has an address on an interface. */
    static boolean has(ObservedHost host, String address) {
        return AddressText.parse(address)
                .filter(host.facts().addresses()::contains)
                .isPresent();
    }

    /** An inventory variable; empty if it is not set, or only Ansible can know it. */
    private static String value(HostValue variable) {
        try {
            return variable.get().orElse("");
        } catch (Problem onlyAnsibleKnows) {
            return "";
        }
    }

    /** Decides whether a host, which may be a worker, has a new address for one that it has lost. */
    static LostAddress of(Host host, String address, Observation observation) {
        String declared = value(host.ip());
        if (Stream.of(declared, value(host.accessIp())).anyMatch(one -> AddressText.areSame(one, address))) {
            return doubted(host, address, AddressMessage.IN_INVENTORY.of(host.name(), address));
        }
        Optional<HostNetwork> read = observation.get(new HostNetwork.Reading(host.name(), address));
        if (read.isEmpty()) {
            return doubted(host, address, AddressMessage.NO_NETWORK.of(host.name()));
        }
        HostNetwork network = read.get();
        Optional<HostNetwork.Interface> found = (declared.isEmpty()
                        ? network.with(host.address()).or(() -> network.with(network.sshAddress()))
                        : network.with(declared))
                .filter(one -> one.address().contains(":") == address.contains(":"));
        if (found.isEmpty()) {
            return doubted(
                    host,
                    address,
                    AddressMessage.NOT_ON_HOST.of(host.name(), declared.isEmpty() ? host.address() : declared));
        }
        if (declared.isEmpty()) {
            Optional<LocalizedMessage> why = doubt(host, address, found.get(), network, observation);
            if (why.isPresent()) {
                return doubted(host, address, why.get());
            }
        }
        return new LostAddress(host.name(), address, Optional.of(found.get().address()), Optional.empty());
    }

    /** Without {@code ip} in an inventory, only the address for SSH is known, and that may be in a management network. */
    private static Optional<LocalizedMessage> doubt(
            Host host, String lost, HostNetwork.Interface ssh, HostNetwork network, Observation observation) {
        if (!network.configuredIn().isEmpty()) {
            return Optional.of(AddressMessage.STILL_CONFIGURED.of(
                    host.name(), network.configuredIn().getFirst(), lost));
        }
        if (ssh.covers(lost)) {
            return Optional.empty();
        }
        if (!network.idleLinks().isEmpty()) {
            return Optional.of(
                    AddressMessage.IDLE_LINK.of(host.name(), network.idleLinks().getFirst()));
        }
        boolean isManagementNetwork =
                network.covers(lost) || observation.hosts().stream().anyMatch(other -> hasSeparateNetwork(other, ssh));
        return isManagementNetwork
                ? Optional.of(AddressMessage.MANAGEMENT_NETWORK.of(host.name(), ssh.address()))
                : Optional.empty();
    }

    /** Whether a host is in the subnet of an interface, and uses an address outside it for the cluster. */
    private static boolean hasSeparateNetwork(ObservedHost host, HostNetwork.Interface ssh) {
        return host.facts().addresses().stream().anyMatch(address -> ssh.covers(address.getHostAddress()))
                && configured(host).stream().anyMatch(address -> has(host, address) && !ssh.covers(address));
    }

    private static LostAddress doubted(Host host, String address, LocalizedMessage why) {
        return new LostAddress(host.name(), address, Optional.empty(), Optional.of(why));
    }

    /** The moves among lost addresses. */
    static Moves moves(List<LostAddress> lost, Observation observation) {
        List<ObservedHost> unchanged = observation.hosts().stream()
                .filter(host -> lost.stream().noneMatch(one -> one.host().equals(host.name())))
                .toList();
        return new Moves(lost.stream()
                .flatMap(one -> one.replacement().stream()
                        .map(to -> new Move(
                                one.host(),
                                one.address(),
                                to,
                                unchanged.stream().anyMatch(host -> has(host, one.address())))))
                .toList());
    }
}
