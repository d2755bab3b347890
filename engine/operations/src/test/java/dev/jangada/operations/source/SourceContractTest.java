package dev.jangada.operations.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.Backups;
import dev.jangada.backup.moment.UnrecordedChanges;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.lab.source.ObjectSourceContract;
import dev.jangada.operations.BackupRequests;
import dev.jangada.operations.access.BackupFinder;
import dev.jangada.operations.access.ClusterAccess;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.operations.access.RepositoryOverrides;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.repository.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sources are the same when commands open and wrap them. */
@Tag("release")
@Tag("objects")
@Tag("lab")
final class SourceContractTest {

    private static final String PASSPHRASE = "correct horse";

    private static final ReadProgress NO_PROGRESS = new ReadProgress() {
        @Override
        public void step(long bytes) {}

        @Override
        public void expect(long objects) {}
    };

    /** A user with a repository in a folder. */
    private record Setup(FakeUser person, RepositoryOpener repository, SourceOpener sources) {

        static Setup in(Path folder) throws IOException {
            Path settings =
                    Files.writeString(folder.resolve("jangada.yaml"), "repository: {url: backups, cache: none}\n");
            var person = new FakeUser();
            UserSetup user = person.setup(Map.of("XDG_CACHE_HOME", folder.toString()), Optional.of(settings));
            var repository = new RepositoryOpener(user, RepositoryOverrides.NONE);
            return new Setup(
                    person,
                    repository,
                    new SourceOpener(
                            new ClusterAccess(user, ClusterOverrides.NONE),
                            () -> repository,
                            new MomentFinder(new BackupFinder(user, Optional.empty()), UnrecordedChanges.NONE),
                            FakeUser.HINTS));
        }

        ObjectSource open(String source) {
            return new MonitoredSource(new RenamedSource(sources.open(SourceName.parse(source)), "other"), NO_PROGRESS);
        }
    }

    @Nested
    final class Manifests extends ObjectSourceContract {
        @Override
        protected ObjectSource open(Path folder) throws IOException {
            Path file = Files.write(
                    folder.resolve("objects.json"),
                    objects().stream().map(Object::toString).toList());
            return Setup.in(folder).open("dump:" + file);
        }
    }

    @Nested
    @Tag("lab")
    final class EtcdSnapshot extends ObjectSourceContract {
        @Override
        protected ObjectSource open(Path folder) throws IOException {
            try (EtcdCluster etcd = EtcdCluster.start(_ -> {})) {
                etcd.gateway()
                        .put(objects().stream()
                                .collect(Collectors.toMap(
                                        object -> etcdKey("/registry", object),
                                        object -> object.toString().getBytes(StandardCharsets.UTF_8))));
                etcd.snapshot(folder.resolve("snapshot.db"));
            }
            return Setup.in(folder).open("etcd:" + folder.resolve("snapshot.db"));
        }
    }

    @Nested
    final class OfBackup extends ObjectSourceContract {
        @Override
        protected ObjectSource open(Path folder) throws IOException {
            Setup setup = Setup.in(folder);
            var objects = new FakeSource();
            objects().forEach(objects::add);
            try (Repository repository =
                    setup.repository().init(PASSPHRASE.toCharArray()).repository()) {
                var _ = new Backups(repository)
                        .create(BackupRequests.of("test", Optional.empty(), Optional.of(objects), "test", folder));
            }
            setup.person().answering(PASSPHRASE);
            return setup.open("backup:latest");
        }

        @Override
        protected boolean knowsHashes() {
            return true;
        }
    }

    @Test
    void aWrappedSourceHasTheAbilitiesOfTheOneInIt() {
        var fake = new FakeSource();
        var wrapped = new MonitoredSource(new RenamedSource(fake, "other"), NO_PROGRESS);
        assertThat(wrapped.as(FakeSource.class)).containsSame(fake);
        assertThat(wrapped.as(ClusterStateSource.class)).isEmpty();
    }
}
