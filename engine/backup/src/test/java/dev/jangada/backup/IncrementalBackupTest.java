package dev.jangada.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.create.BackupRequest;
import dev.jangada.backup.create.CreateProgress;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.create.EtcdSnapshotRequest;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.holds.Circumstances;
import dev.jangada.backup.parts.BackupCreator;
import dev.jangada.backup.play.BackupRequests;
import dev.jangada.backup.play.PlainRepository;
import dev.jangada.backup.verify.VerifyOptions;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.Standalone;
import dev.jangada.protobuf.ProtoWriter;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.BlobType;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.prune.PruneOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup that reuses objects of its parent has the same tree and manifest as one that decodes all of them. */
@Tag("release")
@Tag("backup")
@Standalone
final class IncrementalBackupTest {

    private static final String CLUSTER = "production";
    private static final String TOOL = "jangada 1";
    private static final String KEY = "0123456789abcdef0123456789abcdef";

    /** Two Namespaces and three ConfigMaps. */
    private static final int OBJECTS = 5;

    @TempDir
    private Path directory;

    private EtcdCluster etcd;
    private EtcdClient client;
    private Repository cached;
    private Repository uncached;

    @BeforeEach
    @SuppressWarnings("NullAway")
    void start() {
        startEtcd("first");
        uncached = PlainRepository.init(directory.resolve("repository"));
        cached = Repository.open(
                new LocalBackend(directory.resolve("repository")),
                PlainRepository.PASSPHRASE.toCharArray(),
                PlainRepository.options().withCache(directory.resolve("cache")));
    }

    private void startEtcd(String content) {
        etcd = EtcdCluster.start(options -> options.members(1));
        client = EtcdClient.open(EtcdAccess.to(List.of(Endpoint.of(etcd.endpoints(), false))));
        for (String name : List.of("kube-system", "shop")) {
            put("namespaces/" + name, """
                    {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"%s","uid":"uid-%1$s"}}""".formatted(name));
        }
        putConfigMap("kube-system", "dns", "coredns");
        putConfigMap("shop", "prices", content);
        putConfigMap("shop", "stock", "full");
    }

    @AfterEach
    void stop() {
        cached.close();
        uncached.close();
        client.close();
        etcd.close();
    }

    @Test
    void onlyChangedObjectsAreDecoded() {
        assertThat(reused(request())).isZero();
        assertThat(reused(request())).isEqualTo(OBJECTS);

        putConfigMap("shop", "prices", "higher");
        putConfigMap("shop-2", "system:new", "x");
        var _ = etcd.gateway().delete("/registry/configmaps/kube-system/dns");
        assertThat(reused(request())).isEqualTo(OBJECTS - 2);
        assertThat(file("configmaps/shop/prices.json")).contains("higher");
        assertThat(reused(request())).isEqualTo(OBJECTS);

        // The same value with a new resourceVersion.
        putConfigMap("shop", "stock", "full");
        assertThat(reused(request())).isEqualTo(OBJECTS - 1);
        assertThat(PlainRepository.restic(directory.resolve("repository"), Map.of(), List.of("check", "--read-data")))
                .contains("no errors were found");
    }

    @Test
    void randomChangesGiveTheTreeOfAFullBackup() {
        long seed = Long.getLong("jangada.seed", 1);
        var random = new Random(seed);
        // More keys than are compared at a time.
        for (int batch = 0; batch < 42; batch++) {
            var values = new HashMap<String, byte[]>();
            for (int i = 0; i < 100; i++) {
                values.put("/registry/configmaps/n" + batch + "/c" + i, configMap("n" + batch, "c" + i, "x"));
            }
            var _ = etcd.gateway().put(values);
        }
        create(request());
        for (int round = 0; round < 2; round++) {
            for (int change = 0; change < 20; change++) {
                String namespace = "n" + random.nextInt(50);
                String name = "c" + random.nextInt(120);
                if (random.nextBoolean()) {
                    putConfigMap(namespace, name, "v" + random.nextInt());
                } else {
                    var _ = etcd.gateway().delete("/registry/configmaps/" + namespace + "/" + name);
                }
            }
            etcd.gateway().compact(etcd.gateway().revision());
            assertThat(reused(request())).as("seed %d", seed).isGreaterThan(4150);
        }
    }

