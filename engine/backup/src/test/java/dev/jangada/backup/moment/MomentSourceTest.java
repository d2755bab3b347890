package dev.jangada.backup.moment;

import static dev.jangada.backup.moment.RecordedEtcd.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.EncryptedValues;
import dev.jangada.backup.play.BackupRequests;
import dev.jangada.backup.read.EtcdReadOptions;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.storage.EtcdSource;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.problem.Problem;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.UnaryOperator;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The objects of a moment, and their history. */
@Tag("release")
@Tag("continuous-backup")
@Standalone
final class MomentSourceTest extends WithRecordedEtcd {

    private static final String DEFINITION = "/registry/apiextensions.k8s.io/customresourcedefinitions/";

    @Test
    void everyRevisionHasTheObjectsThatEtcdHadThen() {
        long seed = Long.getLong("jangada.seed", 1);
        var random = new Random(seed);
        List<String> kinds = List.of("ConfigMap", "Event", "Lease");
        var revisions = new ArrayList<Long>();
        for (int i = 0; i < 70; i++) {
            if (i == 10 || i == 40) {
                cluster.record();
            } else if (i == 55) {
                cluster.writer.flush();
                var _ = cluster.writer.fold(cluster.time, "jangada test");
            }
            String kind = kinds.get(random.nextInt(kinds.size()));
            String name = "object-" + random.nextInt(4);
            String key = "/registry/" + kind.toLowerCase(Locale.ROOT) + "s/shop/" + name;
            String apiVersion = kind.equals("Lease") ? "coordination.k8s.io/v1" : "v1";
            revisions.add(
                    cluster.has(key) && random.nextInt(3) == 0
                            ? cluster.delete(key)
                            : cluster.put(key, object(apiVersion, kind, "shop", name, "v" + i)));
        }
        Backup last = cluster.backup(UnaryOperator.identity()).backup();
        Moments moments = cluster.moments();

        for (long revision : revisions.subList(10, revisions.size())) {
            MomentSource moment = cluster.open(moments.at(revision));
            try (EtcdSource snapshot = cluster.backups.openEtcd(last, OptionalLong.of(revision), cluster.options)) {
                for (String kind : kinds) {
                    assertThat(read(moment, kind).stream().map(KubeObject::tree))
                            .as("%s at revision %d, seed %d", kind, revision, seed)
                            .isEqualTo(read(snapshot, kind).stream()
                                    .map(KubeObject::tree)
                                    .toList());
                }
            }
        }
        assertThat(cluster.warnings).isEmpty();
    }

    @Test
    void aMomentWithoutChangesIsItsBackup() {
        Backup backup = cluster.record();

        assertThat(cluster.newest().provenance().source()).isEqualTo(backup.sourceName());
        assertThat(cluster.newest().digest())
                .isEqualTo(cluster.backups.open(backup).digest());
    }

