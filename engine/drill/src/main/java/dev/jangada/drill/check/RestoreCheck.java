package dev.jangada.drill.check;

import dev.jangada.drill.controlplane.DrillControlPlane;
import dev.jangada.drill.controlplane.ServerExit;
import dev.jangada.drill.report.Check;
import dev.jangada.drill.report.CheckResult;
import dev.jangada.drill.report.DrillReport;
import dev.jangada.files.AtomicFile;
import dev.jangada.files.PrivateFiles;
import dev.jangada.files.UnfinishedDirectory;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.kube.cluster.CustomResourceDefinitions;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.dump.convert.VersionConverter;
import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.restore.Action;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlannedChange;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreListener;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoreReport;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.Restores;
import dev.jangada.restore.apply.Applier;
import dev.jangada.restore.plan.Planner;
import dev.jangada.restore.volumes.VolumeBodies;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Restores the objects of a backup into an empty API server, with the planner and applier of {@code jangada restore}. Then it plans the same
 * restore again, which compares every object. See "Drills of objects" in {@code docs/design/drill.md}.
 */
public final class RestoreCheck implements AutoCloseable {

    private static final int PROGRESS_INTERVAL_OBJECTS = 100;

    /** A restore keeps a volume at {@code Retain} until it is bound, which takes a controller. */
    private static final Set<RestoreMessage> UNBOUND = Set.of(RestoreMessage.NOT_BOUND, RestoreMessage.NOT_CLAIMED);

    private final DrillControlPlane plane;
    private final ObjectSource backup;
    private final UnfinishedDirectory directory;
    private final Restores restores;
    private final List<String> webhookConverted = new ArrayList<>();
    private final RestoreOptions options;

    /** Objects that the comparison passes over, because there is a statement about them already. */
    private final Set<ObjectKey> reported = new HashSet<>();

    private final Map<String, Sample> rejected = new TreeMap<>();
    private final Map<String, Sample> different = new TreeMap<>();
    private final Map<String, Sample> impossible = new TreeMap<>();
    private final Map<String, Sample> unserved = new TreeMap<>();
    private Sample serversOwn = Sample.NONE;
    private long leftOut;
    private long compared;
    private long equal;

    /** @param workFolder for the plans, the journal and the kubeconfig, until this check is closed */
    public RestoreCheck(DrillControlPlane plane, ObjectSource backup, Path workFolder) {
        this.plane = plane;
        this.backup = backup;
        backup.kinds().find(RestoredKinds.CRD).ifPresent(definitions -> {
            var _ = backup.read(definitions, Selection.ALL, definition -> {
                if (CustomResourceDefinitions.isConvertedByWebhook(definition)) {
                    webhookConverted.add(definition.name());
                }
            });
        });
        this.options = RestoreOptions.DEFAULT
                .with(Selection.ALL.withKinds(
                        List.of(), webhookConverted.stream().map(Glob::of).toList()))
                .and(RestoreFlag.SYSTEM_NAMESPACES)
                .and(RestoreFlag.FINISHED_JOBS)
                .and(RestoreFlag.IGNORE_WEBHOOKS)
                // Nothing runs in the control plane of a drill.
                .and(RestoreFlag.FORCE);
        try {
            this.directory = UnfinishedDirectory.in(PrivateFiles.createDirectories(workFolder));
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(workFolder, e);
        }
        this.restores = new Restores(directory.path());
    }

    /**
     * Restores all objects, also those in system namespaces.
     *
     * @param progress receives the number of objects that are done, and the total
     */
    public void restore(BiConsumer<Long, Long> progress) {
        RestoreFolder folder = restores.create();
        try (LiveSource target = connect()) {
            Plan plan = plan(target, folder);
            leftOut = plan.header().leftOut().values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
            plan.entries((entry, _) -> addUnwritten(entry));
            long total = plan.header().writes();
            var done = new AtomicLong();
            var listener = new RestoreListener() {
                @Override
                public synchronized void onResult(Outcome outcome) {
                    if (done.incrementAndGet() % PROGRESS_INTERVAL_OBJECTS == 0) {
                        progress.accept(Math.min(done.get(), total), total);
                    }
                }
            };
            new Applier(
                            plan,
                            folder,
                            backup,
                            target,
                            new VersionConverter(),
                            Transform.NONE,
                            restores.key(),
                            Duration.ZERO,
                            listener)
                    .run();
            progress.accept(total, total);
        } finally {
            plane.requireRunning();
        }
        for (RestoreReport.Failure failure : RestoreReport.of(folder).failures()) {
            if (!UNBOUND.contains(failure.reason().message()) && reported.add(failure.object())) {
                String why = failure.reason().in(Locale.ENGLISH);
                if (ServerExit.isCausedByMachine(why)) {
                    throw new Requests(plane).failed(failure.object().toString(), why);
                }
                add(rejected, failure.object(), why);
            }
        }
    }

    private void addUnwritten(PlanEntry entry) {
        if (entry.action().writes() || entry.action() == Action.SAME) {
            return;
        }
        reported.add(entry.target());
        String why = entry.reason().map(reason -> reason.in(Locale.ENGLISH)).orElse("");
        if (entry.hasReason(RestoreMessage.NODE_MISSING)) {
            leftOut++;
        } else if (entry.hasReason(RestoreMessage.NOT_SERVED) || entry.hasReason(RestoreMessage.VERSION_NOT_SERVED)) {
            add(unserved, entry.target(), why);
        } else if (entry.live().isPresent()) {
            serversOwn = serversOwn.with(name(entry.target()), why);
        } else {
            add(impossible, entry.target(), why);
        }
    }

