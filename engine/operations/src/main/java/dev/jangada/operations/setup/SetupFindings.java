package dev.jangada.operations.setup;

import dev.jangada.kube.model.Platform;
import dev.jangada.kube.model.Provenance;
import dev.jangada.problem.LocalizedMessage;
import java.util.List;
import java.util.Optional;

/**
 * What a setup has found out. The volumes are not part of it, because the test of their Jobs can still change them.
 *
 * @param plannerNotes what the user should know about object locks, and about declined drills of workloads
 * @param typedUrl the URL for notifications, if it has no file yet
 * @param registries the workloads that are container registries
 * @param classesOnHosts the StorageClasses whose CSI volumes are on the hosts
 */
record SetupFindings(
        Provenance server,
        ClusterNodes nodes,
        Optional<Platform> platform,
        SetupRepository repository,
        SetupCopies copies,
        List<LocalizedMessage> plannerNotes,
        SetupHosts hosts,
        Optional<NotifyUrl> typedUrl,
        List<String> registries,
        List<String> classesOnHosts) {}
