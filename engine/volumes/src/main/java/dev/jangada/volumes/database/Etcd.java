package dev.jangada.volumes.database;

import dev.jangada.filetree.DatabaseKind;
import dev.jangada.kube.cluster.exec.ExecResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The etcd of an application. Its start is the check, because it verifies its log, and reads every page and revision. It has no script,
 * because most of its images have no shell.
 */
record Etcd() implements CheckedServer {

    @Override
    public DatabaseKind kind() {
        return DatabaseKind.ETCD;
    }

    @Override
    public String images() {
        return "etcd";
    }

    @Override
    public String damage() {
        return "freepages: failed[^\"\n]*|crc mismatch|invalid page type[^\"\n]*|assertion failed: [Pp]age[^\"\n]*|invalid database"
                + "|failed to unmarshal mvccpb[.]KeyValue|failed to find database snapshot file";
    }

    @Override
    public Optional<String> dataFile(Predicate<String> has) {
        return Optional.of("member/snap/db").filter(has).filter(_ -> has.test("member/wal"));
    }

    @Override
    public List<String> startCommand(String directory) {
        return List.of("etcd", "--data-dir=" + directory, "--force-new-cluster");
    }

    /** Its variables name the other members, and conflict with flags. */
    @Override
    public boolean takesOriginalSettings() {
        return false;
    }

    @Override
    public List<String> checkCommand(List<String> expected) {
        return List.of("etcdctl", "get", "", "--from-key", "--count-only", "--write-out=fields");
    }

    @Override
    public String countPrefix() {
        return "\"Count\" : ";
    }

    @Override
    public Optional<Refusal> refusal(ExecResult check) {
        if (check.errors().matches(".*(user name is empty|permission denied|authentication failed).*")) {
            return Optional.of(Refusal.LOGIN_DENIED);
        }
        return Optional.of(Refusal.SERVER_NOT_ANSWERING)
                .filter(_ -> check.errors().contains("deadline exceeded"));
    }
}
