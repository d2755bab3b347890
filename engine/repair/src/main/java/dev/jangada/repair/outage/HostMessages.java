package dev.jangada.repair.outage;

import dev.jangada.problem.LocalizedMessage;
import java.util.List;
import java.util.stream.Stream;

/** Fills in the messages that name hosts. */
final class HostMessages {

    private HostMessages() {}

    /** A message with the names of hosts as argument 0, their number as 1, and then the others. */
    static LocalizedMessage about(OutageMessage message, List<String> hosts, Object... others) {
        return message.of(Stream.concat(Stream.of(String.join(", ", hosts), hosts.size()), Stream.of(others))
                .toArray());
    }
}
