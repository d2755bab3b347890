package dev.jangada.volumes.drill;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.files.UserText;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.hosts.CommandResult;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.ExecResult;
import dev.jangada.kube.cluster.exec.ExecSession;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.database.DatabaseMessage;
import dev.jangada.volumes.database.DatabaseScript;
import dev.jangada.volumes.database.DatabaseServer;
import dev.jangada.volumes.database.LoadableDump;
import dev.jangada.volumes.database.Refusal;
import dev.jangada.volumes.database.Sqlite;
import dev.jangada.volumes.exec.CommandLine;
import dev.jangada.volumes.mount.VolumeApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Waits for the application in a drill's Pod, and checks its data. Throws as {@link DrillPod} does. */
final class DataCheck {

    private static final String COMMAND_ANNOTATION = "jangada.dev/drill-check";

    /** The container lacks a program, or the command was killed. */
    private static final Set<Integer> NOT_EXECUTED = Set.of(126, 127, 137, 143);

    private static final List<String> IS_INITIALIZING = List.of("sh", "-c", "grep -qa entrypoint /proc/1/cmdline");
    private static final List<String> IS_LISTENING =
            List.of("sh", "-c", "grep -qs ' 0A ' /proc/net/tcp /proc/net/tcp6 || grep -q ' 00010000 ' /proc/net/unix");

    /** How long a login is still tried after the probes have passed, or without probes, after the server has begun to listen. */
    private static final Duration LOGIN_PATIENCE = Duration.ofSeconds(30);

    /** Images with an init process keep the name of their entry point for ever. */
    private static final Duration ENTRY_POINT_PATIENCE = Duration.ofMinutes(2);

    private static final Duration EXIT_PATIENCE = Duration.ofSeconds(5);
    private static final int MAX_OUTPUT_BYTES = 16 << 20;

    private final PodExec exec;
    private final StoredWorkload workload;
    private final DrillPod pod;
    private final DrillNode node;
    private final Duration startLimit;
    private final Statements statements;

    private record Output(ExecResult result, String text) {
        int exit() {
            return result.exit().orElse(127);
        }
    }

    /** @param startLimit how long the application may take to get ready */
    DataCheck(
            PodExec exec,
            StoredWorkload workload,
            DrillPod pod,
            DrillNode node,
            Duration startLimit,
            Statements statements) {
        this.exec = exec;
        this.workload = workload;
        this.pod = pod;
        this.node = node;
        this.startLimit = startLimit;
        this.statements = statements;
    }

    /** Checks the application that has started on restored files. */
    void ofFiles(List<StoredDatabase> databases) {
        List<DatabaseServer> servers = DatabaseServer.all()
                .filter(server -> databases.stream().anyMatch(database -> database.kind() == server.kind()))
                .toList();
        if (servers.isEmpty()) {
            awaitReady();
        }
        for (DatabaseServer server : servers) {
            JsonNode container = workload.containerOf(server.kind());
            List<StoredDatabase> stored = databases.stream()
                    .filter(database -> database.kind() == server.kind())
                    .toList();
            checkServer(
                    server,
                    stored.stream()
                            .flatMap(database -> database.identity().isEmpty()
                                    ? workload.pathIn(container, database.claim(), database.path()).stream()
                                    : Stream.of(database.identity()))
                            .toList());
            checkFurtherServers(container, stored);
        }
        databases.stream()
                .filter(database -> database.kind() == DatabaseKind.SQLITE)
                .forEach(this::checkSqlite);
        if (databases.isEmpty()) {
            statements.detail(LocalizedMessage.of(WorkloadMessage.NO_KNOWN_DATABASE));
        }
        runUserCommand();
    }

