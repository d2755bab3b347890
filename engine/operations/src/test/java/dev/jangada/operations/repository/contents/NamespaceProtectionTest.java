package dev.jangada.operations.repository.contents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.Protection;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.MissingObjects;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A namespace is protected only if the status has nothing against it. */
@Tag("gate")
@Tag("web-ui")
class NamespaceProtectionTest {

    private static final Protection ALL_ON = Protection.all(State.ON);

    private static NamespaceProtection shop(Protection table, Map<String, Long> lost, FindingType... found) {
        Id id = Id.of(new byte[0]);
        var backup = new Backup(
                id,
                new Snapshot(Instant.EPOCH, id, Optional.empty(), List.of(), "production", "ana", List.of(), "test"));
        var missing = new MissingObjects(
                backup, Map.of(), List.of(), List.of(), lost, lost, false, Map.of(), Optional.empty(), List.of());
        List<StatusFinding> findings = Stream.of(found)
                .map(type -> StatusFinding.saying(type, new Problem(ExitCode.DONE, BrowseMessage.FLAW_GAPS)))
                .toList();
        var status = new ClusterStatus(
                "production",
                Instant.EPOCH,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(missing),
                List.of(),
                findings,
                table,
                Set.of(),
                Optional.empty());
        NewestStates.Stored state = NewestStates.Stored.of(backup);
        var stored = new NewestStates.Namespaces(
                Optional.of(state), Optional.empty(), Selection.ALL, Map.of("shop", state), Set.of("shop"), Map.of());
        return NamespaceProtection.of(new NamespaceProtection.Known(
                        stored,
                        Optional.of(Set.of("shop")),
                        List.of(),
                        List.of(),
                        Optional.of(status),
                        Optional.empty()))
                .getFirst();
    }

    @Test
    void findingsAboutSomethingElseLeaveItProtected() {
        assertThat(shop(
                                ALL_ON,
                                Map.of("wiki", 12L),
                                FindingType.OBJECTS_GONE,
                                FindingType.VOLUME_GAPS,
                                FindingType.HOST_DISK,
                                FindingType.ETCD_HELD,
                                FindingType.NO_DRILL)
                        .isProtected())
                .isTrue();
    }

    @Test
    void findingsAboutItOrAllBackupsNeedAttention() {
        for (FindingType type : List.of(
                FindingType.OBJECTS_GONE,
                FindingType.BACKUP_TOO_OLD,
                FindingType.VERIFICATION_FAILED,
                FindingType.DRILL_FAILED,
                FindingType.RUNS_STOPPED)) {
            assertThat(shop(ALL_ON, Map.of("shop", 12L), type).needsAttention())
                    .as("%s", type)
                    .isTrue();
        }
    }

    @Test
    void whatIsOffOrUnknownIsNeitherProtectionNorAnAlarm() {
        assertThat(List.of(
                        shop(ALL_ON.with(Layer.SCHEDULE, row -> row.with(State.OFF)), Map.of()),
                        shop(ALL_ON, Map.of(), FindingType.OBJECTS_UNKNOWN)))
                .noneMatch(one -> one.isProtected() || one.needsAttention());
    }
}
