package dev.jangada.recovery.proof;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.proof.Check.Subject;
import dev.jangada.recovery.proof.PodObserver.Observation;
import dev.jangada.recovery.proof.PodObserver.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks that the workloads which ran in the restored data run again. Only a Pod that cannot mount a volume or pull an image is a failure. Any
 * other may just be slow, or be waiting for another one.
 *
 * @param startRevision the revision with which the new cluster began
 * @param host keeps the list of restored Pods
 * @param file where that list is
 * @param startTimeout how long Pods get to start
 * @param retryTimeout how much longer they get if a mount or pull fails, because their storage or registry may be starting too
 */
public record WorkloadChecks(
        long startRevision, ConnectedHost host, String file, Duration startTimeout, Duration retryTimeout) {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(90);
    private static final int PODS_NAMED = 10;
    private static final int MAX_ERROR_LENGTH = 300;

    /**
     * The state of all workloads at one moment.
     *
     * @param blocked the Pods whose failed mount or pull leaves a workload with fewer Pods than it had
     * @param unconfirmed the names of the other Pods that are needed and not known to run, and of workloads without a Pod
     * @param mayChange whether waiting can help
     */
    private record Result(List<Observation> blocked, List<String> unconfirmed, boolean mayChange) {}

    /** Checks with the usual time limits. */
    public WorkloadChecks(long startRevision, ConnectedHost host, String file) {
        this(startRevision, host, file, START_TIMEOUT, RETRY_TIMEOUT);
    }

    /**
     * Reads the restored Pods now, while etcd has them.
     *
     * @param silentNodes the nodes that have not renewed their leases
     * @return runs the checks; there are none if no Pod ran
     */
    Supplier<List<Check>> prepare(ApiServer server, List<String> silentNodes, Waiting waiting) {
        try {
            // An API server that has just started refuses requests until it has read the RBAC rules.
            Optional<RestoredPods> restored = waiting.until(
                    LocalizedMessage.of(
                            ProofMessage.WAIT_API_SERVER, server.root().name()),
                    retryTimeout,
                    () -> Optional.of(RestoredPods.read(server, startRevision, host, file)),
                    _ -> RestoredPods.read(server, startRevision, host, file));
            return () -> run(server, silentNodes, waiting, restored);
        } catch (Problem reason) {
            return () -> List.of(Check.unknown(Subject.WORKLOADS, ProofMessage.WORKLOADS_UNKNOWN, reason));
        }
    }

    private List<Check> run(ApiServer server, List<String> silentNodes, Waiting waiting, Optional<RestoredPods> known) {
        try {
            RestoredPods restored = known.orElseGet(() -> RestoredPods.assumedFrom(PodSummary.list(server, "")));
            if (restored.running().isEmpty()) {
                return List.of();
            }
            var observer = new PodObserver(server, startRevision, silentNodes, restored);
            Supplier<Result> now = () -> compare(restored, observer.observe());
            Result result = await(now, waiting, startTimeout);
            if (!result.blocked().isEmpty()) {
                result = await(now, waiting, retryTimeout);
            }
            List<Check> checks = describe(result);
            if (checks.isEmpty()) {
                checks.add(Check.ok(
                        Subject.WORKLOADS,
                        ProofMessage.WORKLOADS_RUN,
                        restored.running().size()));
            } else if (known.isEmpty()) {
                checks.add(Check.unknown(Subject.WORKLOADS, ProofMessage.RESTORED_PODS_UNKNOWN));
            }
            return checks;
        } catch (Problem reason) {
            return List.of(Check.unknown(Subject.WORKLOADS, ProofMessage.WORKLOADS_UNKNOWN, reason));
        }
    }

    private static Result await(Supplier<Result> now, Waiting waiting, Duration limit) {
        return waiting.until(
                LocalizedMessage.of(ProofMessage.WAIT_WORKLOADS),
                limit,
                () -> Optional.of(now.get()).filter(result -> !result.mayChange()),
                _ -> now.get());
    }

    private static Result compare(RestoredPods restored, List<Observation> observations) {
        Map<String, List<Observation>> byWorkload = observations.stream()
                .filter(seen -> seen.state() == State.RUNNING
                        || !restored.notRunning().contains(seen.pod().name()))
                .collect(Collectors.groupingBy(seen -> seen.pod().workload()));
        var blocked = new ArrayList<Observation>();
        var unconfirmed = new ArrayList<String>();
        boolean mayChange = false;
        for (Map.Entry<String, Integer> ran : restored.running().entrySet()) {
            List<Observation> pods = byWorkload.getOrDefault(ran.getKey(), List.of());
            int working = in(pods, State.RUNNING, State.COMPLETED).size();
            if (working >= ran.getValue()) {
                continue;
            }
            if (pods.isEmpty()) {
                unconfirmed.add(ran.getKey());
                mayChange = true;
            }
            List<Observation> failing = in(pods, State.CANNOT_MOUNT, State.CANNOT_PULL);
            List<Observation> pending = in(pods, State.PENDING);
            // If enough other Pods may still start, the failing ones can be replacements of Pods that were broken
            // before.
            if (working + pending.size() < ran.getValue()) {
                blocked.addAll(failing);
            } else {
                unconfirmed.addAll(names(failing));
            }
            unconfirmed.addAll(names(in(pods, State.PENDING, State.ON_SILENT_NODE)));
            mayChange |= !failing.isEmpty() || !pending.isEmpty();
        }
        return new Result(blocked, unconfirmed, mayChange);
    }

    private static List<Check> describe(Result result) {
        var checks = new ArrayList<Check>();
        failure(ProofMessage.PODS_CANNOT_MOUNT, in(result.blocked(), State.CANNOT_MOUNT))
                .ifPresent(checks::add);
        failure(ProofMessage.PODS_CANNOT_PULL, in(result.blocked(), State.CANNOT_PULL))
                .ifPresent(checks::add);
        if (!result.unconfirmed().isEmpty()) {
            checks.add(Check.unknown(
                    Subject.WORKLOADS, ProofMessage.PODS_NOT_CONFIRMED, NameList.of(result.unconfirmed(), PODS_NAMED)));
        }
        return checks;
    }

    private static Optional<Check> failure(ProofMessage message, List<Observation> pods) {
        return pods.stream().findFirst().map(first -> {
            String error = first.error().replaceAll("\\s+", " ");
            return Check.failed(
                    Subject.WORKLOADS,
                    message,
                    pods.size(),
                    NameList.of(names(pods), PODS_NAMED),
                    "kubectl describe pod -n " + first.pod().name().replace('/', ' '),
                    error.substring(0, Math.min(error.length(), MAX_ERROR_LENGTH)));
        });
    }

    private static List<Observation> in(List<Observation> pods, State... states) {
        return pods.stream()
                .filter(seen -> List.of(states).contains(seen.state()))
                .toList();
    }

    private static List<String> names(List<Observation> pods) {
        return pods.stream().map(seen -> seen.pod().name()).toList();
    }
}
