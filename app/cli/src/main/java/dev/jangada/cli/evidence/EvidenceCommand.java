package dev.jangada.cli.evidence;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.Evidence.Kind;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.MonthReport;
import dev.jangada.backup.evidence.RestoreRates;
import dev.jangada.cli.access.ClusterNameOption;
import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.repository.contents.BackupListing;
import dev.jangada.operations.repository.contents.BrowseRepository;
import dev.jangada.operations.status.MissedIntervals;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.store.MissedInterval;
import java.io.IOException;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada backup evidence}: the audit report of a month or the report of a drill, as text, Markdown or JSON. */
@Command(name = "evidence")
public final class EvidenceCommand implements Callable<Integer> {

    private enum Format {
        text,
        markdown,
        json
    }

    private final Jangada jangada;

    @Mixin
    private ClusterNameOption cluster = new ClusterNameOption();

    @Option(names = "--month", paramLabel = "YYYY-MM", descriptionKey = "evidence.month")
    @Nullable
    private String month;

    @Option(names = "--drill", paramLabel = "ID", descriptionKey = "evidence.drill")
    @Nullable
    private String drill;

    @Mixin
    private RepositoryAccessOptions access = new RepositoryAccessOptions();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            descriptionKey = "evidence.output")
    private Format output = Format.text;

    public EvidenceCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        // Not a field: asking for the time zone opens every jar of the program.
        Clock clock = Clock.system(ZoneId.systemDefault());
        YearMonth wanted = month(clock);
        if (drill != null && month != null) {
            throw new Problem(ExitCode.USAGE, EvidenceCommandMessage.DRILL_OR_MONTH);
        }
        MonthReport report;
        Optional<List<MissedInterval>> missed;
        Optional<RestoreRates.Estimate> estimate;
        var failures = new LinkedHashMap<EvidenceEntry, List<String>>();
        try (Repository repository = access.open(jangada)) {
            var stored = new BrowseRepository(cluster.applyTo(jangada.globals().cluster()), repository);
            String name = stored.clusterName().orElseGet(stored.cluster().backups()::requireClusterName);
            if (drill != null) {
                printDrill(stored, name, drill);
                return 0;
            }
            BackupListing listing = stored.list(Optional.of(name));
            listing.damaged().forEach(jangada.terminal()::warn);
            report = listing.month(name, wanted, jangada.globals().settings().schedule()::maxAgeOf, clock);
            estimate = listing.restoreEstimate(report.until());
            var intervals = new MissedIntervals(stored.cluster(), name, stored.repository());
            missed = Optional.of(intervals.between(
                            wanted.atDay(1).atStartOfDay(clock.getZone()).toInstant(), report.until()))
                    .filter(some -> !some.isEmpty() || !intervals.intervals().isEmpty());
            if (output != Format.json) {
                // Drills have reports of their own.
                report.events().stream()
                        .filter(entry -> !entry.good() && entry.kind() != Kind.DRILL)
                        .forEach(entry -> failures.put(entry, stored.remarks(entry)));
            }
        }

        switch (output) {
            case text -> new EvidenceReportText(jangada.terminal(), report, failures, false).print(estimate, missed);
            case markdown -> new EvidenceReportText(jangada.terminal(), report, failures, true).print(estimate, missed);
            case json -> {
                ObjectNode json = json(report, estimate);
                missed.ifPresent(some -> addMissed(json.putArray("missedIntervals"), some));
                JsonOutput.print(jangada.terminal(), json);
            }
        }
        return 0;
    }

    private static void addMissed(ArrayNode json, List<MissedInterval> all) {
        all.forEach(missed -> json.addObject()
                .put("volume", missed.volume())
                .put("intervalSeconds", missed.every().toSeconds())
                .put("from", missed.from().toString())
                .put("to", missed.to().toString()));
    }

    private void printDrill(BrowseRepository store, String name, String id) throws IOException {
        EvidenceEntry entry = store.findDrill(name, id)
                .orElseThrow(() -> new Problem(
                        ExitCode.USAGE,
                        EvidenceCommandMessage.NO_SUCH_DRILL,
                        id,
                        name,
                        access.followUp(jangada, "jangada", "backup", "evidence")));
        DrillRecord report = store.report(entry);
        if (output == Format.json) {
            JsonOutput.print(jangada.terminal(), DrillJson.of(report, Optional.of(entry)));
        } else {
            new DrillText(jangada.terminal(), output == Format.markdown).print(report);
        }
    }

    private YearMonth month(Clock clock) {
        String text = month;
        if (text == null) {
            return YearMonth.now(clock);
        }
        try {
            return YearMonth.parse(text);
        } catch (DateTimeException e) {
            throw new Problem(e, ExitCode.USAGE, EvidenceCommandMessage.BAD_MONTH, text);
        }
    }

    private static ObjectNode json(MonthReport report, Optional<RestoreRates.Estimate> estimate) {
        ObjectNode json = Json.object()
                .put("formatVersion", 1)
                .put("cluster", report.cluster())
                .put("month", report.month().toString())
                .put("timeZone", report.zone().getId())
                .put("until", report.until().toString())
                .put("clean", report.clean())
                .put("failures", report.failures());
        report.maxAge().ifPresent(age -> json.put("maxAgeSeconds", age.toSeconds()));
        ArrayNode backups = json.putArray("backups");
        report.backups().forEach(line -> {
            ObjectNode one = backups.addObject()
                    .put("id", line.id())
                    .put("time", line.time().toString())
                    .put("complete", line.complete())
                    .put("present", line.present())
                    .put("proven", line.verified());
            line.verification().ifPresent(entry -> one.set("verification", EvidenceFormat.json(entry)));
        });
        ArrayNode events = json.putArray("events");
        report.events().forEach(entry -> events.add(EvidenceFormat.json(entry)));
        ArrayNode gaps = json.putArray("gaps");
        report.gaps()
                .forEach(gap -> gaps.addObject()
                        .put("from", gap.from().toString())
                        .put("to", gap.to().toString())
                        .put("seconds", gap.length().toSeconds()));
        report.workloads()
                .forEach(workload -> json.withArrayProperty("workloads").add(workload.json()));
        report.lastVerified().ifPresent(entry -> json.set("lastVerified", EvidenceFormat.json(entry)));
        report.lastRestored().ifPresent(entry -> json.set("lastRestored", EvidenceFormat.json(entry)));
        report.lastRehearsed().ifPresent(entry -> json.set("lastRehearsed", EvidenceFormat.json(entry)));
        estimate.ifPresent(known -> json.set("restoreEstimate", known.json()));
        return json;
    }
}
