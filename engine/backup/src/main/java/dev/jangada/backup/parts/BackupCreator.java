package dev.jangada.backup.parts;

import dev.jangada.backup.create.BackupRequest;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.BackupManifestJson;
import dev.jangada.backup.format.ClusterChange;
import dev.jangada.backup.format.ClusterHistory;
import dev.jangada.backup.format.EtcdSnapshotInfo;
import dev.jangada.backup.format.NumberTag;
import dev.jangada.backup.format.UidTag;
import dev.jangada.backup.holds.BackupHolds;
import dev.jangada.backup.holds.BackupJudge;
import dev.jangada.backup.holds.Circumstances;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.hosts.HostFilesCapture;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.backup.read.BackupSource;
import dev.jangada.backup.read.DeletedObjects;
import dev.jangada.concurrent.Background;
import dev.jangada.kube.model.Gap;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.repository.write.WrittenSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/** Creates one backup: reads etcd and the API, and writes a snapshot of the repository. */
public final class BackupCreator {

    private final Repository repository;
    private final BackupRequest request;
    private final Earlier earlier;
    private final Instant started;
    private final long begin;

    /**
     * The earlier backups of a cluster of this name.
     *
     * @param repository where they are, and where the new backup goes
     * @param backups all of them, oldest first
     * @param holds their open holds
     */
    public record Earlier(Repository repository, List<Backup> backups, BackupHolds holds, Circumstances circumstances) {
        Optional<Backup> last() {
            return backups.reversed().stream().findFirst();
        }
    }

    private BackupCreator(BackupRequest request, Earlier earlier, Instant started, long begin) {
        this.repository = earlier.repository();
        this.request = request;
        this.earlier = earlier;
        this.started = started;
        this.begin = begin;
    }

    /**
     * Makes a backup. The etcd snapshot is taken while the repository is opened and locked; if that fails, the snapshot is cancelled.
     *
     * @param earlier waits for the repository and lists its backups
     */
    public static CreatedBackup create(BackupRequest request, Supplier<Earlier> earlier) {
        for (String tag : request.tags()) {
            boolean isPin = NumberTag.KEEP_FOR.in(List.of(tag)).isPresent();
            boolean isOfApplication = tag.equals(Backup.OF_APPLICATION) && request.isPart();
            if ((Backup.isOwn(tag) && !isPin && !isOfApplication) || tag.isBlank() || tag.contains(",")) {
                throw new Problem(ExitCode.USAGE, BackupMessage.BAD_TAG, tag);
            }
        }
        Instant started = request.clock().instant();
        long begin = System.nanoTime();
        try (var snapshot = new PendingSnapshot(request, started)) {
            return new BackupCreator(request, earlier.get(), started, begin).run(snapshot);
        }
    }

    private CreatedBackup run(PendingSnapshot snapshot) {
        SnapshotWriter writer = repository.write();
        Made made;
        try (writer;
                // Hosts that do not answer take longest, so they begin first.
                Background<HostFilesCapture> hosts = Background.start(
                        () -> HostFilesCapture.run(request.hosts(), request.workstation(), writer.root()))) {
            // Read before anything is written, so that a pack which fails is not reused.
            earlier.last().ifPresent(earlier.holds()::manifest);
            var parent = new ParentObjects(repository, earlier.backups(), request.tool());
            BackupInputs inputs =
                    BackupInputs.open(request, snapshot, () -> hosts.await().keys());
            made = write(
                    writer,
                    new CaptureContext(
                            request,
                            writer.root(),
                            inputs,
                            parent,
                            hosts,
                            earlier.circumstances().skipped().contains(Hold.HOSTS)));
        }
        return new CreatedBackup(
                new Backup(made.written.id(), made.written.snapshot()),
                made.manifest,
                made.written,
                took(),
                writer.lockProblem());
    }

    private record Made(BackupManifest manifest, WrittenSnapshot written) {}

    private Made write(SnapshotWriter writer, CaptureContext context) {
        var draft = new ManifestDraft();
        draft.warnings.addAll(request.warnings());
        BackupPart.CAPTURE_ORDER.forEach(part -> part.capture(context, draft));
        missedDatastore(draft).ifPresent(draft.gaps::add);
        request.progress().finishing();
        BackupManifest manifest = manifest(context.inputs(), draft);
        // The document of kinds gets a new time only when its content changes.
        writer.root().file(BackupLayout.KINDS, BackupLayout.file(Instant.EPOCH), BackupManifestJson.kinds(manifest));
        writer.root()
                .file(BackupLayout.MANIFEST, BackupLayout.file(manifest.asOf()), BackupManifestJson.manifest(manifest));
        return new Made(manifest, writer.finish(tree -> snapshot(tree, manifest, context.inputs())));
    }