    private void backUpKey(Backup like, String name) {
        BackupManifest it = cluster.backups.manifest(like);
        var manifest = new BackupManifest(
                it.tool(),
                it.cluster(),
                it.clusterUid(),
                it.kubernetesVersion(),
                it.server(),
                it.startedAt(),
                it.asOf(),
                it.duration(),
                it.selection(),
                Optional.empty(),
                Optional.of(new EncryptedValues(1, 1, Optional.of("encryption.yaml"))),
                it.hostFiles(),
                List.of(),
                it.notCovered(),
                it.gaps(),
                it.warnings());
        String configuration = """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources: [{resources: [secrets], providers: [{aesgcm: {keys: [{name: %s, secret: "%s"}]}}]}]
                """.formatted(name, Base64.getEncoder().encodeToString(key(name)));
        copy(like, manifest, List.of(Backup.HOSTS_PATH), configuration.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] key(String name) {
        return name.repeat(32).substring(0, 32).getBytes(StandardCharsets.US_ASCII);
    }

    private void encryptedSecret(String name, String keyName) throws GeneralSecurityException {
        String etcdKey = "/registry/secrets/shop/" + name;
        var nonce = new byte[12];
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key(keyName), "AES"), new GCMParameterSpec(128, nonce));
        cipher.updateAAD(etcdKey.getBytes(StandardCharsets.UTF_8));
        var value = new ByteArrayOutputStream();
        value.writeBytes(("k8s:enc:aesgcm:v1:" + keyName + ":").getBytes(StandardCharsets.UTF_8));
        value.writeBytes(nonce);
        value.writeBytes(cipher.doFinal(object("v1", "Secret", "shop", name, keyName)));
        cluster.put(etcdKey, value.toByteArray());
    }

    @Test
    void aRotatedKeyComesFromALaterBackupAndWithoutItNoOlderValueIsShown() throws GeneralSecurityException {
        cluster.put("/registry/secrets/shop/b", object("v1", "Secret", "shop", "b", "older"));
        Backup base = cluster.record();
        backUpKey(base, "key1");
        encryptedSecret("a", "key1");
        encryptedSecret("b", "key2");
        MomentSource withoutKey = cluster.newest();
        ResourceKind secrets = withoutKey.kinds().find("secrets").getFirst();
        var readable = new ArrayList<String>();

        Problem problem = catchThrowableOfType(
                Problem.class, () -> withoutKey.read(secrets, Selection.ALL, secret -> readable.add(secret.name())));

        assertThat(problem.code()).isEqualTo("no-such-key");
        assertThat(readable).containsExactly("a");
        backUpKey(base, "key2");
        assertThat(values(cluster.newest(), "secrets")).containsExactly("a=key1", "b=key2");
    }

    private void define(String plural, String kind, String storage) {
        cluster.put(DEFINITION + plural + ".example.com", """
                {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": "%1$s.example.com"},
                 "spec": {"group": "example.com", "scope": "Namespaced", "names": {"plural": "%1$s", "kind": "%2$s", "shortNames": ["x%1$s"]},
                  "versions": [{"name": "v1", "storage": %3$b}, {"name": "v2", "storage": %4$b}]}}
                """.formatted(
                        plural, kind, storage.equals("v1"), storage.equals("v2"))
                .getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void definitionsThatCameOrChangedAfterTheBackupCount() {
        define("widgets", "Widget", "v1");
        cluster.put("/registry/example.com/widgets/shop/old", object("example.com/v1", "Widget", "shop", "old", "1"));
        cluster.record();
        define("widgets", "Widget", "v2");
        cluster.put("/registry/example.com/widgets/shop/new", object("example.com/v2", "Widget", "shop", "new", "2"));
        // It has the plural of a built-in kind, as Calico's NetworkPolicy has.
        define("configmaps", "Map", "v1");
        cluster.put("/registry/example.com/configmaps/shop/a", object("example.com/v1", "Map", "shop", "a", "custom"));
        cluster.configMap("a", "built-in");
        MomentSource source = cluster.newest();
        ResourceKind later = source.kinds().find("xconfigmaps").getFirst();

        assertThat(read(source, "widgets"))
                .extracting(KubeObject::apiVersion)
                .containsExactly("example.com/v2", "example.com/v2");
        assertThat(source.coverage().covers(later.groupKind())).isTrue();
        assertThat(values(source, "xconfigmaps")).containsExactly("a=custom");
        assertThat(values(source, "configmaps")).containsExactly("a=built-in");
        assertThat(history(later, "a")).hasSize(1);
    }

    @Test
    void anAggregatedApiIsReadFromTheBackupWithAWarning() {
        cluster.put(
                "/registry/apiregistration.k8s.io/apiservices/v1.example.com", """
                {"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService", "metadata": {"name": "v1.example.com"},
                 "spec": {"service": {"name": "api"}}}
                """.getBytes(StandardCharsets.UTF_8));
        FakeSource api = new FakeSource().add(KubeObject.of(object("example.com/v1", "Widget", "shop", "a", "1")));
        cluster.record(request ->
                BackupRequests.of(request.cluster(), request.etcd(), Optional.of(api), "test", request.workFolder()));
        cluster.configMap("settings", "1");
        MomentSource source = cluster.newest();

        assertThat(values(source, "cm")).hasSize(1);
        assertThat(cluster.warnings).isEmpty();
        assertThat(values(source, "widgets"))
                .isEqualTo(values(source, "widgets"))
                .containsExactly("a=1");
        assertThat(cluster.warnings).extracting(Problem::message).containsExactly(MomentMessage.AGGREGATED_API);
    }

    @Test
    void aLimitedBackupLimitsTheChanges() {
        cluster.record(request -> BackupRequests.withSelection(
                request, Selection.ALL.withNamespaces(List.of(Glob.of("shop")), List.of())));
        cluster.configMap("inside", "1");
        cluster.put("/registry/configmaps/bank/outside", object("v1", "ConfigMap", "bank", "outside", "1"));

        assertThat(values(cluster.newest(), "cm")).containsExactly("inside=1");
    }

    @Test
    void anotherPrefixIsDetectedOrAskedFor() {
        cluster.close();
        cluster = new RecordedEtcd(etcd, folder.resolve("other"), "/other");
        cluster.record();
        cluster.put("/other/configmaps/shop/a", object("v1", "ConfigMap", "shop", "a", "1"));
        Moment moment = cluster.moments().at(cluster.time, cluster.time);
        var given = new EtcdReadOptions(cluster.options.encryption(), Optional.of("other/"), folder);

        assertThat(catchThrowableOfType(Problem.class, () -> cluster.open(moment))
                        .message())
                .isEqualTo(MomentMessage.UNKNOWN_PREFIX);
        assertThat(values(new MomentSource(cluster.backups, moment, given, cluster.warnings::add), "cm"))
                .containsExactly("a=1");
        cluster.put("/other/masterleases/10.0.0.11", new byte[1]);
        assertThat(values(cluster.newest(), "cm")).containsExactly("a=1");
    }

    @Test
    void aHistoryHasEveryChangeWithItsTimeAndShowsWhatHappenedInAGap() {
        cluster.configMap("settings", "in the backup");
        cluster.record();
        cluster.configMap("settings", "changed");
        Instant changed = cluster.time;
        cluster.record();
        cluster.delete("/registry/configmaps/shop/settings");
        Instant deleted = cluster.time;
        cluster.pause();
        cluster.configMap("settings", "in the gap");
        cluster.record();
        cluster.configMap("other", "1");
        cluster.pause();
        cluster.delete("/registry/configmaps/shop/settings");
        cluster.record();
        ResourceKind kind = cluster.newest().kinds().find("cm").getFirst();

        assertThat(history(kind, "settings"))
                .containsExactly("in the backup", "changed " + changed, "deleted " + deleted, "in the gap", "deleted");
        assertThat(cluster.warnings)
                .extracting(Problem::message)
                .containsExactly(MomentMessage.HISTORY_GAP, MomentMessage.HISTORY_GAP);
    }
}
