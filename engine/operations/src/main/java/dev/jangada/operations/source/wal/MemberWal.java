package dev.jangada.operations.source.wal;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.BaseBackup;
import dev.jangada.backup.etcd.WorkingSnapshot;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.hosts.EtcdThroughHosts;
import dev.jangada.backup.hosts.EtcdThroughHosts.Member;
import dev.jangada.backup.moment.UnrecordedChanges;
import dev.jangada.backup.read.BackupEtcdSnapshot;
import dev.jangada.backup.replay.ReplayMessage;
import dev.jangada.backup.replay.WalHistory;
import dev.jangada.concurrent.Workers;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.etcd.storage.EtcdFile;
import dev.jangada.etcd.storage.OpenOptions;
import dev.jangada.etcd.storage.mvcc.ClusterRecords;
import dev.jangada.etcd.storage.mvcc.HashKv;
import dev.jangada.etcd.storage.mvcc.Mvcc;
import dev.jangada.files.UnfinishedDirectory;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.operations.access.EtcdHosts;
import dev.jangada.operations.access.HostFinder;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.survey.LogFile;
import dev.jangada.recovery.survey.MemberFiles;
import dev.jangada.repository.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The changes since a backup, from the write-ahead log of a healthy etcd member. If none is healthy, the logs of all members are read, and the
 * one that reaches furthest is used, unless it contradicts a log that was compared with its database.
 *
 * @param workFolder the directory for the snapshot of the backup and for copies of a member's files
 */
public record MemberWal(HostFinder hosts, Path workFolder) implements UnrecordedChanges {

    @Override
    public Optional<Found> after(Repository repository, BaseBackup base) {
        try {
            return hosts.find().flatMap(all -> {
                try (EtcdHosts connected = EtcdHosts.connect(hosts, all)) {
                    List<Member> members = connected.members();
                    return members.isEmpty() ? Optional.empty() : Optional.of(best(repository, base.backup(), members));
                }
            });
        } catch (Problem problem) {
            throw new Problem(
                    problem,
                    problem.exitCode(),
                    ReplayMessage.WAL_UNUSABLE,
                    base.backup().sourceName(),
                    problem);
        }
    }

    /**
     * What a member says about itself.
     *
     * @param upToDate when it had every committed change; empty if it has no quorum, or does not respond
     * @param hash its HashKV after that; empty if it does not respond, or the settings forbid asking
     */
    private record Asked(Member member, Optional<Instant> upToDate, Optional<HashKv> hash) {}

    private Found best(Repository repository, Backup backup, List<Member> members) {
        var asked = new ArrayList<Asked>();
        Workers.inOrder(members, members.size(), this::ask, asked::add);
        asked.sort(Comparator.comparing(one -> one.upToDate().isEmpty()));
        String clusterId =
                new Backups(repository).manifest(backup).etcd().orElseThrow().clusterId();
        var candidates = new ArrayList<WalCandidate>();
        var problems = new ArrayList<Problem>();
        try (WorkingSnapshot snapshot =
                BackupEtcdSnapshot.of(repository, backup).extract(workFolder)) {
            for (Asked one : asked) {
                try {
                    candidates.add(read(one, snapshot.mvcc(), clusterId, backup.time()));
                    if (one.upToDate().isPresent()) {
                        break;
                    }
                } catch (Problem problem) {
                    problems.add(problem);
                }
            }
            if (candidates.isEmpty()) {
                throw problems.getFirst();
            }
            Consumer<Problem> warn = hosts.user().notices()::warn;
            if (asked.getFirst().upToDate().isEmpty()) {
                // Without a healthy member, a log that cannot be used may be the one that reaches furthest.
                problems.forEach(warn);
            }
            WalCandidate best = WalCandidate.choose(
                    candidates, backup.sourceName(), snapshot.mvcc().currentRevision(), warn);
            candidates.remove(best);
            return best.found();
        } finally {
            candidates.forEach(unused -> unused.found().changes().close());
        }
    }

    private Asked ask(Member member) {
        try (EtcdClient client = EtcdClient.open(EtcdThroughHosts.access(List.of(member)))) {
            Endpoint endpoint = client.access().endpoints().getFirst();
            Instant askedAt = Instant.now();
            Optional<Instant> upToDate =
                    client.health(endpoint).problem().isEmpty() ? Optional.of(askedAt) : Optional.empty();
            // The settings can forbid the hash, because a member accepts no writes while it computes it.
            if (!hosts.user().settings().get().cluster().etcd().compareHashes()) {
                return new Asked(member, upToDate, Optional.empty());
            }
            var said = client.hashKv(endpoint, 0);
            return new Asked(
                    member, upToDate, Optional.of(new HashKv(said.hash(), said.revision(), said.compactRevision())));
        } catch (Problem noResponse) {
            return new Asked(member, Optional.empty(), Optional.empty());
        }
    }

    private WalCandidate read(Asked asked, Mvcc snapshot, String clusterId, Instant taken) {
        ConnectedHost root = asked.member().host().asRoot();
        EtcdInstallation etcd = asked.member().etcd();
        long index = ClusterRecords.of(snapshot.file()).consistentIndex().orElse(0);
        List<String> names = LogFile.namesAfter(root, etcd.logDirectory(), index);
        if (names.isEmpty() || LogFile.firstIndex(names.getFirst()) > index + 1) {
            throw new Problem(ExitCode.FAILED, ReplayMessage.WAL_TOO_SHORT, root.name());
        }
        try (UnfinishedDirectory copy = UnfinishedDirectory.in(workFolder)) {
            var files = new MemberFiles(root, copy.path());
            Optional<HashKv> hash = asked.hash().isPresent() || asked.upToDate().isPresent()
                    ? asked.hash()
                    : hashOfDatabase(files, etcd);
            files.copyLog(etcd.logDirectory(), index);
            WalHistory history = WalHistory.of(
                    snapshot,
                    clusterId,
                    new WalHistory.Copy(root.name(), files.log(), Instant.now(), hash),
                    workFolder);
            Instant until = Stream.of(asked.upToDate(), history.lastRenewal())
                    .flatMap(Optional::stream)
                    .max(Comparator.naturalOrder())
                    .orElse(taken);
            return new WalCandidate(root.name(), new Found(history, history.lastRevision(), until), hash.isPresent());
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(workFolder, e);
        }
    }

    /** Empty if the database is lost or damaged, which leaves the log usable. */
    private Optional<HashKv> hashOfDatabase(MemberFiles files, EtcdInstallation etcd) throws IOException {
        try {
            files.copyDatabase(etcd.dataDirectory() + "/member");
            try (EtcdFile database = EtcdFile.openUnchecked(
                    files.to(), new OpenOptions(/* force= */ true, /* uncommitted= */ false, workFolder))) {
                return database.verifyAndHash(1).hash();
            }
        } catch (Problem unreadable) {
            return Optional.empty();
        }
    }
}
