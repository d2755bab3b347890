package dev.jangada.volumes.mount;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Background;
import dev.jangada.concurrent.Backoff;
import dev.jangada.files.journal.Journal;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.files.journal.JournalFolders;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.Provenance;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.data.DataMarks;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Jobs, Pods, PVCs, VolumeSnapshots and namespaces of one run. Each is in a journal before it is created, and is labeled with the run, so that
 * {@link Leftovers} finds it if the run is killed. Closing deletes those that remain. Safe for use by several threads.
 */
public final class TemporaryObjects implements AutoCloseable {
    /** The label of every temporary object. Its value identifies the run. */
    public static final String RUN_LABEL = DataMarks.BACKUP_HELPER;

    /** The annotation of a PV that a provisioner has created, and will delete. */
    public static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";

    /** Pauses between checks of an object that will soon change. */
    public static final Backoff POLLING_BACKOFF =
            Backoff.doubling(Duration.ofMillis(100), Duration.ofSeconds(2)).withFactor(1.5);

    /** The end of the name of every temporary object. */
    static final Pattern NAME_SUFFIX = Pattern.compile("-jangada-\\p{XDigit}{8}$");

    /** The annotation with the time at which the run was last known to be alive. */
    static final String RENEWED_ANNOTATION = "jangada.dev/renewed";

    /** The kinds of temporary objects, in the order in which they can be deleted. */
    static final List<ResourceKind> DELETION_ORDER =
            List.of(VolumeApi.JOB, VolumeApi.POD, VolumeApi.PVC, VolumeApi.SNAPSHOT, VolumeApi.NAMESPACE);

    /** The journals of this process. Testing the lock of one would release it, because POSIX locks belong to the process. */
    static final Set<JournalFolder> OPEN_JOURNALS = ConcurrentHashMap.newKeySet();

    private static final Duration RENEW_INTERVAL = Duration.ofMinutes(2);
    private static final Duration DELETE_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration PROVISIONING_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_DELETE_ATTEMPTS = 8;
    private static final int MAX_NAME_PREFIX = 40;
    static final String RECLAIM_POLICY = "persistentVolumeReclaimPolicy";

    /** An object that may exist. */
    record Entry(ResourceKind kind, String namespace, String name) {
        static Entry of(ResourceKind kind, JsonNode object) {
            return new Entry(kind, VolumeApi.namespace(object), VolumeApi.name(object));
        }

        ObjectNode toJson() {
            return Json.object()
                    .put("kind", kind.kind())
                    .put("namespace", namespace)
                    .put("name", name);
        }

        /** The object, if it exists and belongs to a run. */
        Optional<ObjectNode> find(VolumeApi api, String run) {
            return api.get(kind, namespace, name)
                    .filter(object -> VolumeApi.label(object, RUN_LABEL).equals(run));
        }

        /**
         * Deletes the object if it belongs to a run and is unused. The API server refuses that if the object is no longer as it was read.
         *
         * @return whether this call has deleted it
         */
        boolean delete(VolumeApi api, String run, Predicate<JsonNode> isUnused) {
            for (int attempt = 0; attempt < MAX_DELETE_ATTEMPTS; attempt++) {
                Optional<ObjectNode> found =
                        find(api, run).filter(object -> !VolumeApi.isTerminating(object) && isUnused.test(object));
                if (found.isEmpty()) {
                    return false;
                }
                if (kind.equals(VolumeApi.PVC)) {
                    if (attempt == 0 && awaitProvisioner(api, found.get())) {
                        continue;
                    }
                    volumesOf(api, found.get()).forEach(volume -> setReclaimPolicy(api, volume, found.get()));
                }
                if (api.deleteUnchanged(kind, found.get())) {
                    return true;
                }
            }
            throw new Problem(ExitCode.FAILED, MountMessage.KEEPS_CHANGING);
        }
    }

    /**
     * Waits a while for the volume that a provisioner has begun to create, which would otherwise appear after its PVC, and be retained.
     *
     * @return whether one had begun
     */
    private static boolean awaitProvisioner(VolumeApi api, JsonNode claim) {
        Predicate<JsonNode> isPending =
                now -> now.at("/spec/volumeName").asText("").isEmpty()
                        && Stream.of("selected-node", "storage-provisioner")
                                .anyMatch(key -> !VolumeApi.annotation(now, "volume.kubernetes.io/" + key)
                                        .isEmpty());
        if (!isPending.test(claim)) {
            return false;
        }
        Backoff.Pauses pauses = POLLING_BACKOFF.withLimit(PROVISIONING_TIMEOUT).start();
        while (!pauses.isOver()
                && api.refresh(VolumeApi.PVC, claim).filter(isPending).isPresent()) {
            pauses.sleep();
        }
        return true;
    }

