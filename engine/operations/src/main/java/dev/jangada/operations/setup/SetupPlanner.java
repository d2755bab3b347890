package dev.jangada.operations.setup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.Platform;
import dev.jangada.notify.Credentials;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.access.HostOverrides;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.operations.access.UserPrompt;
import dev.jangada.operations.access.UserSettings;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.fleet.UserFleet;
import dev.jangada.operations.notify.targets.Targets;
import dev.jangada.operations.repository.contents.DrillSetup;
import dev.jangada.problem.ByteSize;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.versions.VersionedBucket;
import dev.jangada.settings.CopySettings;
import dev.jangada.settings.RepositorySettings;
import dev.jangada.settings.Settings;
import dev.jangada.settings.SettingsAdditions;
import dev.jangada.settings.SettingsFile;
import dev.jangada.settings.VolumeJobSettings;
import dev.jangada.settings.VolumeSettings;
import dev.jangada.settings.table.Setting;
import dev.jangada.volumes.mount.VolumeApi;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds out what a cluster allows, and plans the settings for it. Writes nothing but the host keys that the user confirms. */
public final class SetupPlanner {

    /** The retention rules for a new repository. In an existing one, they would remove backups that nobody has decided on. */
    public static final Map<Setting, String> RETENTION = Map.of(
            Setting.RETENTION_KEEP_DAILY,
            "14",
            Setting.RETENTION_KEEP_WEEKLY,
            "8",
            Setting.RETENTION_KEEP_MONTHLY,
            "12");

    /** Long enough to notice an attack after a holiday. */
    private static final Duration PROTECT_FOR = Duration.ofDays(30);

    private final Cluster shell;
    private final SetupRequest request;
    private final SetupDialog dialog;
    private final Locale locale;
    private final SetupTarget target;
    private final Map<Setting, String> values = new EnumMap<>(Setting.class);
    private final ObjectNode sections = JsonNodeFactory.instance.objectNode();
    private final List<LocalizedMessage> notes = new ArrayList<>();
    private Optional<Boolean> startsWorkloads = Optional.empty();
    private Optional<Boolean> storesImages = Optional.empty();

    private SetupPlanner(Cluster shell, SetupRequest request, SetupDialog dialog, Locale locale) {
        this.shell = shell;
        this.request = request;
        this.dialog = dialog;
        this.locale = locale;
        this.target = new SetupTargetFinder(request, shell.user()).find();
    }

    /**
     * Examines the cluster, its hosts and the repository.
     *
     * @param shell provides the user's environment, prompt and notices; its settings are not read
     * @param locale the language of the comments in the settings file
     * @throws Problem if the API server or the repository cannot be used, or an option contradicts the settings
     */
    public static SetupPlan plan(Cluster shell, SetupRequest request, SetupDialog dialog, Locale locale) {
        return new SetupPlanner(shell, named(shell, request, dialog), dialog, locale).plan();
    }

    /** Asks for the name if the cluster has no settings yet. */
    private static SetupRequest named(Cluster shell, SetupRequest request, SetupDialog dialog) {
        SetupTarget target = new SetupTargetFinder(request, shell.user()).find();
        if (request.name().isPresent() || Files.exists(target.file())) {
            return request;
        }
        List<String> taken = new UserFleet(shell.user().folders()).names();
        for (Optional<String> name = dialog.name(target.name()); name.isPresent(); name = dialog.name(target.name())) {
            if (!SetupTarget.folderName(name.get()).equals(name.get())) {
                shell.notices().warn(SetupMessage.NAME_INVALID, name.get());
            } else if (taken.contains(name.get())) {
                shell.notices().warn(SetupMessage.NAME_TAKEN, name.get());
            } else {
                return request.withName(name.get());
            }
        }
        return request;
    }

    /**
     * The environment without what scheduled runs lack, so that whatever works during the setup also works for them.
     *
     * @param isScheduled whether a timer starts the runs, which has no SSH agent
     */
    public static Map<String, String> environmentOfRuns(Map<String, String> shell, boolean isScheduled) {
        var environment = new HashMap<>(FleetMember.withoutClusterVariables(shell));
        // With it, a run would continue in another process.
        environment.remove("INVOCATION_ID");
        if (isScheduled) {
            environment.remove("SSH_AUTH_SOCK");
        }
        return Map.copyOf(environment);
    }

