package dev.jangada.backup.status;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** When a certificate needs attention, for a status and for the overview of a fleet. */
public final class CertificateExpiry {

    /** Certificates that expire sooner are reported: automatic renewal would have replaced them. */
    static final Duration MARGIN = Duration.ofDays(30);

    private CertificateExpiry() {}

    /** The finding about a certificate that expires at some time; empty if it is fine. */
    public static Optional<FindingType> judge(Instant ends, Instant now) {
        if (!ends.isAfter(now)) {
            return Optional.of(FindingType.CERTIFICATE_ENDED);
        }
        return ends.isBefore(now.plus(MARGIN)) ? Optional.of(FindingType.CERTIFICATE_ENDS) : Optional.empty();
    }
}
