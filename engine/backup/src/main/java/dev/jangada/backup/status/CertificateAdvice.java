package dev.jangada.backup.status;

import dev.jangada.hosts.facts.HostCertificate;
import java.util.Optional;

/** Chooses the advice for renewing a certificate: each installer renews only some of them. */
final class CertificateAdvice {

    private static final String OF_KUBEADM = "/etc/kubernetes/((super-)?admin|controller-manager|scheduler)\\.conf"
            + "|.*/(apiserver(-etcd-client|-kubelet-client)?|front-proxy-client|etcd/(server|peer|healthcheck-client))\\.crt";

    private CertificateAdvice() {}

    /** The advice; empty for a certificate that neither kubeadm, kubelet nor Kubespray has issued. */
    static Optional<FindingType> of(HostCertificate certificate) {
        String file = certificate.file();
        if (certificate.purpose() == HostCertificate.Purpose.CA) {
            return Optional.of(FindingType.RENEW_CA);
        }
        if (file.endsWith("/kubelet-client-current.pem") || file.endsWith("/kubelet.conf")) {
            return Optional.of(FindingType.RENEW_KUBELET_CLIENT);
        }
        if (file.endsWith("/kubelet-server-current.pem")) {
            return Optional.of(FindingType.RENEW_KUBELET_SERVER);
        }
        if (file.matches(OF_KUBEADM)) {
            return Optional.of(FindingType.RENEW_KUBEADM);
        }
        return file.matches(".*/(member|admin|node)-[^/]+\\.pem")
                ? Optional.of(FindingType.RENEW_KUBESPRAY_ETCD)
                : Optional.empty();
    }
}