    private SetupPlan plan() {
        Settings existing = target.existing();
        values.putAll(target.values());
        values.put(Setting.CLUSTER_NAME, target.name());
        if (!target.isInUserFleet()) {
            set(
                    Setting.CLUSTER_NAME,
                    "--cluster",
                    request.name(),
                    existing.cluster().name());
        }
        set(
                Setting.CLUSTER_INVENTORY,
                "--inventory",
                request.access().inventory(),
                existing.cluster().inventory());
        if (request.access().inventory().isPresent() && !existing.hosts().isEmpty()) {
            throw new Problem(
                    ExitCode.REFUSED, SetupMessage.OPTION_DIFFERS, "--inventory", Setting.HOSTS.key(), target.file());
        }
        try (LiveSource live = draft().api().open("live", Optional.empty())) {
            var api = new VolumeApi(live);
            ClusterNodes nodes = ClusterNodes.read(api);
            Optional<Platform> platform = Platform.of(live);
            dialog.onProgress(SetupSummary.cluster(live.provenance(), nodes, platform));
            SetupRepository repository = planRepository();
            noteConfiguredLocks();
            if (wantsLock(draft().repository())) {
                values.put(Setting.REPOSITORY_PROTECT_FOR, PROTECT_FOR.toDays() + "d");
            }
            SetupCopies copies = planCopies(repository);
            if (sections.at("/copies/0") instanceof ObjectNode added
                    && wantsLock(draft().repository()
                            .forCopy(draft().settings().copies().getLast()))) {
                added.put(Setting.COPIES_PROTECT_FOR.word(), PROTECT_FOR.toDays() + "d");
            }
            SetupHosts hosts = planHosts(api, nodes, platform);
            SetupVolumes volumes = planVolumes(nodes, hosts);
            planWorkloadDrills(volumes);
            planImages(volumes, nodes);
            var findings = new SetupFindings(
                    live.provenance(),
                    nodes,
                    platform,
                    repository,
                    copies,
                    List.copyOf(notes),
                    hosts,
                    planNotifications(),
                    RecoverySheet.registriesIn(api),
                    RecoverySheet.classesOnHostsIn(api));
            return assemble(findings, volumes, Optional.empty());
        }
    }

    private SetupPlan assemble(SetupFindings found, SetupVolumes volumes, Optional<LocalizedMessage> failedTest) {
        sections.remove(Setting.VOLUMES.key());
        volumes.section().ifPresent(section -> sections.set(Setting.VOLUMES.key(), section));
        Cluster cluster = draft();
        return new SetupPlan(
                target,
                cluster,
                additions(),
                found,
                new SetupSummary(target, cluster, request.timer(), found, volumes),
                new RecoverySheet(
                        cluster,
                        target,
                        found.server(),
                        found.nodes().installer(),
                        found.registries(),
                        found.classesOnHosts(),
                        locale),
                failedTest,
                () -> volumes.needsTest() ? test(found, volumes, cluster) : assemble(found, volumes, failedTest));
    }

    private SetupPlan test(SetupFindings found, SetupVolumes volumes, Cluster cluster) {
        dialog.onProgress(LocalizedMessage.of(SetupMessage.TESTING_JOBS));
        try {
            return assemble(found, volumes.tested(cluster), Optional.empty());
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            return assemble(
                    found,
                    SetupVolumes.withoutJobs(),
                    Optional.of(LocalizedMessage.of(SetupMessage.JOBS_FAILED, problem)));
        }
    }

    /** Uses the value of an option, unless the settings have another one. */
    private <T> void set(Setting setting, String option, Optional<T> given, Optional<T> existing) {
        if (given.isPresent()
                && existing.isPresent()
                && !given.equals(existing.map(value -> value instanceof Path path ? path.normalize() : value))) {
            throw new Problem(ExitCode.REFUSED, SetupMessage.OPTION_DIFFERS, option, setting.key(), target.file());
        }
        given.ifPresent(value -> values.put(setting, value.toString()));
    }

