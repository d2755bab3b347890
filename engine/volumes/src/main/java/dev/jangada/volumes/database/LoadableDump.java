package dev.jangada.volumes.database;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.concurrent.Background;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.Transfer;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.ExecResult;
import dev.jangada.kube.cluster.exec.ExecSession;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.exec.ExecFailure;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.store.StoredDump;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;

/** A stored dump that Jangada can load, because it has all databases of a server, or all unlogged tables of PostgreSQL. */
public final class LoadableDump {
    private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(2);

    /** The script prints a line every ten seconds, also while an index takes hours to build. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(2);

    private final DumpFile file;
    private final DatabaseServer server;
    /** The name of the container that it is from. */
    private final String origin;

    private final boolean isOfUnloggedTables;
    private List<DumpPart> parts = List.of();

    private LoadableDump(DumpFile file, DatabaseServer server, String origin, boolean isOfUnloggedTables) {
        this.origin = origin;
        this.isOfUnloggedTables = isOfUnloggedTables;
        this.file = file;
        this.server = server;
    }

    /**
     * Recognizes the dump of a volume backup that has one.
     *
     * @return empty if its format is unknown
     * @throws Problem if it is damaged
     */
    public static Optional<LoadableDump> of(VolumeStore store, VolumeBackup backup) {
        StoredTree files = store.content(backup).files();
        StoredDump stored = store.record(backup).dumps().getFirst();
        var file = new DumpFile(backup.name().toString(), () -> files.read(stored.file()));
        try {
            String head = file.head();
            return DatabaseServer.all()
                    .filter(server -> server.canLoad(head))
                    .findFirst()
                    .map(server ->
                            new LoadableDump(file, server, stored.container(), Postgresql.isOfUnloggedTables(head)));
        } catch (IOException e) {
            throw file.unreadable(e);
        }
    }

    public DatabaseServer server() {
        return server;
    }

    /** The container of a Pod that most likely runs its server. */
    public Container containerIn(JsonNode pod) {
        JsonNode chosen = pod.at("/spec/containers")
                .valueStream()
                .min(Comparator.comparing((JsonNode each) -> Database.ofImage(Pods.imageName(each))
                                .filter(found -> found.kind() == server.kind())
                                .isEmpty())
                        .thenComparing(each -> !each.path("name").asText().equals(origin)))
                .orElseThrow();
        return new Container(
                pod.at("/metadata/namespace").asText(),
                VolumeApi.name(pod),
                chosen.path("name").asText());
    }

    /**
     * Its size without compression. The first call reads the whole dump.
     *
     * @throws Problem if it is damaged, or no server can load it
     */
    public long bytes() {
        return parts().stream().mapToLong(DumpPart::bytes).sum();
    }

    private List<DumpPart> parts() {
        if (parts.isEmpty()) {
            try {
                parts = server.parts(file);
            } catch (IOException e) {
                throw file.unreadable(e);
            }
        }
        return parts;
    }

    /**
     * Checks that a container could load it now. Changes nothing.
     *
     * @throws Problem if it lacks the client or a login, or if other clients are in the way
     */
    public void check(PodExec exec, Container container) {
        ExecResult result = ask(exec, container);
        if (!result.succeeded()) {
            throw refused(container, result);
        }
    }

    /** Whether the server is starting, or has yet to become the primary. */
    public boolean mustWait(PodExec exec, Container container) {
        return Refusal.of(ask(exec, container))
                .filter(
                        Set.of(Refusal.SERVER_NOT_ANSWERING, Refusal.SERVER_RECOVERING, Refusal.SERVER_READ_ONLY)
                                ::contains)
                .isPresent();
    }

    private ExecResult ask(PodExec exec, Container container) {
        return exec.run(
                container,
                server.script().command("check", isOfUnloggedTables ? Postgresql.UNLOGGED : ""),
                CHECK_TIMEOUT);
    }

    private static Problem refused(Container container, ExecResult result) {
        return new Problem(ExitCode.REFUSED, DatabaseMessage.LOAD_REFUSED, container.podName(), Refusal.reason(result));
    }

    /**
     * Replaces the databases that are in the dump.
     *
     * @throws Problem if that fails
     */
    public void load(PodExec exec, Container container, Transfer.Progress progress) {
        for (DumpPart part : parts()) {
            try (InputStream in = file.open()) {
                loadPart(exec, container, part, in, sent -> progress.report(sent, part.bytes()));
            } catch (IOException e) {
                throw file.unreadable(e);
            }
        }
    }

    private void loadPart(PodExec exec, Container container, DumpPart part, InputStream dump, LongConsumer progress) {
        List<String> command = server.script().command("load", Long.toString(part.bytes()), part.options());
        try (ExecSession session = exec.start(container, command, server.product(), true)) {
            session.expireIn(MAX_SILENCE);
            Background<Boolean> sending =
                    Background.start(() -> send(part.content().apply(dump), session, progress));
            try {
                while (session.read() >= 0) {
                    session.expireIn(MAX_SILENCE);
                }
                ExecResult result = session.await();
                if (Refusal.of(result).isPresent()) {
                    throw refused(container, result);
                }
                if (!result.succeeded()) {
                    throw new Problem(
                            ExitCode.FAILED,
                            DatabaseMessage.LOAD_FAILED,
                            container.podName(),
                            ExecFailure.reason(result));
                }
            } catch (Problem problem) {
                throw problem.is(DatabaseMessage.LOAD_FAILED) || problem.is(DatabaseMessage.LOAD_REFUSED)
                        ? problem
                        : new Problem(
                                problem, ExitCode.FAILED, DatabaseMessage.LOAD_FAILED, container.podName(), problem);
            } finally {
                // First, because nothing else ends a write to the connection.
                session.close();
                sending.close();
            }
        }
    }

    private static boolean send(InputStream dump, ExecSession session, LongConsumer progress) {
        var buffer = new byte[64 << 10];
        long sent = 0;
        while (true) {
            int count;
            try {
                count = dump.read(buffer);
            } catch (IOException | UncheckedIOException | Problem unreadable) {
                // The command would wait for the rest.
                session.close();
                return false;
            }
            if (count < 0) {
                return true;
            }
            session.send(buffer, count);
            sent += count;
            progress.accept(sent);
        }
    }
}
