package dev.jangada.operations.repository;

import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.ChangeLogHealing;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.backup.verify.VanishedSnapshots;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ConfiguredRetention;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.operations.repository.catalog.RecordedSnapshots;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.check.CheckProgress;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.documents.DamageLog;
import dev.jangada.repository.repair.IndexRepair;
import dev.jangada.settings.CopySettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Rebuilds the indexes of the outer repository and of the one for volumes, puts back vanished snapshots, and heals damaged data from the copies. The caller closes the repository. */
public final class RepairRepository {
    /**
     * What a copy has supplied.
     *
     * @param bytes the size of the new packs
     * @param files how many snapshots and recent files were put back
     * @param hasChanges whether recorded changes were
     */
    public record Healed(String copy, long bytes, int files, boolean hasChanges) {}

    /**
     * The result of a repair.
     *
     * @param indexes the repair of each of the {@link #parts}, by its location
     * @param healed the copies that have supplied something
     * @param isHealed whether a check has found that everything can be restored; without copies none is made, so it is empty unless damage is known
     * @param putBack how many snapshots were written again from the record
     * @param vanished what is still missing of the recorded snapshots
     */
    public record Result(
            SequencedMap<String, IndexRepair> indexes,
            List<Healed> healed,
            Optional<Boolean> isHealed,
            int putBack,
            VanishedSnapshots vanished) {
        /** Whether nothing is known to be lost. */
        public boolean isWhole() {
            return vanished.isEmpty()
                    && isHealed.orElseGet(() -> indexes.values().stream()
                            .allMatch(repair -> repair.missingPacks().isEmpty()
                                    && repair.unreadablePacks().isEmpty()));
        }
    }

    private RepairRepository() {}

    /** The outer repository, and then the one for volumes if it exists, for commands that treat them alike. */
    public static List<Repository> parts(Repository repository) {
        return Stream.concat(Stream.of(repository), repository.nested().stream())
                .toList();
    }

    /**
     * Repairs both indexes, heals what is lost, and updates what is known of damage. A copy that cannot be read is a warning.
     *
     * @param readsEveryPack whether the header of every pack is read
     */
    public static Result run(Cluster cluster, Repository repository, boolean readsEveryPack) {
        try (var _ = repository.listingTwice()) {
            Result result = repair(cluster, repository, readsEveryPack, _ -> true);
            new RewrittenBackups(cluster, repository).passOnPins(result.vanished());
            if (result.putBack() > 0) {
                cluster.name().ifPresent(name -> StatusPublisher.refresh(cluster, repository, name));
            }
            return result;
        }
    }

    /** Repairs as {@link #run}, but takes the exclusive lock for an index only if that lacks packs. */
    static Result beforeAccepting(Cluster cluster, Repository repository) {
        return repair(cluster, repository, false, RepairRepository::hasIncompleteIndex);
    }

    private static boolean hasIncompleteIndex(Repository part) {
        try {
            part.requireCompleteIndex();
            return false;
        } catch (Problem problem) {
            if (problem.exitCode() != ExitCode.CORRUPT) {
                throw problem;
            }
            return true;
        }
    }

    /** No backup needs these files, so a failure is a warning. */
    private static void replaceDerivedFiles(Cluster cluster, Repository repository) {
        try {
            for (String file : repository.nestedRepository().repairConfigAndKeys()) {
                cluster.notices().announce(new Problem(ExitCode.DONE, UpkeepMessage.DERIVED_FILE_REPLACED, file));
            }
            for (String file : repository.status().removeUnreadable()) {
                cluster.notices()
                        .announce(new Problem(
                                ExitCode.DONE, UpkeepMessage.STATUS_FILE_REMOVED, file, repository.location()));
            }
        } catch (Problem problem) {
            cluster.notices().warn(problem);
        }
    }

    /** Puts back the recorded changes that the storage can read again. */
    private static void closeGaps(Cluster cluster, Repository repository) {
        try {
            for (String name : ChangeLog.clusters(repository)) {
                if (ChangeLogHealing.afterReadFailures(repository, name)) {
                    cluster.notices().announce(new Problem(ExitCode.DONE, UpkeepMessage.CHANGES_PUT_BACK, name));
                }
            }
        } catch (Problem problem) {
            // The copies may still supply them.
            cluster.notices().warn(problem);
        }
    }

