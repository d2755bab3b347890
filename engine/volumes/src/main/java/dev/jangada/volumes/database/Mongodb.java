package dev.jangada.volumes.database;

import dev.jangada.filetree.DatabaseKind;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.util.List;

/** MongoDB. */
record Mongodb() implements DumpedServer {
    private static final String ARCHIVE_MAGIC = "m\u00e2\u0099\u0081";

    /** The oplog in an archive's list of collections, in BSON. It has no database. */
    private static final String OPLOG_ENTRY = "\2db\0\1\0\0\0\0\2collection\0\6\0\0\0oplog\0";

    @Override
    public DatabaseKind kind() {
        return DatabaseKind.MONGODB;
    }

    @Override
    public String images() {
        return "mongo(db(-sharded|-community-server|-enterprise-server)?)?|percona-server-mongodb";
    }

    @Override
    public String command() {
        return "sh -c 'mongodump --archive ${MONGO_INITDB_ROOT_USERNAME:+-u \"$MONGO_INITDB_ROOT_USERNAME\""
                + " -p \"$MONGO_INITDB_ROOT_PASSWORD\" --authenticationDatabase admin}'";
    }

    @Override
    public DatabaseScript script() {
        return new DatabaseScript("mongodb.sh");
    }

    @Override
    public List<String> dataDirectoryFiles() {
        return List.of("WiredTiger");
    }

    @Override
    public List<String> filesOfRunningServer() {
        return List.of("mongod.lock");
    }

    /** WiredTiger's words. Its advice to salvage also follows other errors. */
    @Override
    public String damage() {
        return "[\\w./-]+: (potential hardware corruption, )?read checksum error[^\"\n]{0,80}"
                + "|[\\w./-]+: handle-read: pread: failed to read \\d+ bytes at offset \\d+"
                + "|[\\w./-]+[.]wt does not appear to be a WiredTiger file";
    }

    @Override
    public boolean canLoad(String head) {
        return head.startsWith(ARCHIVE_MAGIC);
    }

    @Override
    public String dumpFileName() {
        return "dump.archive";
    }

    /** The server gets the users that it lacks, and keeps the others with their passwords. */
    @Override
    public List<DumpPart> parts(DumpFile dump) throws IOException {
        String options = dump.head().contains(OPLOG_ENTRY) ? "--drop --oplogReplay" : "--drop";
        try {
            return List.of(
                    DumpPart.measure(dump, archive -> new MongoArchive(archive, true), ""),
                    DumpPart.measure(dump, archive -> new MongoArchive(archive, false), options));
        } catch (MongoArchive.DocumentTooLargeException e) {
            throw new Problem(e, ExitCode.REFUSED, DatabaseMessage.LOAD_OPLOG_TOO_LARGE, dump.name());
        }
    }
}
