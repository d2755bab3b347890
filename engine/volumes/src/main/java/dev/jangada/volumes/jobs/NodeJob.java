package dev.jangada.volumes.jobs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.HostScript;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.Node;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.TemporaryObjects;
import dev.jangada.volumes.mount.VolumeApi;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The Job on one node, and its current Pod. The Job is created when it is first needed. Thread-safe. */
final class NodeJob implements AutoCloseable {
    /** Enough to pull the image. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    /** How long Kubernetes may report an obstacle. A quota or a full node can have room again when another Job has ended. */
    private static final Duration OBSTACLE_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration DELETE_TIMEOUT = Duration.ofSeconds(30);
    private static final Set<String> IMAGE_FAILURES =
            Set.of("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull");
    private static final String PREPARE_SCRIPT = HostScript.text(NodeJob.class, "prepare.sh");

    private final TemporaryObjects temporary;
    private final VolumeApi api;
    private final JobOptions options;
    private final String node;

    /** The names of the Pods that were used. */
    private final Set<String> used = ConcurrentHashMap.newKeySet();

    private @Nullable ObjectNode job;
    private @Nullable JobPod pod;

    NodeJob(TemporaryObjects temporary, JobOptions options, String node) {
        this.temporary = temporary;
        this.api = temporary.api();
        this.options = options;
        this.node = node;
    }

