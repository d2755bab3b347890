package dev.jangada.cli.incident;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.incident.Incident;
import dev.jangada.backup.incident.IncidentMessage;
import dev.jangada.backup.incident.LogSummary;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.continuous.incident.Incidents;
import dev.jangada.operations.repository.contents.BrowseRepository;
import dev.jangada.operations.source.TimeText;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada backup incidents}: lists the mass deletions in the recorded changes. */
@Command(name = "incidents")
public final class IncidentsCommand implements Callable<Integer> {

    private static final int FORMAT_VERSION = 1;

    private final Jangada jangada;

    @Mixin
    private BackupAccessOptions use;

    @Option(names = "--since", paramLabel = "TIME", descriptionKey = "backup.incidents.since")
    private @Nullable String since;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    public IncidentsCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Instant from = since == null ? Instant.EPOCH : time(since);
        Cluster cluster = use.cluster(jangada);
        var incidents = new Incidents(cluster);
        try (Repository repository = use.open(jangada)) {
            var stored = new BrowseRepository(cluster, repository);
            ChangeLog log = stored.clusterName()
                    .map(stored::changes)
                    .filter(found ->
                            found.live().isPresent() || !found.warnings().isEmpty())
                    .orElseThrow(() -> new Problem(
                            ExitCode.FAILED,
                            IncidentCommandMessage.INCIDENTS_NOT_RECORDED,
                            repository.location(),
                            "jangada schedule install --continuous"));
            LogSummary summary = incidents.scanner().scan(log, from);
            summary.damage().forEach(jangada.terminal()::warn);
            if (output.isJson()) {
                json(incidents, summary);
            } else {
                text(incidents, summary);
            }
            return summary.damage().isEmpty() ? 0 : ExitCode.CORRUPT.code();
        }
    }

    private static Instant time(String text) {
        return TimeText.parseSince(text, Clock.system(ZoneId.systemDefault()))
                .orElseThrow(() -> new Problem(ExitCode.USAGE, IncidentCommandMessage.INCIDENTS_BAD_TIME, text));
    }

    private void text(Incidents incidents, LogSummary summary) {
        Terminal terminal = jangada.terminal();
        // The newest is last, next to the prompt.
        for (Incident incident : summary.incidents().reversed()) {
            terminal.say(IncidentCommandMessage.INCIDENT, incident.started(), incident.title());
            terminal.paragraph(terminal.text(incident.countsSentence()));
            incident.remarks().forEach(remark -> terminal.paragraph(terminal.text(remark)));
            if (summary.restored(incident).isPresent()) {
                terminal.say(
                        IncidentMessage.RESTORED, summary.restored(incident).get());
                terminal.say(
                        IncidentCommandMessage.INCIDENT_BEFORE,
                        incident.source(summary.log().timelines()));
            } else if (summary.isRestorable(incident)) {
                terminal.say(IncidentCommandMessage.INCIDENT_RESTORE, Long.toString(incident.lastGoodRevision()));
                terminal.line("  " + incidents.restoreCommand(incident, summary.log()));
            } else {
                terminal.say(IncidentMessage.NOT_RESTORABLE);
            }
            terminal.line("");
        }
        summary.recorded()
                .ifPresentOrElse(
                        period -> terminal.say(
                                IncidentCommandMessage.INCIDENTS_FOUND,
                                summary.incidents().size(),
                                period.from(),
                                period.until()),
                        () -> terminal.say(
                                IncidentCommandMessage.INCIDENTS_NO_PERIOD,
                                use.followUp(jangada, "jangada", "status")));
        summary.gaps().forEach(gap -> terminal.say(IncidentCommandMessage.INCIDENTS_GAP, gap.from(), gap.until()));
    }

    private void json(Incidents incidents, LogSummary summary) throws IOException {
        ObjectNode json = Json.object()
                .put("formatVersion", FORMAT_VERSION)
                .put("damaged", !summary.damage().isEmpty());
        summary.recorded().ifPresent(period -> period(json.putObject("recorded"), period));
        ArrayNode gaps = json.putArray("gaps");
        summary.gaps().forEach(gap -> period(gaps.addObject(), gap));
        ArrayNode list = json.putArray("incidents");
        for (Incident incident : summary.incidents()) {
            ObjectNode each = list.addObject()
                    .put("id", incident.id())
                    .put("started", incident.started().toString())
                    .put("timeErrorSeconds", incident.timeError().seconds())
                    .put("lastDeletion", incident.lastDeletion().toString())
                    .put("ongoing", incident.isOngoing())
                    .put("objects", incident.objects());
            summary.restored(incident).ifPresent(time -> each.put("restored", time.toString()));
            incident.counts().forEach(each.putObject("counts")::put);
            incident.deletedNamespaces().forEach(each.putArray("deletedNamespaces")::add);
            incident.deletedCrds().forEach(each.putArray("deletedCrds")::add);
            incident.namespaces().forEach(each.putArray("namespaces")::add);
            each.put("timeline", incident.timeline()).put("lastGoodRevision", incident.lastGoodRevision());
            if (summary.isRestorable(incident)) {
                each.put("source", incident.source(summary.log().timelines()))
                        .put("command", incidents.restoreCommand(incident, summary.log()));
            }
        }
        JsonOutput.print(jangada.terminal(), json);
    }

    private static void period(ObjectNode json, LogSummary.Period period) {
        json.put("from", period.from().toString()).put("until", period.until().toString());
    }
}
