package dev.jangada.backup.format;

import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.SelectionJson;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The summary of a backup, read from its snapshot document; {@link BackupManifest} has the details.
 *
 * @param id the snapshot's id
 * @param snapshot the snapshot document
 */
public record Backup(Id id, Snapshot snapshot) {

    /** The tag of every backup. */
    public static final String TAG = "jangada";

    /** The tag of evidence: small snapshots that record what was done with a backup. */
    public static final String EVIDENCE = "jangada-evidence";

    /** The tag of a backup that holds everything it should. */
    public static final String COMPLETE = "complete";

    /** The tag of an incomplete backup. */
    public static final String INCOMPLETE = "incomplete";

    /** The tag of a backup from which only the distribution's own procedure recovers the control plane. */
    public static final String OWN_RECOVERY = "jangada-own-recovery";

    /** The tag of a backup limited by the selection in the cluster's settings or schedule. */
    public static final String SELECTION = "jangada-selection";

    /**
     * Prefix of the tag of a partial backup, limited by a selection for this backup only; the selection's digest
     * follows.
     */
    private static final String PART = "jangada-part=";

    /** The tag of a backup of one namespace that was made for the interval of a volume. It stays as long as its volume data. */
    public static final String OF_APPLICATION = "jangada-application";

    /** Prefix of the tags that say what a backup lacks, and which earlier backup has it. */
    public static final String HOLD_PREFIX = "jangada-hold=";

    /** The tag that {@code restic rewrite} adds, unless it has {@code --forget}. */
    private static final String REWRITE = "rewrite";

    private static final Set<String> OWN = Set.of(TAG, EVIDENCE, COMPLETE, INCOMPLETE);

    /** The path of the etcd snapshot in the snapshot document. */
    public static final String ETCD_PATH = "/" + BackupLayout.ETCD + "/" + BackupLayout.SNAPSHOT;

    private static final String SQLITE_PATH = "/" + BackupLayout.ETCD + "/" + BackupLayout.SQLITE;

    /** The path of the objects in the snapshot document. */
    public static final String OBJECTS_PATH = "/" + BackupLayout.OBJECTS;

    /** The path of the host files in the snapshot document. */
    public static final String HOSTS_PATH = "/" + BackupLayout.HOSTS;

    /** Reads the summary from a snapshot document; empty if it belongs to another program, or is evidence. */
    public static Optional<Backup> of(Id id, Snapshot snapshot) {
        return snapshot.tags().contains(TAG) && !snapshot.tags().contains(EVIDENCE)
                ? Optional.of(new Backup(id, snapshot))
                : Optional.empty();
    }

    /** Whether a tag is reserved for Jangada. */
    public static boolean isOwn(String tag) {
        return OWN.contains(tag) || tag.startsWith(TAG + "-");
    }

    /** Which objects a backup holds. */
    public enum Holds {
        /** All objects. */
        ALL,
        /** Those that the cluster's settings, or its schedule, select. */
        SELECTION,
        /** Fewer than those, for this backup alone. */
        PART;

        /** The word in JSON. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The tags that say which objects a backup holds.
     *
     * @param isPart whether the selection was given for this backup only
     */
    public static List<String> tags(Selection selection, boolean isPart) {
        if (selection.isAll()) {
            return List.of();
        }
        return List.of(isPart ? PART + digest(selection) : SELECTION);
    }

    /** The first 16 digits of a SHA-256, which is the same for selections that name the same in another order. */
    private static String digest(Selection selection) {
        String text = SelectionJson.of(selection).properties().stream()
                .map(field -> field.getKey() + "="
                        + (field.getValue().isArray()
                                ? String.join(",", new TreeSet<>(BackupManifestJson.texts(field.getValue())))
                                : field.getValue().asText()))
                .collect(Collectors.joining("\n"));
        return Id.of(text.getBytes(StandardCharsets.UTF_8)).toString().substring(0, 16);
    }

    /** Whether it is complete, and not limited to a selection. */
    public boolean hasAllObjects() {
        return complete() && holds() != Holds.PART;
    }

