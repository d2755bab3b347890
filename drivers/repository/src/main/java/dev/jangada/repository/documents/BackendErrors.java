package dev.jangada.repository.documents;

import dev.jangada.problem.Message;
import dev.jangada.problem.Nature;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.rest.RestMessage;
import dev.jangada.repository.backend.sftp.SftpMessage;
import dev.jangada.repository.messages.RepositoryMessage;
import java.util.Set;

/** Recognises problems that mean missing permissions, retention or a full disk. */
public final class BackendErrors {

    private static final Set<Message> DENIALS = Set.of(
            RepositoryMessage.S3_DENIED,
            SftpMessage.SFTP_DENIED,
            RestMessage.REST_DENIED,
            RestMessage.REST_APPEND_ONLY,
            RepositoryMessage.NOT_ALLOWED,
            RepositoryMessage.READ_ONLY);

    private BackendErrors() {}

    /** Whether this user may not read, write or delete a file, permanently or because it is under retention. */
    public static boolean isPermissionDenied(Problem problem) {
        return DENIALS.contains(problem.message());
    }

    /** Whether the server is set up to delete nothing, so that the repository is pruned on the server itself. */
    public static boolean isAppendOnlyServer(Problem problem) {
        return problem.message() == RestMessage.REST_APPEND_ONLY;
    }

    /** Whether the disk or the quota is full. */
    public static boolean isDiskFull(Problem problem) {
        return problem.message().nature() == Nature.REPOSITORY_FULL;
    }
}
