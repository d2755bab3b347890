package dev.jangada.volumes.backup;

import dev.jangada.backup.schedule.UnitFiles;
import dev.jangada.concurrent.Watched;
import dev.jangada.concurrent.Workers;
import dev.jangada.filetree.Transfer;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.volumes.database.DatabaseDump;
import dev.jangada.volumes.exec.BackupHooks;
import dev.jangada.volumes.images.ImageCapture;
import dev.jangada.volumes.mount.Leftovers;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.TemporaryObjects;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.mount.VolumeSource;
import dev.jangada.volumes.pause.PauseMessage;
import dev.jangada.volumes.plan.VolumeOptions;
import dev.jangada.volumes.plan.VolumePlan;
import dev.jangada.volumes.plan.VolumePlan.Copy;
import dev.jangada.volumes.plan.VolumePlan.Dump;
import dev.jangada.volumes.plan.VolumePlanner;
import dev.jangada.volumes.schedule.Timetable;
import dev.jangada.volumes.schedule.VolumeRules;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRun.Missing;
import dev.jangada.volumes.store.VolumeRun.Stored;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import dev.jangada.volumes.store.VolumeWriter;
import dev.jangada.volumes.store.VolumeWriters;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Backs up the selected volumes and dumps of a cluster. One that fails becomes a gap, and the others continue. */
public final class VolumeBackupRun {
    private static final int MAX_PARALLEL_DUMPS = 4;

    /**
     * What to back up. The caller ensures that only one run of a cluster uses the state folder at a time, beside one of the frequent volumes.
     *
     * @param isLimited whether the backup has a selection of its own
     * @param stateFolder for the journals of temporary objects and post hooks
     * @param timeout after which the remaining volumes become gaps
     * @param images empty if none are stored
     */
    public record Request(
            Origin origin,
            boolean isLimited,
            VolumeOptions options,
            Transfer transfer,
            Path stateFolder,
            Duration timeout,
            Optional<ImageCapture.Request> images,
            VolumeRules rules,
            Timetable.Turn turn) {}

    private final RunContext run;

    private final Map<VolumeName, Stored> stored = new ConcurrentSkipListMap<>();
    private final Map<VolumeName, Missing> gaps = new ConcurrentSkipListMap<>();

    private final SeparateCopies separate = new SeparateCopies();
    private final VolumeStore store;
    private final VolumeRuns earlier;
    private final Optional<ImageCapture.Request> images;

    private VolumeBackupRun(RunContext run, VolumeStore store, Optional<ImageCapture.Request> images) {
        this.store = store;
        this.earlier = store.runs();
        this.images = images;
        this.run = run;
    }

    /** The name of the lock and the hook journal of a cluster's frequent volumes, which are backed up while its other volumes are. */
    public static String frequentLane(String cluster) {
        return cluster + "/applications";
    }

    /** The directory with the post hooks of a cluster that have yet to run. */
    public static Path hookJournal(Path stateFolder, String cluster) {
        return stateFolder.resolve("hooks").resolve(UnitFiles.name(cluster));
    }

