package dev.jangada.cli.fleet;

import dev.jangada.backup.protection.Protection;
import dev.jangada.backup.protection.State;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Colour;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.operations.fleet.Health;
import dev.jangada.operations.fleet.MemberStatus;
import dev.jangada.operations.fleet.Overview;
import dev.jangada.operations.fleet.document.StatusDocument;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.PrintedTime;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints the overview of a fleet: a summary, a row for each cluster, and the findings. */
public final class OverviewText {
    private static final String NONE = "-";

    private final Jangada jangada;
    private final Terminal terminal;

    /** Most rows have the same few texts, and formatting each again would take a quarter of the time for a large fleet. */
    private final Map<LocalizedMessage, String> texts = new HashMap<>();

    private final Map<Duration, String> ages = new HashMap<>();

    public OverviewText(Jangada jangada) {
        this.jangada = jangada;
        this.terminal = jangada.terminal();
    }

    public void print(Overview overview) {
        terminal.say(
                FleetStatusMessage.SUMMARY,
                overview.clusters().size(),
                overview.count(Health.DOWN),
                overview.count(Health.UNKNOWN),
                overview.count(Health.DEGRADED),
                overview.count(Health.OK));
        terminal.line("");
        printTable(overview.clusters());
        printProtection(overview.clusters());
        if (overview.clusters().stream().anyMatch(row -> !row.findings().isEmpty())) {
            terminal.line("");
        }
        for (MemberStatus row : overview.clusters()) {
            row.findings()
                    .forEach(finding -> terminal.paragraph(
                            finding.health() == Health.DOWN ? Colour.RED : Colour.YELLOW,
                            terminal.text(FleetStatusMessage.FINDING, row.name(), finding.sentence())));
        }
        terminal.flush();
        overview.skipped()
                .forEach(warning ->
                        terminal.warn(warning.message(), warning.arguments().toArray()));
        List<MemberStatus> unchecked = overview.unauthenticated();
        if (!unchecked.isEmpty()) {
            terminal.note(
                    FleetStatusMessage.NOT_AUTHENTICATED,
                    unchecked.size(),
                    command(unchecked.getLast(), "backup", "list"));
        }
        if (overview.health() != Health.OK) {
            terminal.hint(FleetStatusMessage.NEXT, command(overview.clusters().getFirst(), "status"));
        }
    }

    private String command(MemberStatus row, String... words) {
        return jangada.selecting(row.member())
                .globals()
                .followUp(Stream.concat(Stream.of("jangada"), Stream.of(words)).toArray(String[]::new));
    }

    private void printTable(List<MemberStatus> clusters) {
        List<String> titles = Stream.of(
                        FleetStatusMessage.COLUMN_CLUSTER,
                        FleetStatusMessage.COLUMN_STATE,
                        FleetStatusMessage.COLUMN_BACKUP,
                        FleetStatusMessage.COLUMN_DRILL,
                        FleetStatusMessage.COLUMN_RECORDER,
                        FleetStatusMessage.COLUMN_CERTIFICATES,
                        FleetStatusMessage.COLUMN_KUBERNETES,
                        FleetStatusMessage.COLUMN_JANGADA)
                .map(terminal::text)
                .toList();
        var table = new TextTable(titles.size(), 2);
        table.row(titles);
        clusters.forEach(row -> table.row(cells(row)));
        List<String> lines = table.lines();
        terminal.line(lines.getFirst());
        for (int i = 0; i < clusters.size(); i++) {
            String line = lines.get(i + 1);
            switch (clusters.get(i).health()) {
                case DOWN -> terminal.line(Colour.RED, line);
                case UNKNOWN, DEGRADED -> terminal.line(Colour.YELLOW, line);
                case OK -> terminal.line(line);
            }
        }
    }

    /** Lists the layers that are not on, because ten more columns would not fit. */
    private void printProtection(List<MemberStatus> clusters) {
        var table = new TextTable(2, 2);
        table.row(List.of(text(FleetStatusMessage.COLUMN_CLUSTER), text(FleetStatusMessage.COLUMN_PROTECTION)));
        List<MemberStatus> reporting = clusters.stream()
                .filter(row -> row.document().flatMap(StatusDocument::verdict).isPresent())
                .toList();
        for (MemberStatus row : reporting) {
            Protection protection = row.protection();
            String name = row.name();
            for (State state : List.of(State.FAILING, State.UNKNOWN, State.OFF, State.ON)) {
                String layers = protection.rows().stream()
                        .filter(one -> one.state() == state
                                && (state != State.ON || one.detail().isPresent()))
                        .map(one -> text(one.layer().title())
                                + one.detail()
                                        .map(detail -> " (" + text(detail) + ")")
                                        .orElse(""))
                        .collect(Collectors.joining(", "));
                if (!layers.isEmpty()) {
                    table.row(List.of(Terminal.printable(name), text(state.title()) + ": " + layers));
                    name = "";
                }
            }
        }
        if (!reporting.isEmpty()) {
            terminal.line("");
            table.lines().forEach(terminal::line);
        }
    }

    private String text(LocalizedMessage message) {
        return texts.computeIfAbsent(message, terminal::text);
    }

    private List<String> cells(MemberStatus row) {
        Function<Instant, String> ago = time -> ago(Duration.between(time, row.at()));
        return Stream.of(
                        Optional.of(row.name()),
                        Optional.of(text(state(row.health()))),
                        row.lastGoodBackup().map(ago),
                        row.failedDrill()
                                .map(_ -> terminal.text(FleetStatusMessage.DRILL_FAILED))
                                .or(() -> row.lastPassedDrill().map(ago)),
                        row.recorderLag().map(lag -> PrintedTime.duration(terminal.locale(), lag)),
                        row.certificateExpiry().map(expiry -> timeLeft(Duration.between(row.at(), expiry))),
                        row.kubernetesVersion(),
                        row.jangadaVersion())
                .map(cell -> Terminal.printable(cell.orElse(NONE)))
                .toList();
    }

    private String text(FleetStatusMessage message, Object... arguments) {
        return texts.computeIfAbsent(LocalizedMessage.of(message, (@Nullable Object[]) arguments), terminal::text);
    }

    private String ago(Duration age) {
        Duration rounded = age.truncatedTo(age.toHours() < 2 ? ChronoUnit.MINUTES : ChronoUnit.HOURS);
        return ages.computeIfAbsent(rounded, known -> TimeFormat.ago(terminal, known));
    }

    private String timeLeft(Duration left) {
        return left.isNegative()
                ? terminal.text(FleetStatusMessage.EXPIRED)
                : text(FleetStatusMessage.DAYS_LEFT, left.toDays());
    }

    private static FleetStatusMessage state(Health health) {
        return switch (health) {
            case DOWN -> FleetStatusMessage.STATE_DOWN;
            case UNKNOWN -> FleetStatusMessage.STATE_UNKNOWN;
            case DEGRADED -> FleetStatusMessage.STATE_DEGRADED;
            case OK -> FleetStatusMessage.STATE_OK;
        };
    }
}
