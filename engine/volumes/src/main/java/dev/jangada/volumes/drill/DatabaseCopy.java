package dev.jangada.volumes.drill;

import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.database.DatabaseServer;
import dev.jangada.volumes.database.LoadableDump;
import dev.jangada.volumes.exec.AttachedProgram;
import dev.jangada.volumes.restore.NeededDumps;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The database server of a backup, isolated as in a drill, for the programs of a user. Closing it deletes everything. */
public final class DatabaseCopy implements AutoCloseable {

    /** A server that accepts connections. */
    public final class Started {
        private final DatabaseServer server;
        private final Container container;

        private Started(DatabaseServer server, Container container) {
            this.server = server;
            this.container = container;
        }

        /**
         * Runs a program in the container of the server, with the login of its administrator, and returns its exit code.
         *
         * @param program with its arguments; empty for the usual client
         * @param isTyped whether a person types its input
         */
        public int run(List<String> program, boolean isTyped, AttachedProgram streams) {
            String title = program.isEmpty() ? server.product() : program.getFirst();
            return streams.run(exec, container, server.script().client(program, isTyped), title, limit);
        }
    }

    private final WorkloadDrill.Context context;
    private final VolumeStore store;
    private final PodExec exec;
    private final StoredWorkload workload;
    private final Duration limit;
    private final Consumer<LocalizedMessage> steps;
    private final Statements statements;
    private @Nullable DrillNamespace namespace;

    DatabaseCopy(
            WorkloadDrill.Context context, StoredWorkload admitted, Duration limit, Consumer<LocalizedMessage> steps) {
        this.context = context;
        this.store = context.storage().store();
        this.exec = PodExec.of(context.api().live());
        this.workload = admitted.withPod(Injections.remove(admitted.pod(), context.objects()));
        this.limit = limit;
        this.steps = steps;
        this.statements = new Statements(workload.name(), Optional.empty(), context.output());
        statements.secrets().hideVariables(workload.pod());
    }

    /**
     * Starts the server, and waits until it has all the data.
     *
     * @param data the files of one of the workload's PVCs, or its dump
     * @throws Problem with {@link WorkloadMessage#COPY_NOT_STARTED}, unless the data is no database
     */
    public Started start(VolumeBackup data) {
        try {
            return data.hasFiles() ? startFiles(data) : startDump(data);
        } catch (Problem problem) {
            if (Interruption.caused(problem) || problem.exitCode() == ExitCode.USAGE) {
                throw problem;
            }
            statements.printLog();
            // Without the cause, whose text may have secrets.
            throw new Problem(
                    problem.exitCode(),
                    WorkloadMessage.COPY_NOT_STARTED,
                    statements.secrets().apply(problem.localized()));
        }
    }

    private Started startFiles(VolumeBackup files) {
        String claim = files.name().name();
        DrillPlan plan = DrillPlan.forClient(workload, StoredDatabase.find(workload, store), claim);
        plan.servers().values().stream()
                .filter(database -> !database.wasInUse())
                .forEach(database -> context.storage()
                        .warnings()
                        .accept(new Problem(
                                ExitCode.DONE, WorkloadMessage.COPY_MAY_BE_UNUSED, claim, database.path() + "/")));
        Started started = startFiles(plan);
        // Otherwise these tables would be there, and be empty.
        new NeededDumps(store, context.storage().catalog())
                .ofUnloggedTables(files)
                .ifPresent(dump -> load(dump, loadable(dump), started.container));
        return started;
    }

    private Started startFiles(DrillPlan plan) {
        var server = (DatabaseServer) Database.of(plan.databases().getFirst().kind());
        DrillNamespace copy = open(plan);
        Duration timeout = WorkloadDrill.startLimit(copy.createWithFiles());
        try {
            return new Started(server, begin(copy, server, timeout).awaitLogin(server));
        } catch (Problem problem) {
            DrillPlan next = plan.after(problem).orElseThrow(() -> problem);
            statements.printLog();
            return startFiles(next);
        }
    }

    private Started startDump(VolumeBackup backup) {
        LoadableDump dump = loadable(backup);
        workload.whyNotRun().ifPresent(problem -> {
            throw problem;
        });
        DrillNamespace copy = open(DrillPlan.forDump(workload));
        copy.createFor(dump);
        DataCheck check = begin(copy, dump.server(), WorkloadDrill.startLimit(Duration.ZERO));
        return new Started(dump.server(), check.load(dump, container -> load(backup, dump, container)));
    }

    /** No later plan gets files that an earlier one has changed. */
    private DrillNamespace open(DrillPlan plan) {
        close();
        steps.accept(LocalizedMessage.of(WorkloadMessage.COPY_RESTORING));
        namespace = new DrillNamespace(context, plan, limit, statements);
        return namespace;
    }

    private DataCheck begin(DrillNamespace copy, DatabaseServer server, Duration timeout) {
        steps.accept(LocalizedMessage.of(WorkloadMessage.COPY_STARTING, server.product()));
        return copy.start(new DataCheck.Limits(timeout, timeout));
    }

    private LoadableDump loadable(VolumeBackup dump) {
        return LoadableDump.of(store, dump)
                .orElseThrow(() -> new Problem(
                        ExitCode.USAGE,
                        WorkloadMessage.COPY_OF_UNKNOWN_DUMP,
                        dump.name().toString()));
    }

    private void load(VolumeBackup backup, LoadableDump dump, Container container) {
        steps.accept(
                LocalizedMessage.of(WorkloadMessage.COPY_LOADING, backup.name().toString()));
        Optional<RepositoryLock> lock = store.content(backup).repository().lockForReading();
        try {
            dump.load(exec, container, (_, _) -> {});
        } finally {
            lock.ifPresent(RepositoryLock::close);
        }
    }

    @Override
    public void close() {
        DrillNamespace copy = namespace;
        namespace = null;
        if (copy != null) {
            copy.close();
        }
    }
}
