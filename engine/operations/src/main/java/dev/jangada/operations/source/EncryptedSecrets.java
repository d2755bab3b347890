package dev.jangada.operations.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.AtomicFile;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSink;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.crypto.DecryptionException;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.Restores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The Secrets in the dump that a restore saves for its undo. Each is encrypted whole with the restore's own key, which the key of the
 * repository encrypts if there is one. They expire when that key is deleted.
 */
public final class EncryptedSecrets implements ForwardingSource {

    public static final GroupKind SECRET = new GroupKind("", "Secret");

    /** No valid key of a Secret, so an API server refuses the encrypted form instead of losing the values. */
    private static final String FIELD = "jangada.dev/encrypted";

    private static final int KEY_BYTES = 64;

    private final ObjectSource dump;
    private final RestoreFolder restore;
    private final Supplier<SharedRepository.Lease> repositories;
    private SharedRepository.@Nullable Lease repository;
    private @Nullable EncryptionKey key;

    /** A dump with its Secrets decrypted. The repository is opened when the first one is read. */
    EncryptedSecrets(ObjectSource dump, RestoreFolder restore, Supplier<SharedRepository.Lease> repositories) {
        this.dump = dump;
        this.restore = restore;
        this.repositories = repositories;
    }

    /**
     * Makes the key of a restore.
     *
     * @return encrypts Secrets, and passes other objects on
     * @throws Problem if the key cannot be written
     */
    public static UnaryOperator<KubeObject> newKey(RestoreFolder restore, Optional<Repository> repository) {
        var bytes = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(bytes);
        ObjectNode file = Json.object()
                .put("key", repository.map(open -> open.key().encrypt(bytes)).orElse(bytes));
        repository.ifPresent(open -> file.put("repository", open.location()));
        try {
            AtomicFile.replace(restore.secretsKey(), Json.bytes(file));
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(restore.path(), e);
        }
        EncryptionKey key = EncryptionKey.of(bytes);
        return object -> {
            if (!object.groupKind().equals(SECRET)) {
                return object;
            }
            ObjectNode tree = object.tree().retain("apiVersion", "kind", "metadata", "type");
            // Annotations can repeat the values, as that of kubectl apply does.
            tree.withObjectProperty("metadata").retain("namespace", "name", "labels");
            tree.putObject("data").put(FIELD, key.encrypt(object.json()));
            return KubeObject.of(tree);
        };
    }

    @Override
    public ObjectSource source() {
        return dump;
    }

    @Override
    public ObjectSink wrap(ObjectSink sink) {
        return sink.through(this::decrypt);
    }

    @Override
    public Optional<KubeObject> get(ResourceKind kind, String namespace, String name) {
        return dump.get(kind, namespace, name).map(this::decrypt);
    }

    /** The repository, if a Secret has needed it. */
    public synchronized Optional<Repository> repository() {
        return Optional.ofNullable(repository).map(SharedRepository.Lease::repository);
    }

    /** Releases up to 1.2.0 saved Secrets as they are. */
    private KubeObject decrypt(KubeObject object) {
        if (!object.groupKind().equals(SECRET)) {
            return object;
        }
        JsonNode encrypted = object.tree().path("data").path(FIELD);
        try {
            return encrypted.isTextual() ? KubeObject.of(key().decrypt(encrypted.binaryValue())) : object;
        } catch (NoSuchFileException e) {
            throw new Problem(
                    e,
                    ExitCode.INCOMPLETE,
                    RestoreMessage.SECRET_EXPIRED,
                    Long.toString(Restores.SECRETS_KEPT.toDays()));
        } catch (IOException | DecryptionException | IllegalArgumentException e) {
            throw new Problem(
                    e,
                    ExitCode.CORRUPT,
                    SourceMessage.SAVED_SECRET_UNREADABLE,
                    object.key().path(),
                    restore.path());
        }
    }

    private synchronized EncryptionKey key() throws IOException {
        if (key == null) {
            JsonNode file = Json.mapper().readTree(Files.readAllBytes(restore.secretsKey()));
            byte[] stored = Base64.getDecoder().decode(file.path("key").asText());
            key = EncryptionKey.of(
                    file.has("repository")
                            ? unlock(stored, file.path("repository").asText())
                            : stored);
        }
        return key;
    }

    private byte[] unlock(byte[] stored, String location) {
        try {
            if (repository == null) {
                repository = repositories.get();
            }
            return repository.repository().key().decrypt(stored);
        } catch (DecryptionException e) {
            throw new Problem(e, ExitCode.FAILED, SourceMessage.SAVED_SECRETS_OTHER_KEY, location);
        } catch (Problem problem) {
            throw new Problem(problem, problem.exitCode(), SourceMessage.SAVED_SECRETS_LOCKED, location, problem);
        }
    }

    @Override
    public synchronized void close() {
        dump.close();
        if (repository != null) {
            repository.close();
        }
    }
}
