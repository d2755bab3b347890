package dev.jangada.backup.hosts;

import dev.jangada.backup.format.BackedUpServer;
import dev.jangada.backup.format.BackedUpServer.Token;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.kube.model.Gap;
import dev.jangada.kube.storage.StoredKeys;
import dev.jangada.kube.storage.encryption.BootstrapData;
import dev.jangada.kube.storage.encryption.ServerToken;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Tries the token of each server of k3s or RKE2 on the bootstrap data in a new backup. Without a token that opens it, no server starts from
 * the snapshot.
 *
 * @param servers the servers with the results
 * @param gap present if the backup has such data, and no token for it
 */
public record TokenTrial(List<BackedUpServer> servers, Optional<Gap> gap, List<Problem> warnings) {

    /** The name of the gap. */
    public static final String GAP = BackupLayout.HOSTS + "/token";

    /**
     * Tries the tokens.
     *
     * @param keys those of the snapshot that begin with {@link BootstrapData#PREFIX}
     * @param skipsHosts whether the user has left out the host files
     */
    public static TokenTrial run(StoredKeys keys, HostFilesCapture files, boolean skipsHosts) {
        List<BackedUpServer> found = files.summary().servers();
        if (!BootstrapData.isIn(keys)) {
            return new TokenTrial(
                    found,
                    Optional.empty(),
                    found.stream()
                            .limit(1)
                            .map(server ->
                                    new Problem(ExitCode.DONE, BackupMessage.TOKEN_NOT_TRIED, server.distribution()))
                            .toList());
        }
        if (found.isEmpty()) {
            var missing = new Problem(ExitCode.INCOMPLETE, BackupMessage.TOKEN_NOT_IN_BACKUP);
            return skipsHosts
                    ? new TokenTrial(found, Optional.empty(), List.of(missing))
                    : new TokenTrial(found, Optional.of(new Gap(GAP, missing)), List.of());
        }
        List<BackedUpServer> tried = found.stream()
                .map(server -> server.with(trial(keys, server, files)))
                .toList();
        List<BackedUpServer> failed =
                tried.stream().filter(BackedUpServer::lacksToken).toList();
        return failed.size() == tried.size()
                ? new TokenTrial(
                        tried,
                        Optional.of(new Gap(
                                GAP,
                                new Problem(
                                        ExitCode.INCOMPLETE,
                                        BackupMessage.TOKEN_USELESS,
                                        failed.getFirst().tokenFault()))),
                        List.of())
                : new TokenTrial(
                        tried,
                        Optional.empty(),
                        failed.stream()
                                .map(server ->
                                        new Problem(ExitCode.DONE, BackupMessage.TOKEN_STALE, server.tokenFault()))
                                .toList());
    }

    private static Token trial(StoredKeys keys, BackedUpServer server, HostFilesCapture files) {
        Optional<KeyFile> file = files.tokens().stream()
                .filter(token -> token.path().equals(server.tokenPath()))
                .findFirst();
        if (file.isEmpty()) {
            return Token.MISSING;
        }
        try {
            var _ = BootstrapData.open(
                    keys,
                    ServerToken.parse(server.tokenPath(), new String(file.get().content(), StandardCharsets.UTF_8)),
                    GAP);
            return Token.OPENS;
        } catch (Problem reportedWithItsHost) {
            return Token.WRONG;
        }
    }
}
