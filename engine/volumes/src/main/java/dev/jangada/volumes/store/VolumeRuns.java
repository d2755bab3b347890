package dev.jangada.volumes.store;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.NumberTag;
import dev.jangada.backup.holds.Hold;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.write.SnapshotWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Stores and lists the records of runs. They are small snapshots in the outer repository, so that status and lists never
 * load the index of the volume data, and a run that could not write any is recorded too.
 */
public final class VolumeRuns {

    /** The order in which runs were recorded, which their dates do not show if a clock was behind. */
    public static final Comparator<Entry> WRITING_ORDER = Comparator.comparingLong(
                    (Entry run) -> NumberTag.sequence(run.tags()))
            .thenComparing(Entry::time);

    private static final String RUN_TAG = Repository.VOLUME_RUN_TAG;
    private static final String RECORD_FILE = "volume-run.json";
    private static final String ADDED_KEY = "added";
    private static final String LIMITED_TAG = "limited";
    private static final String FAILED_TAG = "failed";
    private static final String MANUAL_TAG = Backup.TAG + "-manual";
    private static final String SCHEDULED_TAG = Backup.TAG + "-scheduled";
    private static final String IMAGES_KEY = Backup.TAG + "-images";
    private static final String FAILURES_ACCEPTED_TAG = Backup.TAG + "-failures-accepted";

    private final Repository repository;

    VolumeRuns(Repository repository) {
        this.repository = repository;
    }

    /**
     * Stores the record of a run.
     *
     * @return why the lock could not be deleted afterwards; empty if it was
     * @throws Problem if the record cannot be stored
     */
    public Optional<Problem> add(VolumeRun run) {
        return add(run, List.of(), List.of());
    }

    /**
     * As {@link #add(VolumeRun)}, for a run that has just ended.
     *
     * @param isScheduled whether the settings schedule volume backups, so that switching them off ends its failures
     */
    public Optional<Problem> add(VolumeRun run, boolean isScheduled) {
        return add(run, List.of(), List.of(isScheduled ? SCHEDULED_TAG : MANUAL_TAG));
    }

    /**
     * As {@link #add(VolumeRun)}, for the run of the intervals in one namespace.
     */
    public Optional<Problem> addOfApplication(VolumeRun run, String namespace) {
        // The status needs only the newest run of each interval.
        Duration longest = run.intervals().stream()
                .filter(interval -> interval.newest()
                        .filter(time -> !time.isBefore(run.started()))
                        .isPresent())
                .map(VolumeRun.Interval::every)
                .reduce(Duration.ZERO, BinaryOperator.maxBy(Comparator.naturalOrder()));
        return add(run, List.of(), List.of(SCHEDULED_TAG, Tags.tag(Backup.OF_APPLICATION, namespace + "/" + longest)));
    }

    /** As {@link #addOfApplication}, to say that a namespace has no such volume any more. */
    public Optional<Problem> endApplication(String cluster, String namespace, String tool) {
        return addOfApplication(empty(cluster, tool), namespace);
    }

    /** As {@link #add(VolumeRun)}, for a record that is kept for the monthly report, when the backups around those periods are gone. */
    public Optional<Problem> addMissed(String cluster, List<MissedInterval> missed, String tool) {
        return add(
                empty(cluster, tool),
                List.of(),
                missed.stream().map(MissedInterval::tag).toList());
    }

    /** A run that has read no volume. */
    private VolumeRun empty(String cluster, String tool) {
        Instant now = repository.clock().instant();
        var origin = new Origin(cluster, Optional.empty(), Optional.empty(), tool);
        return new VolumeRun(origin, now, now, true, List.of(), List.of(), List.of(), Optional.empty());
    }

    /**
     * Ends holds, with the record of a run that has read no volume.
     *
     * @param withFailures whether it also ends the failures of manual runs
     * @return why the lock could not be deleted afterwards; empty if it was
     * @throws Problem if the record cannot be stored
     */
    public Optional<Problem> accept(String cluster, List<Hold> holds, boolean withFailures, String tool) {
        return add(
                empty(cluster, tool),
                holds,
                withFailures || areFailuresAccepted(list(Optional.of(cluster)))
                        ? List.of(FAILURES_ACCEPTED_TAG)
                        : List.of());
    }

