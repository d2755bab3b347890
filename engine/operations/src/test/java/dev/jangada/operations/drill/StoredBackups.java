package dev.jangada.operations.drill;

import dev.jangada.backup.Backups;
import dev.jangada.backup.create.BackupRequest;
import dev.jangada.backup.create.CreateProgress;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.hosts.Workstation;
import dev.jangada.kube.model.Selection;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.lock.LockTiming;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** A repository in a directory, for backups without a cluster. */
record StoredBackups(Path directory, Repository repository) implements AutoCloseable {

    static final String CLUSTER = "cais";

    static StoredBackups in(Path directory) {
        RepositoryOptions options = RepositoryOptions.defaults()
                .withLocks(new LockTiming(Duration.ofMinutes(5), Duration.ofMinutes(30), Duration.ofMillis(1)));
        return new StoredBackups(
                directory,
                Repository.init(new LocalBackend(directory.resolve("repository")), "senha".toCharArray(), options)
                        .repository());
    }

    Backup backUp(Instant time) {
        var objects = new FakeSource("live:cais").add("""
                {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"settings","namespace":"shop"}}""");
        return new Backups(repository)
                .create(new BackupRequest(
                        CLUSTER,
                        Optional.empty(),
                        Optional.of(objects),
                        Optional.empty(),
                        Workstation.NONE,
                        Selection.ALL,
                        false,
                        List.of(),
                        List.of(),
                        "jangada test",
                        directory.resolve("tmp"),
                        Clock.fixed(time, ZoneOffset.UTC),
                        1,
                        CreateProgress.NONE))
                .backup();
    }

    @Override
    public void close() {
        repository.close();
    }
}
