package dev.jangada.backup.retention;

import dev.jangada.backup.format.BackedUpHost;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Finds the last backups that have a part which newer backups lack: the etcd snapshot, or the files of a host. */
public final class HeldParts {

    private HeldParts() {}

    /**
     * Returns the reasons to keep each such backup, by its ID.
     *
     * @param oldestFirst the backups of one cluster, without misdated ones and those that are known to be damaged
     * @param manifests reads a manifest; called for older backups only while a host is missing
     */
    public static Map<String, List<KeepReason>> of(
            List<Backup> oldestFirst, Function<Backup, BackupManifest> manifests) {
        // A limited backup does not replace a regular one.
        List<Backup> newestFirst = oldestFirst.reversed().stream()
                .filter(backup -> backup.holds() != Backup.Holds.PART)
                .toList();
        var held = new HashMap<String, List<KeepReason>>();
        BiConsumer<Backup, KeepReason> hold = (backup, reason) -> {
            if (!backup.equals(newestFirst.getFirst())) {
                held.computeIfAbsent(backup.id().toString(), _ -> new ArrayList<>())
                        .add(reason);
            }
        };
        newestFirst.stream()
                .filter(Backup::withEtcd)
                .findFirst()
                .ifPresent(backup -> hold.accept(backup, new KeepReason.LastEtcd()));

        var wanted = new HashSet<String>();
        for (Backup backup : newestFirst.stream().filter(Backup::withHosts).toList()) {
            List<BackedUpHost> hosts = hosts(backup, manifests);
            if (wanted.isEmpty()) {
                hosts.forEach(host -> wanted.add(host.name()));
            }
            hosts.stream()
                    .filter(host -> host.isRead() && wanted.remove(host.name()))
                    .forEach(host -> hold.accept(backup, new KeepReason.LastHostFiles(host.name())));
            if (wanted.isEmpty() && !hosts.isEmpty()) {
                break;
            }
        }
        return held;
    }

    /** A backup with a damaged manifest protects no host, so an older one is held. */
    private static List<BackedUpHost> hosts(Backup backup, Function<Backup, BackupManifest> manifests) {
        try {
            return manifests.apply(backup).hostFiles().hosts();
        } catch (Problem problem) {
            if (problem.exitCode() != ExitCode.CORRUPT) {
                throw problem;
            }
            return List.of();
        }
    }
}
