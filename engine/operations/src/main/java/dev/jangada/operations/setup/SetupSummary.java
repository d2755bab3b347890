package dev.jangada.operations.setup;

import dev.jangada.backup.protection.Layer;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.kube.model.Platform;
import dev.jangada.kube.model.Provenance;
import dev.jangada.notify.Target;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.notify.targets.Targets;
import dev.jangada.operations.repository.contents.DrillSetup;
import dev.jangada.operations.setup.HostProbe.Result;
import dev.jangada.operations.setup.SetupRequest.Timer;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.settings.RetentionSettings;
import dev.jangada.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Describes a planned setup, from the settings that it will write. */
public final class SetupSummary {

    private static final int MAX_LISTED = 5;

    /**
     * One protection.
     *
     * @param detail what it will cover, or why it is off
     */
    public record Row(Layer layer, boolean isOn, LocalizedMessage detail) {}

    private final SetupTarget target;
    private final Cluster cluster;
    private final Settings settings;
    private final Timer timer;
    private final SetupRepository repository;
    private final SetupCopies copies;
    private final List<LocalizedMessage> plannerNotes;
    private final SetupHosts hosts;

    /** Why the storage cannot hold recorded changes. */
    private final Optional<Problem> recorderObstacle;

    private final SetupVolumes volumes;
    private final Optional<Platform> platform;
    private final SetupDatastore datastore;

    SetupSummary(SetupTarget target, Cluster cluster, Timer timer, SetupFindings found, SetupVolumes volumes) {
        this.platform = found.platform();
        this.target = target;
        this.cluster = cluster;
        this.settings = cluster.settings();
        this.timer = timer;
        this.repository = found.repository();
        this.copies = found.copies();
        this.plannerNotes = found.plannerNotes();
        this.recorderObstacle = SetupRepository.recorderObstacle(cluster.repository());
        this.hosts = found.hosts();
        this.datastore = SetupDatastore.of(cluster, hosts);
        this.volumes = volumes;
    }

    static LocalizedMessage cluster(Provenance source, ClusterNodes nodes, Optional<Platform> platform) {
        LocalizedMessage found = LocalizedMessage.of(
                SetupMessage.FOUND,
                source.kubernetesVersion().orElse("?"),
                source.server().orElse("?"),
                nodes.nodes().size());
        return platform.map(known -> LocalizedMessage.of(SetupMessage.FOUND_PLATFORM, found, known.title()))
                .or(() -> nodes.installer()
                        .map(installer -> LocalizedMessage.of(SetupMessage.FOUND_INSTALLER, found, installer)))
                .orElse(found);
    }

    /** The location of the repository. */
    public String repository() {
        return cluster.repository().location().toString();
    }

    /** The retention rules. */
    public LocalizedMessage retention() {
        RetentionSettings rules = settings.retention();
        if (rules.isEmpty()) {
            return LocalizedMessage.of(SetupMessage.KEEP_ALL);
        }
        return target.existing().retention().isEmpty()
                ? LocalizedMessage.of(
                        SetupMessage.KEEP_RULES, rules.keepDaily(), rules.keepWeekly(), rules.keepMonthly())
                : LocalizedMessage.of(SetupMessage.AS_CONFIGURED);
    }

    /** The protections, in the order of the status table. */
    public List<Row> rows() {
        return List.of(
                on(Layer.OBJECTS, SetupMessage.OBJECTS),
                etcd(),
                hostFiles(),
                volumes(),
                recorder(),
                schedule(),
                drill(),
                copies(),
                notifications());
    }

    public boolean isOn(Layer layer) {
        return rows().stream().anyMatch(row -> row.layer() == layer && row.isOn());
    }

    private Row etcd() {
        return switch (datastore) {
            case ENDPOINTS, PROGRAM -> on(Layer.ETCD, SetupMessage.ETCD_DIRECT);
            case ETCD_ON_HOSTS -> on(Layer.ETCD, SetupMessage.ETCD_OVER_SSH);
            case SQLITE -> on(Layer.ETCD, SetupMessage.SQLITE_OVER_SSH);
            case KINE -> off(Layer.ETCD, Optional.of(Platform.KINE), SetupMessage.NO_ETCD_FOUND);
            case NONE ->
                limit().filter(Platform::mayOfferEtcd).isPresent()
                        ? off(Layer.ETCD, SetupMessage.NEEDS_SNAPSHOT_COMMAND)
                        : off(
                                Layer.ETCD,
                                limit(),
                                hosts.usable().isEmpty() ? SetupMessage.NEEDS_SSH : SetupMessage.NO_ETCD_FOUND);
        };
    }

    /** The platform, unless SSH gives its datastore and host files. */
    private Optional<Platform> limit() {
        return platform.filter(found -> !found.isRancher());
    }

