package dev.jangada.restore.plan;

import dev.jangada.concurrent.Workers;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ReadResult;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.compare.Converter;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.FingerprintKey;
import dev.jangada.restore.NodeDirectories;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.PlanWriter;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.VolumeBackups;
import dev.jangada.restore.analysis.ConsequenceAnalyzer;
import dev.jangada.restore.analysis.Kinds;
import dev.jangada.restore.analysis.SharedWithOriginal;
import dev.jangada.restore.apply.DriftDetector;
import dev.jangada.restore.apply.ObjectUpdater;
import dev.jangada.restore.source.ClusterScope;
import dev.jangada.restore.source.DesiredState;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.Refusal;
import dev.jangada.restore.target.Requests;
import dev.jangada.restore.target.RestoreTarget;
import dev.jangada.restore.target.Throttle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans a restore: compares source and target kind by kind, and writes down what has to be done. Changes nothing in the target. */
public final class Planner {

    private static final int PARALLEL_KINDS = 4;

    private final ObjectSource source;
    private final RestoreTarget target;
    private final RestoreOptions options;
    private final PlanContext context;
    private final ClusterScope scope;
    private final List<Gap> gaps = new ArrayList<>();

    /**
     * A planner of one restore.
     *
     * @param target the running cluster to restore to, or another source, which can only be planned against
     * @param converter converts objects to versions that the target serves
     * @param transform makes the changes that the user wants, such as other namespaces
     * @param key the key of the plan's fingerprints
     */
    public Planner(
            ObjectSource source,
            ObjectSource target,
            RestoreOptions options,
            Converter converter,
            Transform transform,
            FingerprintKey key) {
        this(source, target, options, converter, transform, key, Optional.empty(), NodeDirectories.UNKNOWN);
    }

    /**
     * A planner of a restore that includes the data of volumes.
     *
     * @param volumeBackups empty if the source has no volume data, or the user wants none
     */
    public Planner(
            ObjectSource source,
            ObjectSource target,
            RestoreOptions options,
            Converter converter,
            Transform transform,
            FingerprintKey key,
            Optional<VolumeBackups> volumeBackups,
            NodeDirectories directories) {
        this.source = source;
        this.target = new RestoreTarget(target);
        this.options = options;
        var objects = new SourceObjects(source, options);
        this.scope = objects.clusterScope();
        TargetInventory inventory = TargetInventory.read(this.target);
        ConsequenceAnalyzer.Origin origin = ConsequenceAnalyzer.Origin.of(source, target);
        var consequences = new ConsequenceAnalyzer(this.target, options, origin, inventory::hasNamespace);
        var data = new DataRules(
                volumeBackups,
                directories,
                options,
                objects,
                transform,
                this.target,
                inventory,
                isSameCluster(source, target));
        this.context = new PlanContext(
                options,
                objects,
                this.target,
                new DesiredState(options, objects, converter, transform),
                dryRun(objects, key),
                new PruneRules(options, source, this.target),
                new PlanFindings(),
                new Dependencies(options, source.coverage().selection()),
                inventory,
                webhooks(objects),
                new GrantDetector(objects, this.target),
                consequences,
                comparisonSanitizer(source, target, options),
                data,
                new DataWarnings(data, objects),
                new PlannedVolumes(data),
                new SharedStorage(options, origin, objects, inventory, data),
                new SharedWithOriginal(source, options, origin, inventory::hasNamespace),
                new HoldBackRules(options, objects, this.target, consequences),
                new UnmetRequests(options),
                new HelmConsequences(source, this.target, objects, options, inventory::hasNamespace),
                new HelmCopies(source, this.target, objects, options),
                key);
    }

    private static boolean isSameCluster(ObjectSource source, ObjectSource target) {
        return ConsequenceAnalyzer.Origin.of(source, target) == ConsequenceAnalyzer.Origin.SAME_CLUSTER;
    }

    /** Removes from both sides what one of them never has: a portable dump without node ports does not differ in them. */
    private static Sanitizer comparisonSanitizer(ObjectSource source, ObjectSource target, RestoreOptions options) {
        SanitizeOptions strictest = options.sanitizeOptions()
                .and(source.coverage().sanitized())
                .and(target.coverage().sanitized());
        return new Sanitizer(strictest, _ -> false);
    }