    /**
     * The PVs that the deletion of a PVC would release.
     *
     * @throws Problem if its PV is not found, although Kubernetes does not call the PVC lost
     */
    private static List<ObjectNode> volumesOf(VolumeApi api, JsonNode claim) {
        String name = claim.at("/spec/volumeName").asText("");
        var volumes = new ArrayList<ObjectNode>();
        Consumer<ObjectNode> addIfBound = volume -> {
            if (volume.at("/spec/claimRef/uid").asText().equals(VolumeApi.uid(claim))) {
                volumes.add(volume);
            }
        };
        if (name.isEmpty()) {
            // Kubernetes binds the PV first, and then the PVC.
            api.list(VolumeApi.PV, Selection.ALL, addIfBound);
        } else {
            api.get(VolumeApi.PV, "", name).ifPresent(addIfBound);
            if (volumes.isEmpty() && !claim.at("/status/phase").asText().equals("Lost")) {
                throw new Problem(ExitCode.FAILED, MountMessage.VOLUME_NOT_SEEN, name);
            }
        }
        return volumes;
    }

    /**
     * The volume of a temporary PVC goes with it, even if its storage class retains volumes. But an existing PV that the PVC was bound to
     * by accident has somebody's data, and is retained.
     */
    private static void setReclaimPolicy(VolumeApi api, JsonNode volume, JsonNode claim) {
        ObjectNode patch = Json.object();
        if (!isProvisionedFor(volume, claim)) {
            patch.putObject("spec").put(RECLAIM_POLICY, "Retain");
        } else if (!volume.at("/spec/" + RECLAIM_POLICY).asText().equals("Delete")) {
            patch.putObject("spec").put(RECLAIM_POLICY, "Delete");
            // Refused if the PV has been given to another PVC since it was read.
            patch.putObject("metadata").set("resourceVersion", volume.at("/metadata/resourceVersion"));
        } else {
            return;
        }
        api.patch(VolumeApi.PV, "", VolumeApi.name(volume), patch);
    }

    private final VolumeApi api;
    private final Consumer<Problem> warnings;
    private final JournalFolders folders;
    private final JournalFolder folder;
    private final FileChannel lock;
    private final Journal journal;
    private final String run = UUID.randomUUID().toString();
    private final Set<Entry> existing = ConcurrentHashMap.newKeySet();
    private final Background<Boolean> renewing;

    /**
     * Begins a run. Call {@link Leftovers#remove} first.
     *
     * @param stateFolder the user's state folder
     * @param warnings receives objects that could not be deleted
     * @throws Problem if the journal cannot be written
     */
    public TemporaryObjects(VolumeApi api, Path stateFolder, Consumer<Problem> warnings) {
        this.api = api;
        this.warnings = warnings;
        this.folders = folders(stateFolder);
        synchronized (OPEN_JOURNALS) {
            this.folder = folders.create();
            OPEN_JOURNALS.add(folder);
        }
        this.lock = folder.lock();
        this.journal = Journal.open(folder.journal());
        journal.appendAndSync(Json.object().put("run", run).put("cluster", cluster(api)));
        this.renewing = Background.start(this::renew);
    }

    static JournalFolders folders(Path stateFolder) {
        return new JournalFolders(stateFolder.resolve("temporary-objects"));
    }

    static String cluster(VolumeApi api) {
        Provenance provenance = api.live().provenance();
        return provenance.clusterUid().or(provenance::server).orElse("");
    }

    public VolumeApi api() {
        return api;
    }

    /** Whether Jangada has created an object for the duration of a backup or a restore. */
    public static boolean isTemporary(JsonNode object) {
        return Stream.of(RUN_LABEL, DataMarks.RESTORE_LABEL)
                .anyMatch(key -> !VolumeApi.label(object, key).isEmpty());
    }

    /** Whether a PV was created for a PVC. Kubernetes prefers to bind an existing PV, even if the PVC names a snapshot as its source. */
    public static boolean isProvisionedFor(JsonNode volume, JsonNode claim) {
        String created = "/metadata/creationTimestamp";
        return volume.at("/spec/claimRef/uid").asText().equals(VolumeApi.uid(claim))
                && !VolumeApi.annotation(volume, PROVISIONED_BY).isEmpty()
                && volume.at(created).asText().compareTo(claim.at(created).asText()) >= 0;
    }

    /** Begins a manifest in the namespace of a PVC, with a new name that resembles the PVC's name. */
    public static ObjectNode named(ResourceKind kind, JsonNode claim) {
        return named(kind, VolumeApi.namespace(claim), VolumeApi.name(claim));
    }

