package dev.jangada.volumes.database;

import dev.jangada.kube.cluster.exec.ExecResult;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.exec.ExecFailure;
import java.util.Optional;
import java.util.stream.Stream;

/** Why the script of a database has done nothing. It exits with the code in the variable of this name, and prints a detail. */
public enum Refusal {
    SERVER_NOT_ANSWERING(91, DatabaseMessage.SERVER_NOT_ANSWERING),
    SERVER_RECOVERING(92, DatabaseMessage.SERVER_RECOVERING),
    LOGIN_DENIED(93, DatabaseMessage.LOGIN_DENIED),
    NOT_SUPERUSER(94, DatabaseMessage.NOT_SUPERUSER),
    PROGRAM_MISSING(95, DatabaseMessage.PROGRAM_MISSING),
    SERVER_READ_ONLY(96, DatabaseMessage.SERVER_READ_ONLY),
    CLIENTS_CONNECTED(97, DatabaseMessage.CLIENTS_CONNECTED),
    DROP_PREVENTED(98, DatabaseMessage.DROP_PREVENTED),
    PACKET_TOO_SMALL(99, DatabaseMessage.PACKET_TOO_SMALL),
    FILE_NOT_OPENED(100, DatabaseMessage.FILE_NOT_OPENED);

    private final int exitCode;
    private final DatabaseMessage message;

    Refusal(int exitCode, DatabaseMessage message) {
        this.exitCode = exitCode;
        this.message = message;
    }

    /** Empty if the script has succeeded, or has failed in another way. */
    public static Optional<Refusal> of(ExecResult result) {
        return Stream.of(values())
                .filter(each -> result.exit().orElse(0) == each.exitCode)
                .findAny();
    }

    /** The refusal that a problem has as its {@link #reason}. */
    public static Optional<Refusal> of(Problem problem) {
        return Stream.of(values())
                .filter(each -> problem.localized().arguments().stream()
                        .anyMatch(argument ->
                                argument instanceof LocalizedMessage reason && reason.message() == each.message))
                .findAny();
    }

    /** Why a script has refused or failed. */
    public static LocalizedMessage reason(ExecResult result) {
        return of(result)
                .map(refusal -> LocalizedMessage.of(refusal.message, result.errors()))
                .orElseGet(() -> ExecFailure.reason(result));
    }

    /** Whether it is useless to wait for a server that is starting. */
    public boolean isLasting() {
        return this == LOGIN_DENIED || this == NOT_SUPERUSER || this == PROGRAM_MISSING;
    }

    String shellVariable() {
        return name() + "=" + exitCode + "\n";
    }
}
