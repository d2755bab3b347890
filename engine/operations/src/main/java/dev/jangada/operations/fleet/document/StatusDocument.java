package dev.jangada.operations.fleet.document;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.schedule.SchedulePause;
import dev.jangada.backup.status.ApiStatus;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the scheduled runs and drills of a cluster report in {@code status/cluster.json} of its repository. It can be read without a
 * passphrase, so it holds only times, versions and codes.
 *
 * @param cluster the name of the backups
 * @param written when it was written, by the writer's clock
 * @param tool the program that wrote it, with its version
 * @param run the last scheduled run that finished
 * @param unfinished the starts of the first and of the last run after that, which are still running or were killed
 * @param backups what the repository held; empty if the writer could not list it
 * @param kubernetes the version of the API server when it last responded
 * @param identity a hash that is equal in the documents of the same cluster; see {@link #identityOf}
 * @param certificateExpiry the earliest expiry among the certificates of the API server, etcd and their clients
 * @param hasRecorder whether {@link RecorderDocument} is worth a request
 * @param verdict what {@code status} said; empty in the documents of older versions
 * @param incident when the recorder last detected a mass deletion
 * @param pause the last pause of the schedule
 */
public record StatusDocument(
        String cluster,
        Instant written,
        String tool,
        Optional<Run> run,
        List<Instant> unfinished,
        Optional<Backups> backups,
        Optional<String> kubernetes,
        Optional<String> identity,
        Optional<Instant> certificateExpiry,
        boolean hasRecorder,
        Optional<ReportedVerdict> verdict,
        Optional<Instant> incident,
        Optional<SchedulePause> pause) {
    /** The name of the file in {@code status/}. */
    public static final String FILE = "cluster.json";

    public StatusDocument {
        unfinished = List.copyOf(unfinished);
    }

    /**
     * A scheduled run that has finished.
     *
     * @param failure its first failed or partial step
     * @param isClusterDown whether the API server did not respond
     */
    public record Run(Instant begun, Instant ended, Optional<Failure> failure, boolean isClusterDown) {}

    /**
     * A step that did not succeed. The sentence is omitted, because it can name objects and hosts.
     *
     * @param code the stable code of the error
     */
    public record Failure(String step, String code, boolean isPartial) {}

    /**
     * The backups in the repository.
     *
     * @param lastGood the newest complete backup that is not known to be damaged
     * @param lastVerified the newest complete backup with a good verification
     * @param lastPassedDrill the start of the newest drill that passed
     * @param failedDrill the start of the newest drill that ran, if it failed
     * @param findings the codes of further findings; only in documents that have no verdict
     */
    public record Backups(
            Optional<Instant> lastGood,
            Optional<Instant> lastVerified,
            Optional<Instant> lastPassedDrill,
            Optional<Instant> failedDrill,
            List<String> findings) {
        public Backups {
            findings = List.copyOf(findings);
        }
    }

    /** Includes the address, because clusters that were cloned from one etcd snapshot or disk image have the same UID. */
    public static Optional<String> identityOf(ApiStatus api) {
        return api.clusterUid()
                .map(uid -> uid + " " + api.replacedServer().or(api::server).orElse(""))
                .map(text -> Id.of(text.getBytes(StandardCharsets.UTF_8)).toString());
    }

    /** When a scheduled run last started. */
    public Optional<Instant> lastStart() {
        return unfinished.isEmpty() ? run.map(Run::begun) : Optional.of(unfinished.getLast());
    }

    /** The stored form. */
    public String json() {
        ObjectNode json = DocumentJson.begin(cluster, written, tool);
        run.ifPresent(last -> {
            ObjectNode node = json.putObject("run")
                    .put("begunAt", last.begun().toString())
                    .put("endedAt", last.ended().toString())
                    .put("clusterDown", last.isClusterDown());
            last.failure()
                    .ifPresent(failure -> node.putObject("failure")
                            .put("step", failure.step())
                            .put("code", failure.code())
                            .put("partial", failure.isPartial()));
        });
        ArrayNode starts = json.putArray("unfinished");
        unfinished.forEach(start -> starts.add(start.toString()));
        backups.ifPresent(known -> {
            ObjectNode node = json.putObject("backups");
            DocumentJson.put(node, "lastGood", known.lastGood());
            DocumentJson.put(node, "lastVerified", known.lastVerified());
            DocumentJson.put(node, "lastPassedDrill", known.lastPassedDrill());
            DocumentJson.put(node, "failedDrill", known.failedDrill());
            known.findings().forEach(code -> node.withArrayProperty("findings").add(code));
        });
        DocumentJson.put(json, "kubernetes", kubernetes);
        DocumentJson.put(json, "identity", identity);
        DocumentJson.put(json, "certificateExpiry", certificateExpiry);
        verdict.ifPresent(known -> known.addTo(json));
        DocumentJson.put(json, "incident", incident);
        pause.ifPresent(last -> json.set("pause", last.json()));
        return json.put("recorder", hasRecorder).toString();
    }

    /**
     * Reads the stored form.
     *
     * @throws Problem if it is damaged or has a newer format
     */
    public static StatusDocument parse(String text) {
        return DocumentJson.parse(
                text,
                FILE,
                json -> new StatusDocument(
                        DocumentJson.text(json.path("cluster")),
                        DocumentJson.time(json.path("writtenAt")),
                        DocumentJson.text(json.path("tool")),
                        json.optional("run").map(StatusDocument::run),
                        json.path("unfinished")
                                .valueStream()
                                .map(DocumentJson::time)
                                .toList(),
                        json.optional("backups").map(StatusDocument::backups),
                        json.optional("kubernetes").map(DocumentJson::text),
                        json.optional("identity").map(DocumentJson::text),
                        json.optional("certificateExpiry").map(DocumentJson::time),
                        json.path("recorder").asBoolean(),
                        ReportedVerdict.in(json),
                        json.optional("incident").map(DocumentJson::time),
                        json.optional("pause").flatMap(SchedulePause::of)));
    }

    private static Run run(JsonNode json) {
        return new Run(
                DocumentJson.time(json.path("begunAt")),
                DocumentJson.time(json.path("endedAt")),
                json.optional("failure")
                        .map(failure -> new Failure(
                                DocumentJson.text(failure.path("step")),
                                DocumentJson.text(failure.path("code")),
                                failure.path("partial").asBoolean())),
                json.path("clusterDown").asBoolean());
    }

    private static Backups backups(JsonNode json) {
        return new Backups(
                json.optional("lastGood").map(DocumentJson::time),
                json.optional("lastVerified").map(DocumentJson::time),
                json.optional("lastPassedDrill").map(DocumentJson::time),
                json.optional("failedDrill").map(DocumentJson::time),
                json.path("findings").valueStream().map(DocumentJson::text).toList());
    }
}
