package dev.jangada.backup.holds;

import dev.jangada.backup.format.BackedUpHost;
import dev.jangada.backup.format.Backup;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** Derives the holds of backups that were written by a version without holds, from the parts that they have. */
final class UnjudgedBackups {

    private UnjudgedBackups() {}

    static List<Hold> holds(BackupHolds backups) {
        List<Backup> newestFirst = backups.newestFirst();
        if (newestFirst.isEmpty()) {
            return List.of();
        }
        Backup newest = newestFirst.getFirst();
        var holds = new ArrayList<Hold>();
        newestFirst.stream()
                .filter(Backup::withEtcd)
                .findFirst()
                .filter(last -> !last.equals(newest))
                .ifPresent(last -> holds.add(
                        new Hold(Hold.ETCD, HoldReason.OMITTED, newest.time(), Optional.of(backups.etcdCopy(last)))));
        var wanted = new HashSet<String>();
        for (Backup backup : newestFirst.stream().filter(Backup::withHosts).toList()) {
            List<BackedUpHost> hosts = backups.hosts(backup);
            if (wanted.isEmpty()) {
                hosts.forEach(host -> wanted.add(host.name()));
            }
            for (BackedUpHost host : hosts) {
                if (host.isRead() && wanted.remove(host.name()) && !backup.equals(newest)) {
                    holds.add(new Hold(
                            Hold.host(host.name()),
                            HoldReason.OMITTED,
                            newest.time(),
                            Optional.of(Hold.Copy.in(backup, host.bytes()))));
                }
            }
            if (wanted.isEmpty() && !hosts.isEmpty()) {
                break;
            }
        }
        return holds;
    }
}
