package dev.jangada.hosts;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds IP addresses in text. No name is ever resolved. */
public final class AddressText {

    /** A node or member can be named after its address, and keeps that name: its credentials and its objects have it. */
    private static final String NOT_A_NAME = "(?<!(?i:name[=:]|override[=:]|node:)[ \"']{0,2})";

    private static final String IPV4 = "(?<![\\w.-])\\d{1,3}(?:\\.\\d{1,3}){3}(?![\\w=-]|\\.\\w)";
    private static final String IPV6 = "(?<![\\w:.])\\p{XDigit}{1,4}(?::\\p{XDigit}{0,4}){2,7}(?![\\w:.])";
    private static final Pattern ADDRESS =
            Pattern.compile("(?=\\p{XDigit})" + NOT_A_NAME + "(?:" + IPV4 + "|" + IPV6 + ")");

    private AddressText() {}

    /** The address that a text spells; empty for anything else, such as a host name. */
    public static Optional<InetAddress> parse(String text) {
        try {
            return ADDRESS.matcher(text).matches() ? Optional.of(InetAddress.ofLiteral(text)) : Optional.empty();
        } catch (IllegalArgumentException notAnAddress) {
            return Optional.empty();
        }
    }

    /** Whether two texts spell the same address. */
    public static boolean areSame(String one, String other) {
        return parse(one).isPresent() && parse(one).equals(parse(other));
    }

    /** The addresses of hosts in a text, as it spells them; without loopback and wildcard addresses. */
    public static List<String> in(String text) {
        return ADDRESS.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(found -> parse(found)
                        .filter(address -> !address.isLoopbackAddress() && !address.isAnyLocalAddress())
                        .isPresent())
                .distinct()
                .toList();
    }

    /** Replaces all addresses in one pass, so that two can be swapped. */
    public static String replace(String text, UnaryOperator<String> replacement) {
        return ADDRESS.matcher(text).replaceAll(found -> Matcher.quoteReplacement(replacement.apply(found.group())));
    }

    /** Replaces the addresses that are keys of a map, all at once. */
    public static String replace(String text, Map<String, String> moved) {
        return replace(text, address -> moved.getOrDefault(address, address));
    }

    /** The host of a URL or of {@code HOST:PORT}, without the brackets of an IPv6 address. */
    public static String host(String endpoint) {
        return endpoint.replaceFirst("^(?:\\w+://)?(?:\\[([^]]*)]|([^:/]*)).*", "$1$2");
    }

    /** Whether a host name or address means the machine that uses it. */
    public static boolean isLoopback(String host) {
        return host.matches("localhost|127\\..*|::1");
    }
}