    /**
     * The backup that {@code latest} means: the newest complete, not partial one; if all are partial, the newest of
     * those. It is never {@linkplain UidTag#withoutOtherClusters of another cluster}. It does not depend on local settings, so every
     * workstation gets the same.
     */
    public static Optional<Backup> latest(Collection<Backup> backups) {
        return newestComplete(UidTag.withoutOtherClusters(backups));
    }

    static Optional<Backup> newestComplete(Collection<Backup> backups) {
        Comparator<Backup> byTime = Comparator.comparing(Backup::time);
        return backups.stream()
                .filter(Backup::hasAllObjects)
                .max(byTime)
                .or(() -> backups.stream().filter(Backup::complete).max(byTime));
    }

    /** The id that stays the same in every copy, and after {@code restic tag} or {@code rewrite}. */
    public Id original() {
        return snapshot.original().orElse(id);
    }

    /** Its {@link #original} id, if that is not its id in this repository. */
    public Optional<Id> copiedFrom() {
        return snapshot.original().filter(original -> !original.equals(id));
    }

    /** When the backup was made. */
    public Instant time() {
        return snapshot.time();
    }

    public String cluster() {
        return snapshot.host();
    }

    /** Whether nothing is missing in the backup. */
    public boolean complete() {
        return snapshot.tags().contains(COMPLETE) && !snapshot.tags().contains(INCOMPLETE);
    }

    /**
     * Whether its tags say that {@code restic rewrite} has removed files that the manifest lists. The user must have tagged it as
     * incomplete: a rewrite keeps the tag {@code complete}, on which retention and {@code latest} rely.
     */
    public boolean isReduced() {
        return snapshot.original().isPresent() && snapshot.tags().contains(REWRITE) && !complete();
    }

    /** Whether it is complete, and every configured part could be read. */
    public boolean isWhole() {
        return complete() && snapshot.tags().stream().noneMatch(tag -> tag.startsWith(HOLD_PREFIX + "unread;"));
    }

    /** Which objects the backup holds. etcd's snapshot is always complete. */
    public Holds holds() {
        if (!part().isEmpty()) {
            return Holds.PART;
        }
        return snapshot.tags().contains(SELECTION) ? Holds.SELECTION : Holds.ALL;
    }

    /** The digest of the selection, equal for equal selections; empty if the backup is not partial. */
    public String part() {
        return snapshot.tags().stream()
                .filter(tag -> tag.startsWith(PART))
                .findFirst()
                .map(tag -> tag.substring(PART.length()))
                .orElse("");
    }

    /** See {@link #OF_APPLICATION}. */
    public boolean isOfApplication() {
        return holds() == Holds.PART && snapshot.tags().contains(OF_APPLICATION);
    }

    /** Leaves out all but the last backup of each application, of which there can be hundreds. */
    public static List<Backup> withNewestOfApplications(List<Backup> oldestFirst) {
        var seen = new HashSet<List<String>>();
        return oldestFirst.reversed().stream()
                .filter(backup -> !backup.isOfApplication() || seen.add(List.of(backup.cluster(), backup.part())))
                .toList()
                .reversed();
    }

    /** Whether it has an etcd snapshot, or a SQLite database in its place. */
    public boolean withEtcd() {
        return snapshot.paths().contains(ETCD_PATH) || withSqlite();
    }

    public boolean withSqlite() {
        return snapshot.paths().contains(SQLITE_PATH);
    }

    /** Whether only the distribution's own procedure recovers the control plane from it. */
    public boolean needsOwnRecovery() {
        return snapshot.tags().contains(OWN_RECOVERY);
    }

    /** Whether a drill can start the cluster's own control plane from it. */
    public boolean hasControlPlane() {
        return withEtcd() && withHosts() && !needsOwnRecovery();
    }

    public boolean withHosts() {
        return snapshot.paths().contains(HOSTS_PATH);
    }

    public List<String> tags() {
        return snapshot.tags().stream().filter(tag -> !isOwn(tag)).toList();
    }

    /** The root of its tree. */
    public Id tree() {
        return snapshot.tree();
    }

    /** The backup as a SOURCE on the command line: {@code backup:} and the first digits of the id. */
    public String sourceName() {
        return "backup:" + id.brief();
    }
}
