package dev.jangada.operations.restore.hosts;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.FileType;
import dev.jangada.hosts.HostPath;
import dev.jangada.hosts.facts.RancherInstallation;
import dev.jangada.hosts.restore.FileDifference;
import dev.jangada.hosts.restore.SavedFiles;
import dev.jangada.kube.storage.encryption.ServerToken;
import dev.jangada.operations.access.Notices;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a restore of host files from stopping a server of k3s or RKE2. A server does not start if its CAs, credentials or token differ from
 * those in its datastore, and it applies its manifests over the cluster's objects.
 *
 * @param saved the files of the server's host
 */
record ServerFileGuard(RancherInstallation server, SavedFiles saved) {

    /**
     * The selected paths without those in the data directory.
     *
     * @param named the paths that the user has named
     * @throws Problem if one of those is in the data directory
     */
    List<String> allowed(List<String> selected, List<String> named, Notices notices) {
        List<String> allowed = selected.stream()
                .filter(path -> !HostPath.isBelow(server.dataDirectory(), path))
                .toList();
        if (allowed.size() < selected.size()) {
            var skipped = new Problem(
                    ExitCode.REFUSED,
                    HostFilesMessage.SERVER_FILES,
                    server.serverDirectory(),
                    server.platform().title());
            if (!named.isEmpty()) {
                throw skipped;
            }
            notices.warn(skipped);
        }
        return allowed;
    }

    /** @throws Problem if the token has changed since the backup, and one of the files has the earlier one */
    void requireCurrentToken(ConnectedHost root, List<FileDifference> differences) {
        Optional<String> current =
                root.files().read(server.tokenFile()).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
        String savedToken = text(server.tokenFile()).orElse("");
        if (savedToken.isBlank()) {
            return;
        }
        ServerToken earlier = ServerToken.parse(server.tokenFile(), savedToken);
        if (current.isEmpty() || earlier.isIn(current.get())) {
            return;
        }
        for (FileDifference difference : differences) {
            if (text(difference.path()).filter(earlier::isIn).isPresent()) {
                throw new Problem(
                        ExitCode.REFUSED,
                        HostFilesMessage.EARLIER_TOKEN,
                        difference.path(),
                        root.name(),
                        server.platform().title());
            }
        }
    }

    private Optional<String> text(String path) {
        return saved.stat(path).filter(file -> file.type() == FileType.FILE).map(file -> {
            try (InputStream content = saved.content(file).input().open()) {
                return new String(content.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
