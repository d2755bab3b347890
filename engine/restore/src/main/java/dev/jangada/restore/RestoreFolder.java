package dev.jangada.restore;

import dev.jangada.files.AtomicFile;
import dev.jangada.files.journal.JournalFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The folder of one restore: {@code plan.jsonl}, {@code journal.jsonl}, and in {@code before} the objects that the restore overwrites or
 * deletes. Only the user can read it.
 *
 * @param state the folder and its lock
 */
public record RestoreFolder(JournalFolder state) {

    private static final String COPY_FILE = "repository-copy";

    /** The restore in a directory. */
    public RestoreFolder(Path path) {
        this(new JournalFolder(path));
    }

    /** The restore's name, by which a user resumes and undoes it. */
    public String id() {
        return state.id();
    }

    /** The directory. */
    public Path path() {
        return state.path();
    }

    /** The file of the {@link Plan}. */
    public Path plan() {
        return path().resolve("plan.jsonl");
    }

    /** The file of the journal; it does not exist before the restore begins. */
    public Path journal() {
        return state.journal();
    }

    /** Where the overwritten and deleted objects are saved, as a dump. */
    public Path before() {
        return path().resolve("before");
    }

    /** The restore whose {@link #before} a dump is; empty for any other dump. */
    public static Optional<RestoreFolder> ofSaved(Path dump) {
        Path directory = dump.toAbsolutePath().normalize();
        return Optional.ofNullable(directory.getParent())
                .map(RestoreFolder::new)
                .filter(restore -> restore.before().equals(directory) && Files.exists(restore.plan()));
    }

    /** The key of the Secrets in {@link #before}. It does not exist if there are none, they have expired, or 1.2.0 has saved them. */
    public Path secretsKey() {
        return path().resolve("secrets.key");
    }

    /** The {@link FingerprintKey} of a restore that other machines can continue. */
    public Path fingerprintKey() {
        return path().resolve(FingerprintKey.FILE);
    }

    /**
     * Makes the saved Secrets unreadable for good.
     *
     * @throws dev.jangada.problem.Problem if the folder cannot be written
     */
    public void expireSecrets() {
        try {
            Files.deleteIfExists(secretsKey());
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(path(), e);
        }
    }

    /** The name of the copy of the repository in which this restore has begun; empty for any other repository. */
    public Optional<String> repositoryCopy() {
        try {
            return Optional.of(Files.readString(path().resolve(COPY_FILE)));
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    /**
     * Sets {@link #repositoryCopy}. The plan and the saved volumes name IDs that only this copy has.
     *
     * @throws dev.jangada.problem.Problem if the folder cannot be written
     */
    public void noteRepositoryCopy(String name) {
        try {
            AtomicFile.replace(path().resolve(COPY_FILE), name.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(path(), e);
        }
    }

    /** The source of a {@code restore start}: the stopped objects as they are when started. */
    public Path objectsToStart() {
        return path().resolve("start.json");
    }

    /** The objects that a stopped restore has held back, for {@code restore start}. */
    public Path heldBackObjects() {
        return path().resolve("held-back.json");
    }
}
