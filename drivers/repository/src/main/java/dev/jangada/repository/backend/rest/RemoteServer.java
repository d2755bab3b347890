package dev.jangada.repository.backend.rest;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.CredentialsFile;
import dev.jangada.repository.backend.TrustedServers;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.tls.ProxyVariables;
import dev.jangada.tls.ServerTrustManager;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The server that a {@code rest:} location names. */
final class RemoteServer implements RestServer {

    private final RestLocation location;
    private volatile @Nullable Access access;

    RemoteServer(RestLocation location) {
        this.location = location;
    }

    @Override
    public Access access() {
        Access known = access;
        if (known == null) {
            Map<String, String> values =
                    location.credentialsFile().map(CredentialsFile::read).orElse(location.environment());
            String user = values.getOrDefault("RESTIC_REST_USERNAME", "");
            known = user.isEmpty()
                    ? new Access(location.origin(), Optional.empty())
                    : Access.withLogin(location.origin(), user, values.getOrDefault("RESTIC_REST_PASSWORD", ""));
            access = known;
        }
        return known;
    }

    @Override
    public boolean canMissBreaks() {
        return true;
    }

    /** The file is read again, so that a process that runs for long gets a new password. */
    @Override
    public void loginFailed() {
        access = null;
    }

    @Override
    public String location(String directory) {
        return new RestLocation(location.origin(), directory, Optional.empty(), Optional.empty(), Map.of()).toString();
    }

    @Override
    public Optional<ServerTrustManager> trust() {
        return location.origin().getScheme().equals("https")
                ? Optional.of(TrustedServers.of(location.caFile()))
                : Optional.empty();
    }

    @Override
    public Optional<URI> proxy() {
        return ProxyVariables.proxyFor(location.origin(), location.environment())
                .map(RemoteServer::proxy);
    }

    private static URI proxy(String text) {
        try {
            var url = new URI(text.contains("://") ? text : "http://" + text);
            if (url.getHost() != null && String.valueOf(url.getScheme()).matches("(?i)https?")) {
                return url;
            }
        } catch (URISyntaxException _) {
            // Its message has the URL, which may have a password.
        }
        throw new Problem(ExitCode.USAGE, RepositoryMessage.S3_BAD_PROXY);
    }
}