    /** The containers of a Pod share their ports, so a login in another one may reach the first server again. */
    private void checkFurtherServers(JsonNode first, List<StoredDatabase> stored) {
        List<StoredDatabase> checked = stored.stream()
                .filter(database -> workload.mounts(first, database))
                .toList();
        for (StoredDatabase other : stored) {
            if (!checked.contains(other)
                    && checked.stream().noneMatch(other::isCopyOf)
                    && workload.mainContainers().stream().anyMatch(container -> workload.mounts(container, other))) {
                awaitReady();
                statements.unknown(
                        WorkloadMessage.FURTHER_SERVER,
                        other.kind().title(),
                        other.claim(),
                        first.path("name").asText());
            }
        }
    }

    /** Loads a dump into the server that has started on empty volumes, and checks it. */
    void ofDump(LoadableDump dump, Consumer<Container> load) {
        Container container = pod.databaseContainer(dump.server().kind());
        // While an entry point initializes the directory, a temporary server accepts logins.
        Backoff.Pauses pauses = DrillPod.pauses(startLimit);
        while (!pod.isRunning()
                || (pauses.elapsed().compareTo(ENTRY_POINT_PATIENCE) < 0
                        && run(container, IS_INITIALIZING).exit() == 0)
                || !acceptsDump(dump, container, pauses)) {
            sleep(pauses, ExitCode.FAILED);
        }
        try {
            load.accept(container);
        } catch (Problem problem) {
            // The server's own error is a finding; a lost connection is not.
            if (!problem.is(DatabaseMessage.LOAD_FAILED) || problem.getCause() != null) {
                throw problem;
            }
            // The error may quote rows.
            statements.print(String.valueOf(problem.localized().arguments().getLast()));
            throw new Problem(
                    ExitCode.CORRUPT,
                    WorkloadMessage.DUMP_REFUSED,
                    dump.server().product());
        }
        checkServer(dump.server(), List.of());
        runUserCommand();
    }

    private boolean acceptsDump(LoadableDump dump, Container container, Backoff.Pauses pauses) {
        try {
            dump.check(exec, container);
        } catch (Problem refusal) {
            if (pauses.isOver()
                    || Refusal.of(refusal).filter(Refusal::isLasting).isPresent()) {
                throw refusal;
            }
            return false;
        }
        return true;
    }

    private void awaitReady() {
        Backoff.Pauses pauses = DrillPod.pauses(startLimit);
        while (!pod.isReady(node)) {
            sleep(pauses, pod.isRunning() ? ExitCode.CORRUPT : ExitCode.FAILED);
        }
    }

    private void sleep(Backoff.Pauses pauses, ExitCode ifOver) {
        if (pauses.isOver()) {
            throw new Problem(ifOver, WorkloadMessage.NOT_READY, startLimit);
        }
        pauses.sleep();
    }

    /** The login decides whether a database is ready, because its probe may wait for other replicas. */
    private void checkServer(DatabaseServer server, List<String> expected) {
        Container container = pod.databaseContainer(server.kind());
        List<String> command = server.script()
                .command(Stream.concat(Stream.of("drill"), expected.stream()).toArray(String[]::new));
        Backoff.Pauses pauses = DrillPod.pauses(startLimit);
        Duration probedAt = startLimit;
        while (true) {
            if (pod.isRunning()) {
                Output output = run(container, command);
                Optional<Refusal> refusal = Refusal.of(output.result);
                if (refusal.isEmpty() && !NOT_EXECUTED.contains(output.exit())) {
                    judge(server.product(), output, true);
                    return;
                }
                if (!refusal.equals(Optional.of(Refusal.SERVER_RECOVERING))
                        && (pod.hasProbes()
                                ? pod.isReady(node)
                                : run(container, IS_LISTENING).exit() == 0)) {
                    probedAt = Collections.min(List.of(probedAt, pauses.elapsed()));
                }
                if (refusal.isEmpty()
                        || refusal.get().isLasting()
                        || pauses.elapsed().compareTo(probedAt.plus(LOGIN_PATIENCE)) > 0) {
                    awaitReady();
                    statements.unknown(
                            WorkloadMessage.ROWS_NOT_CHECKED, server.product(), Refusal.reason(output.result));
                    return;
                }
            }
            sleep(pauses, ExitCode.FAILED);
        }
    }

