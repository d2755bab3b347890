package dev.jangada.repair.outage;

import dev.jangada.hosts.facts.HostCertificate;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.Detector;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.diagnosis.Remedy;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Finds clocks that are wrong by more than leases tolerate, or by so much that valid certificates are rejected. */
public final class WrongClocks implements Detector {
    /** The controllers give up their leadership if they cannot renew a lease within ten seconds. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(10);

    private static final List<String> FINDINGS = List.of("host-clock-ahead", "host-clock-behind");

    @Override
    public List<Cause> detect(Observation observation, Diagnosis earlier) {
        List<ObservedHost> wrong = observation.hosts().stream()
                .filter(host -> ahead(host).abs().compareTo(MAX_CLOCK_SKEW) > 0)
                // If most hosts agree with each other, the findings blame the clock of this machine.
                .filter(host -> rejected(host, observation.now()).isPresent()
                        || FINDINGS.stream().anyMatch(code -> observation.hasFinding(code, host.name())))
                .toList();
        if (wrong.isEmpty()) {
            return List.of();
        }
        List<String> names = ObservedHost.names(wrong);
        Cause cause = Cause.of(
                        "wrong-clock",
                        names,
                        HostMessages.about(OutageMessage.CLOCK, names),
                        new Remedy.Manual(HostMessages.about(OutageMessage.CLOCK_REMEDY, names)))
                .replacing(FINDINGS.toArray(String[]::new));
        for (ObservedHost host : wrong) {
            Instant time = observation.now().plus(ahead(host));
            cause = cause.withEvidence(
                    List.of(OutageMessage.CLOCK_SHOWS.of(host.name(), seconds(time), seconds(observation.now()))));
            Optional<HostCertificate> rejected = rejected(host, observation.now());
            if (rejected.isPresent()) {
                cause = cause.stopping(host.name(), Component.values())
                        .withEvidence(List.of(OutageMessage.CLOCK_REJECTS.of(
                                host.name(), rejected.get().file())));
            }
        }
        return List.of(cause);
    }

    private static Duration ahead(ObservedHost host) {
        return host.facts().clockAhead().orElse(Duration.ZERO);
    }

    /** A certificate that is valid now, but not at the time of its host. */
    private static Optional<HostCertificate> rejected(ObservedHost host, Instant now) {
        return host.facts().certificatesInUse(host.name()).stream()
                .filter(certificate -> isValid(certificate, now) && !isValid(certificate, now.plus(ahead(host))))
                .findFirst();
    }

    private static boolean isValid(HostCertificate certificate, Instant time) {
        return !time.isBefore(certificate.begins()) && time.isBefore(certificate.ends());
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