    /**
     * The Pod that runs now. A lost one is deleted, so that it has certainly stopped writing, and Kubernetes replaces it.
     *
     * @throws Problem if none starts
     */
    synchronized JobPod pod() {
        if (pod != null && !pod.isLost()) {
            return pod;
        }
        try {
            disconnect();
            requireReadyNode();
            ObjectNode current = Optional.ofNullable(job)
                    .filter(this::isActive)
                    .orElseGet(() -> temporary.create(VolumeApi.JOB, JobSpec.manifest(node, options)));
            job = current;
            String name = VolumeApi.name(awaitPod(current));
            used.add(name);
            pod = new JobPod(PodExec.of(api.live()), new Container(options.namespace(), name, JobSpec.CONTAINER), node);
            prepare(pod);
            return pod;
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    Set<String> usedPods() {
        return Set.copyOf(used);
    }

    private void prepare(JobPod started) {
        Object failure;
        try {
            CommandResult result = started.run(
                    Command.of("sh", "-c", PREPARE_SCRIPT, "prepare.sh", JobSpec.NODE_ROOT),
                    OutputStream.nullOutputStream());
            if (result.exit() == 0) {
                return;
            }
            failure = result.lastError();
        } catch (Problem problem) {
            // An image without a shell breaks the connection too, but its Pod stays.
            if (problem.message() != JobMessage.JOB_LOST || isDeleted(started)) {
                throw problem;
            }
            failure = problem.localized().arguments().getLast();
        }
        throw new Problem(ExitCode.FAILED, JobMessage.JOB_NOT_PREPARED, node, options.image(), failure);
    }

    private boolean isDeleted(JobPod started) {
        return api.get(VolumeApi.POD, options.namespace(), started.name())
                .filter(found -> !VolumeApi.isTerminating(found))
                .isEmpty();
    }

    private boolean isNodeReady() {
        return api.get(VolumeApi.NODE, "", node)
                .map(Node::of)
                .filter(Node::isReady)
                .isPresent();
    }

    private void requireReadyNode() {
        if (!isNodeReady()) {
            throw new Problem(ExitCode.FAILED, JobMessage.JOB_NODE_NOT_READY, node);
        }
    }

    private boolean isActive(ObjectNode known) {
        return api.refresh(VolumeApi.JOB, known)
                .filter(now -> !VolumeApi.isTerminating(now) && !isTrue(now, "Failed") && !isTrue(now, "Complete"))
                .isPresent();
    }

    private static boolean isTrue(JsonNode object, String type) {
        return object.at("/status/conditions")
                .valueStream()
                .anyMatch(condition -> condition.path("type").asText().equals(type)
                        && condition.path("status").asText().equals("True"));
    }

    private List<ObjectNode> pods(ObjectNode owner) {
        var pods = new ArrayList<ObjectNode>();
        api.list(
                VolumeApi.POD,
                VolumeApi.in(options.namespace())
                        .withSelectors(
                                LabelSelector.of(JobSpec.JOB_LABEL + "=" + VolumeApi.name(owner)), FieldSelector.ALL),
                pods::add);
        // The Pod gets the key of the volume data, and anyone can copy a label.
        pods.removeIf(
                found -> !found.at("/metadata/ownerReferences/0/uid").asText().equals(VolumeApi.uid(owner)));
        return pods;
    }

    private ObjectNode awaitPod(ObjectNode owner) {
        Backoff.Pauses pauses =
                TemporaryObjects.POLLING_BACKOFF.withLimit(START_TIMEOUT).start();
        Duration lastProgress = Duration.ZERO;
        for (List<ObjectNode> all = List.of(); ; pauses.sleep()) {
            boolean isActive = isActive(owner);
            all = isActive ? pods(owner) : all;
            List<ObjectNode> alive =
                    all.stream().filter(found -> !Pods.isFinished(found)).toList();
            List<ObjectNode> former = alive.stream()
                    .filter(found -> used.contains(VolumeApi.name(found)))
                    .toList();
            former.stream()
                    .filter(found -> !VolumeApi.isTerminating(found))
                    .forEach(found -> api.delete(VolumeApi.POD, found));
            Optional<ObjectNode> running = alive.stream()
                    .filter(found -> Pods.isRunning(found) && !VolumeApi.isTerminating(found))
                    .findFirst();
            if (isActive && former.isEmpty() && running.isPresent()) {
                return running.get();
            }
            requireReadyNode();
            Optional<Problem> obstacle = alive.isEmpty() ? refusal(owner) : obstacle(alive.getLast());
            if (obstacle.isEmpty()) {
                lastProgress = pauses.elapsed();
            }
            if (!isActive
                    || pauses.isOver()
                    || pauses.elapsed().minus(lastProgress).compareTo(OBSTACLE_TIMEOUT) > 0) {
                String reason = all.isEmpty() ? "-" : Pods.reason(api, all.getLast());
                throw obstacle.orElseGet(() -> new Problem(ExitCode.FAILED, JobMessage.JOB_NOT_STARTED, node, reason));
            }
        }
    }

    /** Why the Job controller cannot create the Pod, such as Pod Security or a quota. */
    private Optional<Problem> refusal(ObjectNode owner) {
        return api.lastWarning(owner)
                .filter(text -> text.startsWith("Error creating"))
                .map(text -> new Problem(
                        ExitCode.FAILED,
                        JobMessage.JOB_POD_REFUSED,
                        node,
                        options.namespace(),
                        CommandResult.printable(text)));
    }

    private Optional<Problem> obstacle(ObjectNode pending) {
        String waiting = Pods.waitingReason(pending);
        if (IMAGE_FAILURES.contains(waiting)) {
            return Optional.of(new Problem(
                    ExitCode.FAILED, JobMessage.JOB_IMAGE_MISSING, node, options.image(), Pods.reason(api, pending)));
        }
        boolean isStuck = waiting.endsWith("Error")
                || pending.at("/status/conditions").findValuesAsText("reason").contains("Unschedulable");
        return isStuck
                ? Optional.of(new Problem(ExitCode.FAILED, JobMessage.JOB_NOT_STARTED, node, Pods.reason(api, pending)))
                : Optional.empty();
    }

    private void disconnect() {
        if (pod != null) {
            pod.close();
            pod = null;
        }
    }

    /** Deletes the Job, and waits for its Pods, unless their node is down or the thread is interrupted. It can be used again afterwards. */
    @Override
    public synchronized void close() {
        disconnect();
        ObjectNode deleted = job;
        job = null;
        if (deleted == null || !temporary.remove(VolumeApi.JOB, deleted)) {
            return;
        }
        Backoff.Pauses pauses =
                TemporaryObjects.POLLING_BACKOFF.withLimit(DELETE_TIMEOUT).start();
        try {
            while (!Thread.currentThread().isInterrupted()
                    && !pauses.isOver()
                    && !pods(deleted).isEmpty()
                    && isNodeReady()) {
                pauses.sleep();
            }
        } catch (Problem unknown) {
            // Kubernetes deletes the Pods without this run.
        }
    }
}
