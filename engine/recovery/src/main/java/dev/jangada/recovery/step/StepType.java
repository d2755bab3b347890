package dev.jangada.recovery.step;

import static dev.jangada.hosts.procedure.StepKind.Scope.ALL_AT_ONCE;
import static dev.jangada.hosts.procedure.StepKind.Scope.ONE_BY_ONE;
import static dev.jangada.hosts.procedure.StepKind.Scope.WORKSTATION;
import static dev.jangada.hosts.procedure.StepKind.Stage.COMMIT;
import static dev.jangada.hosts.procedure.StepKind.Stage.PREPARE;

import dev.jangada.hosts.procedure.LockStep;
import dev.jangada.hosts.procedure.PlannedStep;
import dev.jangada.hosts.procedure.ScriptStep;
import dev.jangada.hosts.procedure.Step;
import dev.jangada.hosts.procedure.StepKind;
import dev.jangada.problem.Message;
import dev.jangada.recovery.plan.RecoveryPlan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a recovery, and the two procedures that consist of them: {@link #newCluster} and {@link #rejoin}. The order of the constants
 * has no meaning. Each has the texts {@code NAME_TITLE} and {@code NAME_DESCRIPTION} in {@link StepMessage}.
 */
@SuppressWarnings("ImmutableEnumChecker") // The lists are immutable, and the factories have no state.
public enum StepType implements StepKind {
    /** Locks a host against other recoveries, and stores the plan there. */
    LOCK(LockStep.CODE, ALL_AT_ONCE, Stage.LOCK, Undo.YES, StepContext::lock, "lock take(-again)?"),
    /** Stops kubelet and the control plane before etcd, because API servers delay its shutdown and must not write any more. */
    STOP_CONTROL_PLANE(
            "stop-control-plane",
            ALL_AT_ONCE,
            PREPARE,
            Undo.YES,
            (context, host) -> new ScriptStep(context.controlPlane(host), "is-stopped", "stop", "put-back"),
            "control-plane stop"),
    /** Stops etcd, and keeps it from starting after a reboot. */
    STOP_ETCD(
            "stop-etcd",
            ALL_AT_ONCE,
            PREPARE,
            Undo.YES,
            (context, host) -> new ScriptStep(context.etcd(host).script(), "is-stopped", "stop", "put-back"),
            "etcd stop"),
    /** Restores the CAs and keys of a backup on reinstalled hosts, and reissues their certificates. */
    RESTORE_CERTIFICATES(
            "restore-certificates", ALL_AT_ONCE, PREPARE, Undo.YES, RestoreCertificates::new, "certificates use"),
    /** Copies the data of the best host to the workstation. */
    COPY_DATA("copy-data", WORKSTATION, PREPARE, Undo.NO, (context, _) -> new CopyData(context)),
    /** Writes new data directories for all members. */
    WRITE_DATA("write-data", WORKSTATION, PREPARE, Undo.NO, (context, _) -> new WriteData(context)),
    /** Sends the new data to a host, beside the old data. */
    SEND_DATA("send-data", ALL_AT_ONCE, PREPARE, Undo.YES, SendData::new, "data prepare", "data finish"),
    /** Writes the backed-up files into the volume directories that a host has lost. */
    RESTORE_VOLUMES(
            "restore-volumes",
            ALL_AT_ONCE,
            PREPARE,
            Undo.YES,
            RestoreVolumes::new,
            "volumes (begin|end|keep)",
            "volumes finish"),
    /** Gives the nodes the container images that they had. It follows the volumes, which need the disk space more. */
    IMPORT_IMAGES("import-images", WORKSTATION, PREPARE, Undo.NO, (context, _) -> new ImportImages(context)),
    /** Renames the old data, and puts the new data in its place. */
    REPLACE_DATA(
            "replace-data",
            ALL_AT_ONCE,
            PREPARE,
            Undo.YES,
            (context, host) -> new ScriptStep(context.data(host).script(), "is-replaced", "replace", "put-back"),
            "data replace"),
    /** Renames the old data, so that the member starts without any. */
    SET_DATA_ASIDE(
            "set-data-aside",
            ALL_AT_ONCE,
            PREPARE,
            Undo.YES,
            (context, host) -> new ScriptStep(context.data(host).script(), "is-aside", "set-aside", "put-back"),
            "data set-aside"),
    /** Restarts the separate etcd for events without data, if it has no quorum or got new certificates. */
    RECOVER_EVENTS("recover-events", WORKSTATION, PREPARE, Undo.YES, (context, _) -> new RecoverEvents(context)),
    /** Removes stale entries from the member list. etcd never accepts a removed member ID again. */
    REMOVE_MEMBERS("remove-members", WORKSTATION, PREPARE, Undo.NO, (context, _) -> new RemoveMembers(context)),
    /** Starts etcd with the new data. */
    START_ETCD("start-etcd", ALL_AT_ONCE, COMMIT, Undo.YES, StartEtcd::new, "etcd start"),
    /** Adds a member to the running cluster, and starts it without data. etcd accepts one learner at a time. */
    JOIN_MEMBER("join-member", ONE_BY_ONE, COMMIT, Undo.YES, JoinMember::new, "etcd join"),
    /** Waits until all members are up, and compares their data. */
    COMPARE_DATA("compare-data", WORKSTATION, COMMIT, Undo.NO, (context, _) -> new CompareData(context)),
    /** Clears etcd's CORRUPT alarm, once all members have the same data. */
    DISARM_ALARM("disarm-alarm", WORKSTATION, COMMIT, Undo.NO, (context, _) -> new DisarmAlarm(context)),

    /** Starts kubelet, which starts the control plane. */
    START_CONTROL_PLANE(
            "start-control-plane",
            ALL_AT_ONCE,
            COMMIT,
            Undo.YES,
            (context, host) -> new ScriptStep(context.controlPlane(host), "is-started", "start", "undo-start"),
            "control-plane start"),
    /** Waits until controllers and nodes renew their leases. */
    AWAIT_LEASES("await-leases", WORKSTATION, COMMIT, Undo.NO, (context, _) -> new AwaitLeases(context)),
    /** Updates the ConfigMaps that name the former addresses of the hosts. */
    UPDATE_ADDRESSES("update-addresses", WORKSTATION, COMMIT, Undo.NO, (context, _) -> new UpdateAddresses(context)),
    /** Checks API servers, data, system Pods, DNS, a kubeconfig and workloads. */
    CHECK_CLUSTER("check-cluster", WORKSTATION, COMMIT, Undo.NO, (context, _) -> new CheckCluster(context)),
    UNLOCK(LockStep.UNLOCK_CODE, ALL_AT_ONCE, COMMIT, Undo.NO, Unlock::new, "lock release");

    /**
     * The procedure that gives all members new data.
     *
     * @param survivor the host whose data is copied
     * @param reinstalled the hosts whose certificates and keys are not those of the backup
     */
    public static List<PlannedStep> newCluster(StepHosts hosts, Optional<String> survivor, List<String> reinstalled) {
        return inOrder(
                LOCK.always(hosts.locked()),
                STOP_CONTROL_PLANE.on(hosts.controlPlane()),
                STOP_ETCD.on(hosts.etcd()),
                RESTORE_CERTIFICATES.on(reinstalled),
                COPY_DATA.always(survivor.stream().toList()),
                WRITE_DATA.always(List.of()),
                SEND_DATA.on(hosts.etcd()),
                REPLACE_DATA.on(hosts.etcd()),
                RECOVER_EVENTS.when(hosts.hasEventsEtcd()),
                START_ETCD.on(hosts.etcd()),
                COMPARE_DATA.always(List.of()),
                START_CONTROL_PLANE.on(hosts.controlPlane()),
                AWAIT_LEASES.when(!hosts.controlPlane().isEmpty()),
                CHECK_CLUSTER.when(hosts.hasApiServer()),
                UNLOCK.always(hosts.locked()));
    }

    /** The steps of {@link #newCluster}, with volumes on some hosts. Their kubelets are stopped too, because they start Pods without an API server. */
    public static List<PlannedStep> withVolumes(List<PlannedStep> steps, List<String> hosts) {
        var extended = new ArrayList<PlannedStep>();
        for (PlannedStep step : steps) {
            if (step.type() == REPLACE_DATA && !hosts.isEmpty()) {
                extended.add(RESTORE_VOLUMES.always(hosts));
            }
            extended.add(
                    step.type() == STOP_CONTROL_PLANE || step.type() == START_CONTROL_PLANE
                            ? new PlannedStep(
                                    step.type(),
                                    Stream.concat(step.hosts().stream(), hosts.stream())
                                            .distinct()
                                            .toList())
                            : step);
        }
        return extended;
    }

    /** The steps of {@link #withVolumes}, for a backup with container images. */
    public static List<PlannedStep> withImages(List<PlannedStep> steps) {
        return before(REPLACE_DATA, IMPORT_IMAGES, steps);
    }

    /** The steps of {@link #newCluster}, for hosts with other addresses than in the backup. */
    public static List<PlannedStep> withNewAddresses(List<PlannedStep> steps) {
        return before(CHECK_CLUSTER, UPDATE_ADDRESSES, steps);
    }

    private static List<PlannedStep> before(StepType next, StepType added, List<PlannedStep> steps) {
        return steps.stream()
                .flatMap(step -> step.type() == next ? Stream.of(added.always(List.of()), step) : Stream.of(step))
                .toList();
    }

    /** Whether the user must hear of the volumes: hosts were reinstalled, or a directory is lost. */
    public static boolean concernsVolumes(RecoveryPlan plan) {
        return plan.has(RESTORE_CERTIFICATES)
                || plan.volumes().stream().anyMatch(volume -> volume.action().isLost());
    }

    /** The procedure that adds lost members to the running cluster again. */
    public static List<PlannedStep> rejoin(StepHosts hosts, boolean hasStaleMembers, boolean hasCorruptAlarm) {
        return inOrder(
                LOCK.always(hosts.locked()),
                STOP_CONTROL_PLANE.on(hosts.controlPlane()),
                STOP_ETCD.on(hosts.etcd()),
                SET_DATA_ASIDE.on(hosts.etcd()),
                RECOVER_EVENTS.when(hosts.hasEventsEtcd()),
                REMOVE_MEMBERS.when(hasStaleMembers),
                JOIN_MEMBER.on(hosts.etcd()),
                COMPARE_DATA.always(List.of()),
                DISARM_ALARM.when(hasCorruptAlarm),
                START_CONTROL_PLANE.on(hosts.controlPlane()),
                CHECK_CLUSTER.when(hosts.hasApiServer()),
                UNLOCK.always(hosts.locked()));
    }

    private static List<PlannedStep> inOrder(@Nullable PlannedStep... steps) {
        return Arrays.stream(steps).filter(Objects::nonNull).toList();
    }

    private PlannedStep always(List<String> hosts) {
        return new PlannedStep(this, hosts);
    }

    /** This step, unless there is no host for it. */
    private @Nullable PlannedStep on(List<String> hosts) {
        return hosts.isEmpty() ? null : always(hosts);
    }

    /** This step on the workstation, if it is needed. */
    private @Nullable PlannedStep when(boolean isNeeded) {
        return isNeeded ? always(List.of()) : null;
    }

    private enum Undo {
        YES,
        NO
    }

    private final String code;
    private final Scope scope;
    private final Stage stage;
    private final Undo undo;
    private final BiFunction<StepContext, String, Step> factory;
    private final List<String> journalCommands;

    StepType(
            String code,
            Scope scope,
            Stage stage,
            Undo undo,
            BiFunction<StepContext, String, Step> factory,
            String... journalCommands) {
        this.code = code;
        this.scope = scope;
        this.stage = stage;
        this.undo = undo;
        this.factory = factory;
        this.journalCommands = List.of(journalCommands);
    }

    static StepType of(String code) {
        return Arrays.stream(values())
                .filter(type -> type.code.equals(code))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(code));
    }

    Step create(StepContext context, Optional<String> host) {
        return factory.apply(context, host.orElse(""));
    }

    @Override
    public String code() {
        return code;
    }

    @Override
    public Message title() {
        return StepMessage.valueOf(name() + "_TITLE");
    }

    @Override
    public Message description() {
        return StepMessage.valueOf(name() + "_DESCRIPTION");
    }

    @Override
    public Scope scope() {
        return scope;
    }

    @Override
    public Stage stage() {
        return stage;
    }

    @Override
    public boolean isUndoable() {
        return undo == Undo.YES;
    }

    @Override
    public List<String> journalCommands() {
        return journalCommands;
    }
}