    /** Whether a check has found that something cannot be restored. */
    private static boolean hasLostData(Repository repository) {
        return OpenDamage.read(repository)
                .only(
                        Set.of(LossKind.BACKUP, LossKind.VOLUME_BACKUP, LossKind.MISSING_VOLUMES, LossKind.CHANGES)
                                ::contains)
                .problem()
                .isPresent();
    }

    private static Result repair(
            Cluster cluster, Repository repository, boolean readsEveryPack, Predicate<Repository> rebuildsIndex) {
        var recorded = new RecordedSnapshots(repository);
        // Nothing can be written without an index. Its repair removes no data, and the trees still say what is needed.
        var indexes = new LinkedHashMap<String, IndexRepair>();
        boolean isRecordRepaired = new CheckRepository(cluster, repository).repairRecord();
        // Repairing the record and putting snapshots back only add files.
        if (!repository.isAppendOnly()
                || (!isRecordRepaired && recorded.vanished().isEmpty())) {
            parts(repository).stream()
                    .filter(rebuildsIndex)
                    .forEach(part -> indexes.put(part.location(), part.repairIndex(readsEveryPack)));
        }
        replaceDerivedFiles(cluster, repository);
        var fromRecord = new HealFromRecord(repository, cluster.notices()::warn);
        fromRecord.putBackVanished();
        closeGaps(cluster, repository);
        var check = new CheckRepository(cluster, repository);
        List<CopySettings> copies = cluster.repository().copies();
        if (copies.isEmpty()) {
            fromRecord.healWithoutCopies(cluster.hints());
            var result = new Result(indexes, List.of(), Optional.empty(), fromRecord.files(), recorded.vanished());
            boolean hasDamagedFiles = fromRecord.hasDamagedFiles();
            check.reassess(result.isWhole() && !hasDamagedFiles ? Set.of() : Set.of(DamageLog.Scope.values()))
                    .forEach(cluster.notices()::warn);
            return hasDamagedFiles || hasLostData(repository)
                    ? new Result(indexes, List.of(), Optional.of(false), result.putBack(), result.vanished())
                    : result;
        }
        // This must not wait for a copy that is out of reach.
        fromRecord.replaceDamaged();
        var healed = new ArrayList<Healed>();
        boolean hasAskedAll = true;
        CheckRepository.Result found = check.run(PackSelection.none(), CheckProgress.NONE);
        for (CopySettings copy : copies) {
            if (found.isHealed()
                    && ChangeLog.clusters(repository).stream()
                            .noneMatch(name -> ChangeLogHealing.hasGap(repository, name))) {
                break;
            }
            try (Repository intact = cluster.repository().forCopy(copy).open()) {
                Healed supplied = new HealFromCopy(
                                repository,
                                intact,
                                ConfiguredRetention.nightly(cluster.retention()),
                                cluster.notices()::warn)
                        .run(copy.name(), found);
                if (supplied.bytes() > 0 || supplied.files() > 0 || supplied.hasChanges()) {
                    healed.add(supplied);
                }
            } catch (Problem problem) {
                cluster.notices().warn(UpkeepMessage.NOT_HEALED, copy.name(), problem);
                hasAskedAll = false;
            }
            found = check.run(PackSelection.none(), CheckProgress.NONE);
        }
        if (!found.isHealed() && hasAskedAll) {
            fromRecord.healWithoutCopies(cluster.hints());
            found = check.run(PackSelection.none(), CheckProgress.NONE);
        }
        // The records about the files of this repository are in no copy.
        if (!found.isHealed() && hasAskedAll && new PruneRepository(cluster, repository).replaceDamagedAuditRecords()) {
            found = check.run(PackSelection.none(), CheckProgress.NONE);
        }
        if (!found.isHealed() && hasAskedAll && DamagedRunRecords.replace(cluster, repository)) {
            found = check.run(PackSelection.none(), CheckProgress.NONE);
        }
        found.warnings().forEach(cluster.notices()::warn);
        return new Result(indexes, healed, Optional.of(found.isHealed()), fromRecord.files(), found.vanished());
    }
}
