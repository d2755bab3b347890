package dev.jangada.backup.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.AgeLimit;
import dev.jangada.backup.play.BackupRequests;
import dev.jangada.backup.play.PlainRepository;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What counts as gone since the newest backup. {@code OverviewTest} in the server module has the same with a real API server. */
@Tag("gate")
@Tag("status")
class MissingObjectsTest {

    private static final String OWNED =
            ",'ownerReferences':[{'apiVersion':'apps/v1','kind':'%s','name':'db','uid':'1'}]";

    @TempDir
    Path folder;

    private Repository repository;

    @BeforeEach
    void open() {
        repository = PlainRepository.init(folder.resolve("repository"));
    }

    @AfterEach
    void close() {
        repository.close();
    }

    private static FakeSource cluster(String... namespaces) {
        var source = new FakeSource("live:production");
        for (String name : namespaces) {
            add(source, "Namespace", "'name':'" + name + "'");
        }
        return source;
    }

    private static FakeSource add(FakeSource source, String kind, String metadata) {
        return source.add(
                ("{'apiVersion':'v1','kind':'" + kind + "','metadata':{" + metadata + "}}").replace('\'', '"'));
    }

    private static FakeSource add(FakeSource source, int count, String kind, String namespace, String more) {
        for (int i = 0; i < count; i++) {
            add(source, kind, "'name':'n" + i + "','namespace':'" + namespace + "'" + more);
        }
        return source;
    }

    private void backUp(FakeSource source) {
        var _ = new Backups(repository)
                .create(BackupRequests.of("production", Optional.empty(), Optional.of(source), "test", folder));
    }

    private ClusterStatus status(FakeSource live) {
        return status(live, kind -> {
            var names = new HashSet<NamespacedName>();
            var _ = live.read(kind, Selection.ALL, object -> names.add(NamespacedName.of(object)));
            return names;
        });
    }

    private ClusterStatus status(FakeSource live, Function<ResourceKind, Set<NamespacedName>> names) {
        return ClusterStatus.of(
                new StatusRequest(
                        "production",
                        Optional.of(() -> new StatusRequest.Api(
                                live, names, Optional.empty(), Optional.empty(), Optional.empty(), _ -> {})),
                        Optional.empty(),
                        Optional.of(reader -> reader.accept(repository)),
                        Optional.empty(),
                        Optional.of(AgeLimit.fixed(Duration.ofHours(26))),
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ofMinutes(1),
                        () -> Duration.ZERO,
                        words -> String.join(" ", words),
                        List::of,
                        Optional.empty(),
                        Setup.NONE),
                Clock.systemUTC());
    }

    private static List<String> codes(ClusterStatus status) {
        return status.findings().stream()
                .map(finding -> finding.sentence().code())
                .toList();
    }

    @Test
    void deletedNamespacesAreNotesAndTheirObjectsAreNotCountedAgain() {
        String deleting = ",'deletionTimestamp':'2026-11-03T12:00:00Z'";
        backUp(add(
                add(cluster("shop", "mail", "kept"), 12, "ConfigMap", "shop", ""),
                "Namespace",
                "'name':'old'" + deleting));

        ClusterStatus status = status(add(cluster("kept"), "Namespace", "'name':'mail'" + deleting));

        assertThat(codes(status)).containsExactly("namespaces-gone", "namespaces-terminating");
        assertThat(status.verdict()).isEqualTo(OverallStatus.OK);
        MissingObjects missing = status.missing().orElseThrow();
        assertThat(missing.deletedNamespaces()).containsExactly("shop");
        assertThat(missing.terminatingNamespaces()).containsExactly("mail");
        assertThat(status.incident().orElseThrow().sentence())
                .hasMessageEndingWith(
                        "jangada restore --from " + missing.backup().sourceName() + " -n shop");
    }

    @Test
    void manyObjectsAreReportedEvenIfOthersTookTheirPlace() {
        backUp(add(cluster("shop", "mail"), 12, "ConfigMap", "shop", ""));

        assertThat(codes(status(add(cluster("shop", "mail"), 3, "ConfigMap", "shop", ""))))
                .isEmpty();
        ClusterStatus status =
                status(add(add(cluster("shop", "mail"), 2, "ConfigMap", "shop", ""), 20, "ConfigMap", "mail", ""));
        assertThat(codes(status)).containsExactly("objects-gone");
        assertThat(status.missing().orElseThrow().byNamespace()).isEqualTo(Map.of("shop", 10L));
    }

    @Test
    void whatControllersDeleteIsNotCountedButASinglePvcIs() {
        FakeSource before = add(cluster("shop"), 20, "Pod", "shop", "");
        add(before, 20, "Secret", "shop", OWNED.formatted("Deployment"));
        backUp(add(before, 1, "PersistentVolumeClaim", "shop", OWNED.formatted("StatefulSet")));

        ClusterStatus status = status(cluster("shop"));

        assertThat(codes(status)).containsExactly("objects-gone");
        assertThat(status.missing().orElseThrow().byKind()).isEqualTo(Map.of("persistentvolumeclaims", 1L));
    }

    @Test
    void aKindThatCannotBeListedIsUnknownAndHidesNoNamespace() {
        backUp(add(cluster("shop", "mail"), 12, "Secret", "mail", ""));

        ClusterStatus status = status(add(cluster("mail"), 1, "Secret", "mail", ""), _ -> {
            throw new Problem(ExitCode.FAILED, StatusMessage.NOT_IN_TIME, 8);
        });

        assertThat(codes(status)).containsExactly("namespaces-gone", "objects-unknown");
        assertThat(status.findings().getLast().isUnknown()).isTrue();
        assertThat(status.verdict()).isEqualTo(OverallStatus.OK);
    }
}
