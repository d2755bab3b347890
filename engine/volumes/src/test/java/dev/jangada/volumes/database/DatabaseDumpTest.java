package dev.jangada.volumes.database;

import static dev.jangada.volumes.exec.TestPods.pod;
import static dev.jangada.volumes.exec.TestPods.tree;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.filetree.DatabaseFile;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.volumes.exec.AnnotatedPod;
import dev.jangada.volumes.exec.AnnotationMessage;
import dev.jangada.volumes.exec.CommandLine;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** K8up's annotations, as users write them and as Jangada suggests them. */
@Tag("gate")
@Tag("databases")
class DatabaseDumpTest {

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
                .contains(LocalizedMessage.of(DatabaseMessage.DUMP_NO_READY_POD, "shop", "db.deployment"));
        DatabaseDump dump = dumps.getLast();
        assertThat(dump.pod()).isEqualTo("db-1");
        assertThat(dump.claimsCoveredBy("db-1")).containsExactly("data-db-1");
        assertThat(dump.fileName()).isEqualTo("dump.sql.gz");
        assertThat(dump.obstacle(true)).isEmpty();
        assertThat(dump.obstacle(false)).contains(LocalizedMessage.of(DatabaseMessage.DUMP_NOT_ALLOWED, "shop/db-1"));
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

        assertThat(LiveCopies.warning(
                        database("PG_VERSION").orElseThrow(),
                        KubeObject.of(claim),
                        List.of(replica("db-1", "StatefulSet", "db", true)),
                        true))
                .isEqualTo(LocalizedMessage.of(
                        DatabaseWarning.DATABASE_NOT_DUMPED, "shop/data-db-1", "PostgreSQL", "db-1", 1));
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

        assertThat(LiveCopies.warning(
                        database("app/a.db-wal").orElseThrow(),
                        KubeObject.of(claim),
                        List.of(KubeObject.of(pod)),
                        false))
                .isEqualTo(LocalizedMessage.of(
                        DatabaseWarning.DATABASE_COPIED_LIVE,
                        "shop/data-db-0",
                        "SQLite",
                        "k8up.io/backupcommand: sqlite3 -readonly -cmd '.timeout 30000' /data/a.db .dump\nk8up.io/backupcommand-container: db",
                        0));
        assertThat(LiveCopies.warning(
                                database("app/meu orçamento.db-wal").orElseThrow(),
                                KubeObject.of(claim),
                                List.of(KubeObject.of(pod)),
                                true)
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

        assertThat(Sqlite.omittedFromDump(files, files, List.of(KubeObject.of(pod))))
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
