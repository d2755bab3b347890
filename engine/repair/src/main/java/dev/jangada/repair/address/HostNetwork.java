package dev.jangada.repair.address;

import dev.jangada.hosts.AddressText;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.HostScript;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.Probe;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * The network of a host that has lost an address.
 *
 * @param interfaces its addresses
 * @param sshAddress the address at which the SSH connection arrived, also behind a name or NAT; empty if it is unknown
 * @param idleLinks the interfaces that are enabled and have no address
 * @param configuredIn the network settings that still contain the lost address
 */
record HostNetwork(List<Interface> interfaces, String sshAddress, List<String> idleLinks, List<String> configuredIn) {

    /** An address with the length of its network prefix. */
    record Interface(String address, int prefix) {

        /** Whether another address is in its subnet. */
        boolean covers(String other) {
            byte[] own = AddressText.parse(address).map(InetAddress::getAddress).orElse(new byte[0]);
            return AddressText.parse(other)
                    .map(InetAddress::getAddress)
                    .filter(bytes -> bytes.length == own.length)
                    .filter(bytes ->
                            new BigInteger(1, bytes).xor(new BigInteger(1, own)).bitLength()
                                    <= own.length * Byte.SIZE - prefix)
                    .isPresent();
        }
    }

    /** Reads the network of a host that no longer has an address. */
    record Reading(String host, String lostAddress) implements Probe<HostNetwork> {
        @Override
        public HostNetwork read(Observation observation, HostConnections hosts) {
            ConnectedHost connected = hosts.get(host);
            List<String> lines = connected
                    .asRoot()
                    .output(HostScript.of(HostNetwork.class, "interfaces.sh", lostAddress)
                            .within(TIMEOUT))
                    .lines()
                    .toList();
            // Source: ssh(1), ENVIRONMENT: client address and port, server address and port. sudo removes it.
            String[] ssh =
                    connected.output("sh", "-c", "echo \"$SSH_CONNECTION\"").split(" ", -1);
            return new HostNetwork(
                    values(lines, "address").stream()
                            .filter(value -> value.matches("[^/]+(/\\d{1,3})?"))
                            .map(value -> value.split("/", -1))
                            .map(parts -> new Interface(parts[0], parts.length > 1 ? Integer.parseInt(parts[1]) : 128))
                            .toList(),
                    ssh.length == 4 ? ssh[2] : "",
                    values(lines, "idle"),
                    values(lines, "configured"));
        }

        private static List<String> values(List<String> lines, String name) {
            return lines.stream()
                    .filter(line -> line.startsWith(name + " "))
                    .map(line -> line.substring(name.length() + 1))
                    .toList();
        }
    }

    /** The interface with an address. */
    Optional<Interface> with(String address) {
        return interfaces.stream()
                .filter(one -> AddressText.areSame(one.address(), address))
                .findFirst();
    }

    /** Whether an address is in one of its subnets. */
    boolean covers(String address) {
        return interfaces.stream().anyMatch(one -> one.covers(address));
    }
}
