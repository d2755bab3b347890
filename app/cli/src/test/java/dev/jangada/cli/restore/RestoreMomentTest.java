package dev.jangada.cli.restore;

import static dev.jangada.cli.backup.BackupFixture.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.fault.Fault;
import dev.jangada.lab.fault.FaultProxy;
import dev.jangada.lab.fault.Faults;
import dev.jangada.lab.fault.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore of a moment that the real recorder has stored. */
@Tag("release")
@Tag("restore")
@Standalone
class RestoreMomentTest {

    private static final String NAMESPACE = "moment";
    private static final String MAPS = "/api/v1/namespaces/" + NAMESPACE + "/configmaps";
    private static final String SETTINGS = MAPS + "/settings";
    private static final String GET = "\"$0\" --kubeconfig \"$KUBECONFIG\" get --raw " + SETTINGS + " >\"$1\"";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    @AutoClose
    private final ControlPlane cluster = ControlPlane.start(options -> options.withoutControllerManager());

    private static ObjectNode settings(String value) {
        ObjectNode map = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        map.putObject("metadata").put("name", "settings").put("namespace", NAMESPACE);
        map.putObject("data").put("value", value);
        return map;
    }

    private static void awaitRecorded(BackupFixture place, String value) {
        Wait.until(
                TIMEOUT,
                () -> {
                    CliResult ran =
                            place.run("get", "cm/settings", "-n", NAMESPACE, "-o", "json", "--from", "backup:@now");
                    return ran.code() == 0
                            && json(ran.out()).at("/data/value").asText().equals(value);
                },
                () -> new IllegalStateException("not recorded: " + value));
    }

    @Test
    void aSavedPlanOfNowRestoresWhatWasTheNewestStateThen() throws IOException, InterruptedException {
        ObjectNode namespace = Json.object().put("apiVersion", "v1").put("kind", "Namespace");
        namespace.putObject("metadata").put("name", NAMESPACE);
        cluster.apply(namespace);
        cluster.api().post(MAPS, settings("in the backup"));
        BackupFixture place = BackupFixture.onDirectory(folder, cluster);
        place.init();
        Thread recorder = Thread.ofPlatform().start(new FutureTask<>(() -> place.run("backup", "record")));
        String plan = folder.resolve("plan.jsonl").toString();
        try {
            awaitRecorded(place, "in the backup");
            cluster.api().put(SETTINGS, settings("wanted"));
            awaitRecorded(place, "wanted");
        } finally {
            recorder.interrupt();
            assertThat(recorder.join(TIMEOUT)).isTrue();
        }
        cluster.api().put(SETTINGS, settings("mistake"));

        JsonNode planned = json(place.must(
                        "restore",
                        "plan",
                        "--from",
                        "backup:@now",
                        "-n",
                        NAMESPACE,
                        "--existing",
                        "replace",
                        "--save",
                        plan,
                        "-o",
                        "json"))
                .path("plan");
        Path served = folder.resolve("served.json");
        place.must(
                "serve",
                "--from",
                "backup:@now",
                "--config",
                folder.resolve("jangada.yaml").toString(),
                "--",
                "sh",
                "-c",
                GET,
                Parts.path("kubectl").toString(),
                served.toString());
        // From here on, "now" is the mistake.
        place.must("backup", "create");
        String id = json(place.must("restore", "--plan-file", plan, "--yes", "-o", "json"))
                .path("id")
                .asText();

        assertThat(json(Files.readString(served)).at("/data/value").asText()).isEqualTo("wanted");
        assertThat(planned.path("source").asText())
                .isEqualTo(planned.at("/moment/source").asText())
                .endsWith("@" + planned.at("/moment/revision").asLong());
        assertThat(cluster.api().get(SETTINGS).at("/data/value").asText()).isEqualTo("wanted");
        place.must("restore", "undo", id, "--yes");
        assertThat(cluster.api().get(SETTINGS).at("/data/value").asText()).isEqualTo("mistake");

        aFailedRestoreIsResumedWithItsOwnMoment(place, planned.path("source").asText());
    }

    private static void aRemovedRestoreFreesItsSource(BackupFixture place, String moment, String refusing) {
        String id = json(place.must(
                        "restore",
                        "plan",
                        "--from",
                        moment,
                        "-n",
                        NAMESPACE,
                        "--existing",
                        "replace",
                        "--kubeconfig",
                        refusing,
                        "-o",
                        "json"))
                .path("id")
                .asText();
        assertThat(place.run("restore", "resume", id, "--yes", "--kubeconfig", refusing)
                        .code())
                .isEqualTo(3);
        assertThat(place.must("backup", "list")).contains(id);

        place.must("restore", "remove", id, "--force", "--yes");

        assertThat(place.must("backup", "list")).doesNotContain(id);
    }

    private void aFailedRestoreIsResumedWithItsOwnMoment(BackupFixture place, String moment) {
        try (FaultProxy proxy = FaultProxy.before(cluster)) {
            String kubeconfig = proxy.kubeconfig().toString();
            String id = json(place.must(
                            "restore",
                            "plan",
                            "--from",
                            moment,
                            "-n",
                            NAMESPACE,
                            "--existing",
                            "replace",
                            "--kubeconfig",
                            kubeconfig,
                            "-o",
                            "json"))
                    .path("id")
                    .asText();
            proxy.inject(Faults.always(new Fault.Refuse(403, "Forbidden", Duration.ZERO))
                    .where(Request::isWrite));
            CliResult failed = place.run("restore", "resume", id, "--yes", "--kubeconfig", kubeconfig);
            assertThat(failed.code()).as(failed.out() + failed.err()).isEqualTo(3);
            assertThat(cluster.api().get(SETTINGS).at("/data/value").asText()).isEqualTo("mistake");
            aRemovedRestoreFreesItsSource(place, moment, kubeconfig);
            proxy.heal();
            place.must("backup", "create");
            assertThat(place.must("backup", "list")).contains("the restore " + id + " can be continued");

            place.must("restore", "resume", id, "--yes", "--kubeconfig", kubeconfig);
            assertThat(place.must("backup", "list")).doesNotContain("in use");
        }

        assertThat(cluster.api().get(SETTINGS).at("/data/value").asText()).isEqualTo("wanted");
    }
}