    /**
     * Cleans up after killed runs, plans, and stores each volume. The caller stores the result.
     *
     * @throws Problem if the volumes cannot be listed, or the repository or the state folder cannot be used
     */
    public static VolumeRun run(
            VolumeApi api, NodeHosts hosts, VolumeStore store, Request request, VolumeListener listener) {
        Instant started = store.clock().instant();
        VolumeOptions options = request.options();
        String cluster = request.origin().cluster();
        Consumer<Problem> warn = problem -> listener.warn(problem.localized());
        var hooks = new BackupHooks(
                api.live(),
                options.hooks(),
                hookJournal(
                        request.stateFolder(),
                        request.turn() == Timetable.Turn.FREQUENT ? frequentLane(cluster) : cluster),
                node -> hosts.connect(node).root());
        hooks.finishPending(listener::warn);
        int leftovers = Leftovers.remove(api, request.stateFolder(), options.backup(), warn);
        if (leftovers > 0) {
            listener.warn(LocalizedMessage.of(VolumeBackupWarning.LEFTOVERS_DELETED, leftovers));
        }
        VolumePlan all = VolumePlanner.plan(api, hosts, options);
        VolumeCatalog catalog = store.catalog(Optional.of(cluster));
        Timetable timetable = Timetable.of(api, request.rules(), all);
        Map<VolumeName, VolumeSummary> newest = Timetable.newest(catalog, started);
        VolumePlan plan = timetable.select(all, request.turn(), newest, started);
        listener.planned(
                plan.copies().size() + plan.dumps().size() + (request.images().isPresent() ? 1 : 0));
        try (var temporary = new TemporaryObjects(api, request.stateFolder(), warn);
                VolumeWriters writers = store.writers(timetable::retention)) {
            var backups = new VolumeBackupRun(
                    new RunContext(
                            api,
                            hosts,
                            temporary,
                            options,
                            hooks,
                            new SnapshotTimeouts(),
                            new StalledStorage(request.transfer().stallTimeout()),
                            writers,
                            catalog,
                            request.origin(),
                            request.transfer(),
                            request.timeout(),
                            store.clock(),
                            listener,
                            // Jobs have limits of their own.
                            new ConcurrencyLimits(hosts.usesJobs() ? Integer.MAX_VALUE : hosts.parallel())),
                    store,
                    request.images());
            backups.storeInTime(plan, started.plus(request.timeout()));
            return new VolumeRun(
                    request.origin(),
                    started,
                    store.clock().instant(),
                    request.isLimited(),
                    List.copyOf(backups.stored.values()),
                    List.copyOf(backups.gaps.values()),
                    plan.notCovered(),
                    /* failure= */ Optional.empty(),
                    /* removed= */ List.of(),
                    hosts.fallback().map(Remark::of),
                    timetable.intervals(newest, backups.stored.values()));
        }
    }

    private void requireTimeLeft(Instant deadline) {
        if (run.clock().instant().isAfter(deadline)) {
            throw new Problem(ExitCode.FAILED, VolumeBackupMessage.RUN_TIMED_OUT);
        }
    }

    private void storeInTime(VolumePlan plan, Instant deadline) {
        plan.gaps().forEach(gap -> gaps.put(gap.name(), gap));
        try {
            var _ = Watched.by(() -> requireTimeLeft(deadline)).get(() -> storeAll(plan));
        } catch (Problem late) {
            Stream.of(
                            plan.dumps().stream().map(Dump::name),
                            plan.copies().stream().map(Copy::name),
                            images.stream().map(_ -> VolumeName.IMAGES))
                    .flatMap(names -> names)
                    .filter(name -> !stored.containsKey(name))
                    .forEach(name -> gaps.putIfAbsent(name, new Missing(name, Remark.of(late))));
        }
    }

    /** Dumps come first: they are the reliable copy of a database, and decide whether its files need a warning. */
    private boolean storeAll(VolumePlan plan) {
        Set<VolumeName> dumped = ConcurrentHashMap.newKeySet();
        Workers.forEach(
                plan.dumps(),
                MAX_PARALLEL_DUMPS,
                dump -> attempt(dump.name(), () -> {
                    DatabaseDump command = dump.command();
                    DumpCopy.Result result = new DumpCopy(dump.name(), command.fileName(), Optional.empty())
                            .store(run, () -> command.start(run.api().live()));
                    stored.put(dump.name(), result.stored());
                    command.claimsCoveredBy(result.pod())
                            .forEach(claim -> dumped.add(new VolumeName(command.namespace(), claim)));
                }));
        List<Member> members = Roles.assign(run, Member.of(quickestFirst(plan.copies())));
        boolean hasApplications = members.stream().map(Member::chain).distinct().count() < members.size();
        Set<VolumeName> late = hasApplications ? slowAmong(timedOutLastTime()) : Set.of();
        Predicate<Member> isSlow =
                member -> member.copies().stream().map(Copy::name).anyMatch(late::contains);
        members.stream()
                .filter(isSlow)
                .forEach(member -> separate.leftOut(member, LocalizedMessage.of(PauseMessage.GROUP_WAS_SLOW)));
        boolean together = run.options().pause().together();
        List<Member> postponed = copy(
                new CopyQueue(members, together, isSlow),
                dumped,
                copy -> run.stalled().has(copy.volume().tree()));
        var _ = copy(new CopyQueue(postponed, together, isSlow), dumped, _ -> false);
        if (run.options().pause().maxPause().isPresent()) {
            separate.report(members, together, stored);
        }
        // Last, because the first backup of the images can take hours.
        images.ifPresent(request -> attempt(VolumeName.IMAGES, () -> storeImages(request)));
        return true;
    }

