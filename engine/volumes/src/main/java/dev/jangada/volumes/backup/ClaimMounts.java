package dev.jangada.volumes.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.HelperPod;
import dev.jangada.volumes.mount.HelperPodSpec;
import dev.jangada.volumes.mount.MountMessage;
import dev.jangada.volumes.mount.NodeHost;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.TemporaryObjects;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.mount.VolumePath;
import dev.jangada.volumes.mount.VolumeSource;
import dev.jangada.volumes.plan.VolumePlanner;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the files of a PVC: at its path on the node, in the mount of an application's Pod, or by starting a helper Pod. */
record ClaimMounts(RunContext run, JsonNode claim, JsonNode volume) {
    /** How long to wait for a Pod that is starting or stopping, and may hold the volume meanwhile. */
    private static final Duration SETTLE_TIMEOUT = Duration.ofMinutes(2);

    /**
     * The Pods that use the PVC now. The plan may be hours old.
     *
     * @param planned as long as one of these runs, the namespace is not listed again
     */
    List<ObjectNode> users(List<KubeObject> planned) {
        List<ObjectNode> same = planned.stream()
                .flatMap(pod -> run.api().refresh(VolumeApi.POD, pod.tree()).stream())
                .filter(Pods::isRunning)
                .toList();
        return !same.isEmpty() && same.size() == planned.size() ? same : users();
    }

    List<ObjectNode> users() {
        return Pods.using(run.api(), VolumeApi.namespace(claim), VolumeApi.name(claim));
    }

    /**
     * Makes the files available.
     *
     * @param users the result of {@link #users}
     * @throws Problem if that is not possible
     */
    Mount open(List<ObjectNode> users) {
        VolumeSource source = VolumeSource.of(volume);
        VolumePlanner.requireUnusedIfBlock(source, users);
        if (source.nodePath().isPresent()) {
            NodeHost host = run.hosts().connect(VolumePath.nodeOf(run.hosts(), volume, claim, users));
            Optional<VolumePath> path = VolumePath.onNode(host, volume, run.system());
            if (path.isPresent()) {
                return new Mount(path.get(), () -> {}, () -> {});
            }
        }
        Backoff.Pauses pauses =
                TemporaryObjects.POLLING_BACKOFF.withLimit(SETTLE_TIMEOUT).start();
        for (List<ObjectNode> now = users; ; now = users()) {
            List<ObjectNode> scheduled =
                    now.stream().filter(pod -> !Pods.node(pod).isEmpty()).toList();
            Optional<Mount> shared = scheduled.stream()
                    .filter(pod -> !VolumeApi.isTerminating(pod))
                    // A pause needs the files on the node of the writer.
                    .sorted(Comparator.comparing(pod -> !Pods.mayWrite(pod, VolumeApi.name(claim))))
                    .filter(pod -> !HelperPod.isShared(claim) || run.hosts().isUsable(Pods.node(pod)))
                    .flatMap(pod -> mountOf(pod).stream())
                    .findFirst();
            if (shared.isPresent()) {
                return shared.get();
            }
            if (scheduled.isEmpty() || HelperPod.isShared(claim)) {
                var spec = new HelperPodSpec(List.of(claim), false, Mount.model(now), run.timeout());
                return Mount.withHelper(run, spec, HelperPod.START_TIMEOUT, () -> volume);
            }
            if (pauses.isOver()) {
                JsonNode pod = scheduled.getFirst();
                throw new Problem(
                        ExitCode.FAILED,
                        MountMessage.NOT_MOUNTED,
                        VolumeApi.name(volume),
                        Pods.node(pod),
                        VolumeApi.fullName(pod));
            }
            pauses.sleep();
        }
    }

    /** Empty while the kubelet has yet to mount the volume for a Pod that is starting. */
    private Optional<Mount> mountOf(ObjectNode pod) {
        try {
            VolumePath path = VolumePath.ofPod(run.hosts(), pod, volume, run.system());
            return Optional.of(new Mount(path, () -> requireAlive(pod), () -> {}));
        } catch (Problem problem) {
            if (problem.message() != MountMessage.NOT_MOUNTED || Pods.isRunning(pod)) {
                throw problem;
            }
            return Optional.empty();
        }
    }

    /** A read that went on would keep the kubelet from releasing the volume, and the application from starting elsewhere. */
    private void requireAlive(ObjectNode pod) {
        if (run.api()
                .refresh(VolumeApi.POD, pod)
                .filter(now -> Pods.isUser(now) && !VolumeApi.isTerminating(now))
                .isEmpty()) {
            throw new Problem(ExitCode.FAILED, VolumeBackupMessage.POD_STOPPED, VolumeApi.name(pod));
        }
    }
}