    @Test
    void aRestoredClusterThatRepeatsRevisionsWithOtherValues() {
        long revision = create(request()).manifest().etcd().orElseThrow().revision();
        client.close();
        etcd.close();
        startEtcd("other");
        assertThat(etcd.gateway().revision()).isEqualTo(revision);

        assertThat(reused(request())).isEqualTo(OBJECTS - 1);
        assertThat(file("configmaps/shop/prices.json")).contains("other");
    }

    @Test
    void anotherStorageVersionOrConversionOfACrd() {
        put("example.com/boats/shop/one", boat("v1", "one"));
        put("example.com/boats/shop/two", boat("v2", "two"));
        putDefinition("v1", "None");
        create(request());
        assertThat(reused(request())).isEqualTo(OBJECTS + 3);

        putDefinition("v2", "None");
        assertThat(reused(request())).isEqualTo(OBJECTS);
        assertThat(file("boats.example.com/shop/one.json")).contains("example.com/v2");

        putDefinition("v2", "Webhook");
        assertThat(reused(request())).isEqualTo(OBJECTS);
        assertThat(file("boats.example.com/shop/one.json")).contains("example.com/v1");
        // The object in the older version is decoded each time, so that the manifest lists both versions.
        assertThat(reused(request())).isEqualTo(OBJECTS + 2);

        var _ = etcd.gateway().delete("/registry/apiextensions.k8s.io/customresourcedefinitions/boats.example.com");
        assertThat(reused(request())).isEqualTo(OBJECTS);
    }

    @Test
    void anotherVersionOfJangadaMayAddOtherDefaultsOnRead() {
        put("persistentvolumeclaims/shop/data", protobuf("PersistentVolumeClaim", withMetadata("shop", "data")));
        create(request());
        assertThat(reused(request())).isEqualTo(OBJECTS + 1);
        assertThat(file("persistentvolumeclaims/shop/data.json")).contains("\"phase\":\"Pending\"");

        assertThat(reused(request("jangada 2", EncryptionConfiguration.NONE))).isZero();
    }

    @Test
    void encryptedObjectsNeedTheirKeyEveryTime() throws GeneralSecurityException {
        String key = "/registry/secrets/shop/token";
        var cipher = Cipher.getInstance("AES/GCM/NoPadding");
        byte[] nonce = new byte[12];
        cipher.init(
                Cipher.ENCRYPT_MODE, new SecretKeySpec(KEY.getBytes(UTF_8), "AES"), new GCMParameterSpec(128, nonce));
        cipher.updateAAD(key.getBytes(UTF_8));
        var value = new ByteArrayOutputStream();
        value.writeBytes("k8s:enc:aesgcm:v1:one:".getBytes(UTF_8));
        value.writeBytes(nonce);
        value.writeBytes(cipher.doFinal(protobuf("Secret", withMetadata("shop", "token"))));
        var _ = etcd.gateway().put(key, value.toByteArray());

        for (EncryptionConfiguration wrong : List.of(keys(KEY.replace('0', 'x')), EncryptionConfiguration.NONE)) {
            create(request(TOOL, keys(KEY)));
            assertThat(reused(request(TOOL, keys(KEY)))).isEqualTo(OBJECTS + 1);
            assertThat(reused(request(TOOL, wrong))).isEqualTo(OBJECTS);
            assertThat(gaps()).containsExactly("secrets");
        }
        // The parent is partial now.
        assertThat(reused(request(TOOL, keys(KEY)))).isEqualTo(OBJECTS);
        assertThat(gaps()).isEmpty();
    }

    @Test
    void partialAndDamagedObjectsAreDecodedEveryTime() {
        put(
                "configmaps/shop/newer",
                protobuf("ConfigMap", withMetadata("shop", "newer").text(77, "unknown")));
        create(request());
        assertThat(reused(request())).isEqualTo(OBJECTS);
        assertThat(gaps()).containsExactly("configmaps");

        var _ = etcd.gateway().delete("/registry/configmaps/shop/newer");
        put("configmaps/shop/stock", "damaged");
        assertThat(reused(request())).isEqualTo(OBJECTS - 1);
        assertThat(gaps()).containsExactly("configmaps");
    }

