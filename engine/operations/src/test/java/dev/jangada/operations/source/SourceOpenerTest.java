package dev.jangada.operations.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.moment.UnrecordedChanges;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.operations.BackupRequests;
import dev.jangada.operations.access.BackupFinder;
import dev.jangada.operations.access.ClusterAccess;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.operations.access.RepositoryOverrides;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sources, opened as a server does it: without a command line and a terminal. */
@Tag("gate")
@Tag("objects")
class SourceOpenerTest {

    private static final String PASSPHRASE = "correct horse";

    private static final CommandHints HINTS = new CommandHints() {
        @Override
        public String command(String... words) {
            return String.join(" ", words);
        }

        @Override
        public String options(Selection selection) {
            return "-n " + selection.namespaces();
        }
    };

    @TempDir
    private Path folder;

    private final FakeUser person = new FakeUser();
    private UserSetup user;
    private RepositoryOpener repository;
    private SourceOpener sources;

    @BeforeEach
    void setUp() throws IOException {
        Path settings = Files.writeString(
                folder.resolve("jangada.yaml"),
                "cluster: {name: production, namespace: shop}\nrepository: {url: backups, cache: none}\n");
        Files.writeString(folder.resolve("objects.yaml"), """
                {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}
                """);
        user = person.setup(Map.of("XDG_CACHE_HOME", folder.toString()), Optional.of(settings));
        repository = new RepositoryOpener(user, RepositoryOverrides.NONE);
        sources = new SourceOpener(
                new ClusterAccess(user, ClusterOverrides.NONE),
                () -> repository,
                new MomentFinder(new BackupFinder(user, Optional.empty()), UnrecordedChanges.NONE),
                HINTS);
    }

    private static List<String> configMaps(ObjectSource source) {
        ResourceKind kind = source.kinds().find("configmaps").getFirst();
        var found = new ArrayList<String>();
        source.read(
                kind,
                Selection.ALL,
                (KubeObject object) -> found.add(object.key().toString()));
        return found;
    }

    @Test
    void manifestsGoToTheNamespaceOfTheSettings() {
        try (ObjectSource source = sources.open(SourceName.parse("dump:" + folder.resolve("objects.yaml")))) {
            assertThat(configMaps(source))
                    .singleElement()
                    .asString()
                    .contains("shop")
                    .contains("settings");
        }
    }

    @Test
    void backupsThatAreOpenTogetherShareOneRepository() {
        repository.init(PASSPHRASE.toCharArray()).repository().close();
        person.answering(PASSPHRASE);
        try (Repository open = repository.open();
                ObjectSource objects = sources.open(SourceName.parse("dump:" + folder.resolve("objects.yaml")))) {
            new Backups(open)
                    .create(BackupRequests.of("production", Optional.empty(), Optional.of(objects), "test", folder));
        }
        person.answering(PASSPHRASE);
        try (SourcePair both = sources.openBoth(SourceName.StoredBackup.LATEST, SourceName.StoredBackup.LATEST)) {
            assertThat(configMaps(both.after()))
                    .isEqualTo(configMaps(both.before()))
                    .hasSize(1);
        }
        assertThat(person.isAvailable()).as("one question was enough").isFalse();
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> sources.open(SourceName.parse("backup:latest")))
                .matches(problem -> problem.code().equals("passphrase-missing"));
    }

    @Test
    void aNamespaceThatABackupLacksIsRefusedWithWhereToFindIt() {
        String older;
        try (Repository open = repository.init(PASSPHRASE.toCharArray()).repository()) {
            var backups = new Backups(open);
            for (FakeSource objects : List.of(namespaces("shop", "billing"), namespaces("billing"))) {
                backups.create(BackupRequests.of("production", Optional.empty(), Optional.of(objects), "test", folder));
            }
            older = backups.list(Optional.empty()).getFirst().sourceName();
        }
        person.answering(PASSPHRASE);
        try (ObjectSource latest = sources.open(SourceName.parse("backup:latest"));
                ObjectSource manifests = sources.open(SourceName.parse("dump:" + folder.resolve("objects.yaml")))) {
            assertThat(refusal(latest, "shop", Set.of())).hasValueSatisfying(problem -> {
                assertThat(problem.code()).isEqualTo("namespace-in-other-backup");
                assertThat(problem).hasMessageEndingWith("--from " + older);
            });
            assertThat(refusal(latest, "biling", Set.of()).map(Problem::code)).contains("namespace-mistyped");
            assertThat(refusal(latest, "mail", Set.of()).map(Problem::code)).contains("namespace-missing");
            assertThat(refusal(latest, "billing", Set.of())).isEmpty();
            assertThat(refusal(latest, "mail-*", Set.of())).isEmpty();
            assertThat(refusal(latest, "shop", Set.of(RestoreFlag.PRUNE))).isEmpty();
            assertThat(refusal(manifests, "shop", Set.of()))
                    .as("objects without their Namespace")
                    .isEmpty();
        }
    }

    private static Optional<Problem> refusal(ObjectSource source, String namespace, Set<RestoreFlag> flags) {
        Selection selection = Selection.ALL.withNamespaces(List.of(Glob.of(namespace)), List.of());
        try {
            RequiredNamespaces.check(RestoreOptions.DEFAULT.with(selection).with(flags), source, namespaces("shop"));
            return Optional.empty();
        } catch (Problem problem) {
            return Optional.of(problem);
        }
    }

    private static FakeSource namespaces(String... names) {
        var source = new FakeSource();
        for (String name : names) {
            ObjectNode namespace = Json.object().put("apiVersion", "v1").put("kind", "Namespace");
            namespace.putObject("metadata").put("name", name);
            source.add(namespace);
        }
        return source;
    }

    @Test
    void aTextThatIsNoTimeIsRefusedBeforeTheRepositoryIsOpened() {
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> sources.open(SourceName.parse("backup:@noon")))
                .matches(problem ->
                        problem.message() == SourceMessage.NO_MOMENT && problem.exitCode() == ExitCode.USAGE);
    }

    @Test
    void otherTextsAreRefusedWithWhatToWrite() {
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> sources.open(SourceName.parse(folder.toString())))
                .withMessageContaining("dump:" + folder);
        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> sources.open(SourceName.parse("etcd:")))
                .matches(problem -> problem.code().equals("source-unknown"));
    }
}
