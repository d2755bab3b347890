package dev.jangada.volumes.database;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.kube.cluster.exec.ExecResult;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.CommandResult;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What holds for every product. */
@Tag("gate")
@Tag("databases")
class DatabaseTest {
    /** The titles are stored. The paths are from the products' default layouts, and only the first one shows the product. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            PostgreSQL,               spilo-16,          pgdata/PG_VERSION pgdata/base/1/1259 pgdata/postgresql.conf
            PostgreSQL,               postgresql-repmgr, pg_wal/archive_status/ pg_wal/000000010000000000000001
            PostgreSQL,               postgres,          PG_15_202209061/ PG_15_202209061/5/16385
            MySQL/MariaDB,            mysql,             ibdata1 mysql.ibd auto.cnf binlog.000001
            MySQL/MariaDB,            mariadb-galera,    ib_logfile0 ib_buffer_pool grastate.dat
            MongoDB,                  mongo,             WiredTiger WiredTiger.wt mongod.lock
            MongoDB,                  mongodb-sharded,   journal/WiredTigerLog.0000000001 journal/WiredTigerPreplog.0000000001
            Redis/Valkey,             valkey,            appendonlydir/appendonly.aof.manifest appendonlydir/appendonly.aof.1.incr.aof
            Elasticsearch/OpenSearch, opensearch,        indices/a/0/translog/translog.ckp indices/a/0/index/segments_2 node.lock
            ClickHouse,               clickhouse-server, store/a/b/format_version.txt store/a/b/all_1_1_0/data.bin
            SQL Server,               '',                data/master.mdf data/mastlog.ldf
            RocksDB/LevelDB,          '',                MANIFEST-000005 CURRENT 000004.log
            etcd,                     etcd,              member/wal/0000000000000000-0000000000000000.wal member/wal/0.tmp member/snap/db
            LMDB,                     '',                data.mdb lock.mdb
            Prometheus,               prometheus,        queries.active lock wal/00000000 chunks_head/000001
            RabbitMQ,                 rabbitmq,          mnesia/rabbit@a/cluster_nodes.config mnesia/rabbit@a/schema.DAT
            SQLite,                   '',                app.db-wal app.db-shm uploads-wal/
            """)
    void isRecognizedByItsFilesAndItsImage(String title, String image, String paths) {
        Stream<DatabaseKind> found = Stream.of(paths.split(" "))
                .flatMap(path ->
                        DatabaseKind.ofName(Path.of(path).getFileName().toString(), path.endsWith("/")).stream());

        assertThat(found.map(kind -> Database.of(kind).product())).containsExactly(title);
        assertThat(Database.ofImage(image).map(Database::product).orElse("")).isEqualTo(image.isEmpty() ? "" : title);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "image": "postgres:17"                                            | true  | true
            "image": "postgres:17"                                            | false | false
            "image": "mariadb", "args": ["--port=3307"]                       | true  | true
            "image": "mongo", "command": ["/setup.sh"], "ports": [{}]         | true  | true
            "image": "postgres:17", "command": ["sh"], "readinessProbe": {}   | true  | true
            "image": "postgres:17", "command": ["sleep", "infinity"]          | true  | false
            "image": "postgres:17", "args": ["pg_dump", "-f", "/backup/dump"] | true  | false
            "image": "redis"                                                  | true  | false
            """)
    void aServerIsToldFromAClientWithItsImage(String fields, boolean isReady, boolean isServer) throws IOException {
        JsonNode pod = Json.mapper().readTree("""
                {"spec": {"containers": [{"name": "db", %s}]},
                 "status": {"containerStatuses": [{"name": "other", "ready": true}, {"name": "db", "ready": %s}]}}""".formatted(fields, isReady));

        assertThat(DatabaseServer.runningIn(pod, pod.at("/spec/containers/0")).isPresent())
                .isEqualTo(isServer);
    }

    @Test
    void aBackupRecognizesEachDataDirectoryThatADrillDoes() {
        assertThat(DatabaseServer.all())
                .isNotEmpty()
                .allSatisfy(server -> assertThat(
                                DatabaseKind.ofName(server.dataDirectoryFiles().getFirst(), false))
                        .contains(server.kind()));
    }

    @Test
    void eachActionRefusesInAContainerWithoutTheClient(@TempDir Path bin) throws IOException {
        for (String program : List.of("sh", "sed", "head")) {
            Files.createSymbolicLink(bin.resolve(program), Path.of("/bin", program));
        }
        var commands = new ArrayList<>(
                List.of(Sqlite.DRILL_SCRIPT.command("drill", "app.db"), new Redis().checkCommand(List.of())));
        DatabaseServer.all()
                .forEach(server -> Stream.of("check", "drill", server instanceof DumpedServer ? "dump" : "session")
                        .map(server.script()::command)
                        .forEach(commands::add));

        for (List<String> command : commands) {
            CommandResult ran = CommandResult.of(
                    Stream.concat(Stream.of("env", "-i", "PATH=" + bin), command.stream())
                            .toList(),
                    new byte[0]);
            var result = new ExecResult(OptionalInt.of(ran.exit()), ran.stderr().strip());

            assertThat(Refusal.of(result)).as(ran.stderr()).contains(Refusal.PROGRAM_MISSING);
            var problem =
                    new Problem(ExitCode.REFUSED, DatabaseMessage.LOAD_REFUSED, "shop/db-0", Refusal.reason(result));
            assertThat(Refusal.of(problem)).contains(Refusal.PROGRAM_MISSING);
            assertThat(problem.in(Locale.of("pt", "BR"))).matches(".* destes programas: [\\w-]+(, [\\w-]+)*[.]");
        }
    }
}
