package dev.jangada.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.create.BackupRequest;
import dev.jangada.backup.play.BackupRequests;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.Problem;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a person should know of a backup that is complete all the same. */
@Tag("release")
@Tag("backup")
@Tag("lab")
final class CreationWarningsTest extends OnShore {

    private List<String> warnings(UnaryOperator<BackupRequest> ordered) {
        try (LiveSource live = shore.live()) {
            var created = backups.create(ordered.apply(shore.order(Optional.empty(), Optional.of(live))));
            assertThat(created.backup().complete()).isTrue();
            return created.manifest().warnings().stream()
                    .map(Problem::getMessage)
                    .toList();
        }
    }

    @Test
    void aNamespaceThatIsMistyped() {
        List<Glob> namespaces = List.of(Glob.of("default"), Glob.of("defualt"), Glob.of("nobody-*"));
        assertThat(warnings(order ->
                        BackupRequests.withSelection(order, Selection.ALL.withNamespaces(namespaces, List.of()))))
                .singleElement()
                .asString()
                .contains("selected namespace defualt does not exist");
    }

    /** What should have been left out is in the backup then. */
    @Test
    void whatIsExcludedAndMistyped() {
        Selection selection = Selection.ALL
                .withNamespaces(List.of(), List.of(Glob.of("defualt"), Glob.of("kube-node-lease")))
                .withNames(List.of(), List.of(Glob.of("kubernetse"), Glob.of("kubernetes")));
        assertThat(warnings(order -> BackupRequests.withSelection(order, selection)))
                .satisfiesExactly(
                        namespace -> assertThat(namespace).contains("excluded namespace defualt does not exist"),
                        name -> assertThat(name).contains("No object has the selected name kubernetse"));
    }

    @Test
    void aLastBackupOfTomorrow() {
        assertThat(warnings(
                        order -> BackupRequests.withClock(order, Clock.offset(Clock.systemUTC(), Duration.ofDays(1)))))
                .isEmpty();
        assertThat(warnings(UnaryOperator.identity()))
                .singleElement()
                .asString()
                .contains("clock", "latest");
    }
}
