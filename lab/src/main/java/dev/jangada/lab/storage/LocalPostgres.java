package dev.jangada.lab.storage;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A real PostgreSQL server from conda-forge on this machine, without a container. It listens only on a socket beside its data directory,
 * and keeps as many segments as by default, but of 1 MB.
 *
 * @param version the major version
 * @param folder stands for its volume; it has the data directory {@code pgdata}
 */
public record LocalPostgres(int version, Path folder) implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    public Path data() {
        return folder.resolve("pgdata");
    }

    /** The options of a client. */
    public String address() {
        return "host=%s port=%d user=postgres".formatted(folder.getParent(), port());
    }

    /** It only names the socket. */
    private int port() {
        return 1024 + Math.floorMod(folder.getFileName().toString().hashCode(), 60_000);
    }

    /** The command line for one of its programs. They refuse to run as root, so they see another user in that place. */
    public List<String> command(String program, String... arguments) {
        return Stream.concat(
                        Stream.of(
                                "unshare",
                                "--user",
                                "--map-user=65534",
                                "--map-group=65534",
                                Parts.path("postgresql-" + version)
                                        .resolve(program)
                                        .toString()),
                        Stream.of(arguments))
                .toList();
    }

    private CommandResult run(String program, String... arguments) {
        return CommandResult.of(command(program, arguments), new byte[0]);
    }

    /** Creates the data directory, and starts the server. */
    public LocalPostgres create() {
        var _ = run(
                        "initdb",
                        "--no-sync",
                        "--no-locale",
                        "--auth=trust",
                        "--username=postgres",
                        "--wal-segsize=1",
                        data().toString())
                .orFail();
        start();
        return this;
    }

    /** Clones a primary, and starts as its standby. */
    public LocalPostgres follow(LocalPostgres primary) {
        var _ = run(
                        "pg_basebackup",
                        "--no-sync",
                        "--checkpoint=fast",
                        "--write-recovery-conf",
                        "--create-slot",
                        "--slot=standby",
                        "--dbname=" + primary.address(),
                        "--pgdata=" + data())
                .orFail();
        start();
        return this;
    }

    /** Waits until it accepts connections. */
    public void start(String... settings) {
        Path log = folder.resolveSibling(folder.getFileName() + ".log");
        String options = Stream.concat(
                        Stream.of(
                                "listen_addresses=",
                                "unix_socket_directories=" + folder.getParent(),
                                "port=" + port(),
                                "max_wal_size=64MB",
                                "min_wal_size=5MB",
                                "shared_buffers=16MB",
                                "jit=off",
                                "fsync=off"),
                        Stream.of(settings))
                .map(setting -> "'--" + setting + "'")
                .collect(Collectors.joining(" "));
        try {
            // It names a process of the original, as a container would not have it.
            Files.deleteIfExists(data().resolve("postmaster.pid"));
            if (run(
                                    "pg_ctl",
                                    "start",
                                    "--timeout=" + TIMEOUT.toSeconds(),
                                    "--pgdata=" + data(),
                                    "--log=" + log,
                                    "--options=" + options)
                            .exit()
                    != 0) {
                throw new LabException("PostgreSQL does not start:\n" + Files.readString(log));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs {@code pg_ctl}, as in {@code control("stop", "--mode=fast")}. */
    public void control(String... words) {
        var _ = run(
                        "pg_ctl",
                        Stream.concat(Stream.of(words), Stream.of("--pgdata=" + data()))
                                .toArray(String[]::new))
                .orFail();
    }

    /** Runs statements, which must succeed, and returns their rows. */
    public String query(String sql) {
        return CommandResult.of(
                        command("psql", "-XqAt", "--set=ON_ERROR_STOP=1", address()),
                        sql.getBytes(StandardCharsets.UTF_8))
                .orFail()
                .strip();
    }

    /** Waits until a query has a result. */
    public void await(String sql, String expected) {
        Wait.until(TIMEOUT, () -> query(sql).equals(expected), () -> new LabException(sql + ": " + query(sql)));
    }

    /** Sends a signal to the server and its children, as a frozen control group would stop them. */
    public void signal(String name) {
        var _ = CommandResult.of(
                        List.of(
                                "sh",
                                "-c",
                                "pid=$(head -1 \"$1\") && kill -$2 $pid && pkill -$2 -P $pid",
                                "sh",
                                data().resolve("postmaster.pid").toString(),
                                name),
                        new byte[0])
                .orFail();
    }

    /** Ends the server as a crash does, if it runs. */
    @Override
    public void close() {
        var _ = run("pg_ctl", "stop", "--mode=immediate", "--pgdata=" + data());
    }
}
