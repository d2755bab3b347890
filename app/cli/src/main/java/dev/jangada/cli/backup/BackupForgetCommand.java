package dev.jangada.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.changes.ChangeExpiry;
import dev.jangada.backup.changes.ChangesMessage;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.backup.retention.RetentionCandidate;
import dev.jangada.backup.retention.RetentionPlan;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.evidence.RetentionOptions;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.cli.volumes.data.VolumeDataJson;
import dev.jangada.cli.volumes.data.VolumeDataMessage;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.repository.PruneRepository;
import dev.jangada.operations.retention.ForgetBackups;
import dev.jangada.operations.retention.holds.Holds;
import dev.jangada.operations.source.CommandHints;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.maintenance.VolumeRemoval;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada backup forget}: removes backups that are named, or that a policy does not keep. */
@Command(name = "forget")
final class BackupForgetCommand implements Callable<Integer> {

    private static final int ID = 8;

    private final Jangada jangada;

    @Parameters(arity = "0..*", paramLabel = "ID", descriptionKey = "backup.forget.ids")
    private List<String> ids = new ArrayList<>();

    @Mixin
    private BackupAccessOptions use;

    @Mixin
    private RetentionOptions keep;

    @Option(names = "--all-clusters", descriptionKey = "backup.all-clusters")
    private boolean allClusters;

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    @Option(names = "--force", descriptionKey = "backup.forget.force")
    private boolean force;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    BackupForgetCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        RetentionPolicy policy = keep.policy();
        if (!ids.isEmpty() && !policy.isEmpty()) {
            throw new Problem(ExitCode.USAGE, BackupCommandMessage.FORGET_IDS_OR_POLICY);
        }
        ForgetBackups.Request request =
                ids.isEmpty() ? ForgetBackups.Request.byPolicy(policy) : ForgetBackups.Request.byIds(ids);
        try (Repository repository = use.open(jangada)) {
            ForgetBackups forget = ForgetBackups.plan(
                    use.cluster(jangada),
                    repository,
                    request.withAllClusters(allClusters).withForce(force));
            if (output.isJson()) {
                json(forget);
            } else {
                text(forget);
            }
            forget.announced().forEach(jangada.terminal()::warn);
            if (!dryRun.isOn() && !forget.isEmpty()) {
                confirm(forget.backups(), forget.volumes());
                ForgetBackups.Result result = forget.run();
                if (!output.isJson()) {
                    done(result.backups(), result.volumes().removed().size());
                    if (new PruneRepository(use.cluster(jangada), repository).keepsVersions()) {
                        jangada.terminal().say(BackupCommandMessage.FORGOTTEN_VERSIONED);
                    }
                }
                result.warnings().forEach(jangada.terminal()::warn);
            }
        }
        return ExitCode.DONE.code();
    }

    /** Old evidence is removed without a question: the reports of its months have been written. */
    private void confirm(RetentionPlan plan, VolumeRemoval volumes) {
        if (!volumes.removed().isEmpty()) {
            Confirmation.require(
                    jangada,
                    VolumeDataMessage.FORGET_VOLUMES_ASK,
                    volumes.removed().size(),
                    plan.removed().size(),
                    plan.expiresChanges() ? 1 : 0);
        } else if (!plan.removed().isEmpty()) {
            Confirmation.require(
                    jangada,
                    plan.expiresChanges()
                            ? BackupCommandMessage.FORGET_WITH_CHANGES_ASK
                            : BackupCommandMessage.FORGET_ASK,
                    plan.removed().size());
        } else if (plan.expiresChanges()) {
            Confirmation.require(jangada, ChangesMessage.CHANGES_EXPIRE_ASK);
        }
    }

    private void done(RetentionPlan plan, int volumes) {
        Terminal terminal = jangada.terminal();
        int backups = plan.removed().size();
        String prune = use.access().followUp(jangada, "jangada", "backup", "prune");
        if (volumes > 0) {
            terminal.say(VolumeDataMessage.VOLUMES_FORGOTTEN, volumes);
        }
        if (volumes > 0 && backups == 0) {
            terminal.say(VolumeDataMessage.PRUNE_NEXT, prune);
        }
        plan.changes().forEach(log -> terminal.say(ChangesMessage.CHANGES_REMOVED, log.cluster()));
        if (backups == 0 && !plan.removedEvidence().isEmpty()) {
            terminal.say(
                    BackupCommandMessage.EVIDENCE_FORGOTTEN,
                    plan.removedEvidence().size());
        } else if (backups > 0) {
            terminal.say(BackupCommandMessage.FORGOTTEN, backups, prune);
        }
    }

    private void text(ForgetBackups forget) {
        RetentionPlan plan = forget.backups();
        Terminal terminal = jangada.terminal();
        for (RetentionPlan.Kept kept : plan.kept()) {
            boolean isUnnamed = kept.reasons().equals(List.of(KeepReason.Safety.NOT_NAMED));
            if (!isUnnamed) {
                terminal.paragraph(terminal.text(
                        BackupCommandMessage.PLAN_KEEP,
                        line(kept.backup()),
                        KeepReason.join(kept.reasons(), terminal.locale())));
            }
        }
        plan.removed().forEach(removed -> terminal.say(BackupCommandMessage.PLAN_REMOVE, line(removed)));
        if (!plan.removedEvidence().isEmpty()) {
            terminal.say(
                    BackupCommandMessage.PLAN_EVIDENCE, plan.removedEvidence().size());
        }
        plan.changes().forEach(log -> log.describe().forEach(line -> terminal.paragraph(terminal.text(line))));
        volumes(forget);
        holds(forget);
        if (forget.isEmpty()) {
            terminal.say(BackupCommandMessage.NOTHING_TO_FORGET);
        } else if (dryRun.isOn()) {
            terminal.say(BackupCommandMessage.FORGET_DRY_RUN);
        }
    }

    private void holds(ForgetBackups forget) {
        Terminal terminal = jangada.terminal();
        CommandHints hints = use.cluster(jangada).hints();
        forget.holds()
                .forEach((cluster, holds) -> holds.forEach(hold -> terminal.paragraph(terminal.text(
                        BackupCommandMessage.PLAN_HOLD, Terminal.printable(cluster), Holds.describe(hold, hints)))));
    }

    /** A line for what each volume keeps, and one for what it loses. */
    private void volumes(ForgetBackups forget) {
        Terminal terminal = jangada.terminal();
        VolumeRemoval plan = forget.volumes();
        if (!forget.isByIds()) {
            plan.keptByVolume()
                    .forEach((name, kept) -> terminal.paragraph(terminal.text(
                            VolumeDataMessage.PLAN_VOLUMES_KEPT,
                            kept.backups(),
                            name,
                            kept.reasonsIn(terminal.locale()))));
        }
        Map<VolumeName, Long> kept = count(plan.kept());
        count(plan.removed())
                .forEach((name, removed) ->
                        terminal.say(VolumeDataMessage.PLAN_VOLUMES, removed, name, kept.getOrDefault(name, 0L)));
        for (VolumeBackup volume : forget.sparedVolumes()) {
            boolean needsForce = plan.reasons().refusesById(volume.id().toString());
            terminal.paragraph(terminal.text(
                    forget.isNeeded(volume) ? VolumeDataMessage.PLAN_NEEDED_KEPT : VolumeDataMessage.PLAN_LAST_KEPT,
                    volume.name(),
                    KeepReason.join(plan.reasons(volume), terminal.locale()),
                    volume.id().brief(),
                    needsForce ? 1 : 0));
        }
    }

    private static Map<VolumeName, Long> count(List<VolumeBackup> volumes) {
        return volumes.stream().collect(Collectors.groupingBy(VolumeBackup::name, TreeMap::new, Collectors.counting()));
    }

    private String line(RetentionCandidate backup) {
        String line = backup.id().substring(0, ID) + "  "
                + TimeFormat.text(backup.time().toInstant()) + "  " + Terminal.printable(backup.cluster());
        String tags = backup.tags().stream()
                .filter(tag -> !Backup.isOwn(tag))
                .sorted()
                .collect(Collectors.joining(","));
        line += tags.isEmpty() ? "" : "  " + Terminal.printable(tags);
        return backup.isPart() ? line + "  " + jangada.terminal().text(BackupCommandMessage.HOLDS_PART) : line;
    }

    private void json(ForgetBackups forget) throws IOException {
        RetentionPlan plan = forget.backups();
        VolumeRemoval volumes = forget.volumes();
        ObjectNode json = Json.object().put("formatVersion", 2).put("dryRun", dryRun.isOn());
        var kept = json.putArray("kept");
        for (RetentionPlan.Kept each : plan.kept()) {
            ObjectNode entry = kept.addObject().put("id", each.backup().id());
            BackupJson.addReasons(entry, each.reasons());
        }
        var removed = json.putArray("removed");
        plan.removed().forEach(each -> removed.add(each.id()));
        json.put("removedEvidence", plan.removedEvidence().size());
        volumes.removed()
                .forEach(volume -> json.withArrayProperty("removedVolumes").add(VolumeDataJson.of(volume)));
        for (VolumeBackup volume : forget.isByIds() ? forget.sparedVolumes() : volumes.kept()) {
            ObjectNode entry = VolumeDataJson.of(volume);
            BackupJson.addReasons(entry, volumes.reasons(volume));
            json.withArrayProperty("keptVolumes").add(entry);
        }
        for (ChangeExpiry log : plan.changes()) {
            ObjectNode changes = json.withArrayProperty("changes").addObject().put("cluster", log.cluster());
            var expired =
                    changes.put("removedSnapshots", log.superseded().size()).putArray("expired");
            log.cuts()
                    .forEach(cut -> expired.addObject()
                            .put("timeline", cut.timeline())
                            .put("revision", cut.revision())
                            .put("time", cut.time().toString()));
        }
        var holds = json.putArray("holds");
        forget.holds()
                .forEach((cluster, held) -> held.forEach(hold -> {
                    ObjectNode entry = holds.addObject()
                            .put("cluster", cluster)
                            .put("subject", hold.subject())
                            .put("reason", hold.reason().code())
                            .put("needsAttention", hold.needsAttention())
                            .put("since", hold.since().toString())
                            .put("bytes", hold.bytes());
                    hold.until().ifPresent(until -> entry.put("until", until.toString()));
                    hold.copy()
                            .ifPresent(copy -> entry.put("source", copy.source())
                                    .put("time", copy.time().toString()));
                }));
        JsonOutput.print(jangada.terminal(), json);
    }
}