    private SetupRepository planRepository() {
        RepositorySettings existing = target.existing().repository();
        Optional<String> url = request.storage().repository();
        if (existing.url().isEmpty()) {
            url = url.or(() -> shell.user().variable("JANGADA_REPOSITORY")).or(dialog::repository);
            if (url.isEmpty()) {
                throw new Problem(ExitCode.USAGE, SetupMessage.REPOSITORY_NEEDED);
            }
        }
        set(
                Setting.REPOSITORY_URL,
                "--repository",
                url.map(text -> absolute(text, shell.user())),
                existing.url().map(text -> absolute(text, shell.user())));
        values.put(
                Setting.REPOSITORY_PASSWORD_FILE,
                shell.user()
                        .variable("JANGADA_PASSWORD_FILE")
                        .map(file -> Path.of(file).toAbsolutePath())
                        .orElseGet(() -> target.secretFile(shell.user().folders(), "passphrase"))
                        .toString());
        set(
                Setting.REPOSITORY_PASSWORD_FILE,
                "--password-file",
                request.storage().passwordFile(),
                existing.passwordFile());
        set(
                Setting.REPOSITORY_CA_FILE,
                "--repository-ca-file",
                request.storage().caFile(),
                existing.caFile());
        if (existing.url().isEmpty()) {
            SftpKey.choose(
                    request,
                    url.orElseThrow(),
                    key -> key.ifPresentOrElse(
                            file -> values.put(Setting.REPOSITORY_SSH_KEY, file.toString()),
                            () -> values.remove(Setting.REPOSITORY_SSH_KEY)),
                    () -> storageDraft().repository());
        }
        SetupRepository repository = SetupRepository.examine(
                storageDraft(),
                withSettings(
                        shell,
                        Settings.DEFAULT,
                        shell.user().environment(),
                        shell.user().prompt()));
        boolean hasBackups = repository.clusters().contains(target.name());
        if (existing.url().isEmpty() && !hasBackups && !repository.clusters().isEmpty()) {
            // The clusters would overwrite each other's status documents, and could read each other's Secrets.
            throw new Problem(
                    ExitCode.REFUSED,
                    SetupMessage.REPOSITORY_IN_USE,
                    draft().repository().location(),
                    String.join(", ", repository.clusters()));
        }

        if (!hasBackups && target.existing().retention().isEmpty()) {
            values.putAll(RETENTION);
        }
        return repository;
    }

    private boolean wantsLock(RepositoryOpener opener) {
        if (!SetupRepository.couldLock(opener)) {
            return false;
        }
        String location = opener.location().toString();
        boolean isWanted = dialog.locks(PROTECT_FOR.toDays(), VersionedBucket.consequence(location, PROTECT_FOR));
        if (!isWanted) {
            notes.add(LocalizedMessage.of(SetupMessage.COULD_LOCK, location));
        }
        return isWanted;
    }

    /** No question has named the consequence of the locks that the settings ask for, and no later step does. */
    private void noteConfiguredLocks() {
        Settings existing = target.existing();
        existing.repository()
                .protectFor()
                .ifPresent(period -> noteLock(draft().repository().location(), period));
        for (CopySettings copy : existing.copies()) {
            copy.repository().protectFor().ifPresent(period -> noteLock(RepositoryLocation.parse(copy.url()), period));
        }
    }

    private void noteLock(RepositoryLocation location, Duration period) {
        notes.add(VersionedBucket.consequence(location.toString(), period).localized());
    }

    /** A copy that the user asks for must work. One in the settings may be a disk that is not plugged in. */
    private SetupCopies planCopies(SetupRepository first) {
        Settings settings = draft().settings();
        Optional<String> url = request.additions()
                .copy()
                .or(() -> settings.copies().isEmpty() ? dialog.copy() : Optional.empty())
                .map(text -> absolute(text, shell.user()));
        if (url.isPresent() && draft().repository().findCopy(url.get()).isEmpty()) {
            ObjectNode item = SetupCopies.item(url.get(), settings, target, shell.user(), dialog);
            sections.putArray(Setting.COPIES.key()).add(item);
            String word = Setting.COPIES_SSH_KEY.word();
            SftpKey.choose(
                    request,
                    url.get(),
                    key -> key.ifPresentOrElse(file -> item.put(word, file.toString()), () -> item.remove(word)),
                    () -> storageDraft()
                            .repository()
                            .forCopy(draft().settings().copies().getLast()));
        }
        SetupCopies copies = SetupCopies.examine(storageDraft(), target.name(), first, shell.user());
        url.flatMap(draft().repository()::findCopy).ifPresent(copy -> {
            SetupRepository found = copies.usable().get(copy.name());
            if (found != null && !found.clusters().isEmpty() && sections.at("/copies/0") instanceof ObjectNode item) {
                // The rules of the first repository would remove backups that nobody has decided on.
                item.putObject(Setting.COPIES_RETENTION.word()).put(Setting.COPIES_KEEP_WITHIN.word(), "100y");
            }
            Problem failure = copies.failures().get(copy.name());
            if (failure != null) {
                throw copy.repository()
                        .credentialsFile()
                        .map(file -> new Problem(
                                failure, failure.exitCode(), SetupMessage.COPY_CREDENTIALS_IN, failure, file))
                        .orElse(failure);
            }
        });
        return copies;
    }

