package dev.jangada.backup.evidence;

import dev.jangada.backup.format.IdPrefix;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.read.SnapshotTree;
import dev.jangada.repository.write.SnapshotWriter;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Stores and lists evidence in a repository; the caller closes the repository. */
public final class EvidenceStore {

    /** The file in the snapshot of a record. */
    static final String FILE = "evidence.json";

    /** The second file in the snapshot of a drill. */
    private static final String DRILL_FILE = "drill.json";

    /** Longer files were not written by Jangada. */
    private static final int LONGEST = 1 << 20;

    private static final int MAX_DRILL_BYTES = 1 << 24;

    private final Repository repository;

    /** Works on an open repository. */
    public EvidenceStore(Repository repository) {
        this.repository = repository;
    }

    /**
     * Stores a result, about a kilobyte, under a shared lock.
     *
     * @throws Problem if it cannot be stored
     */
    public Stored add(Evidence evidence) {
        return add(evidence, Optional.empty(), Optional.empty(), List.of());
    }

    /**
     * Stores the result of a copy.
     *
     * @throws Problem if it cannot be stored
     */
    public Stored add(Evidence evidence, CopyState copy) {
        return add(evidence, Optional.empty(), Optional.empty(), copy.tags());
    }

    /**
     * Stores the result of a drill with its report.
     *
     * @throws Problem if it cannot be stored
     */
    public Stored add(Evidence evidence, DrillRecord drill) {
        return add(evidence, Optional.of(drill), drill.userCheck(), scope(drill.isOfObjects(), drill.workloads()));
    }

    /**
     * Stores the summary of a record whose file is damaged as a new record. The caller removes the old one.
     *
     * @param snapshot the snapshot of the damaged record
     * @throws Problem if it cannot be stored
     */
    public Stored addSummary(EvidenceEntry damaged, Snapshot snapshot) {
        return add(
                new Evidence(
                        damaged.kind(),
                        damaged.about(),
                        damaged.begun(),
                        damaged.took(),
                        damaged.verdict(),
                        damaged.by(),
                        damaged.tool(),
                        Map.of(),
                        List.of("The details were lost with the damaged record "
                                + damaged.id().brief() + ".")),
                Optional.empty(),
                damaged.userCheck(),
                Stream.of(
                                scope(damaged.isOfObjects(), damaged.workloads()),
                                CopyState.ownTags(snapshot),
                                EvidenceEntry.pinTags(damaged.pinnedUntil()),
                                damaged.use().map(SourceUse::tags).orElse(List.of()))
                        .flatMap(List::stream)
                        .toList());
    }

    /**
     * Stores that a backup is pinned or unpinned.
     *
     * @param until the end of a pin that has one
     * @throws Problem if it cannot be stored
     */
    public Stored addPin(Evidence evidence, Optional<Instant> until) {
        return add(evidence, Optional.empty(), Optional.empty(), EvidenceEntry.pinTags(until));
    }

    /**
     * Stores that an operation needs a backup, or no longer does.
     *
     * @throws Problem if it cannot be stored
     */
    public Stored addUse(SourceUse use, String tool) {
        return add(evidence(use, tool), Optional.empty(), Optional.empty(), use.tags());
    }

    /** The snapshot document that {@link #addUse} would store, without a tree of its own. */
    public static Snapshot document(SourceUse use, String tool) {
        Evidence evidence = evidence(use, tool);
        return snapshot(
                evidence,
                Stream.concat(EvidenceEntry.tags(evidence, Optional.empty()).stream(), use.tags().stream())
                        .toList(),
                Id.of(new byte[0]));
    }

    private static Evidence evidence(SourceUse use, String tool) {
        return new Evidence(
                Evidence.Kind.USE,
                use.backup(),
                use.since(),
                Duration.ZERO,
                Evidence.Verdict.OK,
                Evidence.By.self(),
                tool,
                Map.of(),
                List.of());
    }

    private static List<String> scope(boolean isOfObjects, List<DrilledWorkload> workloads) {
        return Stream.concat(
                        Stream.of(EvidenceEntry.OF_OBJECTS).filter(_ -> isOfObjects),
                        workloads.stream().map(DrilledWorkload::tag))
                .toList();
    }

