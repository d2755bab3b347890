package dev.jangada.recovery.addresses;

import dev.jangada.hosts.AddressText;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.facts.ControlPlaneSettings;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.recovery.proof.ApiServer;
import dev.jangada.recovery.proof.Check;
import dev.jangada.recovery.proof.Check.Subject;
import dev.jangada.recovery.proof.ProofMessage;
import dev.jangada.recovery.proof.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a recovered cluster where its new hosts are. Its data names the old ones.
 *
 * @param moved the former addresses of hosts, with the present ones
 */
public record NewAddresses(Map<String, String> moved, Waiting waiting) {

    private static final Duration UPDATE_TIMEOUT = Duration.ofMinutes(2);

    /**
     * Updates the ConfigMaps. A failure does not fail the recovery, because etcd is recovered anyway.
     *
     * @param root a control plane node, with root's rights
     * @return empty if no address has changed
     */
    public Optional<Check> update(ConnectedHost root) {
        return waiting.until(
                LocalizedMessage.of(ProofMessage.WAIT_ADDRESSES),
                UPDATE_TIMEOUT,
                () -> Optional.of(
                        update(ApiServer.of(root), ControlPlaneSettings.on(root).endpoint())),
                last -> Optional.of(
                        Check.failed(Subject.ADDRESSES, ProofMessage.ADDRESSES_NOT_UPDATED, last.orElseThrow())));
    }

    private Optional<Check> update(ApiServer server, Optional<String> installed) {
        var endpoints = new TreeMap<String, String>();
        AddressConfigMaps.publishedEndpoint(server)
                .ifPresent(before ->
                        installed.filter(now -> !now.equals(before)).ifPresent(now -> endpoints.put(before, now)));
        String changes = describe(endpoints, moved);
        if (changes.isEmpty()) {
            return Optional.empty();
        }

        // The backup has the ConfigMaps as they were.
        List<String> left = configMaps(endpoints, moved).update(server, (_, _) -> {});
        return Optional.of(
                left.isEmpty()
                        ? Check.ok(Subject.ADDRESSES, ProofMessage.ADDRESSES_UPDATED, changes)
                        : Check.unknown(
                                Subject.ADDRESSES, ProofMessage.ADDRESSES_LEFT, changes, String.join(", ", left)));
    }

    /** A later attempt needs the same mark, but no longer finds the old endpoint once cluster-info is updated. */
    static AddressConfigMaps configMaps(Map<String, String> endpoints, Map<String, String> moved) {
        return new AddressConfigMaps(
                text -> replace(text, endpoints, moved), describe(moved.isEmpty() ? endpoints : Map.of(), moved));
    }

    private static String describe(Map<String, String> endpoints, Map<String, String> moved) {
        return Stream.concat(endpoints.entrySet().stream(), new TreeMap<>(moved).entrySet().stream())
                .map(change -> change.getKey() + " → " + change.getValue())
                .collect(Collectors.joining(", "));
    }

    /** The addresses of the hosts come first, so that none is replaced twice. */
    static String replace(String text, Map<String, String> endpoints, Map<String, String> moved) {
        String result = AddressText.replace(text, moved);
        for (Map.Entry<String, String> endpoint : endpoints.entrySet()) {
            String before = AddressText.replace(endpoint.getKey(), moved);
            result = replaceWord(result, before, endpoint.getValue());
            // kubeadm's configuration may have the endpoint without its port. A short name may also be that of a node,
            // or any other word.
            if (before.contains(".")) {
                result = replaceWord(result, AddressText.host(before), AddressText.host(endpoint.getValue()));
            }
        }
        return result;
    }

    private static String replaceWord(String text, String word, String replacement) {
        return text.replaceAll(
                "(?<![\\w.-])" + Pattern.quote(word) + "(?![\\w-]|\\.\\w)", Matcher.quoteReplacement(replacement));
    }
}
