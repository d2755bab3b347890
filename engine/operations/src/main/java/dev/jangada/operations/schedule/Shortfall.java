package dev.jangada.operations.schedule;

import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.operations.backup.BackupOperationMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether a backup without gaps still fails to protect what the settings ask for. */
final class Shortfall {

    /** The warnings about a configured part that was not read, a wrong clock, and another cluster. */
    private static final Set<String> WARNING_CODES = Stream.<Message>of(
                    BackupOperationMessage.WITHOUT_ETCD,
                    BackupOperationMessage.WITHOUT_HOSTS,
                    BackupMessage.HOST_NOT_READ,
                    BackupMessage.HOST_PARTLY_READ,
                    BackupMessage.CLUSTER_CHANGED)
            .map(Message::code)
            .collect(Collectors.toSet());

    private Shortfall() {}

    /** The first warning of a backup that makes a scheduled run partial, so that it is notified. */
    static Optional<Problem> among(List<Problem> warnings) {
        return warnings.stream()
                .filter(warning -> WARNING_CODES.contains(warning.code()))
                .findFirst();
    }
}
