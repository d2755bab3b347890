package dev.jangada.repair.certificates;

import dev.jangada.hosts.procedure.StepKind.Scope;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.proof.WorkingKubeconfig;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.procedure.Repair;
import dev.jangada.repair.procedure.RepairDraft;
import dev.jangada.repair.procedure.RepairKind;
import dev.jangada.repair.procedure.RepairStepType;
import dev.jangada.repair.procedure.StepContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Renews certificates from the CAs of the cluster: as the repair for expired ones, or as maintenance. */
public final class CertificateRepair implements Repair {

    public static final String CODE = "renew-certificates";

    static final RepairStepType RENEW = RepairStepType.of(
                    CODE,
                    CertificateMessage.RENEW_TITLE,
                    CertificateMessage.RENEW,
                    Scope.ALL_AT_ONCE,
                    context -> RenewFiles.of(context).run())
            .reporting(context -> RenewFiles.of(context).notes());

    /** An abort restarts nothing: the Pods keep the renewed certificates, which stay valid. */
    static final RepairStepType RESTART_PODS = RepairStepType.of(
                    "restart-static-pods",
                    CertificateMessage.RESTART_PODS_TITLE,
                    CertificateMessage.RESTART_PODS,
                    Scope.ALL_AT_ONCE,
                    context -> RestartMounters.of(context).run())
            .withoutUndo()
            .reporting(context -> RestartMounters.of(context).notes());

    static final RepairStepType CLUSTER_INFO = RepairStepType.of(
                    "update-cluster-info",
                    CertificateMessage.CLUSTER_INFO_TITLE,
                    CertificateMessage.CLUSTER_INFO,
                    Scope.ALL_AT_ONCE,
                    context -> RenewFiles.of(context).updateClusterInfo())
            .irreversible(CertificateMessage.CLUSTER_INFO_STAYS);

    static final RepairStepType KUBECONFIG = RepairStepType.of(
                    "write-kubeconfig",
                    CertificateMessage.KUBECONFIG_TITLE,
                    CertificateMessage.KUBECONFIG,
                    Scope.ALL_AT_ONCE,
                    context -> new WorkingKubeconfig(List.of(), kubeconfig(context)).offer(context.apiServer()))
            .withoutUndo()
            .reporting(context -> List.of(
                    Files.exists(kubeconfig(context))
                            ? LocalizedMessage.of(CertificateMessage.NEW_KUBECONFIG, kubeconfig(context))
                            : LocalizedMessage.of(CertificateMessage.KUBECONFIG_ON_HOST, context.host())));

    private static Path kubeconfig(StepContext context) {
        return context.folder().resolve("admin.conf");
    }

    @Override
    public String code() {
        return CODE;
    }

    @Override
    public List<RepairStepType> steps() {
        return List.of(RENEW, RESTART_PODS, CLUSTER_INFO, KUBECONFIG);
    }

    @Override
    public void plan(List<Cause> causes, Observation observation, RepairDraft draft) {
        for (Cause cause : causes) {
            if (cause.code().equals(UnloadedCertificates.CODE)) {
                draft.restart(
                        cause.hosts(),
                        cause.stopped().stream()
                                .map(one -> one.component().program())
                                .distinct()
                                .sorted()
                                .toList());
            } else {
                RenewalPlanner.plan(
                        new RenewalRequest(/* onlyDue= */ true, /* extendsAuthorities= */ false, List.of()),
                        observation,
                        draft);
            }
        }
    }

    /**
     * Plans a renewal that the user has asked for. A control plane that is down for another reason is an obstacle, because a restart could
     * take its last working node.
     *
     * @return a repair if expired certificates have stopped the cluster, which then need not work again after an abort
     * @throws Problem if the request names an unknown host
     */
    public static RepairKind planRenewal(RenewalRequest request, Diagnosis diagnosis, RepairDraft draft) {
        for (String host : request.hosts()) {
            if (!draft.access().hosts().isKnown(host)) {
                throw new Problem(ExitCode.USAGE, CertificateMessage.UNKNOWN_HOST, host);
            }
        }
        RenewalPlanner.plan(request, diagnosis.observation(), draft);
        List<Cause> outages =
                diagnosis.causes().stream().filter(Cause::isOutage).toList();
        if (outages.stream().anyMatch(ExpiredCertificates::isOwn)) {
            return RepairKind.REPAIR;
        }
        if (draft.steps().stream()
                .flatMap(step -> step.hosts().stream())
                .anyMatch(host -> diagnosis.observation().host(host).isPresent())) {
            outages.forEach(cause -> draft.obstacle(CertificateMessage.NOT_HEALTHY, cause.headline()));
            diagnosis.observation().unobserved().stream()
                    .filter(_ -> outages.isEmpty())
                    .forEach(host -> draft.obstacle(
                            CertificateMessage.NODE_NOT_CHECKED, host.host().name()));
        }
        return RepairKind.CERTIFICATE_RENEWAL;
    }
}
