package dev.jangada.volumes.exec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.filetree.DatabaseFile;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.LocalizedMessage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Velero's and K8up's annotations, as users write them. */
class AnnotationsTest {

    private static final String PRE = Hook.PRE_PREFIX + "command";
    private static final String POST = Hook.POST_PREFIX + "command";

    /** A ready Pod with annotations, as keys and values. */
    private static ObjectNode tree(String name, String... annotations) {
        ObjectNode pod = KubeObject.of("""
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": "shop", "name": "%1$s", "uid": "u"},
                 "spec": {"containers": [{"name": "db", "volumeMounts": [{"name": "data", "mountPath": "/data"},
                                                                         {"name": "tmp", "mountPath": "/data/tmp"}]},
                                         {"name": "tools"}],
                          "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data-%1$s"}},
                                      {"name": "tmp", "emptyDir": {}}]},
                 "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}
                """.formatted(name).getBytes(StandardCharsets.UTF_8))
                .tree();
        for (int i = 0; i < annotations.length; i += 2) {
            pod.withObject("/metadata/annotations").put(annotations[i], annotations[i + 1]);
        }
        return pod;
    }

    private static KubeObject pod(String... annotations) {
        return KubeObject.of(tree("db-0", annotations));
    }

    private static Hook hook(String prefix, String... annotations) {
        return Hook.of(AnnotatedPod.of(pod(annotations)), prefix).orElseThrow();
    }

