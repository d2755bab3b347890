package dev.jangada.volumes.database;

import dev.jangada.filetree.DatabaseKind;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Redis, Valkey and KeyDB. Their start is the check, because it reads all of their files. */
record Redis() implements CheckedServer {
    private static final DatabaseScript SCRIPT = new DatabaseScript("redis.sh");

    @Override
    public DatabaseKind kind() {
        return DatabaseKind.REDIS;
    }

    @Override
    public String images() {
        return "(redis|valkey)(-cluster|-stack(-server)?)?|keydb";
    }

    /** Data of a module that is not loaded is reported like damage. */
    @Override
    public String damage() {
        return "Bad file format reading the append only file \\S*|Wrong RDB checksum.*|Wrong signature trying to load.*"
                + "|Internal error in RDB reading(?!.*module).*|Short read or OOM loading DB|The AOF file \\S+ doesn't exist";
    }

    @Override
    public Optional<String> dataFile(Predicate<String> has) {
        return Stream.of("appendonlydir/appendonly.aof.manifest", "appendonly.aof", "dump.rdb")
                .filter(has)
                .findFirst();
    }

    @Override
    public List<String> startCommand(String directory) {
        return SCRIPT.command("start", directory);
    }

    @Override
    public List<String> checkCommand(List<String> expected) {
        return SCRIPT.drill(expected);
    }
}
