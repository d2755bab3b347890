package dev.jangada.operations.source;

import dev.jangada.backup.etcd.EtcdFileData;
import dev.jangada.backup.read.EtcdReadOptions;
import dev.jangada.etcd.storage.EtcdFile;
import dev.jangada.etcd.storage.EtcdFileMessage;
import dev.jangada.etcd.storage.OpenOptions;
import dev.jangada.etcd.storage.bolt.BoltMessage;
import dev.jangada.kube.storage.EtcdSource;
import dev.jangada.kube.storage.LeaseTimes;
import dev.jangada.kube.storage.encryption.BootstrapData;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.kube.storage.encryption.ServerToken;
import dev.jangada.operations.access.ClusterAccess;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.PrintedTime;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;

/** Opens etcd files as sources of Kubernetes objects. */
final class EtcdSourceOpener {

    private final ClusterAccess cluster;

    EtcdSourceOpener(ClusterAccess cluster) {
        this.cluster = cluster;
    }

    /**
     * Opens an etcd file.
     *
     * @param checked whether a snapshot is first read to its end and compared with the SHA-256 in it
     * @throws Problem if it cannot be opened, is corrupt, or its revision was compacted
     */
    EtcdSource open(SourceName.EtcdFile name, boolean checked, Role role) {
        EtcdReadOptions options = cluster.etcdReadOptions();
        EtcdFile file = file(name.file(), cluster.overrides().etcdForce());
        var data = new EtcdFileData(file, name.file(), name.toString());
        boolean opened = false;
        try {
            if (checked) {
                data.requireValidChecksum();
            }
            for (LocalizedMessage remark : file.remarks()) {
                if (checked || remark.message() != EtcdFileMessage.NO_CHECKSUM) {
                    cluster.user()
                            .notices()
                            .warn(remark.message(), remark.arguments().toArray());
                }
            }
            EncryptionConfiguration keys = withBootstrapKeys(options.encryption(), data, name.file());
            long revision = switch (name.at().orElseGet(PointInTime.Now::new)) {
                case PointInTime.Revision(long number) -> number;
                case PointInTime.Now _ -> data.currentRevision();
                case PointInTime.Time(Instant time) ->
                    revisionAt(
                            time,
                            name.file(),
                            LeaseTimes.of(EtcdSource.open(data, data.currentRevision(), keys, options.prefix()))
                                    .tailMap(file.mvcc().compactRevision(), true));
            };
            // Closes the file itself if it fails.
            opened = true;
            EtcdSource source = EtcdSource.open(data, revision, keys, options.prefix());
            ChosenMoment.of(name, source)
                    .map(moment -> moment.notice(role))
                    .ifPresent(cluster.user().notices()::announce);
            return source;
        } finally {
            if (!opened) {
                data.close();
            }
        }
    }

    /** Adds the keys that k3s and RKE2 keep in the file itself, if the user passes their token. */
    private EncryptionConfiguration withBootstrapKeys(EncryptionConfiguration given, EtcdFileData data, Path file) {
        return cluster.overrides()
                .tokenFile()
                .map(ServerToken::read)
                .map(token -> BootstrapData.open(
                        data.at(data.currentRevision(), BootstrapData.PREFIX), token, file.toString()))
                .map(bootstrap -> given.and(bootstrap.encryption()))
                .orElse(given);
    }

    /** The last dated revision before the first one that is later than a time. */
    private static long revisionAt(Instant time, Path file, NavigableMap<Long, Instant> times) {
        if (times.isEmpty()) {
            throw new Problem(ExitCode.USAGE, SourceMessage.FILE_WITHOUT_TIMES, file);
        }
        Instant first = times.firstEntry().getValue();
        Instant last = times.lastEntry().getValue();
        if (PrintedTime.means(time, first)) {
            return times.firstKey();
        }
        if (time.isBefore(first) || time.isAfter(last)) {
            throw new Problem(
                    ExitCode.USAGE,
                    SourceMessage.TIME_NOT_IN_FILE,
                    file,
                    time.toString(),
                    first.toString(),
                    last.toString());
        }
        return times.entrySet().stream()
                .takeWhile(entry -> !entry.getValue().isAfter(time))
                .mapToLong(Map.Entry::getKey)
                .max()
                .orElseThrow();
    }

    private static EtcdFile file(Path path, boolean force) {
        OpenOptions options = OpenOptions.defaults();
        try {
            return EtcdFile.openDatastore(path, force ? options.withForce() : options, _ -> {});
        } catch (Problem problem) {
            if (problem.is(BoltMessage.HELD)) {
                throw new Problem(problem, ExitCode.REFUSED, SourceMessage.ETCD_HELD, path);
            }
            throw problem.is(BoltMessage.MAY_BE_HELD)
                    ? new Problem(problem, ExitCode.REFUSED, SourceMessage.ETCD_MAY_BE_HELD, path)
                    : problem;
        }
    }
}