    /** A location that means the same in every working directory. */
    static String absolute(String url, UserSetup user) {
        String expanded = url.startsWith("~/")
                ? user.folders().home().resolve(url.substring(2)).toString()
                : url;
        return RepositoryLocation.parse(expanded) instanceof RepositoryLocation.Directory directory
                ? directory.path().toAbsolutePath().normalize().toString()
                : url;
    }

    private SetupHosts planHosts(VolumeApi api, ClusterNodes nodes, Optional<Platform> platform) {
        // Nodes that are not meant to have SSH must not make the setup partial.
        boolean lacksSsh = platform.filter(Platform::lacksSsh).isPresent()
                && request.ssh().user().isEmpty()
                && request.ssh().key().isEmpty()
                && draft().hosts().find().isEmpty();
        SetupHosts hosts = lacksSsh ? SetupHosts.NONE : SetupHosts.find(draft(), api, nodes, request, dialog);
        if (!hosts.added().isEmpty()) {
            sections.set(Setting.HOSTS.key(), hosts.json());
        }
        if (hosts.hasUsableWorkers(draft())) {
            sections.putObject("selection").put("includeWorkers", true);
        }
        if (!hosts.hasEtcd() && nodes.hasThisMachine() && draft().etcd().find().isEmpty()) {
            values.putAll(
                    new DetectedSettings(Path.of("/"), shell.user().folders().home()).detectEtcd());
        }
        if (hosts.hasControlPlane() && SetupDatastore.of(draft(), hosts).isEtcd()) {
            sections.putObject(Setting.DRILL.key());
        } else if (DrillSetup.hasPrograms(draft())) {
            // A timer has another PATH.
            DrillSetup.programs(draft()).forEach((setting, file) -> values.put(setting, file.toString()));
        }
        return hosts;
    }

    private SetupVolumes planVolumes(ClusterNodes nodes, SetupHosts hosts) {
        Function<ObjectNode, Cluster> withSection = section -> {
            sections.set(Setting.VOLUMES.key(), section);
            return draft();
        };
        SetupVolumes volumes = new SetupVolumes.Planner(
                        target.existing(),
                        withSection,
                        nodes,
                        request.additions().image(),
                        dialog)
                .plan(!hosts.usable().isEmpty());
        VolumeSettings planned = draft().settings().volumes();
        if (request.additions().image().isPresent()
                && !planned.jobs()
                        .flatMap(VolumeJobSettings::image)
                        .equals(request.additions().image())) {
            Setting setting = planned.jobs().isPresent() ? Setting.VOLUME_JOBS_IMAGE : Setting.VOLUMES;
            throw new Problem(ExitCode.REFUSED, SetupMessage.OPTION_DIFFERS, "--image", setting.key(), target.file());
        }
        return volumes;
    }

    /** Drills of workloads create objects and use space in the cluster, so only an answer switches them on. It is stored, and not asked for again. */
    private void planWorkloadDrills(SetupVolumes volumes) {
        if (draft().settings().drill().interval().isEmpty()
                || volumes.survey()
                        .filter(survey -> !survey.contents().isEmpty())
                        .isEmpty()) {
            return;
        }
        if (isOpen(Setting.DRILL_WORKLOADS)) {
            startsWorkloads = dialog.startsWorkloads();
            if (startsWorkloads.equals(Optional.of(false))) {
                notes.add(LocalizedMessage.of(SetupMessage.NO_WORKLOAD_DRILLS));
            }
        }
    }