    /**
     * Stores what is still known of a run whose record is damaged. It counts as limited, because it no longer shows which other PVCs existed.
     *
     * @param volumes the volume backups of the run that exist
     * @return why the lock could not be deleted afterwards; empty if it was
     * @throws Problem if the record cannot be stored
     */
    public Optional<Problem> addSummary(Entry damaged, List<VolumeBackup> volumes) {
        List<VolumeRun.Stored> stored = volumes.stream()
                .map(volume -> new VolumeRun.Stored(volume.id(), volume.summary(), 0, List.of(), List.of()))
                .toList();
        Instant finished = volumes.stream()
                .map(volume -> volume.summary().finished())
                .max(Comparator.naturalOrder())
                .orElse(damaged.time());
        Optional<Remark> failure = Optional.of(Remark.of(LocalizedMessage.of(StoreMessage.FAILURES_LOST)))
                .filter(_ -> !damaged.isComplete());
        return add(
                new VolumeRun(damaged.origin(), damaged.time(), finished, true, stored, List.of(), List.of(), failure));
    }

    private Optional<Problem> add(VolumeRun run, List<Hold> accepting, List<String> marks) {
        var tags = new ArrayList<>(List.of(RUN_TAG));
        List<Entry> earlier = withVanished(run.origin().cluster());
        // A rewritten record keeps its place among the runs.
        tags.addAll(earlier.stream()
                .filter(entry -> accepting.isEmpty()
                        && !marks.contains(FAILURES_ACCEPTED_TAG)
                        && entry.origin().equals(run.origin())
                        && entry.time().equals(run.started()))
                .findFirst()
                .map(same -> same.tags().stream()
                        .filter(tag -> Backup.isOwn(tag) && !tag.equals(RUN_TAG))
                        .toList())
                .orElseGet(() -> VolumeHolds.tags(earlier, run, accepting)));
        Stream.concat(
                        marks.stream(),
                        run
                                .images()
                                .flatMap(VolumeRun.Stored::images)
                                .map(images -> Tags.tag(IMAGES_KEY, images.tree()))
                                .stream())
                .filter(mark -> !tags.contains(mark))
                .forEach(tags::add);
        if (run.volumes().size() == run.stored().size()) {
            tags.removeIf(tag -> tag.startsWith(IMAGES_KEY));
        }
        tags.addAll(run.origin().tags());
        tags.add(Tags.tag("volumes", run.stored().size()));
        tags.add(Tags.tag("gaps", run.gaps().size()));
        tags.add(Tags.tag("bytes", run.bytes()));
        tags.add(Tags.tag(ADDED_KEY, run.addedBytes()));
        if (run.isLimited()) {
            tags.add(LIMITED_TAG);
        }
        run.failure().ifPresent(_ -> tags.add(FAILED_TAG));
        SnapshotWriter writer = repository.write();
        try (writer) {
            writer.root().file(RECORD_FILE, NodeAttributes.of(0600, run.finished()), RecordJson.write(run));
            writer.finish(tree -> new Snapshot(
                    run.started(),
                    tree,
                    Optional.empty(),
                    List.of("/" + RECORD_FILE),
                    run.origin().cluster(),
                    System.getProperty("user.name", ""),
                    tags,
                    run.origin().tool()));
        }
        return writer.lockProblem();
    }

    /**
     * Lists the runs, oldest first. Damaged snapshot documents that the record of snapshots lacks are skipped; {@code repository check} reports them.
     *
     * @param cluster whose; of all clusters if empty
     */
    public List<Entry> list(Optional<String> cluster) {
        return list(repository.snapshots().all((_, _) -> {}), cluster);
    }

    /** The runs of a cluster, oldest first, including those that only the record of snapshots still has. */
    public List<Entry> withVanished(String cluster) {
        Map<Id, Snapshot> snapshots = repository.snapshots().all((_, _) -> {});
        return list(repository.record().lossesIfMissed().togetherWith(snapshots), Optional.of(cluster));
    }

    /** The run that belongs to a backup. */
    public Optional<Entry> of(Backup backup) {
        return of(list(Optional.of(backup.cluster())), backup);
    }

    /** The run that belongs to a backup, among runs that were listed already. */
    public static Optional<Entry> of(List<Entry> runs, Backup backup) {
        return runs.reversed().stream()
                .filter(run -> run.origin().belongsTo(backup))
                .findFirst();
    }

