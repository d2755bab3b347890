package dev.jangada.backup;

import dev.jangada.backup.play.BackupRequests;
import dev.jangada.backup.play.PlainRepository;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.lab.source.ObjectSourceContract;
import dev.jangada.repository.Repository;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

/** A backup is a source like any other. */
@Tag("release")
@Tag("backup")
@Tag("lab")
final class BackupContractTest extends ObjectSourceContract {

    private @Nullable Repository repository;

    @Override
    protected ObjectSource open(Path folder) {
        var source = new FakeSource();
        objects().forEach(source::add);
        Repository made = PlainRepository.init(folder.resolve("repository"));
        repository = made;
        var backups = new Backups(made);
        return backups.open(backups.create(BackupRequests.of(
                        "test", Optional.empty(), Optional.of(source), "jangada test", folder.resolve("work")))
                .backup());
    }

    @Override
    protected boolean knowsHashes() {
        return true;
    }

    @AfterAll
    void closeRepository() {
        if (repository != null) {
            repository.close();
        }
    }
}
