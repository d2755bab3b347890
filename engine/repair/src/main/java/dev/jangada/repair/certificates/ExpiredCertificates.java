package dev.jangada.repair.certificates;

import dev.jangada.hosts.facts.HostCertificate;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.NameList;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.Detector;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.diagnosis.Remedy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds certificates and CAs that have expired. A certificate that has expired by only one clock, the host's or this machine's, has not. */
public final class ExpiredCertificates implements Detector {

    static final String CERTIFICATES_EXPIRED = "certificates-expired";
    static final String CA_EXPIRED = "ca-expired";

    private record Expired(ObservedHost host, HostCertificate certificate, CertificateUse use) {}

    @Override
    public List<Cause> detect(Observation observation, Diagnosis earlier) {
        List<Expired> all = observation.hosts().stream()
                .flatMap(host -> expired(host, observation.now()))
                .toList();
        if (all.isEmpty()) {
            return List.of();
        }
        List<Expired> authorities =
                all.stream().filter(one -> one.use() == CertificateUse.CA).toList();
        Cause cause = authorities.isEmpty() ? ofCertificates(all) : ofAuthorities(authorities);
        for (Expired one : all) {
            cause = explaining(cause, one, observation);
        }
        return List.of(cause.withEvidence(evidence(all)).replacing("host-certificates-ended"));
    }

    static boolean isOwn(Cause cause) {
        return List.of(CERTIFICATES_EXPIRED, CA_EXPIRED).contains(cause.code());
    }

    private static Stream<Expired> expired(ObservedHost host, Instant now) {
        Instant earliest =
                Collections.min(List.of(now, now.plus(host.facts().clockAhead().orElse(Duration.ZERO))));
        Map<String, CertificateUse> uses = CertificateUse.filesOf(host.name(), host.facts());
        return host.facts().certificates().stream()
                .filter(one -> one.ends().isBefore(earliest) && !one.file().equals(CertificateUse.KUBELET_SERVING))
                .map(one -> new Expired(host, one, uses.getOrDefault(one.file(), CertificateUse.COPY)))
                .filter(one -> one.use() != CertificateUse.COPY);
    }

    private static Cause ofCertificates(List<Expired> expired) {
        return Cause.of(
                CERTIFICATES_EXPIRED,
                hosts(expired),
                LocalizedMessage.of(CertificateMessage.EXPIRED, expired.size(), NameList.of(hosts(expired))),
                new Remedy.Repair(CertificateRepair.CODE, LocalizedMessage.of(CertificateMessage.EXPIRED_REMEDY)));
    }

    /** Not automatic, because every client outside the hosts needs the new CA certificate afterwards. */
    private static Cause ofAuthorities(List<Expired> expired) {
        List<String> files =
                expired.stream().map(one -> one.certificate().file()).distinct().toList();
        return Cause.of(
                CA_EXPIRED,
                hosts(expired),
                LocalizedMessage.of(CertificateMessage.CA_EXPIRED, files.size(), NameList.of(files)),
                new Remedy.Manual(LocalizedMessage.of(CertificateMessage.CA_EXPIRED_REMEDY)));
    }

    private static List<String> hosts(List<Expired> expired) {
        return expired.stream().map(one -> one.host().name()).distinct().toList();
    }

    private static List<LocalizedMessage> evidence(List<Expired> expired) {
        var lines = new ArrayList<LocalizedMessage>();
        for (String host : hosts(expired)) {
            List<HostCertificate> own = expired.stream()
                    .filter(one -> one.host().name().equals(host))
                    .map(Expired::certificate)
                    .toList();
            lines.add(LocalizedMessage.of(
                    CertificateMessage.EXPIRED_ON_HOST,
                    host,
                    Collections.min(own.stream().map(HostCertificate::ends).toList()),
                    Names.ofFiles(own.stream().map(HostCertificate::file).toList())));
        }
        return lines;
    }

    /** Adds the components that fail because of one certificate, and no others, so that a second cause is still found. */
    private static Cause explaining(Cause cause, Expired expired, Observation observation) {
        ObservedHost host = expired.host();
        return switch (expired.use()) {
            case CA -> cause.stopping(host.name(), Component.values());
            case ETCD -> withoutEtcd(cause, host, observation);
            case API_SERVER -> withoutApiServer(cause, host);
            case CONTROLLER_MANAGER -> cause.stopping(host.name(), Component.CONTROLLER_MANAGER);
            case SCHEDULER -> cause.stopping(host.name(), Component.SCHEDULER);
            case KUBELET ->
                host.isRunning(Component.KUBELET)
                        ? cause.stopping(host.name(), Component.KUBELET)
                        : cause.stopping(host.name(), Component.values());
            // A member that cannot be queried looks like one that is down.
            case ADMIN ->
                host.etcd().stream()
                                .flatMap(etcd -> etcd.clientFiles().stream())
                                .anyMatch(files -> files.certificate()
                                        .equals(expired.certificate().file()))
                        ? cause.stopping(host.name(), Component.ETCD)
                        : cause;
            case API_SERVER_CLIENT, COPY -> cause;
        };
    }

    private static Cause withoutEtcd(Cause cause, ObservedHost host, Observation observation) {
        Cause all = withoutApiServer(cause.stopping(host.name(), Component.ETCD), host);
        if (!observation.hasQuorum()) {
            for (ObservedHost other : observation.hosts()) {
                all = other.isRunning(Component.ETCD) ? all.stopping(other.name(), Component.ETCD) : all;
                all = other.is(HostRole.CONTROL_PLANE) ? withoutApiServer(all, other) : all;
            }
        }
        return all;
    }

    private static Cause withoutApiServer(Cause cause, ObservedHost host) {
        return cause.stopping(host.name(), Component.API_SERVER, Component.CONTROLLER_MANAGER, Component.SCHEDULER);
    }
}