    private void checkSqlite(StoredDatabase database) {
        String title = DatabaseKind.SQLITE.title() + " "
                + CommandResult.printable(database.path().substring(1));
        for (JsonNode container : workload.mainContainers()) {
            Optional<String> path = workload.pathIn(container, database.claim(), database.path());
            if (path.isPresent()) {
                Output output = run(pod.container(container), Sqlite.DRILL_SCRIPT.command("drill", path.get()));
                if (Refusal.of(output.result).isPresent() || NOT_EXECUTED.contains(output.exit())) {
                    statements.unknown(WorkloadMessage.ROWS_NOT_CHECKED, title, Refusal.reason(output.result));
                } else {
                    judge(title, output, false);
                }
                return;
            }
        }
    }

    /** The script prints the number of rows of each table on a line, and the name of the database's own check after "check". */
    private void judge(String title, Output output, boolean needsRows) {
        if (output.exit() == DatabaseScript.OTHER_DATABASE) {
            throw new Problem(ExitCode.CORRUPT, WorkloadMessage.OTHER_DATABASE, title);
        }
        if (output.exit() != 0) {
            throw new Problem(ExitCode.CORRUPT, WorkloadMessage.DATABASE_DAMAGED, title, output.result.errors());
        }
        LongSummaryStatistics tables = output.text
                .lines()
                .filter(line -> line.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .summaryStatistics();
        if (tables.getSum() == 0 && needsRows) {
            throw new Problem(ExitCode.CORRUPT, WorkloadMessage.NO_ROWS, title);
        }
        Optional<String> check = output.text
                .lines()
                .filter(line -> line.matches("check [\\w ]{1,40}"))
                .map(line -> line.substring("check ".length()))
                .findFirst();
        statements.rows(
                tables.getSum(),
                LocalizedMessage.of(
                        WorkloadMessage.ROWS,
                        title,
                        tables.getSum(),
                        tables.getCount(),
                        check.isPresent() ? 1 : 0,
                        check.orElse("")));
    }

    private void runUserCommand() {
        String command = UserText.trimmed(VolumeApi.annotation(workload.pod(), COMMAND_ANNOTATION))
                .replace("\r\n", "\n");
        if (command.isEmpty()) {
            return;
        }
        Output output = run(
                pod.container(workload.mainContainers().getFirst()),
                CommandLine.ofHook(command).orElse(List.of("sh", "-c", command)));
        Stream.concat(output.text.lines(), output.result.errors().lines()).forEach(statements::print);
        if (NOT_EXECUTED.contains(output.exit())) {
            statements.unknown(WorkloadMessage.COMMAND_NOT_RUN, COMMAND_ANNOTATION, output.exit());
        } else if (output.exit() != 0) {
            throw new Problem(ExitCode.CORRUPT, WorkloadMessage.COMMAND_FAILED, COMMAND_ANNOTATION, output.exit());
        } else {
            statements.detail(LocalizedMessage.of(WorkloadMessage.COMMAND_PASSED, COMMAND_ANNOTATION));
        }
    }

    /** The time limit of the drill ends a command that hangs. */
    private Output run(Container container, List<String> command) {
        try (ExecSession session = exec.start(container, command, command.getFirst(), false)) {
            session.expireIn(WorkloadDrill.MAX_POD_LIFETIME);
            var text = new String(session.readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8);
            var output = new Output(session.await(), text);
            if (NOT_EXECUTED.contains(output.exit())) {
                awaitExit();
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (Problem problem) {
            awaitExit();
            throw problem;
        }
    }

    /** A command fails if its container has just ended, and the status of the Pod tells why only a little later. */
    private void awaitExit() {
        Backoff.Pauses pauses = DrillPod.pauses(EXIT_PATIENCE);
        while (pod.isRunning() && !pauses.isOver()) {
            pauses.sleep();
        }
    }
}
