package dev.jangada.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.status.FindingType;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.PackagedProgram;
import dev.jangada.cli.SmallCluster;
import dev.jangada.cli.Suggestions;
import dev.jangada.cli.TestObjects;
import dev.jangada.lab.Api;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.fault.Fault;
import dev.jangada.lab.fault.FaultProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore that is ended in the middle by whoever began it, and goes on later. */
@Tag("release")
@Tag("restore")
@Standalone
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
class InterruptedRestoreTest {

    private static final int OBJECTS = 300;
    private static final int IN_THE_MIDDLE = 100;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String HOW_TO_GO_ON =
            "jangada: interrupted; the progress is saved. To continue: jangada restore resume ";

    @TempDir
    private static Path folder;

    private ControlPlane cluster;

    @SuppressWarnings("NullAway.Init") // the method below fills the field in
    InterruptedRestoreTest() {}

    @BeforeAll
    void loseEverything(@SmallCluster ControlPlane shared) {
        cluster = shared;
        Api api = cluster.api();
        for (String signal : new String[] {"int", "term", "early"}) {
            api.post("/api/v1/namespaces", TestObjects.object("Namespace", signal));
            for (int i = 0; i < OBJECTS; i++) {
                ObjectNode settings = TestObjects.object("ConfigMap", "settings-" + i);
                // Every other one is empty: of those the server does not note who made them.
                if (i % 2 == 0) {
                    settings.putObject("data").put("number", Integer.toString(i));
                }
                api.post(configMaps(signal), settings);
            }
        }
        CliResult dump = CliResult.jangada(
                cluster.kubeconfig(), "dump", folder.resolve("dump").toString(), "-n", "int,term,early");
        assertThat(dump.code()).as(dump.err()).isZero();
        api.delete(configMaps("int"));
        api.delete(configMaps("term"));
        api.delete(configMaps("early"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"INT", "TERM"})
    void aSignalEndsItAndResumeFinishes(String signal) {
        String namespace = signal.toLowerCase(java.util.Locale.ROOT);
        CommandResult ended = interrupted(signal, namespace, IN_THE_MIDDLE, Fault.delay(Duration.ofSeconds(1)));
        assertThat(ended.exit()).as(ended.stderr()).isEqualTo(130);
        String last = ended.stderr().lines().toList().getLast();
        assertThat(last).startsWith(HOW_TO_GO_ON);
        assertThat(ended.stderr()).doesNotContain("Exception");
        assertThat(there(namespace)).isBetween(1, OBJECTS - 1);

        // A line to copy: it says again which cluster is meant.
        String[] words = last.substring(HOW_TO_GO_ON.length()).split(" ", -1);
        assertThat(words).hasSize(3).contains("--kubeconfig");
        String id = words[0];
        assertThat(jangada("restore", "list").out().lines())
                .anyMatch(line -> line.startsWith(id) && line.contains("unfinished"));
        var advice =
                new Suggestions(Map.of("XDG_STATE_HOME", state()), List.of("--kubeconfig=" + cluster.kubeconfig()));
        CliResult resumed = advice.run(advice.text(FindingType.RESTORE_INTERRUPTED));
        assertThat(resumed.code()).as("%s\n%s", resumed.out(), resumed.err()).isZero();
        assertThat(resumed.out()).contains(OBJECTS + " created", "0 failed");
        assertThat(there(namespace)).isEqualTo(OBJECTS);
        assertThat(jangada("restore", "report", id).out()).contains("State: done");
        assertThat(advice.finding(FindingType.RESTORE_INTERRUPTED)).isEmpty();
    }

    @Test
    void anUndoSettlesARestoreThatWroteNothing() {
        String last = interrupted("INT", "early", 0, Fault.unavailable())
                .stderr()
                .lines()
                .toList()
                .getLast();
        String id = last.substring(HOW_TO_GO_ON.length()).split(" ", -1)[0];
        var advice =
                new Suggestions(Map.of("XDG_STATE_HOME", state()), List.of("--kubeconfig=" + cluster.kubeconfig()));
        assertThat(advice.finding(FindingType.RESTORE_INTERRUPTED)).isPresent();

        CliResult undo = jangada("restore", "undo", id);

        assertThat(undo.code()).as(undo.err()).isZero();
        assertThat(undo.out()).contains("Nothing to do");
        assertThat(advice.finding(FindingType.RESTORE_INTERRUPTED)).isEmpty();

        CliResult refused = jangada("restore", "resume", id, "--yes");
        assertThat(refused.code()).as(refused.err()).isEqualTo(5);
        assertThat(refused.err()).contains("was undone", "--force");
        assertThat(there("early")).isZero();
        assertThat(jangada("restore", "resume", id, "--force").code()).isZero();
        assertThat(there("early")).isEqualTo(OBJECTS);
    }

    /** Begins a restore, and ends it when it has written some objects and the next ones meet a fault. */
    private CommandResult interrupted(String signal, String namespace, int written, Fault then) {
        var writes = new AtomicInteger();
        try (FaultProxy proxy = FaultProxy.before(cluster)) {
            proxy.inject(request -> request.isWrite() && writes.incrementAndGet() > written ? then : Fault.NONE);
            try (ChildJvm restore = PackagedProgram.command()
                    .withEnvironment("XDG_STATE_HOME", state())
                    .start(
                            "restore",
                            "--from=dump:" + folder.resolve("dump"),
                            "--namespace=" + namespace,
                            "--yes",
                            "--lang=en",
                            "--kubeconfig=" + proxy.kubeconfig())) {
                restore.await(() -> writes.get() > written, TIMEOUT);
                restore.signal(signal);
                return restore.awaitEnd(TIMEOUT);
            }
        }
    }

    private int there(String namespace) {
        return (int) cluster.api()
                .get(configMaps(namespace))
                .path("items")
                .valueStream()
                .filter(item -> item.at("/metadata/name").asText().startsWith("settings-"))
                .count();
    }

    private CliResult jangada(String... arguments) {
        var words = new java.util.ArrayList<>(List.of(arguments));
        words.add("--lang=en");
        words.add("--kubeconfig=" + cluster.kubeconfig());
        return CliResult.withEnvironment(Map.of("XDG_STATE_HOME", state()), false, words.toArray(String[]::new));
    }

    private static String state() {
        return folder.resolve("state").toString();
    }

    private static String configMaps(String namespace) {
        return "/api/v1/namespaces/" + namespace + "/configmaps";
    }
}