    /** The run that was written last, whatever its date. It stores the open holds, so it must stay. */
    public static Optional<Entry> lastWritten(List<Entry> runs) {
        return runs.stream().max(WRITING_ORDER);
    }

    /** Whether the user has accepted the failures of some runs, and no volume was tried since. */
    public static boolean areFailuresAccepted(List<Entry> runs) {
        return lastWritten(runs)
                .filter(last -> last.tags().contains(FAILURES_ACCEPTED_TAG))
                .isPresent();
    }

    /** The runs among snapshots of the outer repository that were read already. */
    public static List<Entry> list(Map<Id, Snapshot> snapshots, Optional<String> cluster) {
        return snapshots.entrySet().stream()
                .filter(entry -> cluster.isEmpty()
                        || cluster.get().equals(entry.getValue().host()))
                .flatMap(entry -> entry(entry.getKey(), entry.getValue()).stream())
                .toList();
    }

    private static Optional<Entry> entry(Id id, Snapshot snapshot) {
        if (!snapshot.tags().contains(RUN_TAG)) {
            return Optional.empty();
        }
        var tags = new Tags(snapshot.tags());
        try {
            return Optional.of(new Entry(
                    id,
                    snapshot.tree(),
                    Origin.of(snapshot),
                    snapshot.time(),
                    tags.number("volumes"),
                    tags.number("gaps"),
                    tags.number("bytes"),
                    snapshot.tags().contains(LIMITED_TAG),
                    snapshot.tags().contains(FAILED_TAG),
                    snapshot.tags()));
        } catch (IllegalArgumentException tagsRemovedWithRestic) {
            return Optional.empty();
        }
    }

    /**
     * Reads the record of a run.
     *
     * @throws Problem if it is damaged, or has a newer format
     */
    public VolumeRun read(Entry entry) {
        return RecordJson.readRun(
                entry.id(), entry.origin(), repository.tree(entry.tree()).read(RECORD_FILE));
    }

    /**
     * A run as its snapshot document describes it.
     *
     * @param volumes how many volume backups it has stored, including that of the images
     * @param gaps how many could not be
     * @param bytes the size of all files that were backed up
     * @param hasFailed whether the run has a {@link VolumeRun#failure}
     * @param tags the tags of its snapshot
     */
    public record Entry(
            Id id,
            Id tree,
            Origin origin,
            Instant time,
            long volumes,
            long gaps,
            long bytes,
            boolean isLimited,
            boolean hasFailed,
            List<String> tags) {

        /** How many PVCs and dumps were backed up. */
        public long withoutImages() {
            return volumes - (new Tags(tags).find(IMAGES_KEY).isPresent() ? 1 : 0);
        }

        /** By how many bytes the repository grew; 0 in the records of releases up to 1.2. */
        public long addedBytes() {
            return new Tags(tags)
                    .find(ADDED_KEY)
                    .filter(text -> text.matches("\\d{1,18}"))
                    .map(Long::parseLong)
                    .orElse(0L);
        }

        /** Whether this run has stored exactly these images. */
        public boolean confirms(VolumeBackup images) {
            return origin.equals(images.origin()) && tags.contains(Tags.tag(IMAGES_KEY, images.tree()));
        }

        /** Whether it only records that holds were accepted, or that intervals were missed. */
        public boolean isAcceptance() {
            return origin.backup().isEmpty() && isLimited && application().isEmpty();
        }

        /** For the run of the intervals in one namespace: that namespace, a slash, and the longest interval that it has served. */
        public Optional<String> application() {
            return new Tags(tags).find(Backup.OF_APPLICATION);
        }

        /** Whether the settings scheduled no volume backups at its time; empty in the records of 1.0.0. */
        public Optional<Boolean> isManual() {
            return tags.contains(MANUAL_TAG) || tags.contains(SCHEDULED_TAG)
                    ? Optional.of(tags.contains(MANUAL_TAG))
                    : Optional.empty();
        }

        /** Whether the run listed and tried all PVCs that the settings select. */
        public boolean isFull() {
            return !isLimited && !hasFailed;
        }

        /** Whether every volume that should have been backed up was. */
        public boolean isComplete() {
            return gaps == 0 && !hasFailed;
        }
    }
}
