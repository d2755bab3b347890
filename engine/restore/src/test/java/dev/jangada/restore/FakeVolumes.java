package dev.jangada.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.HostWorkers;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.problem.LocalizedMessage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A stand-in for the volume backups and the files on the nodes. The content of a volume is one word. */
final class FakeVolumes implements VolumeBackups, VolumeAccess {
    static final String BACKED_UP = "backed-up";
    static final String HALF = "half";

    /** The content of each PersistentVolume, by its NFS path or else its name; one that is missing is empty. */
    final Map<String, String> contents = new ConcurrentHashMap<>();

    /** The node on which each PersistentVolume was written. */
    final Map<String, String> nodes = new ConcurrentHashMap<>();

    final List<Set<String>> hooks = new CopyOnWriteArrayList<>();

    /** As with a provisioner that gives every volume the same directory. */
    volatile boolean newVolumesHaveFiles;

    volatile int parallelVolumes = 4;

    /** Runs when a volume is half written. */
    volatile Runnable whileWriting = () -> {};

    /** The same, with the key of its content. */
    volatile Consumer<String> whileWritingTo = _ -> {};

    volatile Runnable whileConnecting = () -> {};
    volatile Runnable whileChecking = () -> {};
    volatile Runnable whileSaving = () -> {};
    volatile Runnable whileSavingAhead = () -> {};

    /** Sees each helper Pod with the first of its PVCs, and may change it. */
    volatile BiConsumer<ObjectNode, KubeObject> beforeHelper = (_, _) -> {};

    /** The PVC with this name has no backup. */
    static final String WITHOUT_BACKUP = "lost";

    static StoredData stored(String content) {
        return new StoredData(content, Instant.EPOCH, 100, "unchanged", false);
    }

    @Override
    public Optional<StoredData> find(ObjectKey pvc) {
        return Optional.of(stored(BACKED_UP)).filter(_ -> !pvc.name().equals(WITHOUT_BACKUP));
    }

    @Override
    public List<Reason> notes(List<PlanEntry> entries) {
        return List.of();
    }

    @Override
    public Optional<Reason> obstacle() {
        return Optional.empty();
    }

    @Override
    public ObjectNode helperPod(List<KubeObject> pvcs, JsonNode model) {
        ObjectNode pod = Made.yaml(
                "{apiVersion: v1, kind: Pod, metadata: {namespace: %s, name: helper-%s}, spec: {containers: [{name: pause, image: pause}]}}",
                pvcs.getFirst().namespace(), UUID.randomUUID());
        ObjectNode spec = pod.withObjectProperty("spec");
        Stream.of("nodeSelector", "tolerations")
                .filter(model::has)
                .forEach(field -> spec.set(field, model.path(field)));
        String required = "requiredDuringSchedulingIgnoredDuringExecution";
        if (model.at("/affinity/nodeAffinity").has(required)) {
            spec.withObject("/affinity/nodeAffinity").set(required, model.at("/affinity/nodeAffinity/" + required));
        }
        for (KubeObject pvc : pvcs) {
            spec.withArrayProperty("volumes")
                    .addObject()
                    .put("name", "v" + pvcs.indexOf(pvc))
                    .putObject("persistentVolumeClaim")
                    .put("claimName", pvc.name());
        }
        // As the real one, which the API server refuses for a PVC without a uid.
        pod.withArray("/metadata/ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("kind", "PersistentVolumeClaim")
                .put("name", pvcs.getFirst().name())
                .put("uid", pvcs.getFirst().uid());
        beforeHelper.accept(pod, pvcs.getFirst());
        return pod;
    }

    @Override
    public void connect(String node) {
        whileConnecting.run();
    }

    @Override
    public OpenVolume open(KubeObject helperPod, KubeObject pvc, KubeObject volume) {
        String place = volume.tree().at("/spec/nfs/path").asText(volume.name());
        return new OpenVolume() {
            @Override
            public boolean isEmpty(StoredData files) {
                return !newVolumesHaveFiles && !contents.containsKey(place);
            }

            @Override
            public void check(StoredData files, List<String> paths) {
                whileChecking.run();
            }

            @Override
            public void saveAhead(StoredData replacement, Progress progress) {
                whileSavingAhead.run();
            }

            @Override
            public StoredData save(StoredData replacement, List<String> paths, Progress progress) {
                whileSaving.run();
                return stored(contents.getOrDefault(place, ""));
            }

            @Override
            public void write(StoredData files, List<String> paths, Progress progress) {
                nodes.put(volume.name(), helperPod.tree().at("/spec/nodeName").asText());
                contents.put(place, HALF);
                whileWriting.run();
                whileWritingTo.accept(place);
                contents.put(place, files.id());
            }

            @Override
            public StoredData saveMissing(PlannedData data) {
                return stored("+"
                        + (contents.getOrDefault(place, "").contains("+")
                                ? ""
                                : data.files().orElseThrow().id()));
            }

            @Override
            public void putBack(PlannedData data, Progress progress) {
                contents.merge(
                        place,
                        data.files().orElseThrow().id(),
                        (now, added) -> now.endsWith(added) ? now : now + added);
                whileWriting.run();
            }

            @Override
            public void takeBack(PlannedData data) {
                contents.merge(place, data.files().orElseThrow().id(), (now, added) -> now.replace(added, ""));
            }
        };
    }

    @Override
    public HostWorkers.Limits parallelism() {
        return new HostWorkers.Limits(4, 4, parallelVolumes);
    }

    @Override
    public List<LocalizedMessage> runHooks(String namespace, Set<String> pvcs) {
        hooks.add(Set.copyOf(pvcs));
        return List.of();
    }
}
