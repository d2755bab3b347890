package dev.jangada.recovery.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.procedure.PlanTarget;
import dev.jangada.hosts.procedure.PlannedStep;
import dev.jangada.hosts.procedure.ProcedurePlan;
import dev.jangada.hosts.procedure.StepKind;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.recovery.volumes.PlannedVolume;
import dev.jangada.recovery.volumes.VolumeAction;
import dev.jangada.recovery.volumes.VolumeFindings;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a recovery will do.
 *
 * @param id the ID of the recovery, which names its files
 * @param type what has happened
 * @param survivor the host whose data is copied to this machine, and used unless there is a source
 * @param source the file or backup whose data is used
 * @param token a cluster token that was never used before, so that a forgotten member with old data cannot join
 * @param seenRevision the highest revision that clients are known to have seen; 0 if none is known
 * @param gone the hosts that are lost for good
 * @param moved addresses that hosts had at the time of the backup, with those that they have now
 * @param members the members of the new cluster
 * @param steps what is done, in this order
 * @param obstacles why it cannot be executed; none if it can
 * @param warnings what the user should know
 * @param outage how long the API is expected to be away
 * @param staleMembers the entries that are removed from the member list of a running cluster, apart from those of joining hosts
 * @param eventsMembers the members of the separate etcd cluster for events, if the recovery checks it
 * @param supersededHosts the hosts whose old data is known to hold nothing that the recovered cluster lacks; only that may be deleted afterwards
 * @param target the cluster and the machines that the plan was made for
 * @param volumes the volume directories that were not found in place
 */
