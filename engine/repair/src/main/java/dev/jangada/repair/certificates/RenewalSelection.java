package dev.jangada.repair.certificates;

import dev.jangada.hosts.pki.Authorities;
import dev.jangada.hosts.pki.CertificateReissuer;
import dev.jangada.hosts.pki.PkiFile;
import dev.jangada.hosts.pki.ReissueReason;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.NameList;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides which files change, until when their certificates will be valid, and which certificates cannot be renewed. Contacts no host. */
final class RenewalSelection {

    private final ClusterCertificates certificates;
    private final Authorities authorities;
    private final Validity validity;
    private final RenewalRequest request;
    private final Instant now;
    private final List<Change> changes = new ArrayList<>();
    private final Map<Reason, List<InstalledCertificate>> refused = new LinkedHashMap<>();

    /**
     * A file that changes.
     *
     * @param until when its new certificate expires; empty if only the certificate of a CA in it is replaced
     * @param isExpired whether the file has a certificate that has expired
     */
    record Change(String host, String file, CertificateUse use, Optional<Instant> until, boolean isExpired) {}

    /** Why certificates are not renewed, or not for the usual time: a message, and the CA that it is about. */
    private record Reason(CertificateWarning message, Optional<X509Certificate> authority) {}

    RenewalSelection(ClusterCertificates certificates, Validity validity, RenewalRequest request, Instant now) {
        this.certificates = certificates;
        this.validity = validity;
        this.request = request;
        this.now = now;
        this.authorities = authoritiesUntil()
                .map(certificates.authorities()::extendedUntil)
                .orElse(certificates.authorities());
        certificates.nodes().stream()
                .filter(node -> request.includes(node.name()))
                .forEach(node -> node.files().forEach((file, use) -> select(node, file, use)));
    }

    /** When the extended CAs expire; empty if none is extended. */
    Optional<Instant> authoritiesUntil() {
        return Optional.of(now.plus(Validity.OF_AUTHORITY)).filter(_ -> request.extendsAuthorities());
    }

    private void select(NodeCertificates node, PkiFile file, CertificateUse use) {
        Optional<Instant> until = node.certificates(file).stream()
                .filter(one -> use != CertificateUse.CA && !certificates.isUnrelated(one) && isWanted(one))
                .findFirst()
                .flatMap(one -> until(node, one));
        var onlyAuthorities = new CertificateReissuer(authorities, new ReissueReason.Renewal(now, Map.of()));
        if (until.isPresent() || !onlyAuthorities.renewed(file.text()).equals(file.text())) {
            boolean isExpired = file.certificates().stream()
                    .anyMatch(one -> one.getNotAfter().toInstant().isBefore(now));
            changes.add(new Change(node.name(), file.path(), use, until, isExpired));
        }
    }

    private boolean isWanted(InstalledCertificate one) {
        return one.isDue(now)
                || one.notBefore().isAfter(now)
                || (!request.onlyDue() && !one.isRotated())
                || authorities
                        .issuerOf(one.certificate())
                        .filter(this::hasExpired)
                        .isPresent();
    }

    private boolean hasExpired(X509Certificate authority) {
        return authority.getNotAfter().toInstant().isBefore(now);
    }

    private Optional<Instant> until(NodeCertificates node, InstalledCertificate one) {
        Optional<X509Certificate> issuer = authorities.issuerOf(one.certificate());
        if (node.isWorker() && !InstalledCertificate.identifiesNode(one.certificate())) {
            return refuse(one, CertificateWarning.NOT_ON_WORKER, Optional.empty());
        }
        if (issuer.isEmpty()) {
            return refuse(one, CertificateWarning.OTHER_ISSUER, issuer);
        }
        if (!authorities.canSign(issuer.get())) {
            return refuse(one, CertificateWarning.NO_KEY, issuer);
        }
        Instant limit = issuer.get().getNotAfter().toInstant();
        Instant wanted = now.plus(validity.of(one));
        if (limit.isBefore(wanted) && limit.isBefore(now.plus(Validity.ONE_YEAR))) {
            boolean isRoot = Authorities.isSigned(issuer.get(), issuer.get());
            var _ = refuse(
                    one,
                    isRoot ? CertificateWarning.LIMITED_BY_CA : CertificateWarning.LIMITED_BY_INTERMEDIATE,
                    issuer);
        }
        Instant end = wanted.isAfter(limit) ? limit : wanted;
        // A renewal never shortens a certificate, unless a wrong clock has dated it in the future.
        return Optional.of(end)
                .filter(_ -> end.isAfter(now)
                        && (end.isAfter(one.notAfter()) || one.notBefore().isAfter(now)));
    }

    private Optional<Instant> refuse(
            InstalledCertificate one, CertificateWarning message, Optional<X509Certificate> authority) {
        refused.computeIfAbsent(new Reason(message, authority), _ -> new ArrayList<>())
                .add(one);
        return Optional.empty();
    }

    /** The files that change, by host. */
    List<Change> changes() {
        return List.copyOf(changes);
    }

    /** Whether a CA whose key was not found would have to sign something. */
    boolean lacksKey() {
        return refused.keySet().stream().anyMatch(reason -> reason.message() == CertificateWarning.NO_KEY);
    }

    /** Why certificates cannot be renewed although the control plane does not work without them. */
    List<LocalizedMessage> obstacles() {
        return reasons(true);
    }

    /** Why other certificates are not renewed, or for a shorter time. */
    List<LocalizedMessage> warnings() {
        return reasons(false);
    }

    private List<LocalizedMessage> reasons(boolean areBlocking) {
        return refused.entrySet().stream()
                .filter(entry -> isBlocking(entry.getKey(), entry.getValue()) == areBlocking)
                .map(entry -> message(entry.getKey(), entry.getValue()))
                .toList();
    }

    private boolean isBlocking(Reason reason, List<InstalledCertificate> affected) {
        return reason.authority().filter(this::hasExpired).isPresent()
                || affected.stream().anyMatch(one -> one.isExpired(now) && isEssential(one) && !isRenewed(one));
    }

    private boolean isEssential(InstalledCertificate one) {
        return one.use() == CertificateUse.ETCD || one.use() == CertificateUse.API_SERVER;
    }

    private boolean isRenewed(InstalledCertificate one) {
        return changes.stream()
                .anyMatch(change -> change.host().equals(one.host())
                        && change.file().equals(one.file())
                        && change.until().isPresent());
    }

    private LocalizedMessage message(Reason reason, List<InstalledCertificate> affected) {
        return LocalizedMessage.of(
                reason.message(),
                Names.ofFiles(affected.stream().map(InstalledCertificate::file).toList()),
                NameList.of(affected.stream()
                        .map(InstalledCertificate::host)
                        .distinct()
                        .toList()),
                reason.authority().map(authorities::fileOf).orElse(""),
                reason.authority().map(one -> one.getNotAfter().toInstant()).orElse(now));
    }
}