    /** Compares what the API server has now with the backup. */
    public void compare() {
        try (LiveSource target = connect()) {
            plan(target, restores.create()).entries((entry, _) -> {
                if (!reported.contains(entry.target())) {
                    compared++;
                    difference(entry).ifPresentOrElse(field -> add(different, entry.target(), field), () -> equal++);
                }
            });
        } finally {
            plane.requireRunning();
        }
    }

    /** The first field that differs; an object that is missing differs in its name. */
    private static Optional<String> difference(PlanEntry entry) {
        if (entry.live().isEmpty()) {
            return Optional.of("metadata.name");
        }
        boolean isVolume = entry.kind().groupKind().equals(RestoredKinds.PV);
        return entry.changes().stream()
                .map(PlannedChange::path)
                .filter(path -> !(isVolume
                        && (path.endsWith("persistentVolumeReclaimPolicy")
                                || path.contains(VolumeBodies.RECLAIM_POLICY))))
                .findFirst();
    }

    private Plan plan(LiveSource target, RestoreFolder folder) {
        var planner = new Planner(backup, target, options, new VersionConverter(), Transform.NONE, restores.key());
        Plan plan = planner.plan(folder);
        // Other gaps are those of a partial backup, and the groups of aggregated APIs.
        Set<String> covered = backup.kinds().all().stream()
                .filter(kind -> backup.coverage().covers(kind.groupKind()))
                .map(ResourceKind::resourceName)
                .collect(Collectors.toSet());
        for (Gap gap : planner.gaps()) {
            if (covered.contains(gap.name()) && !backup.coverage().gaps().contains(gap)) {
                throw gap.problem();
            }
        }
        return plan;
    }

    /** A new connection, which discovers the kinds again. */
    private LiveSource connect() {
        Path file = directory.path().resolve("kubeconfig");
        try {
            if (Files.notExists(file)) {
                AtomicFile.create(file, plane.kubeconfig().getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(directory.path(), e);
        }
        return LiveCluster.open(new KubeconfigContext(Optional.of(file), Optional.empty(), "drill"));
    }

    private void add(Map<String, Sample> samples, ObjectKey object, String why) {
        String resource = backup.kinds()
                .find(object.groupKind())
                .map(ResourceKind::resourceName)
                .orElseGet(object.groupKind()::toString);
        samples.put(resource, samples.getOrDefault(resource, Sample.NONE).with(name(object), why));
    }

    private static NamespacedName name(ObjectKey object) {
        return new NamespacedName(object.namespace(), object.name());
    }

    /** What is wrong with the first object that was rejected or differs. */
    public Optional<String> firstFault() {
        return Stream.of(rejected, different)
                .flatMap(samples -> samples.values().stream())
                .map(Sample::reason)
                .findFirst();
    }

    /** The totals for a report. */
    public DrillReport.Counts counts() {
        return new DrillReport.Counts(0, compared, equal, 0);
    }

    /** The statements for a report. */
    public List<CheckResult> results() {
        var results = new ArrayList<CheckResult>();
        rejected.forEach((resource, sample) -> results.add(CheckResult.failed(
                Check.OBJECTS, CheckMessage.NOT_RESTORED, sample.count(), resource, sample.listed(), sample.reason())));
        different.forEach((resource, sample) -> results.add(CheckResult.failed(
                Check.OBJECTS,
                CheckMessage.RESTORED_DIFFER,
                sample.count(),
                resource,
                sample.listed(),
                sample.reason())));
        if (equal > 0) {
            results.add(CheckResult.passed(Check.OBJECTS, CheckMessage.RESTORED_EQUAL, equal));
        }
        impossible.forEach((resource, sample) -> results.add(CheckResult.notChecked(
                Check.OBJECTS, CheckMessage.NEEDS_TARGET, sample.count(), resource, sample.listed(), sample.reason())));
        addKinds(results, CheckMessage.KINDS_NOT_SERVED, unserved.keySet());
        addKinds(results, CheckMessage.KINDS_NEED_WEBHOOK, webhookConverted);
        addKinds(
                results,
                CheckMessage.KINDS_MISSING,
                backup.coverage().gaps().stream().map(Gap::name).toList());
        if (serversOwn.isPresent()) {
            results.add(CheckResult.notChecked(
                    Check.OBJECTS, CheckMessage.SERVERS_OWN, serversOwn.count(), serversOwn.listed()));
        }
        if (leftOut > 0) {
            results.add(CheckResult.notChecked(Check.OBJECTS, CheckMessage.LEFT_OUT, leftOut));
        }
        return results;
    }

    private static void addKinds(List<CheckResult> results, CheckMessage message, Collection<String> names) {
        if (!names.isEmpty()) {
            results.add(CheckResult.notChecked(Check.OBJECTS, message, String.join(", ", names)));
        }
    }

    @Override
    public void close() {
        try {
            directory.close();
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(directory.path(), e);
        }
    }
}
