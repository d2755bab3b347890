package dev.jangada.cli.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.PackagedProgram;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.files.Shell;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.Bank;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs clients on real databases from a backup, on a kubeadm host on which the originals keep running. */
@Tag("nightly")
@Tag("databases")
@Standalone
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(1500)
@SuppressWarnings("NullAway.Init") // start() sets the fields
final class VolumesExecTest {

    private static final String SHOP = "shop";

    /** Has a PostgreSQL with a dump command, whose files have a setting with which no server starts. */
    private static final String BROKEN = "broken";

    private static final String CUSTOMERS = "SELECT count(*), md5(string_agg(name, '' ORDER BY id)) FROM customers";
    private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(5);

    private VolumeLab lab;
    private Postgres production;
    private BackupFixture backups;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        lab = VolumeLab.start(0);
        lab.useGroupsForPods();
        lab.installDatabases();
        production = new Postgres(lab, SHOP);
        var broken = new Postgres(lab, BROKEN);
        Stream.of(production, broken).forEach(server -> server.create("local-path"));
        List<Bank> banks = List.of(Bank.MARIADB, Bank.MONGODB);
        banks.forEach(bank -> bank.create(lab, SHOP));
        for (Bank bank : banks) {
            lab.awaitReady(SHOP, bank.pod());
            lab.exec(
                    SHOP,
                    bank.pod(),
                    "bank transfer & while [ ! -e /tmp/transferring ] && kill -0 $!; do sleep 1; done; kill $!");
        }
        lab.awaitReady(BROKEN, Postgres.POD);
        broken.query("CREATE TABLE notes AS SELECT generate_series(1, 7); CHECKPOINT");
        lab.exec(BROKEN, Postgres.POD, "echo 'no_such_setting = 1' >>$PGDATA/postgresql.conf");
        lab.kubectl(
                "annotate", "pod", Postgres.POD, "-n", BROKEN, "k8up.io/backupcommand=pg_dumpall --clean --if-exists");
        production.startLoad();
        production.query("""
                CREATE TABLE customers AS SELECT id, 'João ' || md5(id::text) AS name FROM generate_series(1, 50000) id;
                ALTER TABLE customers ADD PRIMARY KEY (id);
                CREATE UNLOGGED TABLE sessions AS SELECT generate_series(1, 12)""");
        VolumeTrial trial = VolumeTrial.create(lab, SHOP, folder, "false");
        backups = trial.backups();
        Path settings = folder.resolve("jangada.yaml");
        Files.writeString(
                settings,
                Files.readString(settings).replace("[shop]", "[shop, broken]")
                        + "  pause: true\n  databaseCommands: true\n  images: false\n");
        trial.succeeds("backup", "create", "--no-etcd", "--no-hosts", "--volumes");
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    /** Runs {@code volumes exec} in this process. */
    private CliResult exec(String... words) {
        CliResult result = backups.runOnTerminal(
                Stream.concat(Stream.of("volumes", "exec"), Stream.of(words)).toArray(String[]::new));
        System.out.printf(
                "$ jangada volumes exec %s # exit %d%n%s%s%n",
                String.join(" ", words), result.code(), result.err(), result.out());
        return result;
    }

