package dev.jangada.backup.parts;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.Tree;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The object files of an earlier backup, which a new backup reuses if their fingerprints match. Nothing else about that backup is
 * trusted: it may be partial, damaged, or from another cluster. See {@code docs/design/backup.md}.
 */
final class ParentObjects {
    private static final Tree EMPTY = new Tree(List.of());

    private final Repository repository;
    private final String salt;
    private final Tree kinds;
    private volatile boolean isUnreachable;

    /**
     * Opens the parent; the repository must be locked.
     *
     * @param earlier the backups of the cluster, oldest first
     * @param tool the name and version of this program
     */
    ParentObjects(Repository repository, List<Backup> earlier, String tool) {
        this.repository = repository;
        // Development builds share a version, so the launcher's build date counts too. The repository's ID keeps
        // users of the cluster from computing two values with the same fingerprint.
        this.salt = String.join(
                "\n",
                tool,
                System.getProperty("jangada.built", ""),
                repository.configuration().id());
        // Without a cache, a request for each directory would take longer than decoding its objects.
        this.kinds = repository.hasCache()
                ? choose(earlier)
                        .map(parent -> below(load(parent.tree()), BackupLayout.OBJECTS))
                        .orElse(EMPTY)
                : EMPTY;
    }

    /** Only objects from etcd have fingerprints, and a limited backup has few of them. */
    private static Optional<Backup> choose(List<Backup> earlier) {
        List<Backup> candidates =
                earlier.reversed().stream().filter(Backup::withEtcd).toList();
        return candidates.stream()
                .filter(backup -> backup.holds() != Backup.Holds.PART)
                .findFirst()
                .or(() -> candidates.stream().findFirst());
    }

    /** What the file of an object depends on, apart from its key and value. */
    String salt(ResourceKind kind) {
        return salt + "\n" + kind.apiVersion();
    }

    /** The files of one kind. */
    Kind of(ResourceKind kind) {
        return new Kind(below(kinds, BackupLayout.directory(kind)));
    }

    private Tree below(Tree directory, String name) {
        return directory.find(name).flatMap(Node::subtree).map(this::load).orElse(EMPTY);
    }

    private Tree load(Id directory) {
        return ifReadable(() -> repository.blobs().tree(directory)).orElse(EMPTY);
    }

    private <T> Optional<T> ifReadable(Supplier<T> directory) {
        try {
            return isUnreachable ? Optional.empty() : Optional.of(directory.get());
        } catch (Problem unreadable) {
            // Its objects are decoded again. A failed request has been retried, which must not repeat for each
            // directory.
            if (unreadable.exitCode() != ExitCode.CORRUPT) {
                isUnreachable = true;
            }
            return Optional.empty();
        }
    }

    /** The files of one kind. Holds one namespace at a time, because keys are read in order. Not thread-safe. */
    final class Kind {
        private final Tree namespaces;
        private @Nullable String currentNamespace;
        private String currentName = "";
        private Optional<ParentDirectory> current = Optional.empty();

        private Kind(Tree namespaces) {
            this.namespaces = namespaces;
        }

        /** The file name of the directory that was looked up last. */
        String directoryName() {
            return currentName;
        }

        /** Finds the directory of a namespace, which is empty for cluster-scoped objects. */
        Optional<ParentDirectory> directory(String namespace) {
            if (!namespace.equals(currentNamespace)) {
                currentNamespace = namespace;
                currentName = BackupLayout.directory(namespace);
                current = namespaces
                        .find(currentName)
                        .flatMap(Node::subtree)
                        .flatMap(id -> ifReadable(() -> repository.blobs().load(Blob.tree(id)))
                                .flatMap(json -> ParentDirectory.of(id, json)));
            }
            return current;
        }
    }
}
