package dev.jangada.hosts.restore;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.FileType;
import dev.jangada.hosts.HostFile;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.tls.Pem;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds what a person should know before files are restored. */
final class RestoreWarnings {

    private static final String HOST_NAME = "/etc/hostname";

    /** Larger files have no certificate of Kubernetes. */
    private static final int LARGEST = 256 << 10;

    private static final Pattern EMBEDDED = Pattern.compile("client-certificate-data:\\s*\"?([A-Za-z0-9+/=]+)");

    private final ConnectedHost host;
    private final SavedFiles saved;

    RestoreWarnings(ConnectedHost host, SavedFiles saved) {
        this.host = host;
        this.saved = saved;
    }

    List<Problem> of(Collection<FileDifference> differences, Instant now) {
        var warnings = new ArrayList<Problem>();
        otherHost().ifPresent(warnings::add);
        List<String> expired = differences.stream()
                .flatMap(difference -> difference.saved().stream())
                .filter(file -> file.type() == FileType.FILE && file.size() <= LARGEST && isExpired(file, now))
                .map(HostFile::path)
                .toList();
        if (!expired.isEmpty()) {
            warnings.add(new Problem(
                    ExitCode.DONE,
                    HostRestoreWarning.CERTIFICATES_EXPIRED,
                    expired.size(),
                    String.join(", ", expired)));
        }
        return warnings;
    }

    /** A wrong address in the inventory would give a host the identity of another one. */
    private Optional<Problem> otherHost() {
        Optional<String> before = saved.stat(HOST_NAME)
                .filter(file -> file.type() == FileType.FILE && file.size() <= LARGEST)
                .map(this::text);
        Optional<String> present =
                host.files().read(HOST_NAME).map(content -> new String(content, StandardCharsets.UTF_8));
        return before.isEmpty()
                        || present.isEmpty()
                        || before.get().strip().equals(present.get().strip())
                ? Optional.empty()
                : Optional.of(new Problem(
                        ExitCode.DONE,
                        HostRestoreWarning.OTHER_HOST,
                        host.name(),
                        present.get().strip(),
                        before.get().strip()));
    }

    private boolean isExpired(HostFile file, Instant now) {
        String text = text(file);
        if (text.contains("-----BEGIN CERTIFICATE")) {
            return isExpired(text.getBytes(StandardCharsets.UTF_8), now);
        }
        Matcher embedded = EMBEDDED.matcher(text);
        try {
            return embedded.find() && isExpired(Base64.getDecoder().decode(embedded.group(1)), now);
        } catch (IllegalArgumentException notBase64) {
            return false;
        }
    }

    private static boolean isExpired(byte[] pem, Instant now) {
        try {
            return Pem.certificates(pem).getFirst().getNotAfter().toInstant().isBefore(now);
        } catch (GeneralSecurityException notValid) {
            // Whoever uses the file will say so.
            return false;
        }
    }

    private String text(HostFile file) {
        try (InputStream content = saved.content(file).input().open()) {
            return new String(content.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
