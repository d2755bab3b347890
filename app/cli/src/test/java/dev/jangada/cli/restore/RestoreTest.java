package dev.jangada.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.kube.dump.DumpSource;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.workload.Workload;
import dev.jangada.lab.workload.WorkloadLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A dump of one cluster is restored into another, empty one, by whole commands. */
@Tag("gate")
@Tag("restore")
@Tag("long")
@Standalone
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RestoreTest {

    private static final int OBJECTS = 300;
    private static final String SETTINGS = "/api/v1/namespaces/default/configmaps/settings";

    private ControlPlane source;
    private ControlPlane target;
    private String dump;

    @TempDir
    private static Path folder;

    @SuppressWarnings("NullAway.Init") // JUnit and the method below fill the fields in
    RestoreTest() {}

    @BeforeAll
    void dumpOneAndStartAnother() {
        source = ControlPlane.start();
        WorkloadLoader.load(source, new Workload(3, OBJECTS), 8);
        source.api().post(SETTINGS.substring(0, SETTINGS.lastIndexOf('/')), RestoreCli.settings("BRL"));
        dump = "dump:" + folder.resolve("dump");
        CliResult ran = CliResult.jangada(
                source.kubeconfig(), "dump", folder.resolve("dump").toString(), "--all-kinds");
        assertThat(ran.code()).as(ran.err()).isZero();
        target = ControlPlane.start();
    }

    @AfterAll
    void stop() {
        source.close();
        target.close();
    }

    @Test
    @Order(1)
    void aPlanChangesNothing() throws IOException {
        Path file = folder.resolve("plan.jsonl");
        CliResult before = CliResult.jangada(target.kubeconfig(), "dump", dump("empty"), "--all-kinds");
        assertThat(before.code()).isZero();

        CliResult ran = restore("plan", "--from", dump, "--save", file.toString());
        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(ran.out())
                .startsWith("Plan: " + dump + " (")
                .contains("KIND", "CREATE", "deployments.apps", "Planned result: ")
                .contains(") → ANOTHER cluster, lab (https://127.0.0.1:");
        assertThat(ran.err()).contains("jangada restore --plan-file " + file);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(restore("plan", "--from", dump, "--save", file.toString()).code())
                .as("the file is there")
                .isEqualTo(5);
        assertThat(restore("--from", dump, "--dry-run", "--yes").out()).contains("Planned result: ");

        CliResult diff = CliResult.jangada(target.kubeconfig(), "diff", "dump:" + dump("empty"), "live");
        assertThat(diff.code()).as(diff.out()).isZero();
    }

    @Test
    @Order(2)
    void withoutATerminalItTakesYes() {
        CliResult ran = restore("--from", dump);
        assertThat(ran.code()).isEqualTo(5);
        assertThat(ran.err()).contains("--yes").hasLineCount(1);
        CliResult no = typing("n\n", "--from", dump);
        assertThat(no.code()).isEqualTo(5);
        assertThat(no.err()).contains("? [y/N]", "nothing was changed");
        CliResult json = restore("--from", dump, "-o", "json");
        assertThat(json.code()).isEqualTo(5);
        assertThat(RestoreCli.tree(json).path("report").isMissingNode()).isTrue();
    }

    @Test
    @Order(3)
    void everythingComesBack() {
        CliResult ran = restore("--from", dump, "--yes");
        // The source cluster may still use its volumes.
        assertThat(ran.code()).as("%s\n%s", ran.out(), ran.err()).isEqualTo(3);
        assertThat(ran.out()).contains("0 failed");
        CliResult started = restore(
                "start", ran.out().replaceFirst("(?s).*restore start (\\S+) .*--force.*", "$1"), "--force", "--yes");
        assertThat(started.code()).as("%s\n%s", started.out(), started.err()).isZero();
        assertThat(started.out()).contains("Done in ", "0 failed", "jangada restore undo ");
        // Nodes are never created, and the API services of custom kinds are the server's.
        CliResult diff =
                CliResult.jangada(target.kubeconfig(), "diff", dump, "live", "--exclude-kinds", "apiservices,nodes");
        assertThat(diff.out()).contains("0 added, 0 removed");
        assertThat(diff.out().lines().filter(line -> line.startsWith(" ")))
                .isNotEmpty()
                .allMatch(line -> line.matches(
                        " +spec.(persistentVolumeReclaimPolicy|deletionPolicy): .(Delete|Recycle). . .Retain."));
    }

    @Test
    @Order(4)
    void theSecondTimeThereIsNothingToDo() {
        CliResult ran = restore("--from", dump);
        assertThat(ran.code()).as("%s\n%s", ran.out(), ran.err()).isZero();
        assertThat(ran.out()).contains("Nothing to do.");
        assertThat(ran.err()).isEmpty();
        assertThat(restore("--from", dump, "--lang", "pt-BR").out()).contains("Nada a fazer.");
    }

    @Test
    @Order(5)
    void whatExistsIsTreatedAsTheUserSays() throws IOException {
        target.api().put(SETTINGS, RestoreCli.settings("USD"));
        String[] only = {"--from", dump, "--include-kinds", "configmaps", "-n", "default"};

        CliResult skip = restore(RestoreCli.with(only, "--yes"));
        assertThat(skip.code()).as(skip.err()).isZero();
        assertThat(skip.out())
                .contains(
                        "Different, but not changed",
                        "= ConfigMap default/settings",
                        "data.currency: \"USD\" → \"BRL\"")
                .contains("Nothing is missing", "add: --existing replace");
        assertThat(currency()).isEqualTo("USD");

        CliResult merge = restore(RestoreCli.with(only, "--yes", "--existing", "merge"));
        assertThat(merge.out()).contains("! ConfigMap default/settings: other field managers own these fields");
        assertThat(merge.code()).as("a conflict").isEqualTo(3);

        CliResult forced = restore(RestoreCli.with(only, "--yes", "--existing", "merge", "--force-conflicts"));
        assertThat(forced.code()).as("%s\n%s", forced.out(), forced.err()).isZero();
        assertThat(forced.out()).contains("~ ConfigMap default/settings (merge)", "1 changed");
        assertThat(currency()).isEqualTo("BRL");

        target.api().put(SETTINGS, RestoreCli.settings("EUR"));
        CliResult replaced = typing("yes\n", RestoreCli.with(only, "--existing", "replace"));
        assertThat(replaced.code()).as("%s\n%s", replaced.out(), replaced.err()).isZero();
        assertThat(replaced.err()).contains("Apply this plan (1 object) to the cluster lab (https://127.0.0.1:");
        assertThat(currency()).isEqualTo("BRL");
        theOldOneIsSaved(restore("report", RestoreCli.idToUndo(replaced)));
    }

    private static void theOldOneIsSaved(CliResult ran) {
        String before = ran.out()
                .lines()
                .filter(line -> line.startsWith("Saved state before the restore: dump:"))
                .map(line -> line.substring(line.indexOf("dump:") + 5))
                .findFirst()
                .orElseThrow();
        try (DumpSource saved = DumpSource.open(Path.of(before))) {
            var kind = saved.kinds().find("configmaps").getFirst();
            assertThat(saved.get(kind, "default", "settings")
                            .orElseThrow()
                            .tree()
                            .at("/data/currency")
                            .asText())
                    .isEqualTo("EUR");
            assertThat(saved.coverage().kinds()).hasSize(1);
        }
    }

    @Test
    @Order(6)
    void aSavedPlanIsAppliedAsItIs() throws IOException {
        target.api().delete(SETTINGS);
        Path file = folder.resolve("one.jsonl");
        CliResult plan =
                restore("plan", "--from", dump, "-n", "default", "--include-kinds", "cm", "--save", file.toString());
        assertThat(plan.out())
                .contains("+ ConfigMap default/settings", "Options: -n default --include-kinds configmaps");

        CliResult beside = restore("--plan-file", file.toString(), "--existing", "replace");
        assertThat(beside.code()).isEqualTo(2);
        assertThat(beside.err()).contains("--existing cannot be combined with --plan-file");
        CliResult namespace = restore("--plan-file", file.toString(), "-n", "default");
        assertThat(namespace.err()).contains("--namespace cannot be combined with --plan-file");

        CliResult other = new RestoreCli(folder.resolve("state"), source.kubeconfig())
                .run("--plan-file", file.toString(), "--yes");
        assertThat(other.code()).as(other.err()).isEqualTo(5);
        assertThat(other.err()).contains("this is another one").hasLineCount(1);
        assertThat(other.out()).isEmpty();

        CliResult applied = restore("--plan-file", file.toString(), "--yes");
        assertThat(applied.code()).as("%s\n%s", applied.out(), applied.err()).isZero();
        assertThat(currency()).isEqualTo("BRL");

        CliResult again = restore("--plan-file", file.toString(), "--yes");
        assertThat(again.code()).as("it is there meanwhile, as planned").isZero();

        // A user with access to one namespace cannot read the cluster's uid; an administrator then applies the plan.
        target.kubectl("create", "rolebinding", "developer", "--clusterrole=edit", "--user=developer", "-n", "default")
                .orFail();
        target.api().delete(SETTINGS);
        Path planned = folder.resolve("developers.jsonl");
        CliResult developer = new RestoreCli(folder.resolve("state"), target.kubeconfig("developer"))
                .run("plan", "--from", dump, "-n", "default", "--include-kinds", "cm", "--save", planned.toString());
        assertThat(developer.code()).as(developer.err()).isZero();
        assertThat(Files.readString(planned))
                .doesNotContain(target.api()
                        .get("/api/v1/namespaces/kube-system")
                        .at("/metadata/uid")
                        .asText());
        CliResult elsewhere = new RestoreCli(folder.resolve("state"), source.kubeconfig())
                .run("--plan-file", planned.toString(), "--yes");
        assertThat(elsewhere.err()).contains("this is another one");
        CliResult administrator = restore("--plan-file", planned.toString(), "--yes");
        assertThat(administrator.code()).as(administrator.err()).isZero();
        assertThat(currency()).isEqualTo("BRL");
    }

    @Test
    @Order(7)
    void aPlanThatWasLeftIsResumed() {
        target.api().delete(SETTINGS);
        CliResult plan = restore("plan", "--from", dump, "-n", "default", "--include-kinds", "cm", "-o", "json");
        JsonNode told = RestoreCli.tree(plan);
        assertThat(told.path("formatVersion").asInt()).isEqualTo(1);
        assertThat(told.at("/plan/counts/create").asInt()).isEqualTo(1);
        assertThat(told.at("/plan/entries/0/action").asText()).isNotEmpty();
        String id = told.path("id").asText();
        assertThat(restore("resume", id).code()).as("nobody has said yes").isEqualTo(5);
        CliResult resumed = restore("resume", id, "--yes", "-o", "json");
        assertThat(resumed.code()).as(resumed.err()).isZero();
        assertThat(RestoreCli.tree(resumed).at("/report/counts/created").asInt())
                .isEqualTo(1);
        CliResult done = restore("resume", id);
        assertThat(done.code()).as("it is done").isZero();
        assertThat(done.out()).contains("State: done");
    }

    @Test
    @Order(8)
    void whatWasDoneIsListedAndToldInBothLanguages() {
        CliResult list = restore("list");
        assertThat(list.code()).isZero();
        assertThat(list.out()).contains("ID", "STATE", "done", "planned", dump);
        JsonNode restores = RestoreCli.tree(restore("list", "-o", "json")).path("restores");
        JsonNode last = restores.get(restores.size() - 1);
        String id = last.path("id").asText();
        assertThat(last.at("/counts/created").asInt()).isEqualTo(1);
        assertThat(restore("list", "--lang", "pt-BR").out()).contains("ESTADO", "concluída", "planejada");

        assertThat(restore("report", id).out()).contains("Restore " + id, "1 created", "State: done");
        assertThat(restore("report", id, "-r", "/mnt/backups", "-v").out())
                .contains("jangada restore report " + id + " --repository /mnt/backups");
        assertThat(restore("report", id, "--lang", "pt-BR").out())
                .contains("Restauração " + id, "1 criado", "Estado: concluída");
        assertThat(RestoreCli.tree(restore("report", id, "-o", "json"))
                        .at("/report/complete")
                        .asBoolean())
                .isTrue();
        assertThat(restore("report", id, "-o", "markdown").out())
                .startsWith("# Restore " + id)
                .contains("| Created | 1 |");
        assertThat(restore("report", id, "-o", "markdown", "--lang", "pt-BR").out())
                .contains("| Criados | 1 |");
        CliResult missing = restore("report", "20170801");
        assertThat(missing.code()).isEqualTo(2);
        assertThat(missing.err()).contains("There is no restore \"20170801\"");
    }

    private String currency() {
        return target.api().get(SETTINGS).at("/data/currency").asText();
    }

    private String dump(String name) {
        return folder.resolve(name).toString();
    }

    private CliResult restore(String... arguments) {
        return command().run(arguments);
    }

    private CliResult typing(String lines, String... arguments) {
        return command().typing(lines, arguments);
    }

    private RestoreCli command() {
        return new RestoreCli(folder.resolve("state"), target.kubeconfig());
    }
}
