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
import dev.jangada.volumes.exec.AnnotationMessage;
import dev.jangada.volumes.exec.CommandLine;
import dev.jangada.volumes.exec.DatabaseContainer;
import dev.jangada.volumes.exec.DumpFormat;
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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Waits for the application in a drill's Pod, and checks its data. Throws as {@link DrillPod} does. */
final class DataCheck {

    private static final String COMMAND_ANNOTATION = "jangada.dev/drill-check";

    /** The exit codes of {@code database.sh} if it could not log in, and if the server has other files than the restored ones. */
    private static final int NO_LOGIN = 90;

    private static final int OTHER_DATABASE = 91;

    /** The container lacks a program, or the command was killed. */
    private static final Set<Integer> NOT_EXECUTED = Set.of(126, 127, 137, 143);

    private static final Pattern LASTING_REFUSAL = Pattern.compile(
            "The container has no|authentication failed|no password supplied|does not exist|no pg_hba|superuser: f|Access denied|Unauthorized",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern RECOVERING = Pattern.compile("starting up|not yet accepting|recovery mode");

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
        List<DatabaseKind> servers = databases.stream()
                .map(StoredDatabase::kind)
                .filter(kind -> kind != DatabaseKind.SQLITE)
                .distinct()
                .toList();
        if (servers.isEmpty()) {
            awaitReady();
        }
        for (DatabaseKind server : servers) {
            JsonNode container = workload.containerOf(server);
            List<StoredDatabase> stored = databases.stream()
                    .filter(database -> database.kind() == server)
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
    void ofDump(DumpFormat format, Consumer<Container> load) {
        Container container = pod.databaseContainer(format.kind());
        // While an entry point initializes the directory, a temporary server accepts logins.
        Backoff.Pauses pauses = DrillPod.pauses(startLimit);
        while (!pod.isRunning()
                || (pauses.elapsed().compareTo(ENTRY_POINT_PATIENCE) < 0
                        && run(container, "is-initializing").exit() == 0)
                || !acceptsDump(format, container, pauses)) {
            sleep(pauses, ExitCode.FAILED);
        }
        try {
            load.accept(container);
        } catch (Problem problem) {
            // The server's own error is a finding; a lost connection is not.
            if (!problem.is(AnnotationMessage.LOAD_FAILED) || problem.getCause() != null) {
                throw problem;
            }
            // The error may quote rows.
            statements.print(String.valueOf(problem.localized().arguments().getLast()));
            throw new Problem(
                    ExitCode.CORRUPT,
                    WorkloadMessage.DUMP_REFUSED,
                    format.kind().title());
        }
        checkServer(format.kind(), List.of());
        runUserCommand();
    }

    private boolean acceptsDump(DumpFormat format, Container container, Backoff.Pauses pauses) {
        try {
            format.check(exec, container);
        } catch (Problem refusal) {
            if (pauses.isOver()
                    || LASTING_REFUSAL
                            .matcher(String.valueOf(refusal.getMessage()))
                            .find()) {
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
    private void checkServer(DatabaseKind kind, List<String> expected) {
        Container container = pod.databaseContainer(kind);
        String action = kind == DatabaseKind.POSTGRESQL
                ? "postgres-drill"
                : kind == DatabaseKind.MYSQL ? "mysql-drill" : "mongo-drill";
        Backoff.Pauses pauses = DrillPod.pauses(startLimit);
        Duration probedAt = startLimit;
        while (true) {
            if (pod.isRunning()) {
                Output output = run(
                        container,
                        Stream.concat(Stream.of(action), expected.stream()).toArray(String[]::new));
                if (output.exit() != NO_LOGIN && !NOT_EXECUTED.contains(output.exit())) {
                    judge(kind.title(), output, true);
                    return;
                }
                if (!RECOVERING.matcher(output.result.errors()).find()
                        && (pod.hasProbes()
                                ? pod.isReady(node)
                                : run(container, "is-listening").exit() == 0)) {
                    probedAt = Collections.min(List.of(probedAt, pauses.elapsed()));
                }
                if (output.exit() != NO_LOGIN
                        || LASTING_REFUSAL.matcher(output.result.errors()).find()
                        || pauses.elapsed().compareTo(probedAt.plus(LOGIN_PATIENCE)) > 0) {
                    awaitReady();
                    statements.unknown(WorkloadMessage.ROWS_NOT_CHECKED, kind.title(), output.result.errors());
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
                Output output = run(pod.container(container), "sqlite-drill", path.get());
                if (output.exit() == NO_LOGIN || NOT_EXECUTED.contains(output.exit())) {
                    statements.unknown(WorkloadMessage.ROWS_NOT_CHECKED, title, output.result.errors());
                } else {
                    judge(title, output, false);
                }
                return;
            }
        }
    }

    /** The script prints the number of rows of each table on a line, and the name of the database's own check after "check". */
    private void judge(String title, Output output, boolean needsRows) {
        if (output.exit() == OTHER_DATABASE) {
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

    private Output run(Container container, String... action) {
        return run(container, DatabaseContainer.command(action));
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
