package dev.jangada.operations.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.source.SourceMessage;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.StoredData;
import dev.jangada.restore.VolumeBackups;
import dev.jangada.restore.data.VolumeUsers;
import dev.jangada.volumes.database.DatabaseWarning;
import dev.jangada.volumes.exec.RestoreHooks;
import dev.jangada.volumes.pause.PauseWarning;
import dev.jangada.volumes.restore.UnfitCopies;
import dev.jangada.volumes.restore.VolumeRestoreMessage;
import dev.jangada.volumes.restore.VolumeRestoreWarning;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The volume backups of a restore's source, and what its plan says about them. */
final class SourceData implements VolumeBackups {
    /** So many kept volumes get a note with their command. */
    private static final int MAX_COMMANDS = 5;

    private final Cluster cluster;
    private final SourceVolumes volumes;
    private final Map<VolumeName, VolumeBackup> stored;
    private final Set<VolumeName> missing;
    private final ObjectSource objects;
    private final ObjectSource target;
    private final Optional<RestoreOptions> options;

    /** The volumes with bad data, for each namespace that was asked about. */
    private final Map<String, Set<VolumeName>> bad = new HashMap<>();

    private final Map<String, Map<VolumeName, List<VolumeName>>> servers = new HashMap<>();

    /**
     * The data of one restore.
     *
     * @param objects has the workloads that will use the volumes
     * @param options empty if no objects are restored
     */
    SourceData(
            Cluster cluster,
            SourceVolumes volumes,
            ObjectSource objects,
            ObjectSource target,
            Optional<RestoreOptions> options) {
        this.cluster = cluster;
        this.volumes = volumes;
        this.missing = new TreeSet<>(volumes.missing());
        this.stored = volumes.all();
        stored.keySet().removeAll(missing);
        this.objects = objects;
        this.target = target;
        this.options = options;
    }

    /**
     * The data of a source; empty if its cluster has no volume backups.
     *
     * @throws Problem if they cannot be listed
     */
    static Optional<VolumeBackups> of(
            Cluster cluster, ObjectSource source, ObjectSource target, RestoreOptions options) {
        Optional<SourceVolumes> volumes;
        try {
            volumes = SourceVolumes.of(source);
        } catch (Problem problem) {
            throw new Problem(problem, problem.exitCode(), VolumeRestoreMessage.VOLUME_BACKUPS_UNREADABLE, problem);
        }
        volumes.ifPresent(found -> found.catalog().damaged().forEach(cluster.notices()::warn));
        return volumes.filter(found ->
                        !found.catalog().all().isEmpty() || !found.missing().isEmpty())
                .map(found -> new SourceData(cluster, found, source, target, Optional.of(options)));
    }

    @Override
    public Optional<StoredData> find(ObjectKey pvc) {
        return backup(pvc).filter(VolumeBackup::hasFiles).map(volumes::describe);
    }

    @Override
    public synchronized boolean isBad(ObjectKey pvc) {
        var name = new VolumeName(pvc.namespace(), pvc.name());
        if (survives(name)) {
            return !volumes.flaws(backup(pvc).stream().toList()).isEmpty();
        }
        // A lost replica joins those that have survived, so it need not fit their backups.
        return bad.computeIfAbsent(
                        pvc.namespace(),
                        namespace -> volumes.flaws(stored.values().stream()
                                        .filter(backup ->
                                                backup.name().namespace().equals(namespace) && !survives(backup.name()))
                                        .toList())
                                .keySet())
                .contains(name);
    }

    @Override
    public synchronized List<ObjectKey> restOfServer(ObjectKey pvc) {
        return servers
                .computeIfAbsent(
                        pvc.namespace(),
                        namespace -> UnfitCopies.restOfServers(
                                volumes.store(),
                                stored.values().stream()
                                        .filter(backup ->
                                                backup.name().namespace().equals(namespace))
                                        .toList()))
                .getOrDefault(new VolumeName(pvc.namespace(), pvc.name()), List.of())
                .stream()
                .map(name -> new ObjectKey(RestoredKinds.PVC, name.namespace(), name.name()))
                .toList();
    }

    /** Whether the target has a PVC, other than as a copy that is refreshed. */
    private boolean survives(VolumeName pvc) {
        return options.filter(chosen -> chosen.namespaceMapping().containsKey(pvc.namespace()))
                        .isEmpty()
                && target.kinds().all().stream()
                        .filter(kind -> kind.groupKind().equals(RestoredKinds.PVC))
                        .anyMatch(kind ->
                                target.get(kind, pvc.namespace(), pvc.name()).isPresent());
    }

