package dev.jangada.volumes.drill;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.concurrent.Interruption;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.ExecSession;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.database.CheckedServer;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.database.DatabaseMessage;
import dev.jangada.volumes.database.DatabaseServer;
import dev.jangada.volumes.database.LoadableDump;
import dev.jangada.volumes.database.Refusal;
import dev.jangada.volumes.database.Sqlite;
import dev.jangada.volumes.exec.CommandLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Waits for the containers in a drill's Pod, and checks their data. Throws as {@link DrillPod} does. */
final class DataCheck {

    private static final List<String> IS_INITIALIZING = List.of("sh", "-c", "grep -qa entrypoint /proc/1/cmdline");
    private static final List<String> IS_LISTENING =
            List.of("sh", "-c", "grep -qs ' 0A ' /proc/net/tcp /proc/net/tcp6 || grep -q ' 00010000 ' /proc/net/unix");

    /** Errors of a load that say nothing about the dump. */
    private static final Pattern LOAD_DISTURBED = Pattern.compile(
            "(?i)lost connection|gone away|terminating connection|closed the connection|connection (refused|reset|closed|to server)"
                    + "|can't connect|server selection|out of memory|no space left| is full");

    /** How long a login is still tried after the probes have passed, or without probes, after the server has begun to listen. */
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(30);

    /** Images with an init process keep the name of their entry point for ever. */
    private static final Duration ENTRY_POINT_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_OUTPUT_BYTES = 16 << 20;
    private static final int CHECK_ATTEMPTS = 3;

    private final PodExec exec;
    private final DrillPlan plan;
    private final StoredWorkload workload;
    private final DrillPod pod;
    private final DrillNode node;
    private final Limits limits;
    private final Statements statements;

    /**
     * How long a start may take.
     *
     * @param whole with the pulling of images
     * @param step for one init container, or for the running application
     */
    record Limits(Duration whole, Duration step) {}

    DataCheck(PodExec exec, DrillPlan plan, DrillPod pod, DrillNode node, Limits limits, Statements statements) {
        this.exec = exec;
        this.plan = plan;
        this.workload = plan.workload();
        this.pod = pod;
        this.node = node;
        this.limits = limits;
        this.statements = statements;
    }

    /** Checks the restored files with whatever the plan runs. */
    void ofFiles() {
        if (plan.checksFirst()) {
            plan.sqlite().forEach(this::checkSqliteFirst);
        }
        if (plan.runsApplication()) {
            checkApplication();
        }
        plan.servers().values().forEach(database -> {
            JsonNode container = workload.containerOf(database).orElseThrow();
            checkServer((CheckedServer) Database.of(database.kind()), container, List.of());
        });
        if (!plan.checksFirst()) {
            plan.sqlite()
                    .forEach((container, files) -> files.forEach(database -> {
                        if (plan.runsApplication()) {
                            checkSqlite(container, pod.container(container), database);
                        } else {
                            statements.unknown(
                                    WorkloadMessage.ROWS_NOT_CHECKED,
                                    database.title(),
                                    LocalizedMessage.of(WorkloadMessage.CHECK_NOT_STARTED));
                        }
                    }));
        }
        if (plan.starts()) {
            runUserCheck();
        }
    }

    private void checkApplication() {
        List<CheckedServer> servers = CheckedServer.all()
                .filter(server -> plan.databases().stream().anyMatch(database -> database.kind() == server.kind()))
                .toList();
        if (servers.isEmpty()) {
            awaitReady();
        }
        for (CheckedServer server : servers) {
            JsonNode container = workload.containerOf(server.kind());
            List<StoredDatabase> stored = plan.databases().stream()
                    .filter(database -> database.kind() == server.kind())
                    .toList();
            checkServer(server, container, expected(container, stored));
            checkFurtherServers(container, stored);
        }
        if (plan.databases().isEmpty()) {
            statements.detail(LocalizedMessage.of(WorkloadMessage.NO_KNOWN_DATABASE));
        }
    }

    /** What the server in a container must have, so that it is one of some stored databases. */
    private List<String> expected(JsonNode container, List<StoredDatabase> stored) {
        return stored.stream()
                .flatMap(database -> database.identity().isEmpty()
                        ? workload.pathIn(container, database).stream()
                        : Stream.of(database.identity()))
                .toList();
    }