    private Stored add(
            Evidence evidence,
            Optional<DrillRecord> drill,
            Optional<Evidence.Verdict> userCheck,
            List<String> moreTags) {
        SnapshotWriter writer = repository.writeWithSmallBuffers();
        EvidenceEntry entry;
        try (writer) {
            NodeAttributes attributes = NodeAttributes.of(0600, evidence.begun());
            drill.ifPresent(report -> writer.root().file(DRILL_FILE, attributes, DrillDocument.write(report)));
            writer.root().file(FILE, attributes, EvidenceDocument.write(evidence));
            var written = writer.finish(tree -> snapshot(
                    evidence,
                    Stream.concat(EvidenceEntry.tags(evidence, userCheck).stream(), moreTags.stream())
                            .toList(),
                    tree));
            entry = EvidenceEntry.of(written.id(), written.snapshot()).orElseThrow();
        }
        return new Stored(entry, writer.lockProblem());
    }

    /**
     * A result that was stored.
     *
     * @param lockLeftBehind why the repository's lock could not be deleted, if it could not
     */
    public record Stored(EvidenceEntry entry, Optional<Problem> lockLeftBehind) {}

    private static Snapshot snapshot(Evidence evidence, List<String> tags, Id tree) {
        return new Snapshot(
                evidence.begun(),
                tree,
                Optional.empty(),
                List.of("/" + FILE),
                evidence.about().cluster(),
                evidence.by().toString(),
                tags,
                evidence.tool());
    }

    /**
     * All evidence about a cluster, oldest first. Reads only snapshot documents and skips damaged ones that the record of snapshots lacks, which
     * {@code repository check} reports.
     *
     * @param cluster whose; of all if empty
     */
    public List<EvidenceEntry> list(Optional<String> cluster) {
        return list(repository.snapshots().all((id, damaged) -> {}), cluster);
    }

    /** All evidence among snapshots that were read already, oldest first. */
    public static List<EvidenceEntry> list(Map<Id, Snapshot> snapshots, Optional<String> cluster) {
        return snapshots.entrySet().stream()
                .flatMap(entry -> EvidenceEntry.of(entry.getKey(), entry.getValue()).stream())
                .filter(entry ->
                        cluster.isEmpty() || cluster.get().equals(entry.about().cluster()))
                .toList();
    }

    /**
     * Reads a record completely.
     *
     * @throws Problem with {@link ExitCode#CORRUPT} if it does not match its summary, or has a newer format
     */
    public Evidence read(EvidenceEntry entry) {
        try (InputStream file = repository.tree(entry.tree()).read(FILE)) {
            return EvidenceDocument.read(file.readNBytes(LONGEST));
        } catch (IOException e) {
            throw damaged(entry, e);
        }
    }

    /**
     * Reads the report of a drill.
     *
     * @throws Problem if it is missing or damaged, or has a newer format
     */
    public DrillRecord readDrill(EvidenceEntry drill) {
        SnapshotTree files = repository.tree(drill.tree());
        if (files.find(DRILL_FILE).isEmpty()) {
            throw new Problem(
                    ExitCode.CORRUPT,
                    EvidenceMessage.DRILL_REPORT_LOST,
                    drill.id().brief());
        }
        try (InputStream file = files.read(DRILL_FILE)) {
            return DrillDocument.read(file.readNBytes(MAX_DRILL_BYTES), drill.workloads());
        } catch (IOException e) {
            throw damaged(drill, e);
        }
    }

    /**
     * Finds a drill of a cluster.
     *
     * @param id the ID of its record, the beginning of one, or {@code latest}
     * @return empty if there is none, or several
     */
    public Optional<EvidenceEntry> findDrill(String cluster, String id) {
        Map<Id, Snapshot> snapshots = repository.snapshots().all((_, _) -> {});
        List<EvidenceEntry> drills = list(snapshots, Optional.of(cluster)).stream()
                .filter(entry -> entry.kind() == Evidence.Kind.DRILL)
                .toList();
        if (id.equals("latest")) {
            return drills.reversed().stream().findFirst();
        }
        List<EvidenceEntry> found = new IdPrefix(id)
                .among(
                        drills,
                        EvidenceEntry::id,
                        drill -> Objects.requireNonNull(snapshots.get(drill.id()))
                                .original()
                                .orElse(drill.id()));
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    private static Problem damaged(EvidenceEntry entry, IOException e) {
        return new Problem(
                e, ExitCode.CORRUPT, EvidenceMessage.BAD_EVIDENCE, entry.id().brief(), String.valueOf(e.getMessage()));
    }
}