    private Optional<WebhookCheck> webhooks(SourceObjects objects) {
        if (!target.isLive() || options.has(RestoreFlag.IGNORE_WEBHOOKS)) {
            return Optional.empty();
        }
        var originalNamespaces = new HashMap<String, String>();
        options.namespaceMapping().forEach((from, to) -> originalNamespaces.put(to, from));
        return Optional.of(new WebhookCheck(target, objects, originalNamespaces));
    }

    private Optional<ObjectUpdater> dryRun(SourceObjects objects, FingerprintKey key) {
        return target.isLive()
                ? Optional.of(new ObjectUpdater(
                        new Requests(target.client(), new Throttle()),
                        options,
                        "&dryRun=All",
                        new DriftDetector(target, objects.sanitizer(), key, Optional.empty())))
                : Optional.empty();
    }

    /**
     * Makes the plan.
     *
     * @param folder the restore's folder, to which the plan is written
     * @throws Problem if no kind is selected, or the plan cannot be written
     * @throws java.util.concurrent.CancellationException if the thread is interrupted
     */
    public Plan plan(RestoreFolder folder) {
        return plan(folder, List.of());
    }

    /** Makes the plan, with notes that say what it is for. */
    public Plan plan(RestoreFolder folder, List<Reason> notes) {
        try (var writer = new PlanWriter(folder.plan())) {
            List<ResourceKind> kinds = source.kinds().all().stream()
                    .filter(options.selection()::wants)
                    .filter(kind -> scope.mayInclude(kind) || context.pruning().isInRelease(kind))
                    .filter(kind -> source.coverage().covers(kind.groupKind()))
                    .toList();
            if (kinds.isEmpty()) {
                throw new Problem(ExitCode.USAGE, RestoreMessage.NO_KIND_SELECTED);
            }
            plan(kinds, writer);
            return writer.finish(header(writer, notes));
        } catch (IOException | UncheckedIOException e) {
            throw JournalFolder.cannotWrite(folder.path(), e);
        }
    }

    private void plan(List<ResourceKind> kinds, PlanWriter writer) {
        // Definitions come first: they decide which kinds the target will serve.
        kinds.stream()
                .filter(kind -> isKind(kind, RestoredKinds.CRD))
                .forEach(kind -> planOrGap(kind, new Blocks(writer.block())).ifPresent(gaps::add));
        context.inventory().webhookConvertedKinds().forEach(context.findings()::addWebhookConverted);
        Comparator<GroupKind> order = context.order().comparator();
        List<ResourceKind> others = kinds.stream()
                .filter(kind -> !isKind(kind, RestoredKinds.CRD))
                .sorted((one, other) -> order.compare(one.groupKind(), other.groupKind()))
                .toList();
        // Blocks are in the order of the plan; the kinds fill them in parallel.
        PlanWriter.Block namespaces = writer.block();
        PlanWriter.Block requiredNamespaces = writer.block();
        PlanWriter.Block requiredClasses = writer.block();
        var blocks = new HashMap<GroupKind, PlanWriter.Block>();
        // New volumes after the claims that name them, and claims that name no volume after all volumes.
        var later = new HashMap<GroupKind, PlanWriter.Block>();
        for (ResourceKind kind : others) {
            blocks.put(kind.groupKind(), isKind(kind, RestoredKinds.NAMESPACE) ? namespaces : writer.block());
            if (isKind(kind, RestoredKinds.PVC)) {
                later.put(RestoredKinds.PV, writer.block());
                later.put(RestoredKinds.PVC, writer.block());
            }
        }
        for (Stage stage : Stage.values()) {
            Workers.inOrder(
                    others.stream()
                            .filter(kind -> Stage.of(kind, options) == stage)
                            .toList(),
                    PARALLEL_KINDS,
                    kind -> {
                        PlanWriter.Block block = Objects.requireNonNull(blocks.get(kind.groupKind()));
                        return planOrGap(kind, new Blocks(block, later.getOrDefault(kind.groupKind(), block)));
                    },
                    gap -> gap.ifPresent(gaps::add));
        }
        var required = new RequiredObjects(context);
        required.planNamespaces(
                requiredNamespaces, kinds.stream().anyMatch(kind -> isKind(kind, RestoredKinds.NAMESPACE)));
        required.planClasses(requiredClasses);
    }

    /** Each stage needs what the earlier ones have planned. */
    private enum Stage {
        USED_BY_WORKLOADS,
        OTHERS,
        AFTER_WORKLOADS;