    /** The containers of a Pod share their ports, so a login in another one may reach the first server again. */
    private void checkFurtherServers(JsonNode first, List<StoredDatabase> stored) {
        List<StoredDatabase> checked = stored.stream()
                .filter(database -> workload.mounts(first, database))
                .toList();
        for (StoredDatabase other : stored) {
            if (!checked.contains(other)
                    && checked.stream().noneMatch(other::isCopyOf)
                    && workload.containerOf(other).isPresent()) {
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
        var _ = load(dump, load);
        checkServer(dump.server(), workload.containerOf(dump.server().kind()), List.of());
        runUserCheck();
    }

    /** Loads a dump into the server that starts on empty volumes, and returns its container. */
    Container load(LoadableDump dump, Consumer<Container> load) {
        Container container = pod.container(workload.containerOf(dump.server().kind()));
        // While an entry point initializes the directory, a temporary server accepts logins.
        Backoff.Pauses pauses = DrillPod.pauses(limits.whole);
        while (!pod.isRunning()
                || (pauses.elapsed().compareTo(ENTRY_POINT_TIMEOUT) < 0
                        && run(container, IS_INITIALIZING).exit() == 0)
                || !acceptsDump(dump, container, pauses)) {
            sleep(pauses);
        }
        try {
            load.accept(container);
        } catch (Problem problem) {
            // The server's own error is a finding; a lost connection is not.
            if (!problem.is(DatabaseMessage.LOAD_FAILED) || problem.getCause() != null) {
                throw problem;
            }
            // The error may quote rows.
            String error = String.valueOf(problem.localized().arguments().getLast());
            statements.print(error);
            boolean wasDisturbed = LOAD_DISTURBED.matcher(error).find();
            throw new Problem(
                    wasDisturbed ? ExitCode.FAILED : ExitCode.CORRUPT,
                    wasDisturbed ? WorkloadMessage.LOAD_DISTURBED : WorkloadMessage.DUMP_REFUSED,
                    dump.server().product());
        }
        return container;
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
        Backoff.Pauses pauses = DrillPod.pauses(limits.whole);
        while (!pod.isReady(node)) {
            sleep(pauses);
        }
    }

    private void sleep(Backoff.Pauses pauses) {
        if (pauses.isOver() || pod.hasWaited(limits.step)) {
            throw pod.notReady(pauses.isOver() ? limits.whole : limits.step);
        }
        pauses.sleep();
    }

    private void checkServer(CheckedServer server, JsonNode original, List<String> expected) {
        CheckOutput output = afterLogin(server, pod.container(original), server.checkCommand(expected));
        if (output.exit() == 0) {
            // The record has only the sum of all databases.
            long earlier = plan.databases().size() > 1 ? 0 : statements.earlierRows();
            output.count(server, server.product(), earlier, statements);
        } else {
            awaitReady();
            statements.unknown(WorkloadMessage.ROWS_NOT_CHECKED, server.product(), Refusal.reason(output.result()));
        }
    }

    /** Waits until the one server of the plan accepts connections on the restored files, and returns its container. */
    Container awaitLogin(DatabaseServer server) {
        JsonNode original = workload.containerOf(plan.databases().getFirst()).orElseThrow();
        Container container = pod.container(original);
        List<String> expected = plan.runsApplication() ? expected(original, plan.databases()) : List.of();
        CheckOutput output = afterLogin(server, container, server.script().login(expected));
        if (output.exit() != 0) {
            var _ = pod.log(container);
            throw new Problem(null, ExitCode.FAILED, Refusal.reason(output.result()));
        }
        return container;
    }

    /**
     * Repeats a command until its login works, or waiting is useless. The login decides whether a database is ready, because its probe
     * may wait for other replicas.
     */
    private CheckOutput afterLogin(CheckedServer server, Container container, List<String> command) {
        Backoff.Pauses pauses = DrillPod.pauses(limits.whole);
        Duration probedAt = limits.whole;
        while (true) {
            if (pod.isRunning()) {
                CheckOutput output = check(container, command, server, server.product());
                if (output.exit() == 0) {
                    return output;
                }
                Optional<Refusal> refusal = server.refusal(output.result());
                if (!refusal.equals(Optional.of(Refusal.SERVER_RECOVERING))
                        && (pod.hasProbes()
                                ? pod.isReady(node)
                                : run(container, IS_LISTENING).exit() == 0)) {
                    probedAt = Collections.min(List.of(probedAt, pauses.elapsed()));
                }
                if (refusal.isEmpty()
                        || refusal.get().isLasting()
                        || pauses.elapsed().compareTo(probedAt.plus(LOGIN_TIMEOUT)) > 0) {
                    return output;
                }
            }
            sleep(pauses);
        }
    }

    private void checkSqliteFirst(JsonNode original, List<StoredDatabase> files) {
        Container checker = pod.container(plan.checker(original));
        Backoff.Pauses pauses = DrillPod.pauses(limits.whole);
        while (!pod.isRunning(checker.name())) {
            if (pauses.isOver()) {
                throw pod.notReady(limits.whole);
            }
            pauses.sleep();
        }
        files.forEach(database -> checkSqlite(original, checker, database));
        try {
            var _ = run(checker, DrillPlan.END_CHECKER);
        } catch (Problem problem) {
            // The container may end before the command has reported back.
            if (Interruption.caused(problem) || pod.isRunning(checker.name())) {
                throw problem;
            }
        }
    }

    private void checkSqlite(JsonNode original, Container container, StoredDatabase database) {
        Database sqlite = Database.of(DatabaseKind.SQLITE);
        CheckOutput output = check(
                container,
                Sqlite.DRILL_SCRIPT.command(
                        "drill", workload.pathIn(original, database).orElseThrow()),
                sqlite,
                database.title());
        if (output.exit() == 0) {
            output.count(sqlite, database.title(), 0, statements);
        } else {
            statements.awaitCheck();
            statements.unknown(WorkloadMessage.ROWS_NOT_CHECKED, database.title(), Refusal.reason(output.result()));
        }
    }

    /** Runs the check of a database, and repeats it after an error that is neither a finding nor a refusal, such as a lost connection. */
    private CheckOutput check(Container container, List<String> command, Database database, String title) {
        for (int attempt = 1; ; attempt++) {
            CheckOutput output = run(container, command);
            Optional<Problem> finding = output.finding(database, title);
            if (finding.isPresent()) {
                var _ = pod.log(container);
                throw finding.get();
            }
            if (output.exit() == 0 || database.refusal(output.result()).isPresent()) {
                return output;
            }
            awaitExit();
            if (attempt == CHECK_ATTEMPTS || output.result().exit().isEmpty()) {
                return output;
            }
        }
    }

    private void runUserCheck() {
        String command = workload.userCheck();
        if (command.isEmpty()) {
            return;
        }
        String annotation = StoredWorkload.CHECK_ANNOTATION;
        CheckOutput output =
                run(pod.firstContainer(), CommandLine.ofHook(command).orElse(List.of("sh", "-c", command)));
        Stream.concat(output.text().lines(), output.result().errors().lines()).forEach(statements::print);
        if (!output.wasExecuted()) {
            awaitExit();
            statements.unknown(WorkloadMessage.COMMAND_NOT_RUN, annotation, output.exit());
        } else if (output.exit() != 0) {
            throw new Problem(ExitCode.CORRUPT, WorkloadMessage.COMMAND_FAILED, annotation, output.exit());
        } else {
            statements.detail(LocalizedMessage.of(WorkloadMessage.COMMAND_PASSED, annotation));
        }
    }

    /** The time limit of the drill ends a command that hangs. */
    private CheckOutput run(Container container, List<String> command) {
        try (ExecSession session = exec.start(container, command, command.getFirst(), false)) {
            session.expireIn(WorkloadDrill.MAX_POD_LIFETIME);
            var text = new String(session.readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8);
            return new CheckOutput(session.await(), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (Problem problem) {
            awaitExit();
            throw problem;
        }
    }

    /** A command fails if its container has just ended, and the status of the Pod tells why only a little later. */
    private void awaitExit() {
        Backoff.Pauses pauses = DrillPod.pauses(EXIT_TIMEOUT);
        while (!pauses.isOver()) {
            var _ = pod.isRunning();
            pauses.sleep();
        }
    }
}
