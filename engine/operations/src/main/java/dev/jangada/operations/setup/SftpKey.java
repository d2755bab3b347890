package dev.jangada.operations.setup;

import dev.jangada.hosts.ssh.SshMessage;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Decides whether the SSH key of the hosts is also the key for an SFTP server. */
final class SftpKey {

    private SftpKey() {}

    /**
     * Tries the key of a request on a location, if that is on an SFTP server.
     *
     * @param use puts a key into the settings, or takes it out
     * @param opener leads to the location with the settings as they are then
     * @throws Problem if the server cannot be used for another reason
     */
    static void choose(
            SetupRequest request, String url, Consumer<Optional<Path>> use, Supplier<RepositoryOpener> opener) {
        if (request.ssh().key().isEmpty() || !url.startsWith("sftp:")) {
            return;
        }
        use.accept(request.ssh().key());
        try {
            var _ = opener.get().exists();
        } catch (Problem refused) {
            if (!refused.is(SshMessage.NOT_ACCEPTED)) {
                throw refused;
            }
            use.accept(Optional.empty());
        }
    }
}
