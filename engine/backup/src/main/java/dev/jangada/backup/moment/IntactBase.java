package dev.jangada.backup.moment;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.BaseBackup;
import dev.jangada.backup.changes.ChangeFilter;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.Damage;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.format.Backup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Reads a moment from another backup if its own turns out to be damaged. Every backup before it in its span leads to the same state. */
public final class IntactBase {

    private IntactBase() {}

    /**
     * Reads a moment, from its own backup if possible.
     *
     * @param suitable which other backups can replace it
     * @param reader is called again after damage, so it must leave nothing behind when it fails
     * @param warn told if another backup was used
     * @throws Problem the first damage, if no other backup helps
     */
    public static <T> T read(
            Backups backups,
            Moment moment,
            Predicate<Backup> suitable,
            Function<Moment, T> reader,
            Consumer<Problem> warn) {
        try {
            return reader.apply(moment);
        } catch (Problem damage) {
            return instead(backups, moment, damage, suitable, other -> {
                        T result = reader.apply(other);
                        warn.accept(new Problem(
                                damage,
                                ExitCode.DONE,
                                MomentMessage.OTHER_BASE_USED,
                                moment.base().backup().sourceName(),
                                other.sourceName(),
                                damage));
                        return result;
                    })
                    .orElseThrow(() -> damage);
        }
    }

    /** The result for the newest other backup that can be read; empty if there is none, or the failure is not damage of the backup. */
    static <T> Optional<T> instead(
            Backups backups, Moment moment, Problem failure, Predicate<Backup> suitable, Function<Moment, T> reader) {
        if (failure.exitCode() != ExitCode.CORRUPT
                || moment.timeline().isEmpty()
                || unlessDamaged(() -> {
                            moment.changes(ChangeFilter.ALL).forEachRemaining(_ -> {});
                            return true;
                        })
                        .isEmpty()) {
            return Optional.empty();
        }
        ChangeLog log =
                ChangeLog.open(backups.repository(), moment.base().backup().cluster());
        String timeline = moment.timeline().orElseThrow().id();
        var point = new Point(timeline, moment.revision(), moment.time());
        var tried = new HashSet<Id>(Set.of(moment.base().backup().id()));
        while (true) {
            Optional<BaseBackup> base =
                    log.base(point, backup -> !tried.contains(backup.id()) && suitable.test(backup));
            if (base.isEmpty()) {
                return Optional.empty();
            }
            tried.add(base.get().backup().id());
            var other = new Moment(
                    base.get(),
                    moment.revision(),
                    moment.time(),
                    moment.timeline(),
                    (after, last, filter) -> log.read(timeline, after, last, filter),
                    moment.newestRevision(),
                    moment.timeError());
            Optional<T> result = unlessDamaged(() -> reader.apply(other));
            if (result.isPresent()) {
                return result;
            }
        }
    }

    private static <T> Optional<T> unlessDamaged(Supplier<T> reading) {
        try {
            return Optional.of(reading.get());
        } catch (Problem problem) {
            Damage.require(problem);
            return Optional.empty();
        }
    }
}