    private Row hostFiles() {
        List<String> names = hosts.usable().stream()
                .map(Result::host)
                .filter(host ->
                        settings.selection().includeWorkers() || !host.roles().equals(Set.of(HostRole.WORKER)))
                .map(Host::name)
                .toList();
        return names.isEmpty()
                ? off(Layer.HOST_FILES, limit(), SetupMessage.NEEDS_SSH)
                : on(Layer.HOST_FILES, SetupMessage.HOSTS, names.size(), NameList.of(names));
    }

    private Row volumes() {
        return new Row(Layer.VOLUMES, volumes.survey().isPresent(), volumes.detail());
    }

    private Row recorder() {
        if (!datastore.isEtcd()) {
            boolean isKine = datastore == SetupDatastore.KINE || datastore == SetupDatastore.SQLITE;
            return off(
                    Layer.CONTINUOUS_BACKUP,
                    isKine ? Optional.of(Platform.KINE) : platform.filter(Platform::isManaged),
                    SetupMessage.NEEDS_ETCD);
        }
        if (!settings.schedule().expectsRecorder().orElse(true)) {
            return off(Layer.CONTINUOUS_BACKUP, SetupMessage.OFF_IN_SETTINGS);
        }
        if (recorderObstacle.isPresent()) {
            return off(Layer.CONTINUOUS_BACKUP, SetupMessage.NOT_ON_THIS_STORAGE);
        }
        return withUnit(Layer.CONTINUOUS_BACKUP, LocalizedMessage.of(SetupMessage.RECORDER));
    }

    private Row schedule() {
        return withUnit(Layer.SCHEDULE, LocalizedMessage.of(SetupMessage.TIMER));
    }

    private Row withUnit(Layer layer, LocalizedMessage detail) {
        return switch (timer) {
            case SYSTEMD -> new Row(layer, true, detail);
            case NO_SYSTEMD -> off(layer, SetupMessage.NEEDS_SYSTEMD);
            case NOT_WANTED -> off(layer, SetupMessage.NO_SCHEDULE);
        };
    }

    private Row drill() {
        boolean isOfObjects = !datastore.isEtcd() || !hosts.hasControlPlane();
        if (settings.drill().interval().isPresent()) {
            SetupMessage added = isOfObjects ? SetupMessage.DRILL_OF_OBJECTS : SetupMessage.DRILL;
            return on(Layer.DRILL, target.existing().drill().enabled() ? SetupMessage.AS_CONFIGURED : added);
        }
        return off(
                Layer.DRILL,
                isOfObjects && !DrillSetup.hasPrograms(cluster)
                        ? SetupMessage.NEEDS_PROGRAMS
                        : SetupMessage.OFF_IN_SETTINGS);
    }

    private Row copies() {
        return copies.usable().entrySet().stream()
                .map(copy -> LocalizedMessage.of(
                        SetupMessage.COPY,
                        RepositoryLocation.parse(
                                settings.copy(copy.getKey()).orElseThrow().url()),
                        copy.getValue().exists() ? 1 : 0))
                .reduce((one, next) -> LocalizedMessage.of(SetupMessage.LIST, one, next))
                .map(all -> new Row(Layer.SECOND_COPY, true, all))
                .orElseGet(() -> off(Layer.SECOND_COPY, SetupMessage.NO_COPY));
    }

    private Row notifications() {
        List<String> names = new Targets(settings.notifications(), Map.of())
                .all().stream().map(Target::name).toList();
        return names.isEmpty()
                ? off(Layer.NOTIFICATIONS, SetupMessage.NO_URL)
                : on(Layer.NOTIFICATIONS, SetupMessage.TARGETS, String.join(", ", names));
    }

    private static Row on(Layer layer, SetupMessage detail, Object... arguments) {
        return new Row(layer, true, LocalizedMessage.of(detail, arguments));
    }

    /** @param limit the platform that rules the layer out, which then is the reason */
    private static Row off(Layer layer, Optional<Platform> limit, SetupMessage reason) {
        return limit.map(found ->
                        new Row(layer, false, LocalizedMessage.of(SetupMessage.NOT_ON_PLATFORM, found.title())))
                .orElseGet(() -> off(layer, reason));
    }

    private static Row off(Layer layer, SetupMessage reason) {
        return new Row(layer, false, LocalizedMessage.of(reason));
    }