    /**
     * Checks a plan that cannot keep workloads stopped.
     *
     * @throws Problem if it writes data that is known to be bad
     */
    void requireNoneBad(Plan plan) {
        var written = new ArrayList<VolumeBackup>();
        var lost = new TreeSet<ObjectKey>();
        plan.entries((entry, _) -> {
            backup(entry.source()).filter(_ -> entry.writesData()).ifPresent(written::add);
            if (entry.has(PlannedData.Use.IF_LOST)) {
                lost.add(entry.source());
            }
        });
        List<String> leftOut = lost.stream()
                .flatMap(pvc -> restOfServer(pvc).stream())
                .filter(pvc -> !lost.contains(pvc) && survives(new VolumeName(pvc.namespace(), pvc.name())))
                .map(ObjectKey::path)
                .toList();
        if (!leftOut.isEmpty()) {
            throw new Problem(ExitCode.REFUSED, VolumeRestoreWarning.SERVER_VOLUME_SURVIVES, NameList.of(leftOut));
        }
        Map<VolumeName, List<Problem>> flaws = volumes.flaws(written);
        if (!flaws.isEmpty()) {
            throw refusal(flaws.keySet(), flaws.values().iterator().next().getFirst(), "--force");
        }
    }

    /** In a gap of a log, nothing is damaged, and forcing would give older data than the moment that the flaw names. */
    static Problem refusal(Set<VolumeName> volumes, Problem flaw, String forced) {
        return flaw.is(VolumeRestoreWarning.WAL_GAP)
                ? flaw.with(ExitCode.REFUSED)
                : new Problem(
                        ExitCode.REFUSED,
                        SourceMessage.BAD_DATA_REFUSED,
                        NameList.of(volumes.stream().map(VolumeName::toString).toList()),
                        flaw,
                        forced);
    }

    private Optional<VolumeBackup> backup(ObjectKey pvc) {
        return Optional.ofNullable(stored.get(new VolumeName(pvc.namespace(), pvc.name())));
    }

    @Override
    public Optional<Reason> obstacle() {
        return target.as(LiveSource.class).flatMap(live -> TargetNodes.obstacle(cluster, live));
    }

    @Override
    public List<Reason> notes(List<PlanEntry> entries) {
        var notes = new LinkedHashSet<Reason>();
        missing.stream()
                .filter(name -> options.isPresent() && options.get().selection().wantsNamespace(name.namespace()))
                .forEach(name -> notes.add(
                        Reason.of(RestoreMessage.BECAUSE, volumes.missing(name).localized())));
        List<VolumeBackup> written = entries.stream()
                .filter(PlanEntry::writesData)
                .flatMap(entry -> backup(entry.source()).stream())
                .toList();
        UnfitCopies.warnings(volumes.store(), written)
                .forEach(warning -> notes.add(Reason.of(RestoreMessage.BECAUSE, warning)));
        volumes.warnings(written).forEach(warning -> notes.add(Reason.of(RestoreMessage.BECAUSE, warning.localized())));
        entries.stream()
                .filter(entry ->
                        entry.has(PlannedData.Use.KEPT) && find(entry.source()).isPresent())
                .limit(MAX_COMMANDS)
                .forEach(entry -> notes.add(aboutKept(entry, entries)));
        entries.stream().filter(PlanEntry::writesData).forEach(entry -> {
            backup(entry.source())
                    .filter(backup -> backup.warnings() > 0)
                    .ifPresent(backup -> volumes.store().record(backup).warnings().stream()
                            // The plan says that itself, and advice on backups does not help now.
                            .filter(warning -> !DatabaseWarning.isAboutLiveDatabase(warning)
                                    && !warning.code().equals(PauseWarning.NOT_PAUSED.code()))
                            .forEach(warning -> notes.add(Reason.quoting(
                                    RestoreMessage.DATA_WARNING,
                                    locale -> List.of(
                                            entry.target().path(),
                                            warning.in(locale)
                                                    .lines()
                                                    .findFirst()
                                                    .orElse(""))))));
            if (entry.data().orElseThrow().paths().isEmpty() && !entry.has(PlannedData.Use.PUT_BACK)) {
                notes.addAll(hooks(
                        options.isPresent() ? entry.source() : entry.target(), entry.has(PlannedData.Use.RESERVE)));
                if (options.isEmpty()) {
                    notes.addAll(dumpsOf(entry));
                }
            }
        });
        entries.stream()
                .filter(entry -> entry.hasReason(RestoreMessage.DATA_NO_BACKUP)
                        || entry.hasReason(RestoreMessage.DATA_LOST_WITHOUT_BACKUP))
                .forEach(entry -> {
                    var name = new VolumeName(entry.namespace(), entry.name());
                    if (missing.contains(name)) {
                        notes.add(Reason.of(
                                RestoreMessage.BECAUSE, volumes.missing(name).localized()));
                    }
                    notes.addAll(dumpsOf(entry));
                });
        options.ifPresent(chosen -> notes.addAll(aboutDumps(chosen, entries)));
        return List.copyOf(notes);
    }

    /** A database must run for its dump to be loaded, so one that starts empty is not kept stopped. */
    private List<Reason> aboutDumps(RestoreOptions chosen, List<PlanEntry> entries) {
        var notes = new ArrayList<Reason>();
        var databases = new EmptyDatabases(objects, target, entries, this::backup);
        var empty = new ArrayList<String>();
        for (VolumeBackup dump : volumes.dumps()) {
            VolumeName name = dump.name();
            String namespace = chosen.namespaceMapping().getOrDefault(name.namespace(), name.namespace());
            DumpCommands.workload(objects, chosen.selection(), dump.summary().workloadOfDump())
                    .filter(_ -> !missing.contains(name))
                    .ifPresent(workload -> {
                        notes.addAll(dumpCommands(dump, sourceName(), namespace));
                        if (!dump.summary().isBuiltInDump() && databases.startsEmpty(workload, namespace)) {
                            empty.add(name.toString());
                        }
                    });
        }
        if (!empty.isEmpty()) {
            notes.add(Reason.of(RestoreMessage.DATA_ONLY_IN_DUMP, NameList.of(empty)));
        }
        return notes;
    }

