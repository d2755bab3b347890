package dev.jangada.backup.moment;

import static dev.jangada.backup.moment.RecordedEtcd.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.jangada.backup.changes.BaseBackup;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.create.BackupRequest;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.BackupManifestJson;
import dev.jangada.backup.format.EncryptedValues;
import dev.jangada.backup.incident.Exclusions;
import dev.jangada.backup.incident.LogScanner;
import dev.jangada.backup.incident.LogSummary;
import dev.jangada.backup.read.EtcdReadOptions;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.storage.EtcdSource;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.Snapshot;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.UnaryOperator;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which moment a time or a revision means, and what its objects are. */
@Standalone
final class MomentsTest {

    private static final String DEFINITION = "/registry/apiextensions.k8s.io/customresourcedefinitions/";

    private static EtcdCluster etcd;

    @TempDir
    private Path folder;

    private RecordedEtcd cluster;

    @BeforeAll
    static void start() {
        etcd = EtcdCluster.start(_ -> {});
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    @BeforeEach
    void open() {
        cluster = new RecordedEtcd(etcd, folder, "/registry");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private static List<KubeObject> read(ObjectSource source, String kind) {
        var objects = new ArrayList<KubeObject>();
        var _ = source.readInOrder(
                source.kinds().find(kind).getFirst(), Selection.ALL, NamespacedName.START, objects::add);
        return objects;
    }

    private static List<String> values(ObjectSource source, String kind) {
        return read(source, kind).stream()
                .map(object ->
                        object.name() + "=" + object.tree().at("/data/value").asText())
                .toList();
    }

    /** The names of the moments that a refusal offers. */
    private static List<Object> offered(MomentMessage message, ThrowingCallable refused) {
        Problem problem = catchThrowableOfType(Problem.class, refused);
        assertThat(problem.message()).isEqualTo(message);
        var names = new ArrayList<Object>();
        Object rest = problem.localized().arguments().getLast();
        while (rest instanceof LocalizedMessage line) {
            names.add(line.arguments().getFirst());
            rest = line.arguments().getLast();
        }
        return names;
    }

    @Test
    void aMomentPrefersABackupWhoseNewestVerificationHasNotFailed() {
        Backup older = cluster.record();
        cluster.configMap("a", "1");
        Backup newer = cluster.record();
        long revision = cluster.configMap("a", "2");

        verified(newer, Evidence.Verdict.FAILED, 30);
        Moment moment = cluster.moments().at(revision);
        assertThat(moment.base().backup().id()).isEqualTo(older.id());
        assertThat(values(cluster.open(moment), "ConfigMap")).containsExactly("a=2");
        assertThat(cluster.moments().newest(cluster.time).base().backup().id()).isEqualTo(older.id());
        assertThat(cluster.moments(Optional.of(newer), UnrecordedChanges.NONE)
                        .at(revision)
                        .base()
                        .backup()
                        .id())
                .as("if it is named")
                .isEqualTo(newer.id());

        verified(older, Evidence.Verdict.FAILED, 20);
        assertThat(cluster.moments().at(revision).base().backup().id())
                .as("if all have failed")
                .isEqualTo(newer.id());

        verified(older, Evidence.Verdict.OK, 10);
        verified(newer, Evidence.Verdict.OK, 10);
        assertThat(cluster.moments().at(revision).base().backup().id())
                .as("after a repair")
                .isEqualTo(newer.id());
    }

    private void verified(Backup backup, Evidence.Verdict verdict, int secondsAgo) {
        var _ = new EvidenceStore(cluster.repository)
                .add(Evidence.of(
                        Evidence.Kind.VERIFY,
                        backup,
                        Instant.now().minusSeconds(secondsAgo),
                        Duration.ZERO,
                        verdict,
                        "jangada test",
                        Map.of(),
                        List.of()));
    }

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
    void aTimeMeansTheLastRevisionBeforeItAndItsNameAlwaysDoes() {
        Backup first = cluster.record();
        long wanted = cluster.configMap("settings", "good");
        Instant then = cluster.time;
        cluster.configMap("settings", "bad");
        Moment moment = cluster.moments().at(then.plusSeconds(59), cluster.time);

        assertThat(moment.revision()).isEqualTo(wanted);
        assertThat(moment.time()).isEqualTo(then);
        assertThat(moment.sourceName()).isEqualTo(first.sourceName() + "@" + wanted);
        assertThat(values(cluster.open(moment), "cm")).containsExactly("settings=good");

        cluster.record();
        cluster.writer.flush();
        var _ = cluster.writer.fold(cluster.time, "jangada test");
        Moment pinned =
                cluster.moments(Optional.of(first), UnrecordedChanges.NONE).at(wanted);
        assertThat(cluster.open(pinned).digest()).isEqualTo(cluster.open(moment).digest());
    }

    @Test
    void aMomentWithoutChangesIsItsBackup() {
        Backup backup = cluster.record();

        assertThat(cluster.newest().provenance().source()).isEqualTo(backup.sourceName());
        assertThat(cluster.newest().digest())
                .isEqualTo(cluster.backups.open(backup).digest());
    }

    @Test
    void whatIsNotCoveredIsRefusedWithTheNearestMoments() {
        Backup first = cluster.record();
        Instant start = cluster.time;
        long beforeGap = cluster.configMap("settings", "1");
        Instant gap = cluster.time.plusSeconds(1);
        cluster.pause();
        long lost = cluster.configMap("settings", "2");
        cluster.configMap("settings", "3");
        Backup second = cluster.record();
        long last = cluster.configMap("settings", "4");
        Moments moments = cluster.moments();
        Instant now = cluster.time.plusSeconds(600);

        assertThat(offered(MomentMessage.NOT_COVERED, () -> moments.at(lost)))
                .containsExactly(first.sourceName() + "@" + beforeGap, second.sourceName());
        assertThat(offered(MomentMessage.NOT_COVERED, () -> moments.at(gap, now)))
                .hasSize(2);
        assertThat(offered(MomentMessage.NOT_COVERED, () -> moments.at(start.minusSeconds(60), now)))
                .containsExactly(first.sourceName());
        assertThat(offered(MomentMessage.NOT_COVERED, () -> moments.at(cluster.time.plusSeconds(1), now)))
                .containsExactly(second.sourceName() + "@" + last, "backup:@now");
        assertThat(moments.newest(now).revision()).isEqualTo(last);
    }

    @Test
    void everyPrintedMomentIsAcceptedWhenPasted() {
        long seed = Long.getLong("jangada.seed", 1);
        var random = new Random(seed);
        var printed = new ArrayList<Instant>();
        Backup unrecorded = cluster.backup(UnaryOperator.identity()).backup();
        printed.add(unrecorded.time());
        printed.add(cluster.backups.manifest(unrecorded).etcd().orElseThrow().takenAt());
        for (int window = 0; window < 4; window++) {
            cluster.time = cluster.time.plusSeconds(600).plusMillis(random.nextInt(1, 1000));
            cluster.record();
            for (int i = random.nextInt(3); i > 0; i--) {
                cluster.time = cluster.time.plusMillis(random.nextInt(1000));
                cluster.configMap("settings", window + "-" + i);
                printed.add(cluster.time);
            }
            cluster.pause();
            cluster.configMap("settings", "in gap " + window);
        }
        Moments moments = cluster.moments();
        ChangeLog log = ChangeLog.open(cluster.repository, RecordedEtcd.CLUSTER);
        log.windows()
                .forEach(window -> printed.addAll(
                        List.of(window.first().time(), window.last().time())));
        LogSummary summary = new LogScanner(Exclusions.NONE).scan(log, Instant.EPOCH);

        for (Instant time : printed) {
            Instant pasted = time.truncatedTo(ChronoUnit.SECONDS);
            assertThat(moments.at(pasted, cluster.time).time())
                    .as("%s, seed %d", time, seed)
                    .isBefore(pasted.plusSeconds(60));
            if (log.at(time).isPresent()) {
                assertThat(summary.at(pasted).flatMap(summary::source))
                        .as("%s, seed %d", time, seed)
                        .isPresent();
            }
        }
    }

    @Test
    void aMomentNextToChangesThatWereReadLateIsApproximate() {
        cluster.record();
        long exact = cluster.configMap("settings", "live");
        Instant then = cluster.time;
        cluster.delay = Duration.ofSeconds(10);
        long late = cluster.configMap("settings", "caught up");
        Moments moments = cluster.moments();

        assertThat(moments.at(exact).timeError()).isEqualTo(TimeError.NONE);
        assertThat(moments.at(then.plusSeconds(50), cluster.time).timeError()).isEqualTo(TimeError.NONE);
        assertThat(moments.at(then.plusSeconds(51), cluster.time).timeError()).isEqualTo(new TimeError(10));
        assertThat(moments.at(late).timeError()).isEqualTo(new TimeError(10));
        assertThat(history(cluster.newest().kinds().find("cm").getFirst(), "settings"))
                .hasSize(2);
        assertThat(cluster.warnings).extracting(Problem::message).containsExactly(MomentMessage.APPROXIMATE_TIME);
    }

    @Test
    void withoutARecorderOnlyBackupsAreCovered() {
        assertThat(catchThrowableOfType(Problem.class, () -> cluster.moments().newest(Instant.now()))
                        .message())
                .isEqualTo(MomentMessage.NO_ETCD_BACKUP);
        Backup backup = cluster.backup(UnaryOperator.identity()).backup();
        Instant later = Instant.now().plusSeconds(60);

        assertThat(offered(MomentMessage.NOT_RECORDED, () -> cluster.moments().at(later, later)))
                .containsExactly(backup.sourceName(), "backup:@now");
        assertThat(cluster.moments().newest(later).sourceName()).isEqualTo(backup.sourceName());
    }

    @Test
    void unrecordedChangesCoverTheTimeAfterTheRecorderStopped() {
        cluster.record();
        cluster.configMap("settings", "1");
        cluster.writer.flush();
        long wanted = cluster.configMap("settings", "2");
        Instant then = cluster.time;
        long last = cluster.configMap("settings", "3");
        // This one has seen only the first change. The others reach it as a member's WAL would.
        var moments = new Moments(
                cluster.backups,
                RecordedEtcd.CLUSTER,
                Optional.empty(),
                (repository, _) -> {
                    ChangeLog log = ChangeLog.open(repository, RecordedEtcd.CLUSTER);
                    String timeline = log.live().orElseThrow().id();
                    return Optional.of(new UnrecordedChanges.Found(
                            (after, end, filter) -> log.read(timeline, after, end, filter), last, cluster.time));
                },
                cluster.warnings::add);
        cluster.writer.flush();
        Instant now = cluster.time.plusSeconds(600);

        assertThat(moments.at(then.plusSeconds(59), now).revision()).isEqualTo(wanted);
        assertThat(values(cluster.open(moments.at(wanted)), "cm")).containsExactly("settings=2");
        assertThat(moments.newest(now).revision()).isEqualTo(last);
        assertThat(offered(MomentMessage.NOT_COVERED, () -> moments.at(now, now)))
                .first()
                .asString()
                .endsWith("@" + last);
    }

    @Test
    void anIncompleteBackupCountsIfTheWalDoesNotReachTheCompleteOne() {
        Backup complete = cluster.backup(UnaryOperator.identity()).backup();
        long revision = cluster.configMap("settings", "1");
        Backup replaced = cluster.backup(UnaryOperator.identity()).backup();
        Snapshot like = replaced.snapshot();
        try (var writer = cluster.repository.write(Optional.empty())) {
            cluster.repository.tree(like.tree()).root().nodes().forEach(writer.root()::entry);
            writer.finish(tree -> new Snapshot(
                    like.time(),
                    tree,
                    Optional.empty(),
                    like.paths(),
                    RecordedEtcd.CLUSTER,
                    "test",
                    List.of(Backup.TAG, Backup.INCOMPLETE),
                    "jangada test"));
        }
        assertThat(cluster.repository.forget(List.of(replaced.id()))).isEmpty();
        Backup incomplete = cluster.backups.list(Optional.empty()).getLast();
        Instant now = Instant.now().plusSeconds(600);
        var wal = new UnrecordedChanges.Found((_, _, _) -> Collections.emptyIterator(), revision + 5, now);
        Moments shortWal = cluster.moments(
                Optional.empty(), (_, base) -> Optional.of(wal).filter(_ -> base.revision() == revision));
        Moments longWal = cluster.moments(Optional.empty(), (_, _) -> Optional.of(wal));

        assertThat(incomplete.complete()).isFalse();
        assertThat(cluster.moments().newest(now).sourceName()).isEqualTo(incomplete.sourceName());
        assertThat(cluster.moments().at(revision).sourceName()).isEqualTo(incomplete.sourceName());
        assertThat(shortWal.newest(now).sourceName()).isEqualTo(incomplete.sourceName() + "@" + (revision + 5));
        assertThat(shortWal.at(now, now).base()).isEqualTo(new BaseBackup(incomplete, revision));
        assertThat(longWal.newest(now).sourceName()).isEqualTo(complete.sourceName() + "@" + (revision + 5));
    }

    @Test
    void aRecorderThatIsBehindDoesNotHideANewerSnapshot() {
        cluster.record();
        cluster.pause();
        long revision = cluster.configMap("settings", "1");
        cluster.backup(UnaryOperator.identity());

        assertThat(cluster.moments().newest(Instant.now()).revision()).isEqualTo(revision);
    }

    @Test
    void aRevisionOfTwoTimelinesNeedsItsBackupOrATime() {
        Backup first = cluster.record();
        long base = etcd.gateway().revision();
        long revision = cluster.configMap("settings", "first history");
        Instant then = cluster.time;
        // A restore of the first backup, after which the same revision deletes another key.
        Backup second =
                copy(first, cluster.backups.manifest(first), first.snapshot().paths(), new byte[0]);
        cluster.writer.begin("0", base, then.plusSeconds(600));
        cluster.writer.base(second, base);
        cluster.writer.append(List.of(Change.deletion(
                revision, 0, "/registry/pods/shop/web".getBytes(StandardCharsets.UTF_8), then.plusSeconds(660))));

        assertThat(offered(
                        MomentMessage.REVISION_AMBIGUOUS,
                        () -> cluster.moments().at(revision)))
                .containsExactly(first.sourceName() + "@" + revision, second.sourceName() + "@" + revision);
        assertThat(cluster.moments(Optional.of(first), UnrecordedChanges.NONE)
                        .at(revision)
                        .time())
                .isEqualTo(then);
        assertThat(values(cluster.open(cluster.moments().at(then, then.plusSeconds(900))), "cm"))
                .containsExactly("settings=first history");
    }

    /** Stores a backup that has only a manifest and an EncryptionConfiguration. */
    private Backup copy(Backup original, BackupManifest manifest, List<String> paths, byte[] keys) {
        Instant now = Instant.now();
        try (var writer = cluster.repository.write(Optional.empty())) {
            NodeAttributes file = BackupLayout.file(now);
            writer.root().file("encryption.yaml", file, keys);
            writer.root().file(BackupLayout.KINDS, file, BackupManifestJson.kinds(manifest));
            writer.root().file(BackupLayout.MANIFEST, file, BackupManifestJson.manifest(manifest));
            var written = writer.finish(tree -> new Snapshot(
                    now,
                    tree,
                    Optional.empty(),
                    paths,
                    RecordedEtcd.CLUSTER,
                    "test",
                    original.snapshot().tags(),
                    "jangada test"));
            return cluster.backups.find(written.id().toString(), Optional.empty());
        }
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
                BackupRequest.of(request.cluster(), request.etcd(), Optional.of(api), "test", request.workFolder()));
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
        cluster.record(
                request -> request.withSelection(Selection.ALL.withNamespaces(List.of(Glob.of("shop")), List.of())));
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

    private List<String> history(ResourceKind kind, String name) {
        var lines = new ArrayList<String>();
        new MomentHistory(
                        cluster.backups,
                        cluster.moments().at(cluster.time, cluster.time),
                        cluster.options,
                        kind,
                        new NamespacedName("shop", name),
                        (revision, time) -> lines.add(revision.object()
                                        .map(stored -> stored.object()
                                                .tree()
                                                .at("/data/value")
                                                .asText())
                                        .orElse("deleted")
                                + time.map(recorded -> " " + recorded).orElse("")))
                .read(cluster.warnings::add);
        return lines;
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
