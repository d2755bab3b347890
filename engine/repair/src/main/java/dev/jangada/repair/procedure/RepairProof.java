package dev.jangada.repair.procedure;

import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.MemberConnection;
import dev.jangada.recovery.proof.Check;
import dev.jangada.recovery.proof.Check.Status;
import dev.jangada.recovery.proof.Check.Subject;
import dev.jangada.recovery.proof.ClusterChecks;
import dev.jangada.recovery.proof.EqualData;
import dev.jangada.recovery.proof.Leases;
import dev.jangada.recovery.proof.Waiting;
import dev.jangada.recovery.proof.WorkingKubeconfig;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Remedy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Checks the cluster after a repair as its users see it, and diagnoses it again. What it finds goes to the report, and never fails the step. */
final class RepairProof {

    /** How often a wait asks whether another cause keeps the cluster from starting. */
    private static final Duration DIAGNOSIS_INTERVAL = Duration.ofSeconds(10);

    private final StepContext context;
    private long lastDiagnosis = System.nanoTime();
    private List<String> lastCauses = List.of();
    private Optional<Problem> otherCause = Optional.empty();

    /** What was found. */
    record Result(List<Check> checks, Diagnosis diagnosis) {}

    RepairProof(StepContext context) {
        this.context = context;
    }

    Result run() {
        var checks = new ArrayList<Check>();
        var members = new ArrayList<MemberConnection>();
        try {
            hosts(HostRole.ETCD).forEach(host -> members.add(context.on(host).etcd()));
            check(members, checks);
        } catch (Problem problem) {
            checks.add(new Check(Subject.ETCD, Status.FAILED, LocalizedMessage.of(RepairMessage.ETCD_FAILED, problem)));
        } finally {
            members.forEach(MemberConnection::close);
        }
        unreachable()
                .forEach(host -> checks.add(
                        new Check(Subject.ETCD, Status.UNKNOWN, LocalizedMessage.of(RepairMessage.NOT_CHECKED, host))));
        return new Result(checks, context.access().diagnose());
    }

    private void check(List<MemberConnection> members, List<Check> checks) {
        if (members.isEmpty()) {
            throw new Problem(
                    ExitCode.FAILED,
                    RepairMessage.NO_ETCD,
                    String.join(", ", context.plan().hosts()));
        }
        Waiting waiting = context.waiting().unless(this::lastingCause);
        EqualData data = EqualData.await(members, waiting);
        checks.add(new Check(Subject.ETCD, Status.OK, LocalizedMessage.of(RepairMessage.ETCD_EQUAL, members.size())));
        List<String> nodes = hosts(HostRole.CONTROL_PLANE);
        if (nodes.isEmpty()) {
            return;
        }
        var kubeconfig = new WorkingKubeconfig(
                context.access().kubeconfigs(), context.folder().resolve("admin.conf"));
        List<Check> found = new ClusterChecks(
                        members.getFirst(), OptionalLong.empty(), Optional.empty(), List.of(), kubeconfig, waiting)
                .run(nodes, node -> context.on(node).scripts());
        checks.addAll(found);
        if (found.stream().anyMatch(check -> check.subject() == Subject.API_SERVER && check.isOk())) {
            checks.add(leases(members.getFirst(), data.revision(), waiting));
        }
    }

    /** Only a renewed lease shows that a controller or kubelet can use the API. */
    private Check leases(MemberConnection member, long revision, Waiting waiting) {
        try {
            Leases.Renewal renewal = new Leases(member)
                    .awaitRenewed(
                            revision,
                            unreachable(),
                            hosts(HostRole.CONTROL_PLANE).stream()
                                    .map(node -> context.on(node).root())
                                    .toList(),
                            waiting);
            return renewal.missing().isEmpty()
                    ? new Check(Subject.LEASES, Status.OK, LocalizedMessage.of(RepairMessage.LEASES_RENEWED))
                    : new Check(
                            Subject.LEASES,
                            renewal.hasControllers() ? Status.UNKNOWN : Status.FAILED,
                            LocalizedMessage.of(RepairMessage.LEASES_MISSING, String.join(", ", renewal.missing())));
        } catch (Problem problem) {
            return new Check(Subject.LEASES, Status.FAILED, LocalizedMessage.of(RepairMessage.LEASES_FAILED, problem));
        }
    }

    private List<String> unreachable() {
        HostConnections hosts = context.access().hosts();
        return hosts.all().stream()
                .map(Host::name)
                .filter(host -> hosts.problem(host).isPresent())
                .toList();
    }

    private List<String> hosts(HostRole role) {
        HostConnections hosts = context.access().hosts();
        return hosts.all().stream()
                .filter(host -> host.roles().contains(role))
                .map(Host::name)
                .filter(hosts.reachable()::containsKey)
                .toList();
    }

    /** A cause that two diagnoses in a row have found, and that waiting does not remove. One alone may see a component that is starting. */
    private synchronized Optional<Problem> lastingCause() {
        if (otherCause.isEmpty() && System.nanoTime() - lastDiagnosis >= DIAGNOSIS_INTERVAL.toNanos()) {
            List<String> causes = context.access().diagnose().causes().stream()
                    .filter(cause -> cause.isOutage() && !(cause.remedy() instanceof Remedy.Manual))
                    .map(Cause::code)
                    .toList();
            if (!Collections.disjoint(causes, lastCauses)) {
                otherCause = Optional.of(new Problem(ExitCode.FAILED, RepairMessage.OTHER_CAUSE));
            }
            lastCauses = causes;
            lastDiagnosis = System.nanoTime();
        }
        return otherCause;
    }
}
