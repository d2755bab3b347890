package dev.jangada.kube.cluster;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The Kubernetes versions whose kinds, defaults and built-in objects Jangada knows. */
final class SupportedKubernetes {

    private static final int OLDEST_MINOR = 17;
    private static final int NEWEST_MINOR = 38;
    private static final Pattern VERSION = Pattern.compile("v?([1-9]\\d{0,3})\\.(\\d{1,4})\\b.*");

    private SupportedKubernetes() {}

    /** A warning if a server's {@code gitVersion} is outside the supported range; none for a development build without a version. */
    static Optional<Problem> warning(String server, String version) {
        Matcher parts = VERSION.matcher(version);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int minor = Integer.parseInt(parts.group(2));
        return parts.group(1).equals("1") && minor >= OLDEST_MINOR && minor <= NEWEST_MINOR
                ? Optional.empty()
                : Optional.of(new Problem(
                        ExitCode.DONE,
                        ClusterMessage.UNSUPPORTED_VERSION,
                        server,
                        version,
                        "1." + OLDEST_MINOR,
                        "1." + NEWEST_MINOR));
    }
}
