package dev.jangada.backup.parts;

import dev.jangada.backup.format.BackedUpKind;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.KindDigest;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.concurrent.Workers;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeType;
import dev.jangada.repository.write.DirectoryWriter;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The Kubernetes objects of a backup. Verifying them needs memory for one namespace directory and one object for each parallel kind. */
final class ObjectsPart implements BackupPart {

    private static final int PARALLEL_KINDS = 4;

    @Override
    public void capture(CaptureContext context, ManifestDraft manifest) {
        try (DirectoryWriter objects = context.root().directory(BackupLayout.OBJECTS, BackupLayout.directory())) {
            var capture = new ObjectCapture(context, objects);
            manifest.kinds = capture.run();
            manifest.gaps.addAll(capture.gaps());
            manifest.warnings.addAll(capture.warnings());
        }
    }

    @Override
    public Optional<String> path(BackupManifest manifest) {
        return Optional.of(Backup.OBJECTS_PATH);
    }

    @Override
    public void verify(VerifyContext context, BackupManifest manifest) {
        Map<String, BackedUpKind> known = new HashMap<>();
        manifest.kinds().forEach(kind -> known.put(BackupLayout.directory(kind.kind()), kind));
        var missing = new HashMap<>(known);
        List<Node> directories = context.tree.list(BackupLayout.OBJECTS);
        directories.forEach(directory -> {
            BackedUpKind kind = missing.remove(directory.name());
            if (kind == null) {
                context.add(new Problem(
                        ExitCode.CORRUPT, BackupMessage.KIND_UNKNOWN, context.backup.sourceName(), directory.name()));
            }
        });
        missing.values().stream()
                .filter(kind -> kind.objects() > 0)
                .forEach(kind -> context.add(new Problem(
                        ExitCode.CORRUPT,
                        BackupMessage.KIND_MISSING,
                        context.backup.sourceName(),
                        kind.kind().resourceName())));

        Workers.inOrder(
                directories,
                PARALLEL_KINDS,
                directory -> kind(context, directory, Optional.ofNullable(known.get(directory.name()))),
                context.objects::addAndGet);
    }

    /** Reads all objects of a kind, and returns how many there are. */
    private static long kind(VerifyContext context, Node directory, Optional<BackedUpKind> expected) {
        var digest = new KindDigest();
        long[] count = {0};
        boolean[] whole = {true};
        for (Node namespace : namespaces(context, directory)) {
            String path = directory.name() + "/" + namespace.name();
            eachFile(context, namespace, file -> {
                Optional<Id> sha256 = hash(context, path, file);
                whole[0] &= sha256.isPresent();
                sha256.ifPresent(id -> digest.add(namespace.name(), file.name(), id));
                count[0]++;
            });
        }
        String sum = digest.finish();
        boolean same = expected.isEmpty()
                || expected.get().objects() == count[0]
                        && expected.get().sha256().equals(sum);
        if (whole[0] && !same) {
            var differs = new Problem(
                    ExitCode.CORRUPT,
                    BackupMessage.KIND_DIFFERS,
                    context.backup.sourceName(),
                    expected.orElseThrow().kind().resourceName(),
                    count[0],
                    expected.orElseThrow().objects());
            if (count[0] < expected.orElseThrow().objects()) {
                context.lacks(differs);
            } else {
                context.add(differs);
            }
        }
        return count[0];
    }

    private static List<Node> namespaces(VerifyContext context, Node directory) {
        try {
            return directory.subtree().map(id -> context.tree.tree(id).nodes()).orElse(List.of());
        } catch (Problem problem) {
            context.found(problem);
            return List.of();
        }
    }

    private static void eachFile(VerifyContext context, Node namespace, Consumer<Node> consumer) {
        try {
            namespace.subtree().ifPresent(id -> context.tree.forEachNode(id, consumer));
        } catch (Problem problem) {
            context.found(problem);
        }
    }

    /** The SHA-256 of a file's content; empty if it cannot be read, which is recorded. */
    private static Optional<Id> hash(VerifyContext context, String directory, Node file) {
        if (file.type() != NodeType.FILE) {
            context.add(new Problem(
                    ExitCode.CORRUPT, BackupMessage.KIND_UNKNOWN, context.backup.sourceName(), file.name()));
            return Optional.empty();
        }
        try (InputStream content = context.tree.read(file)) {
            byte[] read = content.readAllBytes();
            context.count(read.length);
            return Optional.of(Id.of(read));
        } catch (Problem problem) {
            if (problem.exitCode() != ExitCode.CORRUPT) {
                throw problem;
            }
            context.add(new Problem(
                    problem,
                    ExitCode.CORRUPT,
                    BackupMessage.FILE_DAMAGED,
                    context.backup.sourceName(),
                    directory + "/" + file.name(),
                    problem));
            return Optional.empty();
        } catch (IOException e) {
            throw new IllegalStateException("a blob in memory can be read", e);
        }
    }
}