public record RecoveryPlan(
        String id,
        RecoveryCase type,
        Optional<String> survivor,
        Optional<String> source,
        String token,
        long seenRevision,
        List<String> gone,
        Map<String, String> moved,
        List<PlannedMember> members,
        List<PlannedStep> steps,
        List<LocalizedMessage> obstacles,
        List<LocalizedMessage> warnings,
        Duration outage,
        List<StaleMember> staleMembers,
        List<PlannedMember> eventsMembers,
        List<String> supersededHosts,
        PlanTarget target,
        List<PlannedVolume> volumes)
        implements ProcedurePlan {

    /** About half of what a gigabit link carries. */
    private static final long VOLUME_BYTES_PER_SECOND = 50L << 20;

    /** Copies the lists. */
    public RecoveryPlan {
        gone = List.copyOf(gone);
        moved = Map.copyOf(moved);
        members = List.copyOf(members);
        steps = List.copyOf(steps);
        obstacles = List.copyOf(obstacles);
        warnings = List.copyOf(warnings);
        staleMembers = List.copyOf(staleMembers);
        eventsMembers = List.copyOf(eventsMembers);
        supersededHosts = List.copyOf(supersededHosts);
        volumes = List.copyOf(volumes);
    }

    /** The same plan, bound to a cluster and its machines. */
    public RecoveryPlan withTarget(PlanTarget other) {
        return with(steps, obstacles, warnings, outage, other, volumes);
    }

    /** The rest of it, if hosts are lost while it is executed. The others still are a majority of the new cluster, or it will not start. */
    public RecoveryPlan without(Collection<String> lost) {
        return new RecoveryPlan(
                id,
                type,
                survivor,
                source,
                token,
                seenRevision,
                Stream.concat(gone.stream(), lost.stream()).distinct().toList(),
                moved,
                members.stream().filter(member -> !lost.contains(member.host())).toList(),
                steps.stream().map(step -> step.without(lost)).toList(),
                obstacles,
                warnings,
                outage,
                Stream.concat(
                                staleMembers.stream(),
                                members.stream()
                                        .filter(member -> !isNewCluster() && lost.contains(member.host()))
                                        .map(member -> new StaleMember(0, member.peerUrls())))
                        .toList(),
                eventsMembers.stream()
                        .filter(member -> !lost.contains(member.host()))
                        .toList(),
                supersededHosts,
                target,
                volumes.stream()
                        .map(volume -> lost.contains(volume.host()) ? volume.with(VolumeAction.UNCHECKED) : volume)
                        .toList());
    }

    /** The same plan without one of its steps, and with a warning that says why. */
    public RecoveryPlan withoutStep(StepKind omitted, LocalizedMessage reason) {
        return with(
                steps.stream().filter(step -> !step.type().equals(omitted)).toList(),
                obstacles,
                Stream.concat(warnings.stream(), Stream.of(reason)).toList(),
                outage,
                target,
                volumes);
    }

    /** This plan with other steps, and with more obstacles and warnings. */
    public RecoveryPlan with(
            List<PlannedStep> otherSteps, List<LocalizedMessage> moreObstacles, List<LocalizedMessage> moreWarnings) {
        return with(
                otherSteps,
                Stream.concat(obstacles.stream(), moreObstacles.stream()).toList(),
                Stream.concat(warnings.stream(), moreWarnings.stream()).toList(),
                outage,
                target,
                volumes);
    }

    /**
     * The same plan with the volumes of its backup.
     *
     * @param extended its steps, with those for the volumes
     */
    public RecoveryPlan withVolumes(VolumeFindings found, List<PlannedStep> extended) {
        return with(
                extended,
                Stream.concat(obstacles.stream(), found.obstacles().stream()).toList(),
                Stream.concat(warnings.stream(), found.warnings().stream()).toList(),
                outage.plusSeconds(found.bytes() / VOLUME_BYTES_PER_SECOND),
                target,
                found.volumes());
    }

    /** The rest of it, if the user gives up the volumes that are not restored yet. */
    public RecoveryPlan withoutVolumes() {
        return with(
                steps,
                obstacles,
                warnings,
                outage,
                target,
                volumes.stream()
                        .map(volume ->
                                volume.action() == VolumeAction.RESTORE ? volume.with(VolumeAction.SKIP) : volume)
                        .toList());
    }

    /** The volumes of a host that have an action. */
    public List<PlannedVolume> volumes(String host, VolumeAction action) {
        return volumes.stream()
                .filter(volume -> volume.host().equals(host) && volume.action() == action)
                .toList();
    }

    private RecoveryPlan with(
            List<PlannedStep> steps,
            List<LocalizedMessage> obstacles,
            List<LocalizedMessage> warnings,
            Duration outage,
            PlanTarget target,
            List<PlannedVolume> volumes) {
        return new RecoveryPlan(
                id,
                type,
                survivor,
                source,
                token,
                seenRevision,
                gone,
                moved,
                members,
                steps,
                obstacles,
                warnings,
                outage,
                staleMembers,
                eventsMembers,
                supersededHosts,
                target,
                volumes);
    }

    /** Whether it can be executed. */
    public boolean isExecutable() {
        return obstacles.isEmpty() && !steps.isEmpty();
    }

    /** Whether all members get new data; otherwise the cluster goes on, and takes members in. */
    public boolean isNewCluster() {
        return type != RecoveryCase.MEMBER_LOST && !steps.isEmpty();
    }

    /** The member on a host; empty if there is none. */
    public Optional<PlannedMember> member(String host) {
        return members.stream().filter(member -> member.host().equals(host)).findFirst();
    }

    @Override
    public JsonNode toJson() {
        return PlanJson.of(this);
    }

    @Override
    public List<String> involvedHosts() {
        return Stream.concat(hosts().stream(), members.stream().map(PlannedMember::host))
                .toList();
    }

    /** Whether the peer URL of a member still has the address of its host. */
    @Override
    public boolean mayBelongTo(List<Host> hosts) {
        return members.isEmpty() || hosts.stream().anyMatch(this::hasPeerUrlAt);
    }

    private boolean hasPeerUrlAt(Host host) {
        return member(host.name()).stream()
                .flatMap(member -> member.peerUrls().stream())
                .anyMatch(url -> {
                    String address = HostConnections.address(host);
                    return url.contains("//" + address + ":") || url.contains("//[" + address + "]:");
                });
    }

    /** The name that the old data of a member gets in its data directory. */
    public String oldData() {
        return "member.before-recovery-" + id;
    }
}