    /** Runs a script in which {@code jangada} and {@code kubectl} use the lab. */
    private CommandResult shell(String script, String input) {
        var command = new ArrayList<>(List.of("env"));
        backups.environment().forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of("bash", "-ec", """
                cd "$HOME"
                jangada() { %s "$1" "$2" --config jangada.yaml --lang en "${@:3}"; }
                kubectl() { %s --kubeconfig %s "$@"; }
                %s""".formatted(
                        PackagedProgram.shellCommand(),
                        Shell.word(Parts.path("kubectl").toString()),
                        Shell.word(lab.cluster().kubeconfig().toString()),
                        script)));
        CommandResult result = CommandResult.of(command, input.getBytes(StandardCharsets.UTF_8));
        System.out.printf("$ %s # exit %d%n%s%s%n", script, result.exit(), result.stderr(), result.stdout());
        return result;
    }

    private String copies() {
        return Stream.of(
                        lab.kubectl("get", "namespaces", "--output=name"),
                        lab.kubectl("get", "pv", "--output=custom-columns=:spec.claimRef.namespace"),
                        lab.cluster().host("node1").shell("ls " + VolumeLab.LOCAL_PATH))
                .flatMap(String::lines)
                .filter(line -> line.contains("drill-"))
                .collect(Collectors.joining(" "));
    }

    private void awaitNoCopy() {
        Wait.until(WAIT_TIMEOUT, () -> copies().isEmpty(), () -> new LabException(copies() + "\n" + lab.diagnosis()));
    }

    @Test
    @Order(1)
    void theTwoCommandsOfTheManualBringADroppedTableBackWhileAnotherIsWritten() throws IOException {
        String customers = production.query(CUSTOMERS);
        JsonNode pod = lab.cluster().api().get("/api/v1/namespaces/shop/pods/" + Postgres.POD);
        Instant before = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        production.query("DROP TABLE customers");
        long orders = production.orders();
        String manual = Files.readString(Parts.root().resolve("docs/en/databases.md"))
                .lines()
                .filter(line -> line.startsWith("$ ") && line.endsWith("customers.sql"))
                .map(line -> line.substring(2))
                .collect(Collectors.joining("\n"));
        assertThat(manual.lines()).hasSize(2);

        CommandResult result = shell(manual.replace("@-2h", "@" + before), "");

        assertThat(result.exit()).as(result.stderr()).isZero();
        assertThat(result.stderr()).containsIgnoringWhitespaces("shop/data-db-0 is from the backup of 20");
        assertThat(backups.folder().resolve("customers.sql")).content().startsWith("--\n-- PostgreSQL database dump");
        assertThat(production.query(CUSTOMERS)).isEqualTo(customers).startsWith("50000|");
        // The orders must have no gap, and the load ends at its first error.
        assertThat(production.orders()).isGreaterThan(orders);
        production.awaitOrders(production.orders() + 10);
        JsonNode after = lab.cluster().api().get("/api/v1/namespaces/shop/pods/" + Postgres.POD);
        assertThat(after.at("/status/containerStatuses/0/containerID"))
                .isEqualTo(pod.at("/status/containerStatuses/0/containerID"));
        assertThat(after.at("/status/containerStatuses/0/restartCount").asInt(-1))
                .isZero();
        assertThat(backups.folder().resolve("state/jangada/audit.log"))
                .content()
                .contains("\"action\":\"database-opened\"", "\"volume\":\"shop/data-db-0\"", "\"program\":\"pg_dump\"")
                .doesNotContain("customers");
        awaitNoCopy();
    }

    @Test
    @Order(2)
    void theUsualClientReadsTheInputSeesUnloggedRowsAndEndsAtAnError() {
        CommandResult result = shell("jangada volumes exec shop/data-db-0", """
                \\pset tuples_only
                SELECT 'ação ' || count(*) FROM sessions;
                SELECT * FROM missing;
                SELECT 'too far';
                """);

        assertThat(result.exit()).as("of psql").isEqualTo(3);
        assertThat(result.stdout()).contains("ação 12").doesNotContain("too far");
        assertThat(result.stderr()).contains("relation \"missing\" does not exist");
    }

    @Test
    @Order(2)
    void mariaDbAndMongoDbAnswerFromTheirBackups() {
        lab.exec(
                SHOP,
                Bank.MARIADB.pod(),
                "MYSQL_PWD=$(cat /secret/password) mariadb -u root -e 'DROP TABLE bank.accounts'");

        CommandResult maria =
                shell("jangada volumes exec data-mariadb-0", "SELECT count(*), sum(balance) FROM bank.accounts");
        CliResult mongo = exec(
                "data-mongodb-0",
                "--",
                "mongodump",
                "-d",
                "bank",
                "-c",
                "accounts",
                "-q",
                "{\"_id\": {\"$lt\": 3}}",
                "-o",
                "-");

        assertThat(maria.exit()).as(maria.stderr()).isZero();
        assertThat(maria.stdout()).isEqualTo("count(*)\tsum(balance)\n20000\t20000000\n");
        assertThat(mongo.code()).as(mongo.err()).isZero();
        assertThat(mongo.out().split("balance", -1))
                .as("around three documents")
                .hasSize(4);
        assertThat(maria.stderr() + mongo.err()).doesNotContain(Bank.PASSWORD);
    }

    @Test
    @Order(3)
    void aServerThatDoesNotStartRunsNothingAndItsDumpStillAnswers() {
        CliResult files = exec("broken/data-db-0", "--", "echo", "has run");
        CliResult dump = exec("broken/db.statefulset", "--", "psql", "-Atc", "SELECT count(*) FROM notes");

        assertThat(files.code()).isEqualTo(1);
        assertThat(files.out()).isEmpty();
        assertThat(files.err())
                .containsIgnoringWhitespaces(
                        "no program was run", "no_such_setting", "jangada volumes list broken/data-db-0");
        assertThat(dump.code()).as(dump.err()).isZero();
        assertThat(dump.out()).isEqualTo("7\n");
    }

    private ChildJvm startWaiting() {
        ChildJvm child = backups.start("volumes", "exec", "shop/data-db-0", "--", "sh", "-c", "echo runs; sleep 3600");
        child.awaitLine("runs"::equals, WAIT_TIMEOUT);
        return child;
    }

    @Test
    @Order(4)
    void nothingRemainsAfterCtrlCOrAKillOrTheTimeLimit() {
        try (ChildJvm child = startWaiting()) {
            child.signal("INT");
            assertThat(child.awaitEnd(WAIT_TIMEOUT).exit()).isEqualTo(130);
        }
        awaitNoCopy();

        try (ChildJvm child = startWaiting()) {
            child.kill();
        }
        assertThat(lab.kubectl("get", "pods", "-A", "--output=jsonpath={..activeDeadlineSeconds}")
                        .split(" ", -1))
                .as("four hours and a minute")
                .contains("14460");

        CliResult limited = exec("shop/data-db-0", "--time-limit=40s", "--", "sleep", "3600");

        assertThat(limited.code()).isEqualTo(1);
        assertThat(limited.err()).containsIgnoringWhitespaces("a longer --time-limit");
        awaitNoCopy();
    }
}
