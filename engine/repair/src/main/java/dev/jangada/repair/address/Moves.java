package dev.jangada.repair.address;

import dev.jangada.hosts.AddressText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The changed addresses of a cluster. They are stored as the parameters of steps. */
record Moves(List<Move> moves) {

    /**
     * A host with its old and its new address.
     *
     * @param isReused whether a host that needs no repair has the old address now, so that other files with it may be correct
     */
    record Move(String host, String from, String to, boolean isReused) {}

    List<String> hosts() {
        return moves.stream().map(Move::host).toList();
    }

    Moves only(Predicate<Move> wanted) {
        return new Moves(moves.stream().filter(wanted).toList());
    }

    /** The move of one host. */
    Moves of(String host) {
        return only(move -> move.host().equals(host));
    }

    /** The moves that apply to the files of a host. */
    Moves on(String host) {
        return only(move -> !move.isReused() || move.host().equals(host));
    }

    /** The move away from an address. */
    Optional<Move> from(String address) {
        return moves.stream()
                .filter(move -> AddressText.areSame(move.from(), address))
                .findFirst();
    }

    /** The move to an address. */
    Optional<Move> to(String address) {
        return moves.stream()
                .filter(move -> AddressText.areSame(move.to(), address))
                .findFirst();
    }

    /** A text with the new addresses. Applying it twice is wrong if one host has the old address of another. */
    String apply(String text) {
        return AddressText.replace(text, address -> from(address).map(Move::to).orElse(address));
    }

    /** Like {@link #apply} for {@code /etc/hosts}, where a line that names the new owner of an address is correct already. */
    String applyToHostsFile(String text) {
        return Stream.of(text.split("(?<=\n)", -1))
                .map(line -> {
                    List<String> words = List.of(line.strip().split("\\s+", -1));
                    boolean isCorrect = to(words.getFirst())
                            .filter(move -> words.stream().anyMatch(word -> (word + ".").startsWith(move.host() + ".")))
                            .isPresent();
                    return isCorrect ? line : apply(line);
                })
                .collect(Collectors.joining());
    }

    /** The new addresses by the old ones, spelled as Java reads them from certificates. */
    Map<String, String> forCertificates() {
        return moves.stream()
                .collect(Collectors.toMap(
                        move -> AddressText.parse(move.from()).orElseThrow().getHostAddress(),
                        Move::to,
                        (one, _) -> one));
    }

    /** The changes for users. */
    String describe() {
        return moves.stream().map(move -> move.from() + " → " + move.to()).collect(Collectors.joining(", "));
    }
}