    /** A server of k3s or RKE2 has the datastore, but could not be asked when the backup looked for it. */
    private Optional<Gap> missedDatastore(ManifestDraft draft) {
        Circumstances known = earlier.circumstances();
        boolean isExplained = request.etcd().isPresent()
                || known.skipped().contains(Hold.ETCD)
                || known.unreachable().contains(Hold.ETCD);
        return draft.hostFiles.servers().stream()
                .filter(server -> !isExplained && !server.hasExternalStore())
                .findFirst()
                .map(server -> new Gap(
                        BackupLayout.ETCD + "/" + BackupLayout.SNAPSHOT,
                        new Problem(
                                ExitCode.INCOMPLETE,
                                BackupMessage.DATASTORE_MISSED,
                                server.host(),
                                server.distribution())));
    }

    private BackupManifest manifest(BackupInputs inputs, ManifestDraft draft) {
        Instant asOf = draft.etcd.map(EtcdSnapshotInfo::takenAt).orElse(started);
        List<Problem> warnings = draft.warnings;
        Optional<String> uid = inputs.clusterUid();
        clusterWarning(UidTag.uid(uid, draft.etcd.isPresent() && draft.gaps.isEmpty()))
                .ifPresent(warnings::add);
        earlier.last()
                .filter(last -> asOf.isBefore(last.time()))
                .ifPresent(last -> warnings.add(new Problem(
                        ExitCode.DONE,
                        BackupMessage.LAST_OF_THE_FUTURE,
                        request.cluster(),
                        last.time(),
                        asOf,
                        last.id().brief())));
        draft.notCovered.addFirst(BackupManifest.VOLUME_CONTENTS);
        return new BackupManifest(
                request.tool(),
                request.cluster(),
                uid,
                inputs.api().flatMap(api -> api.provenance().kubernetesVersion()),
                inputs.api().flatMap(api -> api.provenance().server()),
                started,
                asOf,
                took(),
                request.selection(),
                draft.etcd,
                draft.encryptedValues,
                draft.hostFiles,
                draft.kinds,
                draft.notCovered,
                draft.gaps,
                warnings);
    }

    private Optional<Problem> clusterWarning(String uid) {
        boolean isNewCluster = earlier.circumstances().isNewCluster();
        if (isNewCluster && ClusterHistory.isCluster(uid)) {
            return Optional.empty();
        }
        return isNewCluster
                ? Optional.of(new Problem(ExitCode.DONE, BackupMessage.NOT_A_NEW_CLUSTER))
                : earlier.holds().history().changeTo(uid).map(ClusterChange::problem);
    }

    private Snapshot snapshot(Id tree, BackupManifest manifest, BackupInputs inputs) {
        var tags = new ArrayList<>(List.of(Backup.TAG, manifest.complete() ? Backup.COMPLETE : Backup.INCOMPLETE));
        tags.addAll(Backup.tags(request.selection(), request.isPart()));
        if (!manifest.hostFiles().servers().isEmpty()
                || manifest.etcd()
                        .filter(etcd -> etcd.origin() != EtcdSnapshotInfo.Origin.MEMBER || inputs.isK0s())
                        .isPresent()) {
            tags.add(Backup.OWN_RECOVERY);
        }
        String uid = UidTag.uid(manifest);
        tags.add(new UidTag(
                        uid,
                        ClusterHistory.isCluster(uid) && clusterWarning(uid).isEmpty())
                .text());
        request.tags().stream().filter(tag -> !tags.contains(tag)).forEach(tags::add);
        if (!request.isPart() || request.selection().isAll()) {
            // The ID of the snapshot depends on the tags, and reading its objects needs only the tree.
            var unsaved = new Backup(tree, snapshot(tree, manifest, tags));
            tags.addAll(BackupJudge.tags(
                    earlier.holds(),
                    manifest,
                    circumstances(inputs),
                    clusterWarning(uid).isPresent(),
                    (before, namespaces) -> losses(before, unsaved, manifest, namespaces)));
        }
        return snapshot(tree, manifest, tags);
    }

    private Optional<SortedMap<String, DeletedObjects.Loss>> losses(
            Backup before, Backup unsaved, BackupManifest manifest, List<String> namespaces) {
        try {
            // What a partial backup could not read has not come back.
            return earlier.holds()
                    .manifest(before)
                    .filter(_ -> namespaces.isEmpty() || manifest.complete())
                    .map(its -> DeletedObjects.between(
                            new BackupSource(repository, before, its),
                            new BackupSource(repository, unsaved, manifest),
                            namespaces));
        } catch (Problem mustNotPreventTheBackup) {
            return Optional.empty();
        }
    }

    private Snapshot snapshot(Id tree, BackupManifest manifest, List<String> tags) {
        return new Snapshot(
                manifest.asOf(),
                tree,
                earlier.last().map(Backup::id),
                BackupPart.CAPTURE_ORDER.stream()
                        .flatMap(part -> part.path(manifest).stream())
                        .sorted()
                        .toList(),
                request.cluster(),
                System.getProperty("user.name", ""),
                tags,
                request.tool());
    }

    private Circumstances circumstances(BackupInputs inputs) {
        return inputs.gap().isPresent() ? earlier.circumstances().withUnreachable(Hold.ETCD) : earlier.circumstances();
    }

    private Duration took() {
        return Duration.ofNanos(System.nanoTime() - begin);
    }
}