    /** Names the command that overwrites a PVC. For a replica, that covers all of them, because it would catch up from the others. */
    private Reason aboutKept(PlanEntry entry, List<PlanEntry> entries) {
        if (!entry.source().equals(entry.target())) {
            return overwriteCommand(
                    entry, entry.name(), "--source-pvc", entry.source().path());
        }
        for (KubeObject workload : VolumeUsers.of(objects, entry.source()).workloads()) {
            ObjectNode tree = workload.tree();
            List<PlanEntry> replicas = entries.stream()
                    .filter(other -> other.source().namespace().equals(entry.namespace())
                            && PodTemplates.ordinal(tree, other.name()).isPresent())
                    .toList();
            if (replicas.contains(entry) && replicas.size() > 1) {
                String[] all = {"--workload", "statefulset/" + workload.name()};
                return replicas.stream().noneMatch(PlanEntry::writesData)
                        ? overwriteCommand(entry, all)
                        : Reason.of(
                                RestoreMessage.DATA_OTHER_REPLICAS,
                                workload.key().path(),
                                NameList.of(replicas.stream()
                                        .filter(other -> !other.writesData())
                                        .map(PlanEntry::name)
                                        .toList()),
                                command(entry, all));
            }
        }
        return overwriteCommand(
                entry,
                Stream.concat(Stream.of(entry.source()), restOfServer(entry.source()).stream())
                        .filter(pvc -> objects.kinds()
                                .find(RestoredKinds.PVC)
                                .flatMap(kind -> objects.get(kind, pvc.namespace(), pvc.name()))
                                .isPresent())
                        .map(ObjectKey::name)
                        .toArray(String[]::new));
    }

    private Reason overwriteCommand(PlanEntry entry, String... what) {
        return Reason.of(RestoreMessage.DATA_KEPT, entry.target().path(), command(entry, what));
    }

    private String command(PlanEntry entry, String... what) {
        String source = volumes.sourceWithLog(sourceName(), entry.source().namespace()::equals);
        return OverwriteDraft.command(cluster, target, List.of(what), entry.namespace(), source);
    }

    private String sourceName() {
        return objects.provenance().source();
    }

    private List<Reason> hooks(ObjectKey pvc, boolean startsLater) {
        VolumeUsers users = VolumeUsers.of(objects, pvc);
        var notes = new ArrayList<Reason>();
        boolean stopped =
                startsLater || options.filter(RestoreOptions::stopsWorkloads).isPresent();
        for (KubeObject user : users.workloads().isEmpty() ? users.pods() : users.workloads()) {
            RestoreHooks.Plan plan =
                    RestoreHooks.plan(user, cluster.settings().volumes().hooks());
            plan.hook()
                    .ifPresent(hook -> notes.add(
                            Reason.of(stopped ? RestoreMessage.DATA_HOOK_SKIPPED : RestoreMessage.BECAUSE, hook)));
            plan.warnings().forEach(warning -> notes.add(Reason.of(RestoreMessage.BECAUSE, warning)));
        }
        return notes;
    }

    /** The dumps of the workloads and Pods that use a PVC that is overwritten. */
    private List<Reason> dumpsOf(PlanEntry entry) {
        VolumeUsers users = VolumeUsers.of(objects, entry.target());
        Set<VolumeName> names = Stream.concat(users.workloads().stream(), users.pods().stream())
                .map(user -> new VolumeName(
                        entry.source().namespace(),
                        user.name() + "." + user.kind().toLowerCase(Locale.ROOT)))
                .collect(Collectors.toSet());
        return volumes.dumps().stream()
                .filter(dump -> names.contains(dump.summary().workloadOfDump()) && !missing.contains(dump.name()))
                .flatMap(dump -> dumpCommands(dump, volumes.sourceOf(dump).toString(), entry.namespace()).stream())
                .toList();
    }

    private static RestoreMessage about(VolumeBackup dump, DumpCommands.LoadCommand command) {
        if (dump.summary().isOfUnloggedTables()) {
            return RestoreMessage.DATA_UNLOGGED_TABLES;
        }
        return command.loads() ? RestoreMessage.DATA_DUMP : RestoreMessage.DATA_DUMP_WITHOUT_CLIENT;
    }

    private List<Reason> dumpCommands(VolumeBackup backup, String source, String namespace) {
        return new DumpCommands(
                        cluster.hints(),
                        volumes.store(),
                        source,
                        target.provenance().context())
                .of(backup, namespace).stream()
                        .map(command ->
                                Reason.of(about(backup, command), backup.name().toString(), command.text()))
                        .toList();
    }
}