    private static LocalizedMessage skipped(AnnotationMessage reason, Object... arguments) {
        return LocalizedMessage.of(AnnotationMessage.HOOKS_SKIPPED, LocalizedMessage.of(reason, arguments));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[\"sh\", \"-c\", \"a\\nb\"]",
                " [ \"sh\",\"-c\",\"a\\nb\" ]\n",
                "\uFEFF[\r\n\t\"sh\",\r\n\t\"-c\",\r\n\t\"a\r\nb\"\r\n]\r\n",
                "\u00a0[\"sh\", \"-c\", \"a\nb\"]\u00a0"
            })
    void readsAJsonArray(String value) {
        assertThat(hook(Hook.PRE_PREFIX, PRE, value).command()).containsExactly("sh", "-c", "a\nb");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"rm -f a && touch b", "['sh', '-c']", "[\"sleep\", 1]", "[]", "[\"\"]", "[\"a\"] b", "[\"a\""})
    void runsNoHookOfAPodWithAnInvalidOne(String value) {
        BackupHooks.Plan plan = BackupHooks.plan(List.of(pod(PRE, "lock", POST, value)), true);

        assertThat(plan.hooks()).isEmpty();
        assertThat(plan.warnings())
                .containsExactly(skipped(AnnotationMessage.ANNOTATION_INVALID_HOOK, "shop/db-0", POST, ""));
    }

    /** Source: Velero, site/content/docs/main/backup-hooks.md and restore-hooks.md. */
    @Test
    void hasVelerosDefaults() {
        Hook pre = hook(Hook.PRE_PREFIX, "hook.backup.velero.io/command", "/bin/lock\r\n");
        assertThat(pre.command()).containsExactly("/bin/lock");
        assertThat(pre.container().name()).isEqualTo("db");
        assertThat(pre.timeout()).hasSeconds(30);
        assertThat(pre.required()).isTrue();
        assertThat(hook(Hook.RESTORE_PREFIX, Hook.RESTORE_PREFIX + "command", "x")
                        .required())
                .isFalse();

        Hook other = hook(
                Hook.PRE_PREFIX,
                PRE,
                "x",
                Hook.PRE_PREFIX + "on-error",
                "continue\n",
                Hook.PRE_PREFIX + "container",
                " tools");
        assertThat(other.required()).isFalse();
        assertThat(other.container().name()).isEqualTo("tools");
    }

    @ParameterizedTest
    @CsvSource({
        "45s,PT45S",
        "1h30m,PT90M",
        "1.5m,PT90S",
        "500ms,PT0.5S",
        "120,PT2M",
        "5 MIN,PT5M",
        "0s,",
        "-1s,",
        "soon,",
        "'',"
    })
    void readsDurations(String value, @Nullable Duration expected) {
        assertThat(Hook.duration(value)).isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void aPlanOmitsArgumentsAndListsHooksThatAreNotAllowed() {
        List<KubeObject> pods = List.of(pod(PRE, "[\"mysql\", \"-pSECRET\"]"), pod());

        assertThat(BackupHooks.plan(pods, true).hooks())
                .containsExactly(LocalizedMessage.of(AnnotationMessage.HOOK_PRE, "shop/db-0", "mysql", "db"));
        assertThat(BackupHooks.plan(pods, false))
                .isEqualTo(new BackupHooks.Plan(
                        List.of(), List.of(LocalizedMessage.of(AnnotationMessage.HOOKS_NOT_ALLOWED, "shop/db-0"))));
        assertThat(BackupHooks.plan(List.of(pod(PRE, "x", Hook.PRE_PREFIX + "container", "gone")), true)
                        .warnings())
                .containsExactly(skipped(
                        AnnotationMessage.ANNOTATION_UNKNOWN_CONTAINER,
                        "shop/db-0",
                        Hook.PRE_PREFIX + "container",
                        "db, tools"));
    }

    @Test
    void readsRestoreHooksFromATemplate() {
        ObjectNode set = Json.object().put("apiVersion", "apps/v1").put("kind", "StatefulSet");
        set.putObject("metadata").put("namespace", "shop").put("name", "db");
        set.putObject("spec")
                .set(
                        "template",
                        tree(
                                "",
                                Hook.RESTORE_PREFIX + "command",
                                "x",
                                "init.hook.restore.velero.io/container-image",
                                "i"));

        RestoreHooks.Plan plan = RestoreHooks.plan(KubeObject.of(set), true);
        assertThat(plan.hook()).contains(LocalizedMessage.of(AnnotationMessage.HOOK_RESTORE, "shop/db", "x", "db"));
        assertThat(plan.warnings())
                .containsExactly(LocalizedMessage.of(AnnotationMessage.HOOK_INIT_UNSUPPORTED, "shop/db"));
        assertThat(RestoreHooks.plan(KubeObject.of(set), false).hook()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ["/sbin/fsfreeze", "--freeze", "/data"]                    | true
            ["sh", "-c", "sync && fsfreeze -f '/data/' 2>&1; echo ok"] | true
            ["fsfreeze", "-f", "/"]                                    | false
            ["fsfreeze", "-f", "/database"]                            | false
            ["fsfreeze", "-f", "/data/tmp"]                            | false
            ["fsfreeze", "-f", "/data/../etc"]                         | false
            ["sh", "-c", "fsfreeze -f $DIR"]                           | false
            ["sh", "-c", "fsfreeze -f /data; xfs_freeze -f /"]         | false
            """)
    void onlyAPvcMayBeFrozen(String command, boolean accepted) {
        assertThat(BackupHooks.plan(List.of(pod(PRE, command)), true).warnings())
                .isEqualTo(accepted ? List.of() : List.of(skipped(AnnotationMessage.HOOK_FREEZE_REFUSED, "shop/db-0")));
    }

    @ParameterizedTest
    @CsvSource({"csi,true", "disk,true", "directory,false", "rootdisk,false", "etcddisk,false", "hostpath,false"})
    void onlyAFileSystemOfItsOwnMayBeFrozen(String volume, boolean own) {
        List<Freeze.Mount> mounts = Freeze.Mount.parse("""
                1 0 8:1 / / rw - ext4 /dev/sda1 rw
                2 1 8:2 / /var/lib/etcd rw - ext4 /dev/sda2 rw
                3 1 8:3 / /mnt/disk rw - ext4 /dev/sda3 rw
                4 1 8:4 / /var/lib/kubelet/pods/u/volumes/kubernetes.io~csi/csi/mount rw - ext4 /dev/sda4 rw
                5 1 8:3 / /var/lib/kubelet/pods/u/volumes/kubernetes.io~local-volume/disk rw - ext4 /dev/sda3 rw
                6 1 8:3 /a /var/lib/kubelet/pods/u/volumes/kubernetes.io~local-volume/directory rw - ext4 /dev/sda3 rw
                7 1 8:1 / /var/lib/kubelet/pods/u/volumes/kubernetes.io~local-volume/rootdisk rw - ext4 /dev/sda1 rw
                8 1 8:2 / /var/lib/kubelet/pods/u/volumes/kubernetes.io~local-volume/etcddisk rw - ext4 /dev/sda2 rw
                """);
        assertThat(Freeze.ownFileSystem(mounts, "u", volume).isPresent()).isEqualTo(own);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sh -c 'dump \"$DB\"'",
                "  sh\t-c   'dump \"$DB\"'\r\n",
                "sh\u00a0-c\r\n'dump \"$DB\"'",
                "\"sh\" -c «dump \"$DB\"»",
                "[\"sh\", \"-c\", \"dump \\\"$DB\\\"\"]"
            })
    void splitsADumpCommandLikeK8up(String value) {
        String annotation = AnnotatedPod.of(pod(DatabaseDump.COMMAND_ANNOTATION, value))
                .annotation(DatabaseDump.COMMAND_ANNOTATION);
        assertThat(CommandLine.ofDump(annotation)).contains(List.of("sh", "-c", "dump \"$DB\""));
    }

    @Test
    void aQuoteInAWordIsTextAndAnOpenOneIsAnError() {
        assertThat(CommandLine.ofDump("dump --name=\"a b\" ''")).contains(List.of("dump", "--name=\"a", "b\"", ""));
        assertThat(DatabaseDump.of(List.of(pod(DatabaseDump.COMMAND_ANNOTATION, "sh -c 'dump")))
                        .getFirst()
                        .obstacle(true))
                .contains(LocalizedMessage.of(
                        AnnotationMessage.ANNOTATION_INVALID_DUMP, "shop/db-0", DatabaseDump.COMMAND_ANNOTATION, ""));
    }

    private static KubeObject replica(String name, String kind, String owner, boolean ready) {
        ObjectNode pod =
                tree(name, DatabaseDump.COMMAND_ANNOTATION, "dump", DatabaseDump.EXTENSION_ANNOTATION, "../sql.gz\n");
        pod.withArray("/metadata/ownerReferences")
                .addObject()
                .put("controller", true)
                .put("kind", kind)
                .put("name", owner);
        if (kind.equals("ReplicaSet")) {
            pod.withObject("/metadata/labels").put("pod-template-hash", owner.substring(owner.indexOf('-') + 1));
        }
        if (!ready) {
            pod.withObject("/status").remove("conditions");
        }
        return KubeObject.of(pod);
    }

    @Test
    void dumpsOneReadyReplicaOfEachWorkload() {
        List<DatabaseDump> dumps = DatabaseDump.of(List.of(
                replica("db-2", "StatefulSet", "db", true),
                replica("db-0", "StatefulSet", "db", false),
                replica("db-1", "StatefulSet", "db", true),
                replica("db-old-a", "ReplicaSet", "db-old", false),
                replica("db-new-b", "ReplicaSet", "db-new", false),
                pod()));

        assertThat(dumps).extracting(DatabaseDump::workload).containsExactly("db.deployment", "db.statefulset");
        assertThat(dumps.getFirst().obstacle(true))
                .contains(LocalizedMessage.of(AnnotationMessage.DUMP_NO_READY_POD, "shop", "db.deployment"));
        DatabaseDump dump = dumps.getLast();
        assertThat(dump.pod()).isEqualTo("db-1");
        assertThat(dump.claimsCoveredBy("db-1")).containsExactly("data-db-1");
        assertThat(dump.fileName()).isEqualTo("dump.sql.gz");
        assertThat(dump.obstacle(true)).isEmpty();
        assertThat(dump.obstacle(false)).contains(LocalizedMessage.of(AnnotationMessage.DUMP_NOT_ALLOWED, "shop/db-1"));
    }

    private static List<DatabaseDump> dumpsOfTwoReplicas(String annotation) {
        return DatabaseDump.of(Stream.of("db-0", "db-1")
                .map(name -> {
                    ObjectNode pod = replica(name, "StatefulSet", "db", true).tree();
                    pod.withObject("/metadata/annotations").put(DatabaseDump.REPLICAS_ANNOTATION, annotation);
                    return KubeObject.of(pod);
                })
                .toList());
    }

    @Test
    void shardsHaveADumpEachAndEqualReplicasShareOne() {
        List<DatabaseDump> shards = dumpsOfTwoReplicas(" All ");
        assertThat(shards).extracting(DatabaseDump::workload).containsExactly("db-0.pod", "db-1.pod");
        assertThat(shards.getLast().claimsCoveredBy("db-1")).containsExactly("data-db-1");
        assertThat(dumpsOfTwoReplicas("one"))
                .singleElement()
                .satisfies(dump -> assertThat(dump.claimsCoveredBy("db-0")).containsExactly("data-db-0", "data-db-1"));
        assertThat(dumpsOfTwoReplicas("each").getFirst().obstacle(true))
                .map(LocalizedMessage::message)
                .contains(AnnotationMessage.ANNOTATION_INVALID_CHOICE);
    }

    @Test
    void aReplicaWithoutADumpIsNotToldToAddTheCommandThatItHas() {
        ObjectNode claim = Json.object().put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
        claim.putObject("metadata").put("namespace", "shop").put("name", "data-db-1");

        assertThat(database("PG_VERSION")
                        .orElseThrow()
                        .copiedLive(KubeObject.of(claim), List.of(replica("db-1", "StatefulSet", "db", true)), true))
                .isEqualTo(LocalizedMessage.of(
                        AnnotationMessage.DATABASE_NOT_DUMPED, "shop/data-db-1", "PostgreSQL", "db-1", 1));
    }

    @ParameterizedTest
    @CsvSource({
        "pgdata/PG_VERSION,PostgreSQL,sh",
        "ibdata1,MySQL/MariaDB,sh",
        "db/WiredTiger,MongoDB,sh",
        "app.db-wal,SQLite,sqlite3"
    })
    void recognizesDatabases(String path, String product, String program) {
        Database database = database(path).orElseThrow();

        assertThat(database.product()).isEqualTo(product);
        assertThat(CommandLine.ofDump(database.command()).orElseThrow()).startsWith(program);
        assertThat(database(path + ".txt")).isEmpty();
    }

    @Test
    void theWarningHasThePathAndContainerOfTheDatabase() {
        ObjectNode pod = tree("db-0");
        pod.withArray("/spec/containers").insertObject(0).put("name", "proxy");
        pod.withObject("/spec/containers/1/volumeMounts/0").put("subPath", "app");
        ObjectNode claim = Json.object().put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
        claim.putObject("metadata").put("namespace", "shop").put("name", "data-db-0");

        assertThat(database("app/a.db-wal")
                        .orElseThrow()
                        .copiedLive(KubeObject.of(claim), List.of(KubeObject.of(pod)), false))
                .isEqualTo(LocalizedMessage.of(
                        AnnotationMessage.DATABASE_COPIED_LIVE,
                        "shop/data-db-0",
                        "SQLite",
                        "k8up.io/backupcommand: sqlite3 -readonly -cmd '.timeout 30000' /data/a.db .dump\nk8up.io/backupcommand-container: db",
                        0));
        assertThat(database("app/meu orçamento.db-wal")
                        .orElseThrow()
                        .copiedLive(KubeObject.of(claim), List.of(KubeObject.of(pod)), true)
                        .toString())
                .contains("/path/to/database .dump", "jangada.dev/accept-live")
                .doesNotContain("volumes.hooks");
    }

    @ParameterizedTest
    @CsvSource({"sqlite3 /data/app.db .dump, v1/queue.db", "sh -c \"dump app.db queue.db\",", "/dump-all.sh,"})
    void aCommandThatNamesOneSqliteFileDoesNotCoverAnother(String command, @Nullable String omitted) {
        ObjectNode pod = tree("db-0");
        pod.withObject("/metadata/annotations").put("k8up.io/backupcommand", command);
        List<DatabaseFile> files = List.of(
                new DatabaseFile(DatabaseKind.SQLITE, "app.db-wal"),
                new DatabaseFile(DatabaseKind.SQLITE, "v1/queue.db-wal"));

        assertThat(Database.omittedFromDump(files, files, List.of(KubeObject.of(pod))))
                .isEqualTo(Optional.ofNullable(omitted));
    }

    @Test
    void aFileNameDoesNotBecomeACommand() {
        assertThat(database("a '.shell reboot' b-wal").orElseThrow().command()).doesNotContain("reboot");
    }

    private static Optional<Database> database(String path) {
        return DatabaseKind.ofName(path.replaceFirst(".*/", ""), false)
                .map(kind -> Database.of(new DatabaseFile(kind, path)));
    }
}
