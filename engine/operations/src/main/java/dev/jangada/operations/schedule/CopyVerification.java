package dev.jangada.operations.schedule;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepRunner.Done;
import dev.jangada.backup.schedule.StepRunner.Due;
import dev.jangada.backup.schedule.StepRunner.Work;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.repository.CheckRepository;
import dev.jangada.operations.repository.CheckRepository.Scrub;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.documents.BackendErrors;
import dev.jangada.repository.documents.DamageLog;
import dev.jangada.settings.table.Cadence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;

/**
 * The step that reads the next share of a copy. While damage is known, it also runs when no share is due, and only reports that. Damage makes
 * it partial and not failed, because the forget and prune after it are what removes damaged data.
 */
final class CopyVerification implements Due {

    private final SharedRepository repository;
    private final Cluster cluster;
    private final Cadence cadence;
    private final Predicate<OpenDamage> heal;
    private boolean isShareDue;

    /**
     * @param name the name that the cluster's backups have
     * @param heal receives the damage that was found, and returns whether it has stored data again
     */
    CopyVerification(SharedRepository repository, String name, Cadence cadence, Predicate<OpenDamage> heal) {
        this.heal = heal;
        this.repository = repository;
        this.cluster = repository.cluster().withName(Optional.of(name));
        this.cadence = cadence;
    }

    Work work() {
        return new Work(Step.VERIFY, this, this::run);
    }

    @Override
    public boolean isDue(Optional<Instant> last, Instant now) {
        isShareDue = cadence.isDue(last, now);
        try {
            return isShareDue || knownDamage().isPresent();
        } catch (Problem | CancellationException reportedByTheStep) {
            return true;
        }
    }

    @Override
    public boolean isSetUp() {
        return cadence.every().isPresent();
    }

    private Done run() {
        try {
            return isShareDue ? readShare() : new Done(Map.of(), knownDamage(), List.of());
        } catch (Problem problem) {
            if (problem.exitCode() == ExitCode.CORRUPT) {
                // Some damage ends a check before it has a result to record.
                return new Done(Map.of(), Optional.of(problem), check().reassess(Set.of(DamageLog.Scope.values())));
            }
            if (!BackendErrors.isPermissionDenied(problem)) {
                throw problem;
            }
            // Credentials may be allowed only to upload data.
            return knownDamage()
                    .map(damage -> new Done(Map.of(), Optional.of(damage), List.of()))
                    .orElseGet(() ->
                            Done.skipped(new Problem(problem, ExitCode.DONE, PartMessage.COPY_NOT_READABLE, problem)));
        }
    }

    private Done readShare() {
        List<Scrub> shares = scrub();
        long bytes = shares.stream().mapToLong(Scrub::bytesRead).sum();
        if (heal.test(open(shares))) {
            shares = scrub();
        }
        return new Done(
                Map.of("sampledBytes", bytes),
                open(shares).alarm(),
                shares.stream().flatMap(share -> share.warnings().stream()).toList());
    }

    private static OpenDamage open(List<Scrub> shares) {
        return shares.stream().map(Scrub::open).reduce(OpenDamage::and).orElseThrow();
    }

    private List<Scrub> scrub() {
        var shares = new ArrayList<Scrub>();
        // Without volumes.enabled, as on a machine that only pulls, scrub() reads the volume data too.
        if (cluster.settings().volumes().enabled() && repository.get().nested().isPresent()) {
            shares.add(check().scrubVolumes());
        }
        shares.add(check().scrub());
        return shares;
    }

    private CheckRepository check() {
        return new CheckRepository(cluster, repository.get());
    }

    /** Reads no backup data. On restic's rest-server, which cannot store the damage log, only the audit records know. */
    private Optional<Problem> knownDamage() {
        var catalog = RepositoryCatalog.of(repository.get());
        var losses = new HashSet<>(OpenDamage.read(repository.get())
                .existing(catalog.snapshots().keySet())
                .of(cluster.name())
                .losses());
        List<Backup> backups = catalog.backups(cluster.name());
        var evidence =
                new EvidenceIndex(catalog.auditRecords(cluster.name()), new Backups(repository.get()).time(backups));
        backups.stream()
                .filter(evidence::isDamaged)
                .forEach(backup -> losses.add(LossKind.BACKUP.loss(
                        backup.id(), backup.cluster(), backup.id().brief())));
        // A copy that is never read may be an archive on purpose.
        return isSetUp() ? new OpenDamage(losses).alarm() : new OpenDamage(losses).problem();
    }
}