    @Test
    void largeObjectsAreReusedToo() {
        // Source: etcd's default limit for a request is 1.5 MiB. Text that does not repeat would be split into chunks.
        byte[] random = new byte[1_100_000];
        new Random(1).nextBytes(random);
        putConfigMap("shop", "large", Base64.getEncoder().encodeToString(random));
        create(request());
        assertThat(reused(request())).isEqualTo(OBJECTS + 1);
    }

    @Test
    void anotherSelection() {
        create(request());
        Selection shop = Selection.ALL.withNamespaces(List.of(Glob.of("sh*")), List.of());
        assertThat(reused(BackupRequests.withSelection(request(), shop))).isEqualTo(3);
        assertThat(reused(request())).isEqualTo(3);
        assertThat(reused(BackupRequests.withSelection(
                        request(), Selection.ALL.withNames(List.of(), List.of(Glob.of("stock"))))))
                .isEqualTo(OBJECTS - 1);
        Selection labelled = Selection.ALL.withSelectors(LabelSelector.of("!app"), FieldSelector.ALL);
        assertThat(reused(BackupRequests.withSelection(request(), labelled))).isZero();
    }

    @Test
    void aParentThatIsPrunedBeforeTheRepositoryIsLocked() {
        Backup parent = create(request()).backup();
        var backups = new Backups(cached);
        var counter = new Counter();
        CreatedBackup created = BackupCreator.create(BackupRequests.withProgress(request(), counter), () -> {
            var earlier = new BackupCreator.Earlier(
                    cached,
                    List.of(parent),
                    backups.holds(Map.of(parent.id(), parent.snapshot()), parent.cluster()),
                    Circumstances.NONE);
            assertThat(uncached.forget(List.of(parent.id()))).isEmpty();
            assertThat(uncached.prune(PruneOptions.DEFAULT, _ -> true)).isPresent();
            return earlier;
        });
        assertThat(counter.reused).hasValue(0);
        assertIntact(created.backup());
    }

    @Test
    void blobsThatTheRepositoryHasLostAreStoredAgain() throws IOException {
        create(request());
        var lost = new ArrayList<String>();
        uncached.reloadIndex().forEachPack((pack, blobs) -> {
            if (blobs.getFirst().blob().type() == BlobType.DATA) {
                lost.add(pack.toString());
            }
        });
        for (String pack : lost) {
            Files.delete(directory
                    .resolve("repository/data")
                    .resolve(pack.substring(0, 2))
                    .resolve(pack));
        }
        var _ = uncached.repairIndex(false);

        assertThat(reused(request())).isZero();
    }

    @Test
    void aSnapshotThatGotOldWhileTheRepositoryWasLockedIsTakenAgain() {
        var now = new AtomicReference<>(Instant.now());
        var received = new CompletableFuture<Void>();
        InstantSource time = now::get;
        BackupRequest request = BackupRequests.withProgress(
                BackupRequests.withClock(request(), time.withZone(ZoneOffset.UTC)), new CreateProgress() {
                    @Override
                    public void checking() {
                        received.complete(null);
                    }
                });
        CreatedBackup created = Backups.create(
                () -> {
                    received.orTimeout(2, TimeUnit.MINUTES).join();
                    putConfigMap("shop", "prices", "later");
                    now.updateAndGet(before -> before.plus(Duration.ofMinutes(10)));
                    return cached;
                },
                request,
                Circumstances.NONE);
        assertThat(created.backup().time()).isEqualTo(now.get());
        assertThat(file("configmaps/shop/prices.json")).contains("later");
    }

    @Test
    void aRepositoryThatCannotBeOpenedCancelsTheSnapshot() {
        var failure = new IllegalStateException("no repository");
        etcd.member(0).pause();
        try {
            assertThatThrownBy(() -> Backups.create(
                            () -> {
                                throw failure;
                            },
                            request(),
                            Circumstances.NONE))
                    .isSameAs(failure);
        } finally {
            etcd.member(0).resume();
        }
    }

    /** Makes an incremental backup, compares it with a full one, and returns how many objects it has reused. */
    private int reused(BackupRequest request) {
        var counter = new Counter();
        CreatedBackup incremental = create(BackupRequests.withProgress(request, counter));
        // Before the full backup can store anything that is missing.
        assertIntact(incremental.backup());
        int reused = counter.reused.getAndSet(0);
        CreatedBackup full = new Backups(uncached).create(BackupRequests.withProgress(request, counter));

        assertThat(counter.reused).hasValue(0);
        assertThat(objects(incremental.backup())).isEqualTo(objects(full.backup()));
        assertThat(incremental.manifest().kinds()).isEqualTo(full.manifest().kinds());
        assertThat(incremental.manifest().gaps().toString())
                .isEqualTo(full.manifest().gaps().toString());
        assertThat(incremental.written().files()).isEqualTo(full.written().files());
        return reused;
    }

