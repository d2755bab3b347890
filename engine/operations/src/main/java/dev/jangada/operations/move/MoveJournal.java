package dev.jangada.operations.move;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.journal.Journal;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.files.journal.JournalFolders;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.operations.move.progress.MovePhase;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.PlanHeader.ClusterIdentity;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.StoredData;
import dev.jangada.volumes.restore.WrittenVolumes;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a move has done. Each line is on the disk before the work that it announces. */
final class MoveJournal implements WrittenVolumes {

    private static final int FORMAT_VERSION = 1;

    private final JournalFolder folder;
    private final Runnable checkpoint;
    private final Map<String, Write> writes = new ConcurrentHashMap<>();
    private final Map<MovePhase, Instant> times = new EnumMap<>(MovePhase.class);
    private final Map<String, ClusterIdentity> clusters = new HashMap<>();
    private Optional<MoveRequest> request = Optional.empty();
    private List<String> omitted = List.of();
    private List<String> left = List.of();
    private final Map<String, Map<String, String>> formerClasses = new HashMap<>();
    private Optional<ObjectNode> replacing = Optional.empty();
    private MovePhase phase = MovePhase.COPYING;
    private boolean mayTargetRun;
    private boolean carries;
    private boolean isDiscarding;
    private Optional<Carried> carried = Optional.empty();
    private boolean needsBackups;
    private Optional<Duration> downtime = Optional.empty();

    /**
     * The last backup of the target, whose data the source gets when the move goes back.
     *
     * @param backup as a source
     */
    record Carried(String backup, Map<ObjectKey, StoredData> volumes) implements MovedVolumes {}

    /**
     * @param checkpoint follows each line, so that other machines see it too
     * @throws Problem if it cannot be read, or is from a later release
     */
    MoveJournal(JournalFolder folder, Runnable checkpoint) {
        this.checkpoint = checkpoint;
        this.folder = folder;
        Journal.read(folder.journal(), line -> add(line.document()));
    }

    /** The newest move of any of some namespaces. */
    static Optional<MoveJournal> newest(JournalFolders moves, List<String> namespaces) {
        return moves.list().reversed().stream()
                .map(folder -> new MoveJournal(folder, () -> {}))
                .filter(journal -> journal.request
                        .filter(found -> !Collections.disjoint(found.namespaces(), namespaces))
                        .isPresent())
                .findFirst();
    }

    private void add(JsonNode line) {
        if (line.path("formatVersion").asInt() > FORMAT_VERSION) {
            throw new Problem(ExitCode.FAILED, MoveMessage.MOVE_OF_LATER_RELEASE, folder.path());
        }
        if (line.has("request")) {
            request = Optional.of(MoveRequest.of(line.path("request")));
            omitted = line.path("omitted").valueStream().map(JsonNode::asText).toList();
            line.path("clusters")
                    .forEachEntry((side, found) -> clusters.put(
                            side,
                            new ClusterIdentity(
                                    "",
                                    found.path("server").asText(),
                                    found.path("uid").asText())));
        } else if (line.has("left")) {
            left = line.path("left").valueStream().map(JsonNode::asText).toList();
        } else if (line.has("replacing")) {
            replacing = line.path("replacing") instanceof ObjectNode set ? Optional.of(set) : Optional.empty();
            replacing.ifPresent(set -> formerClasses.putIfAbsent(
                    KubeObject.of(set).key().path(),
                    line.path("classes")
                            .propertyStream()
                            .filter(each -> each.getValue().isTextual())
                            .collect(Collectors.toMap(
                                    Map.Entry::getKey, each -> each.getValue().asText()))));
        } else if (line.has("carries")) {
            carries = line.path("carries").asBoolean();
            isDiscarding = false;
            carried = Optional.ofNullable(line.get("backup"))
                    .map(backup -> new Carried(
                            backup.asText(),
                            line.path("volumes")
                                    .valueStream()
                                    .collect(Collectors.toMap(
                                            each -> new ObjectKey(
                                                    RestoredKinds.PVC,
                                                    each.path("namespace").asText(),
                                                    each.path("name").asText()),
                                            StoredData::of))));
        } else if (line.has("discarding")) {
            isDiscarding = true;
        } else if (line.has("backedUp")) {
            needsBackups = false;
        } else if (line.has("volume")) {
            writes.put(
                    line.path("volume").asText(),
                    new Write(
                            line.path("backup").asText(),
                            Instant.parse(line.path("newestChange").asText())));
        }
        MovePhase.of(line).ifPresent(next -> {
            phase = next;
            Instant time = Instant.parse(line.path("time").asText());
            // Going back can start the target again, which has then had writes since its first start.
            if (next != MovePhase.STARTING || !mayTargetRun) {
                times.put(next, time);
            }
            if (next == MovePhase.SWITCHING) {
                downtime = Optional.empty();
            } else if (next == MovePhase.MOVED && downtime.isEmpty()) {
                downtime = time(MovePhase.SWITCHING).map(stopped -> Duration.between(stopped, time));
            }
            needsBackups = mayTargetRun && (next == MovePhase.MOVED || next == MovePhase.RETURNED);
            mayTargetRun = next == MovePhase.STARTING || (mayTargetRun && next != MovePhase.RETURNED);
        });
    }

