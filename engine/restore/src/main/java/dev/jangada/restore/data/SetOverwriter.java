package dev.jangada.restore.data;

import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.EntryResult;
import dev.jangada.restore.Plan.Numbered;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Overwrites existing PVCs of one namespace in one stop of their workloads. None starts before all volumes are written, because a restored
 * replica would catch up from the others.
 */
public final class SetOverwriter {

    private final DataRun run;
    private final List<VolumeOverwriter> volumes;
    private final SequencedMap<ObjectKey, Reason> failures = new LinkedHashMap<>();

    /** An overwriter for the entries of a plan that are not done. */
    public SetOverwriter(DataRun run, PlanHeader header, List<Numbered> entries) {
        List<ObjectKey> set = entries.stream()
                .map(Numbered::entry)
                .filter(entry -> entry.data().orElseThrow().files().isPresent())
                .map(PlanEntry::target)
                .toList();
        this.run = run;
        this.volumes = entries.stream()
                .map(entry -> new VolumeOverwriter(run, header, entry, set))
                .toList();
    }

    /**
     * Does the work, and returns the results of the entries. If one fails, all do. After an interrupt, the workloads stay stopped only if
     * their data is incomplete.
     */
    public List<EntryResult> run() {
        try {
            return stopWriteAndStart();
        } catch (RuntimeException e) {
            if (Interruption.caused(e)) {
                cleanUp(e, () -> {
                    if (!isTakenOver() && volumes.stream().allMatch(VolumeOverwriter::isUsable)) {
                        volumes.forEach(VolumeOverwriter::dropHelper);
                        volumes.forEach(VolumeOverwriter::giveBack);
                    }
                });
            }
            throw e;
        }
    }

    private List<EntryResult> stopWriteAndStart() {
        overwrite(volumes.stream().filter(VolumeOverwriter::isPending).toList());
        untilFailure(volumes, VolumeOverwriter::markComplete);
        if (isTakenOver()) {
            // Whatever else has failed, the workloads and helper Pods are no longer those of this restore.
            return volumes.stream().map(VolumeOverwriter::resultWithoutLease).toList();
        }
        boolean mayStart = true;
        for (VolumeOverwriter volume : volumes) {
            mayStart &= attempt(volume, VolumeOverwriter::release);
        }
        if (mayStart) {
            volumes.forEach(volume -> attempt(volume, VolumeOverwriter::start));
        }
        return volumes.stream().map(volume -> volume.result(failure(volume))).toList();
    }

    private boolean isTakenOver() {
        return run.leases.isLost(volumes.getFirst().key().namespace());
    }

    private void overwrite(List<VolumeOverwriter> pending) {
        untilFailure(pending, VolumeOverwriter::prepare);
        // A Pod on incomplete data must stop at once.
        if (all(pending, VolumeOverwriter::isComplete)) {
            workAhead(pending);
        }
        untilFailure(pending, VolumeOverwriter::stop);
        untilFailure(pending, VolumeOverwriter::awaitStopped);
        pending.forEach(VolumeOverwriter::expect);
        boolean oneAtATime = !all(pending, VolumeOverwriter::isMountedAhead);
        if (oneAtATime) {
            // A quota or a node may allow only one helper Pod, and a killed run has left one.
            untilFailure(pending, VolumeOverwriter::unmount);
        }
        untilFailure(pending, volume -> {
            volume.write();
            if (oneAtATime && !volume.equals(pending.getLast())) {
                volume.unmount();
            }
        });
        // Only now, so that a resumed restore compares all volumes again: a Pod may have run on one meanwhile.
        untilFailure(pending, VolumeOverwriter::recordWritten);
    }

    /** Does what need not wait for the stop. */
    private void workAhead(List<VolumeOverwriter> pending) {
        try {
            untilFailure(pending, VolumeOverwriter::mountAhead);
            var saved = new ArrayList<VolumeOverwriter>();
            untilFailure(pending, volume -> {
                if (volume.worksAhead()) {
                    volume.workAhead();
                    saved.add(volume);
                }
            });
            if (!saved.isEmpty()) {
                // That can take hours, in which Pods come and go.
                untilFailure(pending, VolumeOverwriter::prepare);
            }
        } catch (RuntimeException e) {
            // The applications still run, and a helper Pod would keep their disks on its node.
            cleanUp(e, () -> pending.forEach(VolumeOverwriter::dropHelper));
            throw e;
        }
    }

    private static void cleanUp(RuntimeException cause, Runnable work) {
        try {
            Interruption.postponedFor(work);
        } catch (RuntimeException second) {
            cause.addSuppressed(second);
        }
    }

    private boolean all(List<VolumeOverwriter> some, Predicate<VolumeOverwriter> test) {
        var results = new ArrayList<Boolean>();
        untilFailure(some, volume -> results.add(test.test(volume)));
        return !results.contains(false);
    }

    private void untilFailure(List<VolumeOverwriter> some, Consumer<VolumeOverwriter> step) {
        for (VolumeOverwriter volume : some) {
            if (failures.isEmpty()) {
                attempt(volume, step);
            }
        }
    }

    private boolean attempt(VolumeOverwriter volume, Consumer<VolumeOverwriter> step) {
        try {
            step.accept(volume);
            return true;
        } catch (DataFailure failure) {
            failures.putIfAbsent(volume.key(), failure.reason());
            return false;
        }
    }

    /** The first failure is the cause of all others. */
    private Optional<Reason> failure(VolumeOverwriter volume) {
        return Optional.ofNullable(failures.firstEntry())
                .map(first -> first.getKey().equals(volume.key())
                        ? first.getValue()
                        : Reason.of(
                                RestoreMessage.DATA_SET_FAILED, first.getKey().path()));
    }
}
