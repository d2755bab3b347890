package dev.jangada.repair.certificates;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.NameList;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.Detector;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.diagnosis.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds controllers that still use a certificate that was replaced, as after {@code kubeadm certs renew} without a restart. They read their
 * kubeconfig only once, and pass their health checks while the API server rejects them.
 */
public final class UnloadedCertificates implements Detector {

    static final String CODE = "certificates-not-loaded";

    private record Rejected(String host, Component component, String line) {}

    @Override
    public List<Cause> detect(Observation observation, Diagnosis earlier) {
        var all = new ArrayList<Rejected>();
        for (ObservedHost host : observation.hosts()) {
            for (Component component : List.of(Component.CONTROLLER_MANAGER, Component.SCHEDULER)) {
                Optional<String> line =
                        Optional.ofNullable(host.facts().rejections().get(component.program()));
                if (line.isPresent() && !earlier.explains(host.name(), component)) {
                    all.add(new Rejected(host.name(), component, line.get()));
                }
            }
        }
        return all.isEmpty() ? List.of() : List.of(cause(all));
    }

    private static Cause cause(List<Rejected> all) {
        List<String> hosts = all.stream().map(Rejected::host).distinct().toList();
        String programs = NameList.of(
                all.stream().map(one -> one.component().program()).distinct().toList());
        Cause cause = Cause.of(
                CODE,
                hosts,
                LocalizedMessage.of(CertificateMessage.NOT_LOADED, programs, NameList.of(hosts)),
                new Remedy.Repair(
                        CertificateRepair.CODE, LocalizedMessage.of(CertificateMessage.NOT_LOADED_REMEDY, programs)));
        for (Rejected one : all) {
            cause = cause.stopping(one.host(), one.component())
                    .withEvidence(List.of(LocalizedMessage.of(
                            CertificateMessage.NOT_LOADED_LOG, one.component().program(), one.host(), one.line())));
        }
        return cause;
    }
}