        static Stage of(ResourceKind kind, RestoreOptions options) {
            // Only in a copy can a ConfigMap or Secret hold a workload back.
            boolean isCopiedConfig = !options.namespaceMapping().isEmpty()
                    && (isKind(kind, Kinds.CONFIG_MAP) || isKind(kind, Kinds.SECRET));
            if (isKind(kind, RestoredKinds.PVC) || isCopiedConfig) {
                return USED_BY_WORKLOADS;
            }
            return ConsequenceAnalyzer.dependsOnWorkloads(kind.groupKind()) || Kinds.isThirdParty(kind.groupKind())
                    ? AFTER_WORKLOADS
                    : OTHERS;
        }
    }

    /**
     * Where the entries of a kind go.
     *
     * @param later takes new PersistentVolumes, and new claims that name no volume
     */
    private record Blocks(PlanWriter.Block first, PlanWriter.Block later) {
        Blocks(PlanWriter.Block only) {
            this(only, only);
        }
    }

    private static boolean isKind(ResourceKind kind, GroupKind groupKind) {
        return kind.groupKind().equals(groupKind);
    }

    private Optional<Gap> planOrGap(ResourceKind kind, Blocks blocks) {
        try {
            plan(kind, blocks);
            return Optional.empty();
        } catch (Problem problem) {
            return Optional.of(new Gap(kind.resourceName(), problem));
        }
    }

    private void plan(ResourceKind kind, Blocks blocks) {
        Optional<ResourceKind> written = writtenVersion(kind);
        if (written.isEmpty()) {
            planUnserved(kind, blocks.first());
            return;
        }
        ResourceKind at = written.get();
        LiveIndex live = target.kind(at.groupKind()).isPresent() ? readLive(at) : LiveIndex.empty();
        boolean onlyMissing = scope.onlyMissing(kind.groupKind());
        var planner = new KindPlanner(
                context,
                at,
                live,
                blocks.first(),
                blocks.later(),
                onlyMissing ? Optional.of(RestoreMessage.NEEDED) : Optional.empty());
        ResourceKind read = SourceObjects.readVersion(source, kind, at);
        ReadResult reading = source.read(read, options.selection(), object -> {
            boolean keeps = onlyMissing && live.has(object.namespace(), object.name());
            if (!keeps && scope.includes(object, kind)) {
                planner.plan(object);
            }
        });
        var _ = reading.requireVersion(read);
        planner.prune();
    }

    /** The kind at the version that is written: one that both sides have, if there is one. Empty if the target will not serve it. */
    private Optional<ResourceKind> writtenVersion(ResourceKind kind) {
        GroupKind groupKind = kind.groupKind();
        List<String> available = source.versions(groupKind);
        return target.kind(groupKind)
                .map(served -> {
                    if (!served.group().equals(kind.group())) {
                        return served;
                    }
                    List<String> versions = target.source().versions(groupKind);
                    return Stream.concat(Stream.of(served.version()).filter(available::contains), available.stream())
                            .filter(versions::contains)
                            .findFirst()
                            .map(served::atVersion)
                            .orElse(served);
                })
                .or(() -> context.findings()
                        .definedKind(
                                groupKind,
                                Stream.concat(available.stream(), Stream.of(kind.version()))
                                        .toList()));
    }

    private void planUnserved(ResourceKind kind, PlanWriter.Block block) {
        Reason reason = Reason.of(RestoreMessage.NOT_SERVED, kind.resourceName());
        var _ = source.read(kind, options.selection(), object -> {
            if (!scope.includes(object, kind)) {
                return;
            }
            switch (context.desiredState().of(object, kind)) {
                case DesiredState.LeftOut(var why) -> context.findings().addLeftOut(why);
                case DesiredState.Ready _, DesiredState.Impossible _ ->
                    block.add(
                            KindPlanner.impossible(kind, object, context.targetNamespace(object.namespace()), reason));
            }
        });
    }

    /** What the target has of a kind. If the user may not list it in the whole cluster, only in the source's namespaces. */
    private LiveIndex readLive(ResourceKind kind) {
        List<Glob> selected = options.selection().namespaces();
        try {
            return readLive(kind, selected);
        } catch (Problem refused) {
            boolean forbidden = refused.getCause() instanceof ApiStatusException failure
                    && failure.status() == Refusal.FORBIDDEN
                    && (kind.namespaced() || isKind(kind, RestoredKinds.NAMESPACE));
            List<Glob> covered = forbidden && selected.isEmpty() ? coveredNamespaces() : List.of();
            if (covered.isEmpty()) {
                throw refused;
            }
            return readLive(kind, covered);
        }
    }

