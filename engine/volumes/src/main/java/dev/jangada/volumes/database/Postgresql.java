package dev.jangada.volumes.database;

import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.StoredTree;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** PostgreSQL. Its own method is the {@link PostgresBackupMode}. */
public record Postgresql() implements DatabaseServer {

    /** A regular expression for the files in the data directory of a standby, since version 12 and before. */
    public static final String STANDBY_FILES = "standby[.]signal|recovery[.]conf";

    private static final String CONTROL_FILE = "global/pg_control";

    /** The action of the script that dumps the unlogged tables, and the argument of {@code check} for such a dump. */
    static final String UNLOGGED = "unlogged";

    @Override
    public DatabaseKind kind() {
        return DatabaseKind.POSTGRESQL;
    }

    @Override
    public String images() {
        return "postgres(ql)?(-repmgr)?|postgis|pgvector|timescaledb(-ha)?|spilo-.*|crunchy-postgres(-gis)?|percona-distribution-postgresql";
    }

    @Override
    public String command() {
        return "sh -c 'PGPASSWORD=\"$POSTGRES_PASSWORD\" pg_dumpall --clean --if-exists -U \"${POSTGRES_USER:-postgres}\"'";
    }

    @Override
    public DatabaseScript script() {
        return new DatabaseScript("postgresql.sh");
    }

    @Override
    public String dumpFileName() {
        return "dump.sql";
    }

    @Override
    public List<String> dataDirectoryFiles() {
        return List.of("PG_VERSION", CONTROL_FILE);
    }

    /** A copy in backup mode may lack the first. */
    @Override
    public List<String> filesOfRunningServer() {
        return List.of("postmaster.pid", "backup_label");
    }

    @Override
    public Map<String, String> clientVariables(String sockets) {
        return Map.of("PGHOST", sockets, "PGPORT", "5432");
    }

    /** The error codes data_corrupted, index_corrupted and undefined_file, a finding of pg_amcheck, and the reasons for an exit. */
    @Override
    public String damage() {
        return "(?<=XX00[12]: ).*|(?<=58P01: )could not open file.*|heap table \".*\", block \\d+.*\n.*"
                + "|(?<=(FATAL|PANIC):  )(could not locate .* checkpoint record|incorrect checksum in control file|invalid page in block"
                + "|WAL (ends before|contains references to invalid pages)|could not access status of transaction|could not read file .*: read \\d+ of"
                + "|could not open (file|directory) \"(base|global|pg_[a-z]+)[/\"].*No such file).*";
    }

    @Override
    public boolean canLoad(String head) {
        return head.startsWith("--\n-- PostgreSQL database cluster dump") || isOfUnloggedTables(head);
    }

    static boolean isOfUnloggedTables(String head) {
        return head.startsWith("--\n-- PostgreSQL unlogged tables\n");
    }

    /**
     * Starts a dump of the unlogged tables, which the server empties when it starts on a copy of its files.
     *
     * @throws Problem if it cannot be started
     */
    public DumpStream dumpUnloggedTables(PodExec exec, Container container) {
        return DumpStream.start(exec, container, script().command(UNLOGGED), Refusal::reason);
    }

    @Override
    public List<DumpPart> parts(DumpFile dump) throws IOException {
        return List.of(DumpPart.measure(dump, whole -> whole, ""));
    }

    /** The system identifier. Source: ControlFileData in PostgreSQL's pg_control.h. It has the byte order of the machine. */
    @Override
    public String identity(StoredTree files, String directory) {
        byte[] first = Arrays.copyOf(files.head(directory + "/" + CONTROL_FILE, Long.BYTES), Long.BYTES);
        return Long.toString(
                ByteBuffer.wrap(first).order(ByteOrder.LITTLE_ENDIAN).getLong());
    }
}
