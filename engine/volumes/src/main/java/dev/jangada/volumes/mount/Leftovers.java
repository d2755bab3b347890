package dev.jangada.volumes.mount;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.journal.Journal;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.files.journal.JournalFolders;
import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.sanitize.DrillNamespaces;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.TemporaryObjects.Entry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Deletes the {@link TemporaryObjects} of runs that were killed, and never those of a run that is alive. */
public final class Leftovers {
    /** How long an object may go without being renewed before its run, on another machine, counts as dead. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(15);

    private final VolumeApi api;
    private final Consumer<Problem> warnings;

    /** The runs of this machine that hold their journals. They are alive even if an outage has kept them from renewing their objects. */
    private final Set<String> alive = new HashSet<>();

    private int deleted;

    private Leftovers(VolumeApi api, Consumer<Problem> warnings) {
        this.api = api;
        this.warnings = warnings;
    }

    /**
     * Deletes the objects in the unlocked journals of this machine, and labeled objects that nobody renews.
     *
     * @param namespaces where to look for labeled objects
     * @param warnings receives what could not be deleted; that is tried again by the next run
     * @return the number of deleted objects
     */
    public static int remove(VolumeApi api, Path stateFolder, Selection namespaces, Consumer<Problem> warnings) {
        var leftovers = new Leftovers(api, warnings);
        try {
            leftovers.removeJournaled(TemporaryObjects.folders(stateFolder));
            leftovers.removeAbandoned(namespaces);
            var _ = releaseDrillVolumes(api);
        } catch (Problem problem) {
            warnings.accept(new Problem(problem, ExitCode.DONE, MountWarning.LEFTOVERS_UNKNOWN, problem));
        }
        return leftovers.deleted;
    }

    /**
     * Lets the provisioners delete the released volumes of drills. A volume that was provisioned just as its PVC was deleted still has the
     * reclaim policy of its StorageClass.
     *
     * @return all volumes that were provisioned for drills, and still exist
     */
    public static List<ObjectNode> releaseDrillVolumes(VolumeApi api) {
        var volumes = new ArrayList<ObjectNode>();
        api.list(VolumeApi.PV, Selection.ALL, volume -> {
            JsonNode claim = volume.at("/spec/claimRef");
            if (DrillNamespaces.includes(claim.path("namespace").asText())
                    && VolumeApi.name(volume).endsWith(claim.path("uid").asText("?"))
                    && !VolumeApi.annotation(volume, TemporaryObjects.PROVISIONED_BY)
                            .isEmpty()) {
                volumes.add(volume);
            }
        });
        for (ObjectNode volume : volumes) {
            if (volume.at("/status/phase").asText().equals("Released")
                    && !volume.path("spec")
                            .path(TemporaryObjects.RECLAIM_POLICY)
                            .asText()
                            .equals("Delete")) {
                ObjectNode patch = Json.object();
                patch.putObject("spec").put(TemporaryObjects.RECLAIM_POLICY, "Delete");
                patch.putObject("metadata").set("resourceVersion", volume.at("/metadata/resourceVersion"));
                api.patch(VolumeApi.PV, "", VolumeApi.name(volume), patch);
            }
        }
        return volumes;
    }

    private void removeJournaled(JournalFolders folders) {
        synchronized (TemporaryObjects.OPEN_JOURNALS) {
            for (JournalFolder folder : folders.list()) {
                JsonNode header = Journal.first(folder.journal()).orElseGet(Json::object);
                if (!header.path("cluster").asText("?").equals(TemporaryObjects.cluster(api))) {
                    continue;
                }
                String run = header.path("run").asText();
                if (TemporaryObjects.OPEN_JOURNALS.contains(folder) || folder.isRunning()) {
                    alive.add(run);
                } else if (removeAll(folder, run)) {
                    folders.remove(folder);
                }
            }
        }
    }

    private boolean removeAll(JournalFolder folder, String run) {
        var lines = new ArrayList<JsonNode>();
        Journal.read(folder.journal(), line -> lines.add(line.document()));
        boolean isClean = true;
        for (ResourceKind kind : TemporaryObjects.DELETION_ORDER) {
            for (JsonNode line : lines) {
                if (line.path("kind").asText().equals(kind.kind())) {
                    String namespace = line.path("namespace").asText();
                    isClean &=
                            delete(new Entry(kind, namespace, line.path("name").asText()), run, _ -> true);
                }
            }
        }
        return isClean;
    }

    private void removeAbandoned(Selection namespaces) {
        Instant limit = api.now()
                .orElseThrow(() -> new Problem(ExitCode.FAILED, MountMessage.SERVER_TIME_UNKNOWN))
                .minus(MAX_SILENCE);
        Predicate<JsonNode> isSilent = object -> renewed(object).isBefore(limit);
        Selection labeled = Selection.ALL
                .withNamespaces(namespaces.namespaces(), namespaces.exceptNamespaces())
                .withSelectors(LabelSelector.of(TemporaryObjects.RUN_LABEL), FieldSelector.ALL);
        for (ResourceKind kind : TemporaryObjects.DELETION_ORDER) {
            var found = new ArrayList<ObjectNode>();
            if (kind.equals(VolumeApi.JOB) || kind.equals(VolumeApi.NAMESPACE)) {
                // Backups over SSH need no permission for these.
                var _ = api.listIfAllowed(kind.groupKind(), labeled, object -> found.add(object.tree()));
            } else if (api.serves(kind)) {
                api.list(kind, labeled, found::add);
            }
            for (ObjectNode object : found) {
                String run = VolumeApi.label(object, TemporaryObjects.RUN_LABEL);
                // A label alone may have been copied to an object of the user.
                if (isSilent.test(object)
                        && !alive.contains(run)
                        && TemporaryObjects.NAME_SUFFIX
                                .matcher(VolumeApi.name(object))
                                .find()) {
                    var _ = delete(Entry.of(kind, object), run, isSilent);
                }
            }
        }
    }

    private static Instant renewed(JsonNode object) {
        try {
            return Instant.parse(VolumeApi.annotation(object, TemporaryObjects.RENEWED_ANNOTATION));
        } catch (DateTimeParseException notRenewedYet) {
            return Instant.parse(object.at("/metadata/creationTimestamp").asText());
        }
    }

    private boolean delete(Entry entry, String run, Predicate<JsonNode> isUnused) {
        try {
            if (entry.delete(api, run, isUnused)) {
                deleted++;
            }
            return true;
        } catch (Problem problem) {
            warnings.accept(TemporaryObjects.notDeleted(entry, problem));
            return false;
        }
    }
}