    private void storeImages(ImageCapture.Request request) {
        VolumeName name = VolumeName.IMAGES;
        try (VolumeWriter writer =
                run.writers().write(run.origin(), run.catalog().previous(name))) {
            Transfer transfer =
                    run.transfer().withProgress((done, total) -> run.listener().progress(name, done, total));
            stored.put(name, ImageCapture.run(request, run.hosts(), store, run.catalog(), writer, transfer));
        }
    }

    /** Returns the members that it has left out, because all their volumes had to wait, or a member that precedes them. */
    private List<Member> copy(CopyQueue queue, Set<VolumeName> dumped, Predicate<Copy> mustWait) {
        var postponed = new ConcurrentLinkedQueue<Member>();
        queue.run(
                run.hosts().parallel(),
                run.hosts().usesJobs() ? run.hosts().parallel() : Integer.MAX_VALUE,
                step -> {
                    var now = new ArrayList<Member>();
                    for (Member member : step) {
                        boolean waits = member.copies().stream().allMatch(mustWait)
                                || postponed.stream().anyMatch(other -> other.precedes(member));
                        (waits ? postponed : now).add(member);
                    }
                    try (var group = new GroupCopy(
                            run, now, member -> new PodCopy(run, member, dumped, stored, gaps), separate)) {
                        group.run();
                    }
                },
                run.hosts()::release);
        return List.copyOf(postponed);
    }

    /** The first backup of a large volume can take several runs. The rest of its application must not wait for it each time. */
    private Set<VolumeName> timedOutLastTime() {
        try {
            return earlier.list(Optional.of(run.origin().cluster())).stream()
                    .filter(VolumeRuns.Entry::isFull)
                    .max(VolumeRuns.WRITING_ORDER)
                    .filter(last -> last.gaps() > 0)
                    .stream()
                    .flatMap(last -> earlier.read(last).gaps().stream())
                    .filter(gap -> gap.reason().code().equals(VolumeBackupMessage.RUN_TIMED_OUT.code()))
                    .map(Missing::name)
                    .collect(Collectors.toSet());
        } catch (Problem oldDamage) {
            return Set.of();
        }
    }

    /** If one volume of a namespace is new, the others have probably only waited for it. */
    private Set<VolumeName> slowAmong(Set<VolumeName> late) {
        Predicate<VolumeName> isNew = name -> run.catalog().previous(name).isEmpty();
        Set<String> withNew =
                late.stream().filter(isNew).map(VolumeName::namespace).collect(Collectors.toSet());
        return late.stream()
                .filter(isNew.or(name -> !withNew.contains(name.namespace())))
                .collect(Collectors.toSet());
    }

    /** New volumes come last, so that a large one that hits the time limit does not keep the others from being read. */
    private List<Copy> quickestFirst(List<Copy> copies) {
        var lastTook = new HashMap<VolumeName, Duration>();
        run.catalog().all().stream()
                .sorted(Comparator.comparing(VolumeBackup::time))
                .forEach(backup -> lastTook.put(
                        backup.name(),
                        Duration.between(backup.time(), backup.summary().finished())));
        return copies.stream()
                .sorted(Comparator.comparing((Copy copy) -> lastTook.getOrDefault(copy.name(), run.timeout()))
                        .thenComparingLong(
                                copy -> VolumeSource.capacity(copy.volume().tree())))
                .toList();
    }

    private void attempt(VolumeName name, Runnable work) {
        run.listener().progress(name, 0, 0);
        try {
            work.run();
        } catch (Problem problem) {
            if (Thread.currentThread().isInterrupted()) {
                throw new CancellationException("interrupted while backing up " + name);
            }
            gaps.put(name, new Missing(name, Remark.of(problem)));
        }
        run.listener().finished(name);
    }
}
