package dev.jangada.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.common.GlobalOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Input;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.model.Json;
import dev.jangada.kubespray.playbook.PlaybookEvent;
import dev.jangada.kubespray.run.RunReport;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Wait;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run on a hundred hosts, on a terminal with 80 columns and 24 lines. */
@Tag("gate")
@Tag("installation")
class LiveViewTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int HOSTS = 100;
    private static final int COLUMNS = 80;
    private static final int LINES = 24;
    private static final String PLAY =
            "Target only workers to get kubelet installed and checking in on any new nodes(node)";
    private static final String TASK =
            "download : Download_file | Download item, with a name that is longer than the line";

    private static PlaybookEvent event(String type, String... fields) {
        ObjectNode json = Json.object().put("event", type);
        for (int i = 0; i < fields.length; i += 2) {
            json.put(fields[i], fields[i + 1]);
        }
        return new PlaybookEvent(json);
    }

    private final StringWriter err = new StringWriter();

    private LiveView view(boolean isTerminal, Optional<RunReport> before) {
        var terminal = new Terminal(
                Input.NOTHING,
                new PrintWriter(new StringWriter()),
                new PrintWriter(err, true),
                isTerminal,
                isTerminal,
                Map.of("COLUMNS", String.valueOf(COLUMNS)),
                Locale.ENGLISH);
        return new LiveView(new Jangada(terminal, new GlobalOptions(terminal)), before);
    }

    private void awaitText(String text) {
        Wait.until(
                TIMEOUT,
                () -> err.toString().contains(text),
                () -> new LabException("not shown: " + text + "\n" + err));
    }

    private static void failOnAllHosts(LiveView view) {
        for (int host = 1; host <= HOSTS; host++) {
            String message = "The conditional check failed: ção ".repeat(30) + host;
            view.on(event("result", "host", "node%03d".formatted(host), "status", "failed", "message", message));
        }
        view.on(event("recap"));
    }

    @Test
    void aTaskThatFailsOnAllHostsLeavesRoomForTheOthers() {
        var task = new RunReport.Task(PLAY, TASK, Duration.ofMinutes(1), Duration.ofMinutes(12));
        try (var view = view(true, Optional.of(new RunReport(List.of(task), List.of(), Map.of())))) {
            view.on(event("playbook", "name", "cluster.yml"));
            view.on(event("play", "name", PLAY));
            view.on(event("task", "name", TASK));
            view.on(event("retry", "host", "node042", "attempt", "7", "attempts", "60"));
            awaitText("node042, attempt 7 of 60 · about 11 min left");
            failOnAllHosts(view);
        }
        // What is written over is not there any more.
        List<String> screen = Arrays.stream(err.toString().strip().split("\n", -1))
                .map(line -> line.replaceFirst(".*\033\\[K", ""))
                .toList();
        assertThat(screen.stream()
                        .mapToInt(line -> 1 + (line.length() - 1) / COLUMNS)
                        .sum())
                .isLessThan(LINES);
        assertThat(screen.getLast()).contains("96 more hosts");
        assertThat(screen.get(1)).hasSizeLessThan(COLUMNS).endsWith("…");
        assertThat(err.toString().split("\033\\[K", -1))
                .filteredOn(part -> part.contains("attempt 7 of 60"))
                .isNotEmpty()
                .allSatisfy(part -> assertThat(part.strip().split("\r", -1)[0]).hasSizeLessThan(COLUMNS));
    }

    @Test
    void playsWithoutTasksAreLeftOutAndRolesAreShownOnce() {
        try (var view = view(false, Optional.empty())) {
            view.on(event("playbook", "name", "cluster.yml", "plays", "15"));
            view.on(event("play", "name", "Prepare for etcd install", "number", "6"));
            for (String task : List.of("download : Download item", "download : Extract")) {
                view.on(event("task", "name", task));
                view.on(event("result", "host", "node1", "status", "changed"));
            }
            view.on(event("play", "name", "Install etcd", "number", "8"));
            view.on(event("recap"));
        }
        assertThat(err.toString())
                .contains("6/15  Prepare for etcd install")
                .containsOnlyOnce(" download\n")
                .doesNotContain("8/15");
    }

    @Test
    void aFileGetsWholeLinesWithoutCommandsForATerminal() {
        try (var view = view(false, Optional.empty())) {
            view.on(event("playbook", "name", "cluster.yml"));
            view.on(event("play", "name", PLAY));
            view.on(event("task", "name", TASK));
            failOnAllHosts(view);
            view.on(event("task", "name", "Join"));
            view.on(event("result", "host", "node1", "status", "failed", "message", ""));
        }
        assertThat(err.toString())
                .contains(PLAY, TASK, "ção 4\n", "node1 failed at \"Join\": Kubespray hides the output")
                .doesNotContain("\033", "\r", "…");
    }
}
