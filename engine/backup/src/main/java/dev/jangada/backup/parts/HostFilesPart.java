package dev.jangada.backup.parts;

import dev.jangada.backup.etcd.EtcdFileData;
import dev.jangada.backup.format.BackedUpHost;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.HostFilesSummary;
import dev.jangada.backup.hosts.EncryptionKeyTrial;
import dev.jangada.backup.hosts.HostFilesCapture;
import dev.jangada.backup.hosts.TokenTrial;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.concurrent.Workers;
import dev.jangada.kube.storage.encryption.BootstrapData;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeType;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The files of the hosts and of the inventory in a backup. Verification compares their number and size with the manifest. */
final class HostFilesPart implements BackupPart {

    private static final int PARALLEL_HOSTS = 4;

    /** A directory whose files the manifest counts. */
    private record Counted(String path, String name, long files, long bytes) {}

    /** What was found in such a directory so far. */
    private static final class Totals {
        long files;
        long bytes;
    }

    @Override
    public void capture(CaptureContext context, ManifestDraft manifest) {
        if (!context.hosts().isDone()) {
            context.request().progress().readingHosts();
        }
        HostFilesCapture files = context.hosts().await();
        manifest.hostFiles = files.summary();
        manifest.warnings.addAll(files.warnings());
        context.inputs().taken().ifPresent(taken -> {
            EtcdFileData data = taken.snapshot().data(taken.takenAt(), taken.source());
            TokenTrial trial =
                    TokenTrial.run(data.at(data.currentRevision(), BootstrapData.PREFIX), files, context.skipsHosts());
            manifest.hostFiles = files.summary().with(trial.servers());
            trial.gap().ifPresent(manifest.gaps::add);
            manifest.warnings.addAll(trial.warnings());
        });
        // The warning is about encryption keys that the hosts lack.
        context.inputs()
                .encryption()
                .flatMap(EncryptionKeyTrial.Result::warning)
                .ifPresent(manifest.warnings::add);
        if (!files.summary().isComplete()) {
            manifest.notCovered.addFirst(BackupManifest.HOST_FILES);
        }
    }

    @Override
    public Optional<String> path(BackupManifest manifest) {
        return Optional.of(Backup.HOSTS_PATH)
                .filter(_ -> manifest.hostFiles().hosts().stream().anyMatch(host -> host.files() > 0));
    }

    @Override
    public void verify(VerifyContext context, BackupManifest manifest) {
        HostFilesSummary expected = manifest.hostFiles();
        Map<String, BackedUpHost> hosts = new HashMap<>();
        expected.hosts().forEach(host -> hosts.put(host.name(), host));
        var places = new ArrayList<Counted>();
        for (Node directory : children(context, BackupLayout.HOSTS)) {
            BackedUpHost host = hosts.remove(directory.name());
            if (host == null) {
                context.found(new Problem(
                        ExitCode.CORRUPT, BackupMessage.KIND_UNKNOWN, context.backup.sourceName(), directory.name()));
            } else {
                places.add(
                        new Counted(BackupLayout.hostFile(host.name(), ""), host.name(), host.files(), host.bytes()));
            }
        }
        hosts.values().stream()
                .filter(host -> host.files() > 0)
                .forEach(host -> context.lacks(differs(context, host.name(), 0, host.files())));
        expected.inventory()
                .ifPresent(inventory -> places.add(new Counted(
                        BackupLayout.WORKSTATION, BackupLayout.WORKSTATION, inventory.files(), inventory.bytes())));
        Workers.inOrder(places, PARALLEL_HOSTS, place -> count(context, place), context.hostFiles::addAndGet);
    }

    private static List<Node> children(VerifyContext context, String path) {
        return context.tree.find(path).isPresent() ? context.tree.list(path) : List.of();
    }

    private static long count(VerifyContext context, Counted place) {
        var sums = new Totals();
        try {
            children(context, place.path())
                    .forEach(node -> read(context, place.path() + "/" + node.name(), node, sums));
        } catch (Problem problem) {
            context.found(problem);
            return sums.files;
        }
        if (sums.files < place.files()) {
            context.lacks(differs(context, place.name(), sums.files, place.files()));
        } else if (sums.files != place.files() || sums.bytes != place.bytes()) {
            context.found(differs(context, place.name(), sums.files, place.files()));
        }
        return sums.files;
    }

    private static void read(VerifyContext context, String path, Node node, Totals sums) {
        node.subtree()
                .ifPresent(id -> context.tree
                        .tree(id)
                        .nodes()
                        .forEach(below -> read(context, path + "/" + below.name(), below, sums)));
        if (node.type() != NodeType.FILE) {
            return;
        }
        sums.files++;
        sums.bytes += node.size();
        try {
            context.tree.copy(node, OutputStream.nullOutputStream());
            context.count(node.size());
        } catch (Problem problem) {
            context.found(
                    problem.exitCode() == ExitCode.CORRUPT
                            ? new Problem(
                                    problem,
                                    ExitCode.CORRUPT,
                                    BackupMessage.FILE_DAMAGED,
                                    context.backup.sourceName(),
                                    path,
                                    problem)
                            : problem);
        } catch (IOException e) {
            throw new IllegalStateException("a blob in memory can be read", e);
        }
    }

    private static Problem differs(VerifyContext context, String name, long files, long expected) {
        return new Problem(
                ExitCode.CORRUPT, BackupMessage.HOST_DIFFERS, context.backup.sourceName(), name, files, expected);
    }
}
