package dev.jangada.backup.verify;

import dev.jangada.backup.format.Backup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.documents.DamageLog;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.KnownDamage;
import dev.jangada.repository.format.Snapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What checks have found damaged or missing in a repository, and is neither healed nor gone. */
public record OpenDamage(Set<KnownDamage.Loss> losses) {
    static final int MAX_NAMED = 5;

    public OpenDamage {
        losses = Set.copyOf(losses);
    }

    /**
     * The {@link #alarm} that a status reports in addition to {@link EvidenceIndex#isDamaged damaged backups}.
     *
     * @param snapshots the IDs of the snapshots in the outer repository
     */
    public Optional<Problem> besidesBackups(String cluster, Set<Id> snapshots) {
        return existing(snapshots)
                .of(Optional.of(cluster))
                .only(kind -> kind != LossKind.BACKUP)
                .alarm();
    }

    /** Reads the damage log. For an intact repository, that takes one listing. */
    public static OpenDamage read(Repository repository) {
        var losses = new HashSet<KnownDamage.Loss>();
        for (DamageLog.State state : repository.damageLog().read()) {
            losses.addAll(state.damage().losses());
            state.unreadable().forEach(path -> losses.add(LossKind.OTHER.loss(path, "", path)));
        }
        return new OpenDamage(losses);
    }

    /** Leaves out what has been removed from the outer repository since the last check. */
    public OpenDamage existing(Set<Id> snapshots) {
        return filter(loss -> !LossKind.of(loss).endsWithSnapshot() || snapshots.contains(Id.parse(loss.id())));
    }

    /** Leaves out what belongs to other clusters, if one is given. */
    public OpenDamage of(Optional<String> cluster) {
        return filter(loss ->
                loss.cluster().isEmpty() || cluster.map(loss.cluster()::equals).orElse(true));
    }

    /** The losses of both. */
    public OpenDamage and(OpenDamage other) {
        var all = new HashSet<>(losses);
        all.addAll(other.losses);
        return new OpenDamage(all);
    }

    /** The losses of some kinds. */
    public OpenDamage only(Predicate<LossKind> kinds) {
        return filter(loss -> kinds.test(LossKind.of(loss)));
    }

    private OpenDamage filter(Predicate<KnownDamage.Loss> wanted) {
        return new OpenDamage(losses.stream().filter(wanted).collect(Collectors.toSet()));
    }

    /** Those of Jangada's snapshots in the outer repository whose files are damaged. For other snapshots, such a loss can also mean their data. */
    public List<Id> snapshotFiles(Map<Id, Snapshot> snapshots) {
        Set<String> paths = Set.copyOf(names(LossKind.OTHER));
        return snapshots.entrySet().stream()
                .filter(entry -> !paths.isEmpty()
                        && paths.contains(FileKind.SNAPSHOT.directory() + "/" + entry.getKey())
                        && entry.getValue().tags().stream().anyMatch(tag -> tag.startsWith(Backup.TAG)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether a snapshot has a loss of a kind. */
    public boolean has(LossKind kind, Id snapshot) {
        return nameOf(kind, snapshot).isPresent();
    }

    /** What a snapshot with a loss of a kind belongs to. */
    public Optional<String> nameOf(LossKind kind, Id snapshot) {
        String id = snapshot.toString();
        return losses.stream()
                .filter(loss -> loss.id().equals(id) && LossKind.of(loss) == kind)
                .map(KnownDamage.Loss::name)
                .findFirst();
    }

    /** Whether some of the volume data that a restore from a backup uses is damaged or missing. */
    public boolean affectsVolumesOf(Backup backup) {
        return has(LossKind.DAMAGED_VOLUMES, backup.id()) || has(LossKind.MISSING_VOLUMES, backup.id());
    }

    /** Whether a backup or its volume data cannot be read, because it is in an archive class. */
    public boolean isArchived(Backup backup) {
        return has(LossKind.ARCHIVED_BACKUP, backup.id());
    }

    /** What is in an archive class, and what to do; empty if nothing that is needed is. */
    public Optional<Problem> archived() {
        return ArchivedPacks.in(this).map(packs -> packs.problem(names(LossKind.ARCHIVED_BACKUP)));
    }

    /** What is damaged, or else what is archived. */
    public Optional<Problem> alarm() {
        return problem().or(this::archived);
    }

    /** What is damaged, and what to do; empty if nothing is. */
    public Optional<Problem> problem() {
        return Stream.of(LossKind.values())
                .filter(kind -> kind != LossKind.VANISHED_VOLUME && kind != LossKind.REWRITTEN_VOLUME)
                .filter(kind -> kind != LossKind.ARCHIVED_BACKUP && kind != LossKind.ARCHIVED_PACKS)
                .flatMap(kind -> describe(kind).stream())
                .reduce((one, other) -> LocalizedMessage.of(VerifyMessage.LOSS_AND, one, other))
                .map(all -> new Problem(ExitCode.CORRUPT, VerifyMessage.DAMAGE_FOUND, all));
    }

    private List<String> names(LossKind kind) {
        return only(kind::equals).losses.stream()
                .map(KnownDamage.Loss::name)
                .distinct()
                .sorted()
                .toList();
    }

    private Optional<LocalizedMessage> describe(LossKind kind) {
        List<String> names = names(kind);
        Message message = switch (kind) {
            case BACKUP, ARCHIVED_BACKUP -> VerifyMessage.LOST_BACKUPS;
            case CHANGES -> VerifyMessage.LOST_CHANGES;
            case WAL -> VerifyMessage.LOST_WAL;
            case AUDIT_RECORD -> VerifyMessage.LOST_AUDIT_RECORDS;
            case VOLUME_RUN -> VerifyMessage.LOST_VOLUME_RUNS;
            case VOLUME_BACKUP -> VerifyMessage.LOST_VOLUME_BACKUPS;
            case DAMAGED_VOLUMES -> VerifyMessage.LOST_VOLUME_DATA;
            case MISSING_VOLUMES, VANISHED_VOLUME, REWRITTEN_VOLUME -> VerifyMessage.MISSING_VOLUME_DATA;
            case ARCHIVED_FILE -> VerifyMessage.ARCHIVED_FILES;
            case UNREADABLE -> VerifyMessage.UNREADABLE_FILES;
            case OTHER, ARCHIVED_PACKS -> VerifyMessage.LOST_FILES;
        };
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(LocalizedMessage.of(message, names.size(), NameList.of(names)));
    }
}
