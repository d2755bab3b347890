package dev.jangada.cli.common;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.dump.DumpResult;
import java.util.List;
import java.util.stream.Collectors;

/** Reports the kinds that a dump of the basic kinds does not contain. */
public final class OmittedKinds {

    /** So many kinds are named, because a cluster may have hundreds. */
    private static final int NAMED = 12;

    private OmittedKinds() {}

    /** Prints one line, if kinds were omitted. */
    public static void print(Terminal terminal, DumpResult result) {
        List<DumpResult.OmittedKind> kinds = result.omittedKinds();
        if (kinds.isEmpty()) {
            return;
        }
        int shown = kinds.size() <= NAMED + 1 ? kinds.size() : NAMED;
        String names = kinds.stream()
                .limit(shown)
                .map(other -> other.kind().kind() + " (" + other.objects() + ")")
                .collect(Collectors.joining(", "));
        terminal.say(
                shown == kinds.size() ? CommandMessage.NOT_IN_DUMP : CommandMessage.NOT_IN_DUMP_AND_MORE,
                names,
                kinds.size() - shown);
    }
}
