package dev.jangada.backup.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.format.BackedUpHost;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.HostFilesSummary;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class HeldPartsTest {

    private final Problem why = new Problem(ExitCode.CORRUPT, BackupMessage.RECORDED, "why");

    private final List<Backup> backups = new ArrayList<>();
    private final Map<Backup, List<BackedUpHost>> hosts = new HashMap<>();

    /** Adds a backup, and returns its ID. */
    private String backUp(boolean withEtcd, List<String> read, List<String> unread) {
        var paths = new ArrayList<String>();
        if (withEtcd) {
            paths.add(Backup.ETCD_PATH);
        }
        if (!read.isEmpty()) {
            paths.add(Backup.HOSTS_PATH);
        }
        Id id = Id.of(new byte[backups.size()]);
        var backup = new Backup(
                id,
                new Snapshot(
                        Instant.ofEpochSecond(backups.size()),
                        id,
                        Optional.empty(),
                        paths,
                        "prod",
                        "",
                        List.of(Backup.TAG, Backup.COMPLETE),
                        ""));
        backups.add(backup);
        hosts.put(
                backup,
                Stream.concat(
                                read.stream().map(name -> host(name, List.of())),
                                unread.stream().map(name -> host(name, List.of(new Gap(BackedUpHost.EVERYTHING, why)))))
                        .toList());
        return id.toString();
    }

    private BackedUpHost host(String name, List<Gap> missing) {
        return new BackedUpHost(name, name, List.of(), List.of(), 0, 0, missing);
    }

    private Map<String, List<KeepReason>> held() {
        return HeldParts.of(
                backups,
                backup -> new BackupManifest(
                        "",
                        "prod",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        backup.time(),
                        backup.time(),
                        Duration.ZERO,
                        Selection.ALL,
                        Optional.empty(),
                        Optional.empty(),
                        new HostFilesSummary(
                                Optional.ofNullable(hosts.get(backup)).orElseThrow(() -> why),
                                Optional.empty(),
                                List.of()),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of()));
    }

    @Test
    void eachHostKeepsItsLastCopyUntilItIsReadAgain() {
        backUp(true, List.of("a", "b"), List.of());
        String both = backUp(true, List.of("a", "b"), List.of());
        String onlyA = backUp(true, List.of("a"), List.of("b"));
        assertThat(held()).isEqualTo(Map.of(both, List.of(new KeepReason.LastHostFiles("b"))));

        backUp(true, List.of(), List.of("a", "b"));
        assertThat(held()).containsOnlyKeys(both, onlyA);

        backUp(true, List.of("a", "b"), List.of());
        assertThat(held()).isEmpty();
    }

    @Test
    void aHostThatLeftTheSettingsIsNotHeld() {
        backUp(true, List.of("a", "b"), List.of());
        backUp(true, List.of("a"), List.of());
        assertThat(held()).isEmpty();
    }

    @Test
    void aDamagedManifestProtectsNoHost() {
        String intact = backUp(true, List.of("a"), List.of());
        backUp(true, List.of("a"), List.of());
        hosts.remove(backups.getLast());
        assertThat(held()).containsOnlyKeys(intact);
    }

    @Test
    void theLastEtcdSnapshotIsHeld() {
        backUp(true, List.of(), List.of());
        String last = backUp(true, List.of(), List.of());
        backUp(false, List.of(), List.of());
        assertThat(held()).isEqualTo(Map.of(last, List.of(new KeepReason.LastEtcd())));
    }

    @Test
    void changesAreCountedFromTheEarlierClusterUntilTheNewOneIsConfirmed() {
        ZonedDateTime lost = Instant.parse("2026-03-20T00:00:00Z").atZone(ZoneOffset.UTC);
        List<RetentionCandidate> candidates = List.of(
                new RetentionCandidate("old", lost, "prod", Set.of(), true, true, "", false, ""),
                new RetentionCandidate("new", lost.plusDays(60), "prod", Set.of(), true, true, "", false, "other"));
        var retention = new Retention(
                candidates,
                List.of(),
                Retention.DEFAULT_EVIDENCE_KEPT,
                lost.plusDays(61).toInstant());
        assertThat(retention.keepChangesSince(RetentionPolicy.NONE.keepChanges(ResticDuration.parse("14d")), "prod"))
                .isEqualTo(lost.minusDays(14).toInstant());
    }
}
