package dev.jangada.volumes.database;

import dev.jangada.filetree.DatabaseKind;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Pattern;

/** MySQL and MariaDB. */
record Mysql() implements DumpedServer {
    private static final Pattern DUMP_HEADER = Pattern.compile("(?m)^-- (MySQL|MariaDB) dump ");

    @Override
    public DatabaseKind kind() {
        return DatabaseKind.MYSQL;
    }

    @Override
    public String images() {
        return "mysql(-server)?|mariadb(-galera)?|percona(-server|-xtradb-cluster)?";
    }

    @Override
    public String command() {
        return "sh -c 'MYSQL_PWD=\"${MARIADB_ROOT_PASSWORD:-$MYSQL_ROOT_PASSWORD}\""
                + " $(command -v mariadb-dump || echo mysqldump --set-gtid-purged=OFF)"
                + " -u root --all-databases --single-transaction --routines --events --max-allowed-packet=1G'";
    }

    @Override
    public DatabaseScript script() {
        return new DatabaseScript("mysql.sh");
    }

    @Override
    public List<String> dataDirectoryFiles() {
        return List.of("ibdata1");
    }

    @Override
    public List<String> filesOfRunningServer() {
        return List.of("ibtmp1");
    }

    /** A finding of CHECK TABLE, the errors for a corrupt table or index, and InnoDB's reasons for an exit. */
    @Override
    public String damage() {
        return "(?m)^.*\tcheck\t[eE]rror\t.*|ERROR (126|127|144|145|1034|1194|1195|1712|1877) .*"
                + "|Database page corruption.*|Header page (consists of zero bytes|contains inconsistent data).*"
                + "|Checksum mismatch in (datafile|the first page).*|Corrupted page.*|No valid checkpoint.*";
    }

    @Override
    public boolean canLoad(String head) {
        return isDump(head) && head.contains("\n-- Current Database: ");
    }

    @Override
    public String dumpFileName() {
        return "dump.sql";
    }

    /** The option is the max_allowed_packet that the dump needs. */
    @Override
    public List<DumpPart> parts(DumpFile dump) throws IOException {
        try (InputStream in = dump.open()) {
            var packet = new MysqlPacketSize();
            long bytes = new MysqlAccounts(in).transferTo(packet);
            if (!packet.isLoadable()) {
                throw new Problem(ExitCode.REFUSED, DatabaseMessage.LOAD_ROW_TOO_LARGE, dump.name());
            }
            return List.of(new DumpPart(MysqlAccounts::new, bytes, Long.toString(packet.bytes())));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Whether a dump that begins with this text is from MySQL or MariaDB. */
    static boolean isDump(String head) {
        return DUMP_HEADER.matcher(head).region(0, Math.min(head.length(), 200)).find();
    }
}
