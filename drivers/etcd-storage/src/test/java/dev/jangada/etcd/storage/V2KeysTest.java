package dev.jangada.etcd.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.EtcdMember;
import dev.jangada.lab.EtcdVersion;
import dev.jangada.problem.LocalizedMessage;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** flannel and Calico of old keep a cluster's network in keys of the v2 API, which no snapshot and no restore has. */
@Tag("release")
@Tag("etcd")
@Tag("lab")
class V2KeysTest {

    @TempDir
    Path folder;

    @Test
    void aMemberThatHasSomeSaysSo() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.start(
                        options -> options.version(EtcdVersion.V3_4).flags("--enable-v2", "--snapshot-count=20"));
                HttpClient http = HttpClient.newHttpClient()) {
            EtcdMember member = etcd.member(0);
            member.stop();
            assertThat(codes(member)).doesNotContain("old-keys");
            member.restart();
            var put = HttpRequest.newBuilder(URI.create(member.endpoint() + "/v2/keys/coreos.com/network/config"))
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .PUT(HttpRequest.BodyPublishers.ofString("value=10.0.0.0"))
                    .build();
            assertThat(http.send(put, HttpResponse.BodyHandlers.ofString()).statusCode())
                    .isEqualTo(201);
            member.stop();
            // In the log alone.
            assertThat(codes(member)).contains("old-keys");
            member.restart();
            for (int i = 0; i < 50; i++) {
                var _ = member.gateway().put("k", new byte[1]);
            }
            member.stop();
            // By now in a snapshot of raft's.
            assertThat(codes(member)).contains("old-keys");
        }
    }

    /** Kubespray's backups, up to etcd 3.5: both in one directory, and only the snapshot has the keys of Kubernetes. */
    @Test
    void theSnapshotBesideABackupOfTheOldKeysIsRead() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.start(options -> options.version(EtcdVersion.V3_4))) {
            EtcdMember member = etcd.member(0);
            member.gateway().put("k", new byte[1]);
            Path backup = Files.createDirectory(folder.resolve("etcd-2026-12-01_02:30:00"));
            run(
                    "env",
                    "ETCDCTL_API=2",
                    EtcdVersion.V3_4.etcdctl().toString(),
                    "backup",
                    "--data-dir",
                    member.dataDirectory().toString(),
                    "--backup-dir",
                    backup.toString());
            try (EtcdFile file = EtcdFile.open(backup, OpenOptions.defaults())) {
                assertThatThrownBy(file::mvcc).hasMessageContaining("use a snapshot instead");
            }
            Path snapshot = backup.resolve("snapshot.db");
            run(
                    EtcdVersion.V3_4.etcdctl().toString(),
                    "--endpoints",
                    member.endpoint(),
                    "snapshot",
                    "save",
                    snapshot.toString());
            try (EtcdFile file = EtcdFile.open(backup, OpenOptions.defaults())) {
                assertThat(file.name()).isEqualTo(snapshot.toString());
                assertThat(file.mvcc().currentRevision()).isEqualTo(2);
            }
            // A snapshot that somebody left in the data directory is older than that.
            member.stop();
            Files.copy(snapshot, member.dataDirectory().resolve("snapshot.db"));
            try (EtcdFile file = EtcdFile.open(member.dataDirectory(), OpenOptions.defaults())) {
                assertThat(file.kind()).isEqualTo(EtcdFile.Kind.MEMBER);
            }
        }
    }

    private static void run(String... command) {
        var _ = CommandResult.of(List.of(command), new byte[0]).orFail();
    }

    private static List<String> codes(EtcdMember member) {
        try (EtcdFile file = EtcdFile.open(member.dataDirectory(), OpenOptions.defaults())) {
            return file.remarks().stream().map(LocalizedMessage::code).toList();
        }
    }
}
