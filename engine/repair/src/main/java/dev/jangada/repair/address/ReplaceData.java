package dev.jangada.repair.address;

import dev.jangada.hosts.procedure.HostScripts;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.recovery.MemberConnection;
import dev.jangada.recovery.plan.PlannedMember;
import dev.jangada.recovery.service.EtcdService;
import dev.jangada.recovery.step.MemberListRewrite;
import dev.jangada.repair.procedure.StepContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The steps for an etcd that cannot reach a quorum with the peer URLs in its data: stop everything, write new data directories, start.
 *
 * @param members the etcd hosts
 */
record ReplaceData(List<String> members) {

    private static final String STARTED = "changed-addresses.started";
    private static final String SOURCE = "changed-addresses.source";

    /** Stops the control plane and etcd of a host, also across a reboot. */
    static void stop(StepContext context) {
        controlPlane(context).run("stop");
        etcd(context).forEach(EtcdService::stop);
    }

    /** Starts what {@link #stop} has stopped. */
    static void release(StepContext context) {
        etcd(context).forEach(etcd -> {
            etcd.settle();
            etcd.putBack();
        });
        controlPlane(context).run("put-back");
    }

    /** Starts etcd first, because an API server exits without it. Without a quorum, the repair continues: there may be a second problem. */
    static void start(StepContext context) {
        context.save(STARTED, "");
        List<EtcdService> services = etcd(context).toList();
        services.forEach(EtcdService::start);
        if (services.stream().anyMatch(etcd -> etcd.member().isStaticPod())) {
            controlPlane(context).run("start");
        }
        if (!services.isEmpty()) {
            var _ = context.waiting()
                    .until(
                            AddressMessage.WAIT_QUORUM.of(),
                            PeerUrls.QUORUM_TIMEOUT,
                            () -> {
                                try (MemberConnection member = context.etcd()) {
                                    member.requireHealthy();
                                    return Optional.of(true);
                                }
                            },
                            _ -> false);
        }
        release(context);
    }

    private static HostScripts.Script controlPlane(StepContext context) {
        return context.scripts().script(EtcdService.class, "control-plane.sh");
    }

    private static Stream<EtcdService> etcd(StepContext context) {
        return context.facts().etcd().stream()
                .map(etcd -> new EtcdService(
                        new HostScripts(context.root(), context.plan().id(), etcd.isForEvents() ? "events-" : ""),
                        PlannedMember.of(context.host(), etcd)));
    }

    void run(StepContext context) {
        if (!hasStarted(context)) {
            context.save(SOURCE, rewrite(context).run(context.folder()).orElse(""));
        }
    }

    /** Once etcd has started, the new data may have writes that the old data lacks, so it stays. */
    void undo(StepContext context) {
        if (!hasStarted(context)) {
            rewrite(context).undo();
        }
    }

    private boolean hasStarted(StepContext context) {
        return members.stream().anyMatch(host -> context.on(host).load(STARTED).isPresent());
    }

    private MemberListRewrite rewrite(StepContext context) {
        return new MemberListRewrite(
                context.access().hosts(),
                context.plan().id(),
                members.stream()
                        .flatMap(host ->
                                context
                                        .on(host)
                                        .facts()
                                        .clusterEtcd()
                                        .map(etcd -> PlannedMember.of(host, etcd))
                                        .stream())
                        .toList());
    }

    static List<LocalizedMessage> notes(StepContext context) {
        Optional<String> source = context.load(SOURCE).filter(host -> !host.isEmpty());
        return List.of(source.map(host ->
                        AddressMessage.DATA_REPLACED.of(host, context.plan().id()))
                .orElseGet(AddressWarning.DATA_NOT_REPLACED::of));
    }
}
