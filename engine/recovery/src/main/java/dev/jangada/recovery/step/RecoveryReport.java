package dev.jangada.recovery.step;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.procedure.ProcedureJournal;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.plan.PlanJson;
import dev.jangada.recovery.plan.ProcedureWarning;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.proof.Check;
import dev.jangada.recovery.proof.EqualData;
import dev.jangada.recovery.proof.Leases.Renewal;
import dev.jangada.recovery.proof.VolumeChecks;
import dev.jangada.recovery.volumes.PlannedVolume;
import dev.jangada.recovery.volumes.RecoveredData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a recovery did, and what shows that it worked.
 *
 * @param plan what was planned
 * @param steps how long each kind of step took, by its code
 * @param start how the new cluster began; empty if the old one went on
 * @param data the comparison of all members
 * @param listedMembers the number of entries in the member list, including members that are down
 * @param renewal the renewed leases
 * @param oldData the directories with old data, by their host
 * @param checks what users of the cluster see
 * @param localCopy the copy of old data on this workstation, if its host is gone
 * @param recovered the volumes and dumps of the backup, if hosts were reinstalled or volumes lost
 */
public record RecoveryReport(
        RecoveryPlan plan,
        Map<String, Duration> steps,
        Optional<DataStart> start,
        EqualData data,
        int listedMembers,
        Renewal renewal,
        Map<String, List<String>> oldData,
        List<Check> checks,
        Optional<Path> localCopy,
        Optional<RecoveredData> recovered) {

    private static final int FORMAT_VERSION = 1;

    /** Reads the journal of a recovery that has ended, and deletes this workstation's copies of the data. */
    static RecoveryReport of(StepContext context, JournalFolder folder) {
        RecoveryPlan plan = context.plan();
        var checks = new ArrayList<>(context.evidence().checks());
        Optional<RecoveredData> recovered = Optional.empty();
        if (StepType.concernsVolumes(plan)) {
            try {
                recovered = context.sources()
                        .volumes(plan.source().orElseThrow(), PlannedVolume.dataOf(plan.volumes()), context.hosts())
                        .map(data -> data.describe(RestoreVolumes.outcomes(context)));
                recovered.map(VolumeChecks::of).ifPresent(checks::addAll);
            } catch (Problem problem) {
                checks.add(VolumeChecks.unknown(problem));
            }
        }
        return new RecoveryReport(
                plan,
                ProcedureJournal.stepTimes(folder),
                plan.isNewCluster()
                        ? Optional.of(
                                context.data(plan.members().getFirst().host()).start())
                        : Optional.empty(),
                context.evidence().data().orElseThrow(),
                context.evidence().listedMembers(),
                context.evidence().renewal().orElse(new Renewal(List.of(), List.of())),
                context.leftovers(),
                checks,
                context.deleteCopies(false),
                recovered);
    }

    /** How many of the running members can fail before etcd loses its quorum. */
    public int toleratedFailures() {
        return Math.max(0, plan.members().size() - (listedMembers / 2 + 1));
    }

    /** Whether a check has found something that does not work. */
    public boolean hasFailedChecks() {
        return checks.stream().anyMatch(check -> check.status() == Check.Status.FAILED);
    }

    /** Whether the old data of a host may be deleted: the cluster is known to have all of it, and no check speaks against that. */
    public boolean isSuperseded(String host) {
        boolean isRecovered = plan.source().isEmpty() && plan.survivor().equals(Optional.of(host));
        boolean isServed = checks.stream().allMatch(check -> check.subject() != Check.Subject.DATA || check.isOk());
        return !hasFailedChecks()
                && (isRecovered || (isServed && plan.supersededHosts().contains(host)));
    }

    /** What the recovery has left to the user. */
    public List<LocalizedMessage> undone() {
        return ProcedureWarning.undone(plan.warnings());
    }

    /** All steps together. */
    public Duration whole() {
        return steps.values().stream().reduce(Duration.ZERO, Duration::plus);
    }

    /** The document. */
    public ObjectNode toJson() {
        ObjectNode root = Json.object();
        root.put("formatVersion", FORMAT_VERSION);
        root.put("id", plan.id());
        root.put("case", plan.type().code());
        plan.survivor().ifPresent(host -> root.put("survivor", host));
        plan.source().ifPresent(source -> root.put("source", source));
        root.put("seconds", seconds(whole()));
        ArrayNode times = root.putArray("steps");
        steps.forEach((step, took) -> times.addObject().put("step", step).put("seconds", seconds(took)));
        start.ifPresent(data -> root.put("revisionBefore", data.restoredRevision())
                .put("revisionAfter", data.revision())
                .put("hashBefore", data.hash()));
        root.putObject("members")
                .put("revision", data.revision())
                .put("hash", data.hash())
                .put("leader", data.leader());
        ArrayNode renewed = root.putArray("renewedLeases");
        renewal.renewed().forEach(renewed::add);
        ArrayNode missing = root.putArray("leasesNotRenewed");
        renewal.missing().forEach(missing::add);
        ObjectNode old = root.putObject("oldData");
        oldData.forEach((host, directories) -> {
            ArrayNode array = old.putArray(host);
            directories.forEach(array::add);
        });
        checks.stream().map(Check::toJson).forEach(root.putArray("checks")::add);
        PlanJson.messages(root.putArray("undone"), undone());
        ArrayNode gone = root.putArray("gone");
        plan.gone().forEach(gone::add);
        localCopy.ifPresent(copy -> root.put("localCopy", copy.toString()));
        recovered.ifPresent(found -> root.set("data", found.toJson()));
        return root;
    }

    private static double seconds(Duration time) {
        return time.toMillis() / 1000.0;
    }
}
