package dev.jangada.volumes.store;

import static dev.jangada.volumes.store.Tags.tag;

import dev.jangada.backup.format.NumberTag;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.record.SnapshotLosses;
import dev.jangada.restore.Coded;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A stored backup of one volume, as its snapshot document describes it. {@link VolumeStore#record} has the details.
 *
 * @param id the ID of its snapshot in the volume repository
 * @param original the first ID of that snapshot, which a migration and copies keep
 * @param tree the root of the snapshot
 * @param dumps how many database dumps it has
 * @param warnings how many warnings its record has
 * @param tags the tags of its snapshot; those that few callers need are parsed on request
 */
public record VolumeBackup(
        Id id, Id original, Id tree, Origin origin, VolumeSummary summary, int dumps, int warnings, List<String> tags) {

    /** Dates cannot tell which backup was written last if a clock was wrong. */
    public static final Comparator<VolumeBackup> WRITING_ORDER =
            Comparator.comparingLong(VolumeBackup::sequence).thenComparing(VolumeBackup::time);

    private static final String VOLUME_TAG = "jangada-volume";
    private static final String HOOKS_TAG = "hooks";
    private static final String UNPROTECTED_TAG = "unprotected";
    private static final String CLAIM_UID_KEY = "claim-uid";
    private static final String PATH_PREFIX = "/volumes/";

    /** The PVC that the data is from. */
    public VolumeName name() {
        return summary.name();
    }

    /** When reading began. */
    public Instant time() {
        return summary.started();
    }

    /** Whether it has the files of a PVC, and not dumps or images. */
    public boolean hasFiles() {
        return summary.method().readsPvc();
    }

    /** Whether it is a built-in dump that was made because the files of a database were not consistent, or lack its unlogged tables. */
    public boolean makesUpFor(VolumeBackup files) {
        return summary.isBuiltInDump()
                && files.hasFiles()
                && (files.summary.consistency() == Consistency.LIVE || summary.isOfUnloggedTables())
                && origin.equals(files.origin)
                && name().namespace().equals(files.name().namespace())
                && summary.database().equals(files.summary.database());
    }

    /** Whether it is the copy that a restore made before it overwrote the volume. */
    public boolean isUndoCopy() {
        return origin.undoOf().isPresent();
    }

    /** The UID of the PVC; empty for a dump, and in backups of older versions. */
    public Optional<String> claimUid() {
        return new Tags(tags).find(CLAIM_UID_KEY);
    }

    /** What it stores about the earlier backups of its volume. */
    public Lineage lineage() {
        return Lineage.of(tags);
    }

    long sequence() {
        return NumberTag.sequence(tags);
    }

    static Snapshot snapshot(
            Origin origin,
            VolumeRecord record,
            Id tree,
            Optional<Id> parent,
            Optional<Lineage> lineage,
            List<String> retention) {
        VolumeSummary summary = record.summary();
        var tags = new ArrayList<>(List.of(VOLUME_TAG));
        tags.addAll(origin.tags());
        tags.add(tag("method", summary.method().storedCode()));
        tags.add(tag("consistency", summary.consistency().storedCode()));
        if (summary.pause().isPositive()) {
            tags.add(tag("pause-millis", summary.pause().toMillis()));
        }
        summary.database().ifPresent(product -> tags.add(tag("database", product)));
        if (summary.isUnprotected()) {
            tags.add(UNPROTECTED_TAG);
        }
        summary.membership().fields().forEach((key, value) -> tags.add(tag(key, value)));
        if (summary.withHooks()) {
            tags.add(HOOKS_TAG);
        }
        tags.add(tag("finished", summary.finished()));
        tags.add(tag("files", summary.files()));
        tags.add(tag("bytes", summary.bytes()));
        tags.add(tag("dumps", record.dumps().size()));
        tags.add(tag("warnings", record.warnings().size()));
        record.claimUid().ifPresent(uid -> tags.add(tag(CLAIM_UID_KEY, uid)));
        lineage.map(Lineage::tags).ifPresent(tags::addAll);
        tags.addAll(retention);
        return new Snapshot(
                summary.started(),
                tree,
                parent,
                List.of(PATH_PREFIX + summary.name()),
                origin.cluster(),
                System.getProperty("user.name", ""),
                tags,
                origin.tool());
    }

    /** The volume backups whose snapshot files have vanished. */
    public static List<VolumeBackup> vanished(SnapshotLosses losses) {
        var found = new ArrayList<VolumeBackup>();
        losses.vanished().forEach((id, snapshot) -> {
            try {
                of(id, snapshot).ifPresent(found::add);
            } catch (Problem tagsChangedWithRestic) {
                return;
            }
        });
        return found;
    }

    /**
     * Reads a snapshot document.
     *
     * @return empty if it belongs to another program
     * @throws Problem if its tags are incomplete
     */
    public static Optional<VolumeBackup> of(Id id, Snapshot snapshot) {
        if (!snapshot.tags().contains(VOLUME_TAG)) {
            return Optional.empty();
        }
        var tags = new Tags(snapshot.tags());
        try {
            VolumeName name = snapshot.paths().stream()
                    .filter(path -> path.startsWith(PATH_PREFIX))
                    .flatMap(path -> VolumeName.parse(path.substring(PATH_PREFIX.length())).stream())
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("no path of a volume"));
            return Optional.of(new VolumeBackup(
                    id,
                    snapshot.original().orElse(id),
                    snapshot.tree(),
                    Origin.of(snapshot),
                    new VolumeSummary(
                            name,
                            Coded.parse(VolumeMethod.class, tags.text("method")),
                            Consistency.parse(
                                    tags.text("consistency"),
                                    tags.find("exact-consistency").orElse("")),
                            snapshot.tags().contains(HOOKS_TAG),
                            snapshot.time(),
                            Instant.parse(tags.text("finished")),
                            tags.number("files"),
                            tags.number("bytes"),
                            Duration.ofMillis(tags.find("pause-millis")
                                    .map(Long::parseLong)
                                    .orElse(0L)),
                            tags.find("database"),
                            snapshot.tags().contains(UNPROTECTED_TAG),
                            Membership.of(tags::find)),
                    (int) tags.number("dumps"),
                    (int) tags.number("warnings"),
                    snapshot.tags()));
        } catch (IllegalArgumentException | DateTimeException e) {
            throw RecordJson.damaged(id, e);
        }
    }
}