    /** The hosts and volumes that stay unprotected, with the reasons. A setup that has any is partial. */
    public List<LocalizedMessage> gaps() {
        var gaps = new ArrayList<LocalizedMessage>();
        List<Result> failed =
                hosts.results().stream().filter(result -> !result.isUsable()).toList();
        failed.stream()
                .limit(MAX_LISTED)
                .flatMap(result -> result.failure().stream())
                .forEach(why -> gaps.add(why.localized()));
        if (failed.size() > MAX_LISTED) {
            gaps.add(LocalizedMessage.of(
                    SetupMessage.MORE_HOSTS,
                    NameList.of(failed.stream()
                            .skip(MAX_LISTED)
                            .map(result -> result.host().name())
                            .toList())));
        }
        if (!failed.isEmpty()) {
            gaps.add(LocalizedMessage.of(
                    settings.cluster().inventory().isPresent()
                            ? SetupMessage.SSH_ADVICE_INVENTORY
                            : SetupMessage.SSH_ADVICE));
        }
        copies.failures().forEach((name, why) -> gaps.add(LocalizedMessage.of(SetupMessage.COPY_UNUSABLE, name, why)));
        if (!hosts.notInInventory().isEmpty()) {
            gaps.add(LocalizedMessage.of(SetupMessage.NOT_IN_INVENTORY, NameList.of(hosts.notInInventory())));
        }
        volumes.survey()
                .map(survey -> survey.plan().gaps())
                .filter(list -> !list.isEmpty())
                .ifPresent(list -> gaps.add(LocalizedMessage.of(
                        SetupMessage.VOLUME_GAPS,
                        NameList.of(
                                list.stream().map(gap -> gap.name().toString()).toList()),
                        list.getFirst().reason().localized())));
        return gaps;
    }

    /** What the user should know before confirming. */
    public List<LocalizedMessage> notes() {
        var notes = new ArrayList<>(plannerNotes);
        hosts.results().stream()
                .flatMap(result -> result.recoveryFaults().stream())
                .limit(MAX_LISTED)
                .forEach(fault -> notes.add(fault.localized()));
        recorderObstacle.ifPresent(reason -> notes.add(reason.localized()));
        notes.addAll(volumes.notes());
        if (volumes.survey().isPresent()) {
            notes.addAll(DatabaseSetup.notes(settings.volumes()));
        }
        if (settings.drill().workloads() && !target.existing().drill().workloads()) {
            notes.add(LocalizedMessage.of(SetupMessage.WORKLOAD_DRILLS));
        }
        if (settings.volumes().hooks() && !target.existing().volumes().hooks()) {
            notes.add(LocalizedMessage.of(SetupMessage.HOOKS));
        }
        copies.usable().forEach((name, copy) -> {
            if (!copy.clusters().isEmpty() && target.existing().copy(name).isEmpty()) {
                notes.add(LocalizedMessage.of(SetupMessage.COPY_KEEPS_ALL, name));
            }
        });
        if (!target.isInUserFleet()) {
            notes.add(LocalizedMessage.of(SetupMessage.FILE_NOT_FOUND_ELSEWHERE));
        }
        target.kubeconfigCopy()
                .filter(Files::notExists)
                .ifPresent(_ -> notes.add(LocalizedMessage.of(SetupMessage.KUBECONFIG_COPIED)));
        if (!repository.exists()
                && cluster.repository().location() instanceof RepositoryLocation.Directory directory
                && isOnDiskOf(directory.path(), target.file())) {
            notes.add(LocalizedMessage.of(SetupMessage.SAME_DISK));
        }
        if (cluster.repository().location() instanceof RepositoryLocation.Directory first) {
            settings.copies().stream()
                    .filter(copy -> target.existing().copy(copy.name()).isEmpty())
                    .filter(copy ->
                            RepositoryLocation.parse(copy.url()) instanceof RepositoryLocation.Directory directory
                                    && isOnDiskOf(directory.path(), first.path()))
                    .forEach(copy -> notes.add(LocalizedMessage.of(SetupMessage.COPY_SAME_DISK, copy.url())));
        }
        return notes;
    }

    private static boolean isOnDiskOf(Path path, Path other) {
        try {
            return device(path).equals(device(other));
        } catch (IOException unknown) {
            return false;
        }
    }

    private static Object device(Path path) throws IOException {
        Path parent = path.getParent();
        return Files.exists(path) || parent == null ? Files.getAttribute(path, "unix:dev") : device(parent);
    }

    /** What to do about the databases that would not be protected. Lines after the first one are meant to be copied. */
    public List<LocalizedMessage> unprotectedDatabases() {
        var names = new LinkedHashMap<List<LocalizedMessage>, List<String>>();
        volumes.survey()
                .ifPresent(survey -> survey.unprotected(
                                settings.volumes().databaseCommands(),
                                settings.volumes().hooks())
                        .forEach((name, advice) -> names.computeIfAbsent(advice, _ -> new ArrayList<>())
                                .add(name.toString())));
        return names.entrySet().stream()
                .map(group -> LocalizedMessage.of(
                        SetupMessage.UNPROTECTED,
                        NameList.of(group.getValue()),
                        group.getKey().stream()
                                .reduce((one, next) -> LocalizedMessage.of(SetupMessage.SENTENCES, one, next))
                                .orElseThrow()))
                .toList();
    }
}
