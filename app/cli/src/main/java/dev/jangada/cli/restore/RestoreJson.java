package dev.jangada.cli.restore;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.LeftOutCounts;
import dev.jangada.cli.common.MomentJson;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.operations.restore.ReadinessResult;
import dev.jangada.operations.restore.RestoreArguments;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.ConsequenceSummary;
import dev.jangada.restore.DataResult;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.PlannedChange;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreReport;
import dev.jangada.restore.RestoreSummary;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.readiness.Readiness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Optional;

/**
 * A restore as one JSON document; its messages are English. The entries of the plan are written while they are read, because a plan
 * may be larger than the memory.
 */
final class RestoreJson implements RestoreOutput {

    private final Terminal terminal;

    private final JsonGenerator json;

    RestoreJson(Terminal terminal) throws IOException {
        this.terminal = terminal;

        this.json = JsonOutput.start(terminal);
    }

    @Override
    public void plan(RestoreRun run) {
        Plan plan = run.plan();
        PlanHeader header = plan.header();
        try {
            json.writeStringField("id", run.folder().id());
            json.writeObjectFieldStart("plan");
            for (var field :
                    MomentJson.addTo(header(header), run.restore().source()).properties()) {
                json.writeFieldName(field.getKey());
                json.writeTree(field.getValue());
            }
            json.writeArrayFieldStart("entries");
            var consequences = new ConsequenceSummary(plan, 1);
            plan.entries((entry, _) -> {
                write(entry);
                consequences.add(entry);
            });
            json.writeEndArray();
            if (header.listsConsequences()) {
                json.writeFieldName("consequences");
                json.writeTree(totals(consequences));
            }
            json.writeNumberField("deletionsToConfirm", consequences.deletionsToConfirm());
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(PlanEntry entry) {
        try {
            json.writeTree(entry(entry));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The counts of the plan say it. */
    @Override
    public void nothingToDo(PlanHeader header) {}

    @Override
    public void report(RestoreReport report, Optional<Effort> effort, ReadinessResult readiness) {
        JsonNode tree = document(report, effort, readiness);
        try {
            json.writeFieldName("report");
            json.writeTree(tree);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A line of progress would break a document that is printed on the same terminal. */
    @Override
    public Progress progress() {
        return terminal.outIsTerminal() ? Progress.none(terminal) : Progress.start(terminal);
    }

    @Override
    public void close() {
        try {
            json.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        terminal.line("");
    }

    private static ObjectNode header(PlanHeader header) {
        ObjectNode json =
                Json.object().put("created", header.created().toString()).put("source", header.source());
        header.sourceCluster().ifPresent(uid -> json.put("sourceCluster", uid));
        json.set("target", target(header));
        json.put("sameCluster", header.sameCluster());
        header.sourceTime().ifPresent(time -> json.put("sourceTime", time.toString()));
        RestoreArguments.of(header.options()).forEach(json.putArray("options")::add);
        ObjectNode counts = json.putObject("counts");
        for (Action action : Action.values()) {
            counts.put(action.code(), header.count(action));
        }
        json.set("leftOut", LeftOutCounts.json(header.leftOut()));
        ArrayNode obstacles = json.putArray("obstacles");
        header.obstacles().forEach(obstacle -> obstacles.add(why(obstacle)));
        ArrayNode notes = json.putArray("notes");
        header.notes().forEach(note -> notes.add(why(note)));
        header.incomplete().forEach(json.putArray("incomplete")::add);
        return json;
    }

    private static ObjectNode target(PlanHeader header) {
        return Json.object()
                .put("context", header.target().context())
                .put("server", header.target().server())
                .put("uid", header.target().uid());
    }

    private static ObjectNode entry(PlanEntry entry) {
        ObjectNode json = Json.object().put("action", entry.action().code());
        entry.updateStrategy().ifPresent(how -> json.put("how", how.code()));
        json.put("apiVersion", entry.kind().apiVersion());
        object(json, entry.target());
        if (!entry.source().equals(entry.target())) {
            object(json.putObject("source"), entry.source());
        }
        entry.reason().ifPresent(why -> json.set("why", why(why)));
        entry.data().ifPresent(data -> json.set("data", data.toJson()));
        entry.grant().ifPresent(grant -> json.set("gives", why(grant.what()).put("broad", grant.broad())));
        entry.consequences()
                .forEach(consequence -> json.withArrayProperty("consequences").add(consequence(consequence)));
        if (!entry.changes().isEmpty()) {
            ArrayNode fields = json.putArray("fields");
            for (PlannedChange change : entry.changes()) {
                ObjectNode field = fields.addObject().put("path", change.path());
                change.before().ifPresent(value -> field.put("before", value));
                change.after().ifPresent(value -> field.put("after", value));
                change.lines().forEach(line -> field.withArrayProperty("lines").add(line));
            }
        }
        return json;
    }

    private static ObjectNode consequence(Consequence consequence) {
        ObjectNode json = type(consequence.type(), consequence.sentence(Locale.ENGLISH));
        object(json.putObject("object"), consequence.object());
        return consequence.detail().isEmpty() ? json : json.put("detail", consequence.detail());
    }

    private static ObjectNode type(ConsequenceType type, String text) {
        return Json.object()
                .put("code", type.code())
                .put("category", type.category().code())
                .put("text", text);
    }

    private static ArrayNode totals(ConsequenceSummary consequences) {
        ArrayNode json = Json.mapper().createArrayNode();
        consequences
                .groups()
                .forEach(group -> json.add(
                        type(group.type(), group.sentence(Locale.ENGLISH)).put("objects", group.count())));
        return json;
    }

    private static void readiness(ObjectNode report, ReadinessResult result) {
        switch (result) {
            case ReadinessResult.NothingToCheck _ -> {}
            case ReadinessResult.Unknown(Problem problem) ->
                report.putObject("readiness").put("state", "unknown").put("error", problem.getMessage());
            case ReadinessResult.Checked(Readiness readiness) -> {
                ArrayNode notReady = report.putObject("readiness")
                        .put("state", readiness.isReady() ? "ready" : "not-ready")
                        .put("readyPods", readiness.readyPods())
                        .put("wantedPods", readiness.wantedPods())
                        .put("boundPvcs", readiness.boundPvcs())
                        .put("pvcs", readiness.pvcs())
                        .putArray("notReady");
                readiness.notReady().forEach(each -> {
                    ObjectNode item = notReady.addObject();
                    object(item, each.object());
                    each.reason().ifPresent(why -> item.put("reason", why.code()));
                });
                readiness
                        .unpulled()
                        .forEach(image -> report.withObjectProperty("readiness")
                                .withArrayProperty("unpulledImages")
                                .add(image));
            }
        }
    }

    private static ObjectNode document(RestoreReport report, Optional<Effort> effort, ReadinessResult readiness) {
        ObjectNode json = Json.object()
                .put("id", report.folder().id())
                .put("state", JsonOutput.name(RestoreState.of(report)))
                .put("complete", report.complete());
        report.began().ifPresent(began -> json.put("began", began.toString()));
        report.ended().ifPresent(ended -> json.put("ended", ended.toString()));
        effort.ifPresent(
                made -> json.put("seconds", RestoreText.seconds(made.took())).put("objects", made.objects()));
        json.set("counts", counts(report.summary()));
        ArrayNode failures = json.putArray("failures");
        for (RestoreReport.Failure failure : report.failures()) {
            ObjectNode entry =
                    failures.addObject().put("action", failure.action().code());
            object(entry, failure.object());
            entry.set("why", why(failure.reason()));
        }
        ArrayNode warnings = json.putArray("warnings");
        RestoreText.warnings(report)
                .forEach(warning ->
                        warnings.addObject().put("text", warning.getKey()).put("objects", warning.getValue()));
        report.plan().header().incomplete().forEach(json.putArray("incomplete")::add);
        ArrayNode consequences = json.putArray("consequences");
        ConsequenceSummary.of(report, Integer.MAX_VALUE)
                .groupsForReport()
                .forEach(group -> group.first().forEach(each -> consequences.add(consequence(each))));
        readiness(json, readiness);
        if (report.plan().header().options().has(RestoreFlag.VOLUME_DATA)) {
            json.set("data", DataResult.of(report).toJson());
        }
        return json;
    }

    /** The report of an earlier restore, as a whole document. */
    static ObjectNode document(RestoreReport report, ReadinessResult readiness) {
        PlanHeader header = report.plan().header();
        ObjectNode json = Json.object()
                .put("formatVersion", 1)
                .put("id", report.folder().id())
                .put("source", header.source());
        json.set("target", target(header));
        json.set("report", document(report, Optional.empty(), readiness));
        return json;
    }

    /** A restore in {@code restore list}. */
    static ObjectNode summary(RestoreSummary restore) {
        PlanHeader header = restore.plan().header();
        ObjectNode json = Json.object()
                .put("id", restore.folder().id())
                .put("state", JsonOutput.name(RestoreState.of(restore)))
                .put("created", header.created().toString())
                .put("source", header.source());
        json.set("target", target(header));
        json.put("writes", header.writes());
        json.set("counts", counts(restore));
        return json;
    }

    private static ObjectNode counts(RestoreSummary restore) {
        ObjectNode counts = Json.object();
        for (Outcome outcome : Outcome.values()) {
            counts.put(outcome.code(), restore.count(outcome));
        }
        return counts;
    }

    private static void object(ObjectNode json, ObjectKey key) {
        json.put("group", key.groupKind().group()).put("kind", key.groupKind().kind());
        if (!key.namespace().isEmpty()) {
            json.put("namespace", key.namespace());
        }
        json.put("name", key.name());
    }

    private static ObjectNode why(Reason why) {
        return Json.object().put("code", why.code()).put("text", why.in(Locale.ENGLISH));
    }
}
