package dev.jangada.backup.status;

import dev.jangada.backup.evidence.CopyState;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.protection.CopyLag;
import dev.jangada.backup.protection.CopyRow;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.Protection;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.schedule.CopyStateFile;
import dev.jangada.problem.LocalizedMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Judges the copies, without contacting them. Only a copy in the settings can need attention, so that removing it there ends its alarms.
 * Of the others, which another machine pulls or a script makes, the table shows what the repository has heard lately.
 */
final class CopyEvaluator {
    /** After this time, a copy that is not in the settings is taken to be retired. */
    private static final Duration RETIRED_AFTER = Duration.ofDays(8);

    private final StatusRequest order;
    private final List<CopyRow> rows = new ArrayList<>();
    private final List<StatusFinding> findings = new ArrayList<>();
    private final Optional<CopyState> unnamed;

    CopyEvaluator(StatusRequest order, Optional<BackupStatus> backups, Instant now) {
        this.order = order;
        StoredLayers stored = backups.map(BackupStatus::layers).orElse(StoredLayers.NONE);
        TrustedTime time = backups.map(BackupStatus::time).orElse(TrustedTime.at(now));
        var recorded = new TreeMap<String, CopyState>();
        stored.copies().forEach(state -> recorded.put(state.name(), state));
        for (CopyStateFile file : order.setup().copies().files()) {
            newest(file.read(), Optional.ofNullable(recorded.remove(file.name())), time)
                    .ifPresentOrElse(
                            state -> judge(state, stored.complete(), time.now()), () -> neverCopied(file.name()));
        }
        Predicate<CopyState> isRecent =
                state -> state.attempted().plus(RETIRED_AFTER).isAfter(time.now());
        recorded.values().stream()
                .filter(state -> !state.name().isEmpty() && state.isGood() && isRecent.test(state))
                .forEach(state -> rows.add(new CopyRow(state.name(), State.ON, state.lag())));
        unnamed = Optional.ofNullable(recorded.get("")).filter(state -> rows.isEmpty() || isRecent.test(state));
        unnamed.filter(state -> !state.isGood())
                .ifPresent(state -> findings.add(StatusFinding.of(
                        FindingType.COPY_FAILED,
                        StatusEvaluator.seconds(state.attempted()),
                        StatusEvaluator.auditReport(state.attempted(), order.next()))));
    }

    /** Only this machine has the reason of a failure, and only the repository knows of attempts elsewhere. */
    private static Optional<CopyState> newest(
            Optional<CopyState> here, Optional<CopyState> recorded, TrustedTime time) {
        if (here.isEmpty() || recorded.isEmpty()) {
            return here.or(() -> recorded);
        }
        Instant elsewhere = recorded.get().attempted();
        return Optional.of(
                elsewhere.isAfter(here.get().attempted()) && !time.isAhead(elsewhere)
                        ? recorded.get().after(here.get())
                        : here.get().after(recorded.get()));
    }

    private void neverCopied(String name) {
        rows.add(new CopyRow(name, State.UNKNOWN, CopyLag.NONE));
        findings.add(StatusFinding.of(FindingType.NOTHING_COPIED, name, command("backup", "copy", "--to", name)));
    }

    /** A copy is behind if a backup waits for it, so it is not while no backups are made. That has its own finding. */
    private void judge(CopyState state, List<Instant> backups, Instant now) {
        Instant copied = state.lag().backups().orElse(Instant.MIN);
        Optional<Instant> waiting = backups.stream()
                .filter(copied::isBefore)
                .findFirst()
                .filter(date -> order.setup().copies().maxWait().isExceeded(date, now));
        String again = command("backup", "copy", "--to", state.name());
        if (!state.isGood()) {
            Object reason = state.reason()
                    .<Object>map(text -> text)
                    .orElseGet(() -> LocalizedMessage.of(
                            StatusMessage.COPY_REASON, StatusEvaluator.auditReport(state.attempted(), order.next())));
            findings.add(StatusFinding.of(
                    FindingType.COPY_NOT_UPDATED,
                    state.name(),
                    StatusEvaluator.seconds(state.attempted()),
                    new CopyRow(state.name(), State.FAILING, state.lag()).loss(now),
                    reason));
        } else if (waiting.isPresent()) {
            findings.add(StatusFinding.of(
                    FindingType.COPY_BEHIND,
                    state.name(),
                    StatusEvaluator.seconds(waiting.get()),
                    new CopyRow(state.name(), State.FAILING, state.lag()).loss(now),
                    again));
        }
        rows.add(new CopyRow(
                state.name(),
                state.isGood() && waiting.isEmpty() ? State.ON : State.FAILING,
                state.lag(),
                order.setup().copies().protectedUntil().apply(state.name())));
    }

    private String command(String... words) {
        return order.next()
                .line(Stream.concat(Stream.of("jangada"), Stream.of(words)).toArray(String[]::new));
    }

    List<StatusFinding> findings() {
        return findings;
    }

    /** The next step for damage in the first repository, if a copy may have the data. */
    Optional<StatusFinding> healing() {
        List<String> names =
                order.setup().copies().files().stream().map(CopyStateFile::name).toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(StatusFinding.of(
                        FindingType.HEAL_FROM_COPY,
                        names.size(),
                        String.join(", ", names),
                        command("repository", "repair")));
    }

    List<CopyRow> rows() {
        return rows;
    }

    /** The row of all copies. What would be lost with the first repository depends on the newest one that works. */
    Protection.Row row() {
        var all = new ArrayList<>(rows);
        unnamed.ifPresent(state -> all.add(new CopyRow("", state.isGood() ? State.ON : State.FAILING, state.lag())));
        Optional<Instant> last = all.stream()
                .filter(row -> row.lag().backups().isPresent())
                .max(Comparator.comparing((CopyRow row) -> row.state() == State.ON)
                        .thenComparing(row -> row.lag().backups().orElseThrow()))
                .flatMap(row -> row.lag().backups());
        if (all.isEmpty()) {
            return Protection.Row.of(Layer.SECOND_COPY, State.OFF, last);
        }
        return Protection.Row.of(
                Layer.SECOND_COPY,
                all.stream().anyMatch(row -> row.state() == State.UNKNOWN) ? State.UNKNOWN : State.ON,
                last);
    }
}
