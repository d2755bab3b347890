package dev.jangada.operations.drill;

import dev.jangada.operations.source.SourceName;
import dev.jangada.settings.DrillSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What to drill, and where.
 *
 * @param host a host of the cluster or an SSH address; empty for a control plane node
 * @param local whether to run on this machine instead
 * @param etcdBinary a file on this machine; empty for the program that the cluster runs
 * @param apiServerBinary the same for kube-apiserver
 * @param check the user's program with its arguments; empty for none
 * @param workloads those whose data is started in the running cluster
 * @param timeout the limit for the drill, including that program; the workloads have the same time again
 * @param extraTime how long the control plane may be used after the drill
 * @param storeEvidence whether the report is stored in the repository
 * @param upgrade the upgrade to rehearse after the drill, which has the same timeout again
 */
public record DrillOptions(
        SourceName.StoredBackup source,
        Optional<String> host,
        boolean local,
        Optional<Path> etcdBinary,
        Optional<Path> apiServerBinary,
        List<String> check,
        WorkloadChoice workloads,
        Duration timeout,
        Duration extraTime,
        boolean storeEvidence,
        Optional<UpgradeTarget> upgrade) {

    public DrillOptions {
        check = List.copyOf(check);
    }

    /** A drill as the settings describe it. Only the latest backup starts workloads, because registries drop the images of older ones. */
    public static DrillOptions of(SourceName.StoredBackup source, DrillSettings settings) {
        return new DrillOptions(
                source,
                settings.host(),
                settings.local(),
                settings.etcdBinary(),
                settings.apiServerBinary(),
                settings.check(),
                source.equals(SourceName.StoredBackup.LATEST) ? WorkloadChoice.of(settings) : WorkloadChoice.NONE,
                settings.timeout(),
                Duration.ZERO,
                true,
                Optional.empty());
    }

    /** These options with an upgrade rehearsal, and without workloads. */
    public DrillOptions rehearsing(UpgradeTarget target) {
        return new DrillOptions(
                source,
                host,
                local,
                etcdBinary,
                apiServerBinary,
                check,
                WorkloadChoice.NONE,
                timeout,
                extraTime,
                storeEvidence,
                Optional.of(target));
    }

    /** How long the sandbox may exist. */
    Duration timeLimit() {
        return timeout.multipliedBy(
                        1L + (upgrade.isPresent() ? 1 : 0) + (workloads.names().isEmpty() ? 0 : 1))
                .plus(extraTime);
    }
}
