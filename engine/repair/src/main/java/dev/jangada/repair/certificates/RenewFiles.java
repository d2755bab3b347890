package dev.jangada.repair.certificates;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.pki.Authorities;
import dev.jangada.hosts.pki.CertificateReissuer;
import dev.jangada.hosts.pki.PkiFile;
import dev.jangada.hosts.pki.ReissueReason;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.proof.ApiServer;
import dev.jangada.repair.procedure.RepairStep;
import dev.jangada.repair.procedure.StepContext;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Reissues the certificates in the files of one host. A second attempt computes the same certificates, and skips the finished files. */
record RenewFiles(StepContext context, Parameters parameters) {

    /**
     * The stored parameters. Times are in ISO 8601.
     *
     * @param issued the time of the plan
     * @param authoritiesUntil when the extended CAs expire; empty if none is extended
     * @param authorityFiles the CA files of the control plane nodes and etcd hosts
     * @param backups the backups with CA keys that no host has, by host
     */
    record Parameters(
            String issued,
            String authoritiesUntil,
            List<String> authorityFiles,
            Map<String, String> backups,
            List<Group> groups) {}

    /** Hosts on which the same files change. */
    record Group(List<String> hosts, List<File> files) {}

    /**
     * A file that changes.
     *
     * @param until when its new certificate expires; empty if only the certificate of a CA in it is replaced
     */
    record File(String path, String until) {}

    static RenewFiles of(StepContext context) {
        return new RenewFiles(context, context.parameters(Parameters.class));
    }

    void run() {
        Map<String, String> planned = new LinkedHashMap<>();
        files().forEach(file -> planned.put(file.path(), file.until()));
        List<PkiFile> files = PkiFile.read(context.root(), planned.keySet());
        planned.keySet().stream()
                .filter(path -> files.stream().noneMatch(file -> file.path().equals(path)))
                .findFirst()
                .ifPresent(path -> {
                    throw new Problem(ExitCode.FAILED, CertificateMessage.FILE_CHANGED, path);
                });
        Map<PkiFile, Map<X509Certificate, Instant>> ends = new HashMap<>();
        files.forEach(file -> ends.put(
                file,
                time(planned.getOrDefault(file.path(), ""))
                        .map(until -> Map.of(leaf(file), until))
                        .orElse(Map.of())));
        Authorities authorities = authorities(
                files.stream().flatMap(file -> file.certificates().stream()).toList());
        ends.forEach((file, leaves) -> leaves.keySet().forEach(leaf -> {
            if (!canSign(authorities, leaf)) {
                throw new Problem(ExitCode.FAILED, CertificateMessage.KEY_GONE, file.path());
            }
        }));
        for (PkiFile file : files) {
            String renewed =
                    reissuer(authorities, ends.getOrDefault(file, Map.of())).renewed(file.text());
            if (!renewed.equals(file.text())) {
                context.files().write(file.path(), renewed.getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private List<File> files() {
        return parameters.groups().stream()
                .filter(group -> group.hosts().contains(context.host()))
                .flatMap(group -> group.files().stream())
                .toList();
    }

    /** Checked again, because a worker could have exchanged the file since the plan was made. */
    private X509Certificate leaf(PkiFile file) {
        return file.leaf()
                .filter(leaf -> !context.isOnWorker() || InstalledCertificate.identifiesNode(leaf))
                .orElseThrow(() -> new Problem(ExitCode.FAILED, CertificateMessage.FILE_CHANGED, file.path()));
    }

    /** Publishes the extended CA where {@code kubeadm join} gets it. The controller manager then signs the ConfigMap again. */
    void updateClusterInfo() {
        ApiServer server = context.apiServer();
        String before = server.get(
                "configmap/cluster-info",
                "--namespace=kube-public",
                "--ignore-not-found",
                "--output=jsonpath={.data.kubeconfig}");
        String after =
                reissuer(authorities(PkiFile.certificatesIn(before)), Map.of()).renewed(before);
        if (!after.equals(before)) {
            ObjectNode patch = Json.object();
            patch.putObject("data").put("kubeconfig", after + "\n");
            var _ = server.kubectl(
                    new byte[0], "patch", "configmap/cluster-info", "--namespace=kube-public", "--patch=" + patch);
        }
    }

    /** The line for the report, which is the same for all steps and hosts. */
    List<LocalizedMessage> notes() {
        return context.plan().steps().stream()
                .map(planned -> (RepairStep) planned.type())
                .filter(step -> step.type().equals(context.step().type()))
                .flatMap(step -> step.parameters().findValuesAsText("until").stream())
                .flatMap(until -> time(until).stream())
                .min(Comparator.naturalOrder())
                .map(first -> LocalizedMessage.of(CertificateMessage.RENEWED, first))
                .stream()
                .toList();
    }

    private CertificateReissuer reissuer(Authorities authorities, Map<X509Certificate, Instant> ends) {
        return new CertificateReissuer(
                authorities, new ReissueReason.Renewal(Instant.parse(parameters.issued()), ends));
    }

    /** Reads CAs from one host after the other, and then from backups, until the keys for some certificates are found. */
    private Authorities authorities(List<X509Certificate> certificates) {
        HostConnections hosts = context.access().hosts();
        var sources = new ArrayList<Supplier<Authorities>>();
        hosts.all().stream()
                .map(Host::name)
                .filter(hosts.reachable()::containsKey)
                .forEach(host ->
                        sources.add(() -> Authorities.read(context.on(host).root(), parameters.authorityFiles())));
        parameters
                .backups()
                .forEach((host, backup) -> sources.add(() ->
                        Authorities.readKeys(context.access().savedFiles(backup, host), parameters.authorityFiles())));
        Authorities found = Authorities.merge(List.of());
        for (Supplier<Authorities> source : sources) {
            Authorities more = Authorities.merge(List.of(found, source.get()));
            found = more;
            if (certificates.stream().allMatch(certificate -> isComplete(more, certificate))) {
                break;
            }
        }
        return time(parameters.authoritiesUntil()).map(found::extendedUntil).orElse(found);
    }

    /** Another host may have a newer certificate of a CA than the one that expires soon. */
    private boolean isComplete(Authorities authorities, X509Certificate certificate) {
        Instant soon = Instant.parse(parameters.issued()).plus(Validity.ONE_YEAR);
        return authorities
                .issuerOf(certificate)
                .filter(authorities::canSign)
                .filter(issuer -> issuer.getNotAfter().toInstant().isAfter(soon))
                .isPresent();
    }

    private static boolean canSign(Authorities authorities, X509Certificate certificate) {
        return authorities.issuerOf(certificate).filter(authorities::canSign).isPresent();
    }

    private static Optional<Instant> time(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(text));
    }
}