    private synchronized void append(ObjectNode line) {
        try (Journal journal = Journal.open(folder.journal())) {
            journal.appendAndSync(line);
        }
        add(line);
        checkpoint();
    }

    void checkpoint() {
        checkpoint.run();
    }

    /** Records the request, with the PVCs whose data the user leaves behind, and the clusters that it means. */
    void begin(MoveRequest next, Set<ObjectKey> omittedPvcs, ClusterIdentity source, ClusterIdentity target) {
        ObjectNode line = Json.object().put("formatVersion", FORMAT_VERSION);
        Map.of("source", source, "target", target)
                .forEach((side, cluster) -> line.withObjectProperty("clusters")
                        .putObject(side)
                        .put("server", cluster.server())
                        .put("uid", cluster.uid()));
        omittedPvcs.forEach(pvc -> line.withArrayProperty("omitted").add(pvc.path()));
        append(line.set("request", next.toJson()));
    }

    /** Records the workloads and PVCs that stay in the source. */
    void leave(Stream<ObjectKey> objects) {
        ObjectNode line = Json.object();
        objects.map(ObjectKey::toString).forEach(line.putArray("left")::add);
        append(line);
    }

    /** What going back needs, as {@link ObjectKey#toString} names it. */
    List<String> leftInSource() {
        return left;
    }

    /** Records the only copy of a StatefulSet that is about to be deleted and created again, and the classes that its templates had. */
    void beginReplacing(KubeObject before, ObjectNode after) {
        ObjectNode line = Json.object().set("replacing", after);
        before.tree()
                .at("/spec/volumeClaimTemplates")
                .forEach(template -> line.withObjectProperty("classes")
                        .set(
                                template.at("/metadata/name").asText(),
                                template.path("spec").get("storageClassName")));
        append(line);
    }

    void endReplacing() {
        append(Json.object().putNull("replacing"));
    }

    boolean hasReplaced() {
        return !formerClasses.isEmpty();
    }

    /** The StatefulSet that may be missing from the cluster. */
    Optional<ObjectNode> replacing() {
        return replacing;
    }

    /** The classes by the names of the claim templates, if the move has changed those of a StatefulSet. */
    Optional<Map<String, String>> formerClasses(ObjectKey set) {
        return Optional.ofNullable(formerClasses.get(set.path()));
    }

    /** Records whether the source has yet to get the data that the target has written. */
    void carry(boolean isLeft) {
        append(Json.object().put("carries", isLeft));
    }

    /** Records the backup that has this data. */
    void carry(String backup, Map<ObjectKey, StoredData> volumes) {
        ObjectNode line = Json.object().put("carries", true).put("backup", backup);
        volumes.forEach((pvc, files) -> line.withArrayProperty("volumes")
                .add(files.toJson().put("namespace", pvc.namespace()).put("name", pvc.name())));
        append(line);
    }

    /** From here on, the source may have a part of either data, so this must be finished. */
    void beginDiscarding() {
        append(Json.object().put("discarding", true));
    }

    /** Whether the source can still get the data. */
    boolean carries() {
        return carries && !isDiscarding;
    }

    /** Whether that data has been neither written nor given up. */
    boolean hasOpenData() {
        return carries;
    }

    Optional<Carried> carried() {
        return carried;
    }

    /** Whether the application has changed its place since the clusters were last backed up. */
    boolean needsBackups() {
        return needsBackups;
    }

    void endBackups() {
        append(Json.object().put("backedUp", true));
    }

    /** The time from stopping the source until the target was first ready; empty unless the application has moved. */
    Optional<Duration> downtime() {
        return downtime.filter(_ -> phase == MovePhase.MOVED);
    }

    void enter(MovePhase next, Instant now) {
        append(Json.object().put("phase", next.code()).put("time", now.toString()));
    }

    @Override
    public void put(String volume, Write write) {
        append(Json.object()
                .put("volume", volume)
                .put("backup", write.backup())
                .put("newestChange", write.newestChange().toString()));
    }

    @Override
    public Optional<Write> find(String volume) {
        return Optional.ofNullable(writes.get(volume));
    }

    JournalFolder folder() {
        return folder;
    }

    MoveRequest request() {
        return request.orElseThrow();
    }

    /** The cluster on one side when the move began. */
    Optional<ClusterIdentity> cluster(boolean isTarget) {
        return Optional.ofNullable(clusters.get(isTarget ? "target" : "source"));
    }

    boolean isOmitted(ObjectKey pvc) {
        return omitted.contains(pvc.path());
    }

    MovePhase phase() {
        return phase;
    }

    /** When the move last entered a phase. */
    Optional<Instant> time(MovePhase of) {
        return Optional.ofNullable(times.get(of));
    }

    /** Whether the target was started, and the move has not gone back since. */
    boolean mayTargetRun() {
        return mayTargetRun;
    }

    /** Whether the target has run since it last got a complete copy, so that the next one overwrites what it has written. */
    boolean hasTargetWritten() {
        return time(MovePhase.STARTING)
                .filter(_ -> phase() == MovePhase.RETURNED)
                .filter(started ->
                        time(MovePhase.PREPARED).filter(started::isBefore).isEmpty())
                .isPresent();
    }
}