    /** Begins a manifest with a new name that resembles another one. */
    public static ObjectNode named(ResourceKind kind, String namespace, String model) {
        String name = NAME_SUFFIX.matcher(model.replace('.', '-')).replaceFirst("");
        String suffix = UUID.randomUUID().toString().substring(0, 8);
        ObjectNode object = Json.object().put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
        object.putObject("metadata")
                .put("namespace", namespace)
                .put("name", name.substring(0, Math.min(name.length(), MAX_NAME_PREFIX)) + "-jangada-" + suffix);
        return object;
    }

    /**
     * Labels and creates an object of one of the temporary kinds.
     *
     * @return the manifest with the metadata of the new object
     * @throws Problem if the API server refuses it
     */
    public ObjectNode create(ResourceKind kind, ObjectNode manifest) {
        ObjectNode object = manifest.deepCopy();
        label(object);
        if (kind.equals(VolumeApi.JOB)) {
            label(object.withObject("/spec/template"));
        }
        var entry = Entry.of(kind, object);
        journal.appendAndSync(entry.toJson());
        existing.add(entry);
        return object.set("metadata", api.create(kind, object).get("metadata"));
    }

    private void label(ObjectNode object) {
        object.withObject("/metadata/labels")
                .put(RUN_LABEL, run)
                .put("app.kubernetes.io/managed-by", "jangada")
                .put("velero.io/exclude-from-backup", "true");
    }

    /**
     * Deletes an object and waits until it is gone. An interrupted thread deletes it without waiting. A failure is only a warning,
     * because the next run tries again.
     *
     * @return whether the object is gone
     */
    public boolean remove(ResourceKind kind, JsonNode object) {
        return remove(Entry.of(kind, object), DELETE_TIMEOUT);
    }

    /** Deletes an object like {@link #remove}, but does not wait for its finalizers. */
    public void removeWithoutWaiting(ResourceKind kind, JsonNode object) {
        remove(Entry.of(kind, object), Duration.ZERO);
    }

    private boolean remove(Entry entry, Duration timeout) {
        boolean isInterrupted = Thread.interrupted();
        try {
            var _ = entry.delete(api, run, _ -> true);
            Backoff.Pauses pauses = POLLING_BACKOFF
                    .withLimit(isInterrupted ? Duration.ZERO : timeout)
                    .start();
            while (entry.find(api, run).isPresent()) {
                if (pauses.isOver()) {
                    // Kubernetes completes the deletion without this run.
                    existing.remove(entry);
                    return false;
                }
                pauses.sleep();
            }
            existing.remove(entry);
            return true;
        } catch (Problem problem) {
            warnings.accept(notDeleted(entry, problem));
            return false;
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    static Problem notDeleted(Entry entry, Problem why) {
        return new Problem(
                why,
                ExitCode.DONE,
                MountWarning.NOT_DELETED,
                entry.kind().kind(),
                entry.namespace(),
                entry.name(),
                why);
    }

    /** Shows runs on other machines, which cannot see the lock of the journal, that this run is alive. */
    private boolean renew() {
        while (true) {
            Backoff.sleep(RENEW_INTERVAL);
            for (Entry entry : existing) {
                try {
                    ObjectNode patch = Json.object();
                    patch.withObject("/metadata/annotations")
                            .put(
                                    RENEWED_ANNOTATION,
                                    api.now().orElseGet(Instant::now).toString());
                    api.patch(entry.kind(), entry.namespace(), entry.name(), patch);
                } catch (Problem triedAgainSoon) {
                    // At worst another run deletes the object, which fails the volume that needs it.
                }
            }
        }
    }

    @Override
    public void close() {
        close(DELETE_TIMEOUT);
    }

    /** Deletes the remaining objects like {@link #close()}, but does not wait for their finalizers. */
    public void closeWithoutWaiting() {
        close(Duration.ZERO);
    }

    private void close(Duration timeout) {
        renewing.close();
        try {
            existing.stream()
                    .sorted(Comparator.comparingInt(entry -> DELETION_ORDER.indexOf(entry.kind())))
                    .forEach(entry -> remove(entry, timeout));
        } finally {
            closeJournal();
        }
    }

    private void closeJournal() {
        try {
            try (lock) {
                journal.close();
            }
            if (existing.isEmpty()) {
                folders.remove(folder);
            }
        } catch (IOException e) {
            warnings.accept(JournalFolder.cannotWrite(folder.path(), e));
        } catch (Problem problem) {
            warnings.accept(problem);
        } finally {
            OPEN_JOURNALS.remove(folder);
        }
    }
}