    /** Images can need more space than all other data, so only an answer switches on those of other registries. */
    private void planImages(SetupVolumes volumes, ClusterNodes nodes) {
        if (volumes.survey().isPresent() && nodes.imageBytes().isPresent() && isOpen(Setting.VOLUMES_IMAGES)) {
            long bytes = nodes.imageBytes().getAsLong();
            storesImages = dialog.storesImages(bytes);
            notes.add(LocalizedMessage.of(
                    storesImages.orElse(false) ? SetupMessage.IMAGES : SetupMessage.COULD_STORE_IMAGES,
                    new ByteSize.Argument(bytes)));
        }
    }

    /** Whether the settings file has no value for a switch, and can get one. */
    private boolean isOpen(Setting setting) {
        ObjectNode question = sections.objectNode();
        question.putObject(setting.section()).put(setting.word(), true);
        return SettingsAdditions.to(target.file(), question, locale).added().contains(setting.key());
    }

    /** Returns the URL if it has no file yet. */
    private Optional<NotifyUrl> planNotifications() {
        var existing = new Targets(target.existing().notifications(), Map.of());
        if (request.additions().notifyUrlFile().isPresent()) {
            Path file = request.additions().notifyUrlFile().get();
            Setting setting = NotifyUrl.of(Credentials.secret(file)).setting();
            set(
                    setting,
                    "--notify-url-file",
                    request.additions().notifyUrlFile(),
                    existing.urlFiles().getOrDefault(setting, Optional.empty()));
            return Optional.empty();
        }
        if (!existing.all().isEmpty()) {
            return Optional.empty();
        }
        Optional<NotifyUrl> typed = Optional.empty();
        for (Optional<String> text = dialog.notifyUrl(); text.isPresent(); text = dialog.notifyUrl()) {
            try {
                typed = text.map(NotifyUrl::of);
                break;
            } catch (Problem mistyped) {
                shell.notices().warn(mistyped);
            }
        }
        typed.ifPresent(url -> values.put(
                url.setting(),
                target.secretFile(shell.user().folders(), SetupPlan.URL_FILE).toString()));
        return typed;
    }

    private SettingsAdditions additions() {
        ObjectNode all = SettingsAdditions.tree(values).setAll(sections);
        startsWorkloads.ifPresent(
                answer -> all.withObjectProperty(Setting.DRILL.key()).put(Setting.DRILL_WORKLOADS.word(), answer));
        storesImages
                .filter(_ -> all.has(Setting.VOLUMES.key()))
                .ifPresent(answer -> all.withObjectProperty(Setting.VOLUMES.key())
                        .set(Setting.VOLUMES_IMAGES.word(), answer ? all.booleanNode(true) : all.textNode("auto")));
        ObjectNode ordered = all.objectNode();
        Stream.of(Setting.values()).map(Setting::key).filter(all::has).forEach(key -> ordered.set(key, all.get(key)));
        return SettingsAdditions.to(target.file(), ordered, locale);
    }

    /** The cluster with the settings that are planned so far. */
    private Cluster draft() {
        return draft(UserPrompt.NONE);
    }

    /** The same for the first contact with a repository, whose server may have an unknown host key. */
    private Cluster storageDraft() {
        return draft(new SetupPrompt(UserPrompt.NONE, request.ssh().hostKeys(), dialog));
    }

    private Cluster draft(UserPrompt prompt) {
        Settings settings = SettingsFile.parse(
                        target.file(),
                        additions().text(),
                        shell.user().folders().home())
                .settings();
        Map<String, String> environment =
                environmentOfRuns(shell.user().environment(), request.timer() != SetupRequest.Timer.NOT_WANTED);
        var api = ClusterOverrides.ofKubeconfig(target.kubeconfig());
        return new Cluster(withSettings(shell, settings, environment, prompt), shell.version(), api, shell.hints())
                .withHosts(new HostOverrides(Optional.empty(), request.ssh().hostKeys()));
    }

    /** The user of a shell with other settings. */
    static UserSetup withSettings(
            Cluster shell, Settings settings, Map<String, String> environment, UserPrompt prompt) {
        return new UserSetup(
                environment,
                UserSettings.of(settings, environment),
                shell.notices(),
                prompt,
                shell.user().surroundings());
    }
}
