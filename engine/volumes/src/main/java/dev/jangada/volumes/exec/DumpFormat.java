package dev.jangada.volumes.exec;

import dev.jangada.concurrent.Background;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.ExecResult;
import dev.jangada.kube.cluster.exec.ExecSession;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** The dumps that Jangada can load, because they have all databases of a server. */
public enum DumpFormat {
    PG_DUMPALL(DatabaseKind.POSTGRESQL, "postgres", ""),
    MYSQLDUMP(DatabaseKind.MYSQL, "mysql", ""),
    MONGODUMP(DatabaseKind.MONGODB, "mongo", "--drop"),
    MONGODUMP_WITH_OPLOG(DatabaseKind.MONGODB, "mongo", "--drop --oplogReplay");

    /** An archive of mongodump begins with a list of all collections. */
    private static final int HEAD_BYTES = 4 << 20;

    private static final String MONGO_MAGIC = "m\u00e2\u0099\u0081";

    /** The entry of that list for the oplog, which has no database, in BSON. */
    private static final String MONGO_OPLOG = "\2db\0\1\0\0\0\0\2collection\0\6\0\0\0oplog\0";

    private static final Pattern MYSQL_HEADER = Pattern.compile("(?m)^-- (MySQL|MariaDB) dump ");
    private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(2);

    /** The script prints a line every ten seconds, also while an index takes hours to build. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(2);

    /** The exit code with which {@code database.sh} refuses. */
    private static final int NOTHING_CHANGED = 90;

    private final DatabaseKind kind;
    private final String action;
    private final String options;

    DumpFormat(DatabaseKind kind, String action, String options) {
        this.kind = kind;
        this.action = action;
        this.options = options;
    }

    /**
     * What one command loads.
     *
     * @param content takes it from the {@linkplain #plain plain} dump
     * @param options the last argument of the action in {@code database.sh}
     */
    public record Part(UnaryOperator<InputStream> content, String options) {}

    /** The parts, in the order of loading. MongoDB gets the users that it lacks, and keeps the others with their passwords. */
    public List<Part> parts() {
        return kind == DatabaseKind.MONGODB
                ? List.of(
                        new Part(dump -> new MongoArchive(dump, true), ""),
                        new Part(dump -> new MongoArchive(dump, false), options))
                : List.of(new Part(dump -> dump, options));
    }

    public DatabaseKind kind() {
        return kind;
    }

    /** A stored dump without the gzip compression that it may have. */
    public static InputStream plain(InputStream stored) throws IOException {
        var in = new PushbackInputStream(stored, 2);
        byte[] magic = in.readNBytes(2);
        in.unread(magic);
        return Arrays.equals(magic, new byte[] {0x1f, (byte) 0x8b}) ? new GZIPInputStream(in, 64 << 10) : in;
    }

    /** Recognizes a {@linkplain #plain plain} dump by its beginning. One of a single database needs a name that only the user knows. */
    public static Optional<DumpFormat> of(InputStream dump) throws IOException {
        var head = new String(dump.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
        if (head.startsWith(MONGO_MAGIC)) {
            return Optional.of(head.contains(MONGO_OPLOG) ? MONGODUMP_WITH_OPLOG : MONGODUMP);
        }
        if (head.startsWith("--\n-- PostgreSQL database cluster dump")) {
            return Optional.of(PG_DUMPALL);
        }
        return Optional.of(MYSQLDUMP).filter(_ -> isOfMysql(head) && head.contains("\n-- Current Database: "));
    }

    /** Whether a dump that begins with this text is from MySQL or MariaDB. */
    static boolean isOfMysql(String head) {
        return MYSQL_HEADER
                .matcher(head)
                .region(0, Math.min(head.length(), 200))
                .find();
    }

    /**
     * Checks that a container could load it now. Changes nothing.
     *
     * @throws Problem if it lacks the client or a login, or if other clients are in the way
     */
    public void check(PodExec exec, Container container) {
        ExecResult result = exec.run(container, DatabaseContainer.command(action + "-check"), CHECK_TIMEOUT);
        if (!result.succeeded()) {
            throw refused(container, result);
        }
    }

    private static Problem refused(Container container, ExecResult result) {
        return new Problem(ExitCode.REFUSED, AnnotationMessage.LOAD_REFUSED, container.podName(), result.errors());
    }

    /**
     * Loads a part of a {@linkplain #plain plain} dump.
     *
     * @param bytes the length of the part, because {@code exec} cannot end the input of a command before Kubernetes 1.30
     * @param progress receives how many bytes were sent
     * @throws Problem if that fails
     */
    public void load(
            PodExec exec, Container container, Part part, InputStream dump, long bytes, LongConsumer progress) {
        try (ExecSession session = exec.start(
                container,
                DatabaseContainer.command(action + "-load", Long.toString(bytes), part.options()),
                action,
                true)) {
            session.expireIn(MAX_SILENCE);
            Background<Boolean> sending =
                    Background.start(() -> send(part.content().apply(dump), session, progress));
            try {
                while (session.read() >= 0) {
                    session.expireIn(MAX_SILENCE);
                }
                ExecResult result = session.await();
                if (result.exit().orElse(0) == NOTHING_CHANGED) {
                    throw refused(container, result);
                }
                if (!result.succeeded()) {
                    throw new Problem(
                            ExitCode.FAILED, AnnotationMessage.LOAD_FAILED, container.podName(), Hook.reason(result));
                }
            } catch (Problem problem) {
                throw problem.is(AnnotationMessage.LOAD_FAILED) || problem.is(AnnotationMessage.LOAD_REFUSED)
                        ? problem
                        : new Problem(
                                problem, ExitCode.FAILED, AnnotationMessage.LOAD_FAILED, container.podName(), problem);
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
            } catch (IOException | Problem unreadable) {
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