    private CreatedBackup create(BackupRequest request) {
        return new Backups(cached).create(request);
    }

    private void assertIntact(Backup backup) {
        var options = new VerifyOptions(directory.resolve("work"), Clock.systemUTC(), VerifyOptions.Progress.NONE);
        assertThat(new Backups(uncached).verify(backup, options).findings()).isEmpty();
    }

    private Node objects(Backup backup) {
        return uncached.tree(backup.tree()).find(BackupLayout.OBJECTS).orElseThrow();
    }

    private Backup newest() {
        return new Backups(uncached).list(Optional.of(CLUSTER)).getLast();
    }

    private List<String> gaps() {
        return new Backups(uncached)
                .manifest(newest()).gaps().stream().map(Gap::name).toList();
    }

    private String file(String path) {
        try (InputStream content = uncached.tree(newest().tree()).read(BackupLayout.OBJECTS + "/" + path)) {
            return new String(content.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private BackupRequest request() {
        return request(TOOL, EncryptionConfiguration.NONE);
    }

    private BackupRequest request(String tool, EncryptionConfiguration keys) {
        var snapshot = new EtcdSnapshotRequest(
                new EtcdSnapshotRequest.FromEtcd(client, Optional.empty()), keys, Optional.empty(), Optional.empty());
        return BackupRequests.of(CLUSTER, Optional.of(snapshot), Optional.empty(), tool, directory.resolve("work"));
    }

    private static EncryptionConfiguration keys(String secret) {
        return EncryptionConfiguration.of(
                "keys.yaml", """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources: [{resources: [secrets], providers: [{aesgcm: {keys: [{name: one, secret: "%s"}]}}]}]
                """.formatted(Base64.getEncoder().encodeToString(secret.getBytes(UTF_8)))
                        .getBytes(UTF_8));
    }

    private void putDefinition(String storage, String strategy) {
        put("apiextensions.k8s.io/customresourcedefinitions/boats.example.com", """
                {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"boats.example.com"},
                "spec":{"group":"example.com","scope":"Namespaced","names":{"kind":"Boat","plural":"boats"},"conversion":{"strategy":"%s"},
                "versions":[{"name":"v1","storage":%b},{"name":"v2","storage":%b}]}}""".formatted(
                        strategy, storage.equals("v1"), storage.equals("v2"))
                .replace("\n", ""));
    }

    private static String boat(String version, String name) {
        return """
                {"apiVersion":"example.com/%s","kind":"Boat","metadata":{"name":"%s","namespace":"shop"}}""".formatted(version, name);
    }

    private void putConfigMap(String namespace, String name, String value) {
        put("configmaps/" + namespace + "/" + name, configMap(namespace, name, value));
    }

    private static byte[] configMap(String namespace, String name, String value) {
        return protobuf(
                "ConfigMap",
                withMetadata(namespace, name)
                        .message(2, new ProtoWriter().text(1, "key").text(2, value)));
    }

    private static ProtoWriter withMetadata(String namespace, String name) {
        return new ProtoWriter().message(1, new ProtoWriter().text(1, name).text(3, namespace));
    }

    /** A core object as the API server stores it. */
    private static byte[] protobuf(String kind, ProtoWriter object) {
        var value = new ByteArrayOutputStream();
        value.writeBytes("k8s\0".getBytes(UTF_8));
        value.writeBytes(new ProtoWriter()
                .message(1, new ProtoWriter().text(1, "v1").text(2, kind))
                .message(2, object)
                .toBytes());
        return value.toByteArray();
    }

    private void put(String key, String value) {
        put(key, value.getBytes(UTF_8));
    }

    private void put(String key, byte[] value) {
        var _ = etcd.gateway().put("/registry/" + key, value);
    }

    private static final class Counter implements CreateProgress {
        private final AtomicInteger reused = new AtomicInteger();

        @Override
        public void reused(long bytes) {
            reused.incrementAndGet();
        }
    }
}
