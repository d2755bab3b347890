package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.Window;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.protection.CopyRow;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.Step;
import dev.jangada.operations.schedule.ScheduledRun;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.format.Id;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** The guarantees for a copy in the settings, which has its own retention rules. They are checked after each scheduled run. */
final class CopyModel {
    static final String NAME = "offsite";

    /** Only the retention rules count. */
    final UserChoices rules = new UserChoices();

    Ledger ledger;

    private final Simulation life;
    private final Map<Id, Promise> promised = new HashMap<>();

    /** The backups that the first repository had when a copy last succeeded. */
    private Set<Id> offered = Set.of();

    private CopyModel(Simulation life) {
        this.life = life;
        this.ledger = newLedger();
    }

    static CopyModel switchOn(Simulation life) {
        var copy = new CopyModel(life);
        life.choices.copies = () ->
                "{name: %s, url: %s, retention: {%s}}".formatted(NAME, copy.ledger.disk.path, copy.rules.retention());
        life.afterRun = copy::check;
        return copy;
    }

    /** Puts an empty repository in the place of the copy. */
    void replace() {
        ledger = newLedger();
        offered = Set.of();
    }

    private Ledger newLedger() {
        FakeDisk disk = life.machine.newRepository(NAME);
        life.machine.copyDisks.put(disk.path.toString(), disk);
        return new Ledger(disk, life.model.misdated);
    }

    private void check(Optional<ScheduledRun.Result> run) {
        promised.putAll(life.model.first.backups);
        if (ledger.disk.find("config").isEmpty()) {
            return;
        }
        Optional<RunStatus> update = run.map(result -> result.copies().get(NAME));
        boolean isDone =
                update.filter(status -> status.exitCode() == ExitCode.DONE).isPresent();
        try (Restorer restorer = ledger.open(life.machine)) {
            List<Backup> listed = restorer.backups();
            List<Window> windows = restorer.log().windows();
            listed.forEach(backup -> ledger.backups.computeIfAbsent(backup.original(), promised::get));
            checkRemovals(listed, windows);
            if (isDone) {
                checkComplete(restorer, windows, update.orElseThrow());
            }
            ledger.restoreAll(restorer, listed, windows, life.model.first.damaged::contains, new Random(listed.size()));
        }
    }

    /** Whatever the first repository has removed, only the rules of the copy remove anything from it. */
    private void checkRemovals(List<Backup> listed, List<Window> windows) {
        List<Promise> backups = ledger.dropUnlistedBackups(listed);
        List<Promise> moments = ledger.dropUnlistedMoments(windows);
        ledger.rereadMoments();
        var bounds = new RetentionBounds(rules);
        bounds.checkRemovedBackups(backups, ledger.backups.values(), life.time.now());
        bounds.checkRemovedMoments(moments, ledger.moments.values(), life.time.now(), false);
    }

    private void checkComplete(Restorer restorer, List<Window> windows, RunStatus update) {
        Ledger first = life.model.first;
        List<Id> added = first.backups.keySet().stream()
                .filter(id -> !offered.contains(id))
                .toList();
        assertThat(update.result(Step.COPY).orElseThrow().numbers().get("copied"))
                .as("guarantee 3: what has expired in the copy is not copied again")
                .isLessThanOrEqualTo(added.size());
        new RetentionBounds(rules)
                .checkRemovedBackups(
                        added.stream()
                                .filter(id -> !ledger.backups.containsKey(id))
                                .map(first.backups::get)
                                .toList(),
                        ledger.backups.values(),
                        life.time.now());
        offered = Set.copyOf(first.backups.keySet());
        if (life.model.damage == Model.Damage.NONE) {
            first.moments.forEach((point, promise) ->
                    Ledger.window(windows, point).ifPresent(_ -> ledger.moments.put(point, promise)));
            life.model.lastGood.check(ledger, restorer, life.truth(), life.choices.hosts, false);
        }
        if (life.faults.isEmpty() && !life.hasOtherAlarm) {
            CopyRow row = life.alarms.status().protection().copies().getFirst();
            assertThat(row.lag().backups())
                    .as("guarantee 4: the lag of the backups is true")
                    .isEqualTo(Backup.latest(new Backups(restorer.repository)
                                    .time(restorer.backups())
                                    .correctlyDated(restorer.backups()))
                            .map(Backup::time));
            assertThat(life.machine.fleetRow().protection().copies())
                    .as("guarantee 4: the fleet agrees with status")
                    .containsExactly(row);
        }
    }
}
