package dev.jangada.volumes.database;

import dev.jangada.hosts.CommandResult;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.exec.ExecSession;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A session that keeps PostgreSQL in backup mode, and keeps its log from being removed. The server ends both when the session is closed, or
 * has been silent for two minutes. For one thread at a time. Source: PostgreSQL's manual, "Making a Base Backup Using the Low Level API".
 */
public final class PostgresBackupMode implements AutoCloseable {

    /** The first statement waits for a checkpoint. */
    private static final Duration STATEMENT_TIMEOUT = Duration.ofMinutes(30);

    private static final String END_MARK = "jangada-end";
    private static final int MAX_LINES = 1000;

    private final DatabaseContainer server;
    private final ExecSession session;
    private final BufferedReader output;
    private final String slot = "jangada_" + UUID.randomUUID().toString().substring(0, 8);
    private int version;
    private long freeAtStart;

    /**
     * Where the files of the server are.
     *
     * @param all the data directory, the log directory, and then the tablespaces
     */
    public record Directories(List<DatabaseContainer.ClaimPath> all, boolean isStandby) {

        public DatabaseContainer.ClaimPath data() {
            return all.getFirst();
        }

        public DatabaseContainer.ClaimPath log() {
            return all.get(1);
        }
    }

    /**
     * Logs in.
     *
     * @throws Problem if no command can be started in the container
     */
    public PostgresBackupMode(LiveSource cluster, DatabaseContainer server) {
        this.server = server;
        this.session = PodExec.of(cluster)
                .start(server.container(), server.database().script().command("session"), "psql", true);
        this.output = new BufferedReader(new InputStreamReader(session, StandardCharsets.UTF_8));
    }

    /**
     * Starts the backup mode.
     *
     * @param isCopied whether a directory is in the backup
     * @throws Problem if that fails, or a directory of the server is not copied
     */
    public Directories start(Predicate<DatabaseContainer.ClaimPath> isCopied) {
        List<DatabaseContainer.ClaimPath> directories = ask("").stream()
                .map(path -> server.locate(path)
                        .filter(isCopied)
                        .orElseThrow(() -> problem(DatabaseMessage.BACKUP_MODE_OUTSIDE, CommandResult.printable(path))))
                .toList();
        String number = value("SHOW server_version_num;");
        if (directories.size() < 2 || !number.matches("\\d{6}")) {
            throw problem(DatabaseMessage.BACKUP_MODE_FAILED, "server_version_num " + CommandResult.printable(number));
        }
        version = Integer.parseInt(number) / 10_000;
        var _ = ask("SET statement_timeout = 0; "
                + (version >= 14
                        ? "SET idle_session_timeout = '2min';"
                        : "SET idle_in_transaction_session_timeout = '2min'; BEGIN;"));
        freeAtStart = freeKibibytes();
        var _ = ask("SELECT 1 FROM pg_create_physical_replication_slot('%s', true, true);".formatted(slot));
        var _ = ask(
                version >= 15
                        ? "SELECT pg_backup_start('jangada', true);"
                        : "SELECT pg_start_backup('jangada', true, false);");
        return new Directories(directories, value("SELECT pg_is_in_recovery();").equals("t"));
    }

    /**
     * Keeps the session alive. Call it every few seconds.
     *
     * @throws Problem if it has ended, or the log that is kept threatens to fill the disk
     */
    public void check() {
        if (freeKibibytes() < freeAtStart / 2) {
            throw problem(DatabaseMessage.BACKUP_MODE_DISK);
        }
    }

    /** The session runs in the log directory. Zero if the container cannot tell. */
    private long freeKibibytes() {
        return ask("\\! df -Pk . 2>/dev/null").stream()
                .skip(1)
                .map(line -> line.split(" +", -1))
                .filter(fields -> fields.length > 3 && fields[3].matches("\\d{1,15}"))
                .mapToLong(fields -> Long.parseLong(fields[3]))
                .sum();
    }

    /**
     * Ends the backup mode, and returns the text of the file {@code backup_label}. The log is still kept.
     *
     * @throws Problem if that fails
     */
    public String stop() {
        String label = value("SELECT encode(convert_to(labelfile, 'UTF8'), 'hex') FROM "
                + (version >= 15 ? "pg_backup_stop(false);" : "pg_stop_backup(false, false);"));
        if (!label.matches("(?:[0-9a-f]{2})++")) {
            throw problem(DatabaseMessage.BACKUP_MODE_FAILED, "backup_label");
        }
        return new String(HexFormat.of().parseHex(label), StandardCharsets.UTF_8);
    }

    /**
     * Checks that the server still has all log since the start.
     *
     * @throws Problem if it does not
     */
    public void requireLog() {
        if (!value("SELECT restart_lsn IS NOT NULL FROM pg_replication_slots WHERE slot_name = '%s';".formatted(slot))
                .equals("t")) {
            throw problem(DatabaseMessage.BACKUP_MODE_LOG_LOST);
        }
    }

    private String value(String statement) {
        return String.join("", ask(statement));
    }

    private List<String> ask(String statements) {
        session.expireIn(STATEMENT_TIMEOUT);
        byte[] input = (statements + "\nSELECT '" + END_MARK + "';\n").getBytes(StandardCharsets.UTF_8);
        session.send(input, input.length);
        var lines = new ArrayList<String>();
        try {
            for (String line = output.readLine(); !END_MARK.equals(line); line = output.readLine()) {
                if (line == null) {
                    throw problem(DatabaseMessage.BACKUP_MODE_FAILED, Refusal.reason(session.await()));
                }
                if (lines.size() == MAX_LINES) {
                    throw problem(DatabaseMessage.BACKUP_MODE_FAILED, session.errors());
                }
                lines.add(line);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a session throws only unchecked exceptions", e);
        }
        return lines;
    }

    private Problem problem(DatabaseMessage message, Object... more) {
        return new Problem(
                ExitCode.FAILED,
                message,
                Stream.concat(Stream.of(server.container().podName()), Stream.of(more))
                        .toArray());
    }

    @Override
    public void close() {
        try {
            // A runtime may keep the input of a command open when its connection closes.
            byte[] quit = "\\q\n".getBytes(StandardCharsets.US_ASCII);
            session.send(quit, quit.length);
        } catch (Problem | CancellationException ended) {
            // The server's own timeout ends it.
        } finally {
            session.close();
        }
    }
}