    private LiveIndex readLive(ResourceKind kind, List<Glob> namespaces) {
        return LiveIndex.read(target.source(), kind, liveSelection(namespaces), context.sanitizer(), context.key());
    }

    /** The namespaces of a source that has only some; empty for one that has all. */
    private List<Glob> coveredNamespaces() {
        return source.coverage().excerpt()
                ? source.usedNamespaces().stream().sorted().map(Glob::of).toList()
                : source.coverage().selection().namespaces();
    }

    /** Selects objects of the target by the names that they have there. Their labels and fields may differ, so these do not count. */
    private Selection liveSelection(List<Glob> sourceNamespaces) {
        List<Glob> namespaces = sourceNamespaces.stream()
                .map(glob -> Glob.of(context.targetNamespace(glob.toString())))
                .toList();
        boolean mapped = !options.namespaceMapping().isEmpty();
        boolean literal = sourceNamespaces.stream().allMatch(Glob::isLiteral);
        return Selection.ALL
                .withNamespaces(mapped && !literal ? List.of() : namespaces, List.of())
                .withNames(options.nodeMapping().isEmpty() ? options.selection().names() : List.of(), List.of());
    }

    private PlanHeader header(PlanWriter writer, List<Reason> firstNotes) {
        PlanFindings findings = context.findings();
        var notes = new ArrayList<Reason>(firstNotes);
        boolean verbatim = options.has(RestoreFlag.VERBATIM);
        findings.systemObjectsNote().ifPresent(notes::add);
        notes.addAll(context.objects().notes().all());
        if (!verbatim) {
            notes.addAll(TargetDifferences.notes(context, source, isSameCluster(source, target.source())));
        }
        long missingOwners = findings.missingOwners();
        if (missingOwners > 0 && !verbatim) {
            notes.add(Reason.of(RestoreMessage.OWNERS_OUTSIDE, Long.toString(missingOwners)));
        }
        if (scope.onlyRequired() && options.release().isEmpty()) {
            notes.add(Reason.of(RestoreMessage.CLUSTER_SCOPE));
        }
        if (namesOnlyNamespaces()) {
            notes.add(Reason.of(
                    writer.counts().getOrDefault(Action.CREATE, 0L) > 0
                            ? RestoreMessage.EMPTY_NAMESPACE
                            : RestoreMessage.ONLY_NAMESPACE));
        }
        if (options.has(RestoreFlag.MANAGED_FIELDS) && !findings.hasManagedFields() && !verbatim) {
            notes.add(Reason.of(RestoreMessage.FIELD_MANAGERS_UNKNOWN));
        }
        var obstacles = new ArrayList<Reason>();
        context.webhooks().ifPresent(webhooks -> {
            webhooks.unreadable()
                    .ifPresent(problem -> notes.add(
                            Reason.of(RestoreMessage.WEBHOOKS_UNKNOWN, String.valueOf(problem.getMessage()))));
            obstacles.addAll(webhooks.obstacles());
        });
        PlannedVolumes volumes = context.plannedVolumes();
        notes.addAll(context.dataWarnings().notes());
        notes.addAll(volumes.notes());
        volumes.obstacle().ifPresent(obstacles::add);
        notes.addAll(context.unmet().notes(volumes.unrestored()));
        obstacles.addAll(context.unmet().obstacles());
        return PlanHeader.builder(
                        source,
                        target.identity(),
                        volumes.changesPlan() ? options.and(RestoreFlag.VOLUME_DATA) : options)
                .counts(writer.counts())
                .leftOut(findings.leftOut())
                .ownerKinds(findings.ownerKinds())
                .webhookConvertedKinds(context.order().webhookConverted())
                .notes(notes)
                .obstacles(obstacles)
                .incomplete(gaps().stream()
                        .map(gap -> gap.name() + ": " + gap.problem().getMessage())
                        .toList())
                .build();
    }

    /** A user who restores {@code namespace/NAME} probably wants its objects too. */
    private boolean namesOnlyNamespaces() {
        Selection selection = options.selection();
        return !selection.names().isEmpty()
                && selection.kinds().stream().map(Glob::toString).toList().equals(List.of("namespaces"));
    }

    /** What could not be planned, because it could not be read from source or target. */
    public List<Gap> gaps() {
        return Stream.of(source.gaps(options.selection()), target.source().gaps(options.selection(), source), gaps)
                .flatMap(List::stream)
                .toList();
    }
}
