package dev.jangada.volumes.database;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.filetree.DatabaseFile;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.kube.cluster.exec.ExecResult;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumeApi;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A database that was found in a volume. A copy of its files is unreliable if it was running meanwhile. */
public sealed interface Database permits CheckedServer, Sqlite, RecognizedDatabase {

    /** The database that has a file. */
    static Database of(DatabaseFile file) {
        return file.kind() == DatabaseKind.SQLITE ? new Sqlite(file.prefix()) : of(file.kind());
    }

    static Database of(DatabaseKind kind) {
        return switch (kind) {
            case POSTGRESQL -> new Postgresql();
            case MYSQL -> new Mysql();
            case MONGODB -> new Mongodb();
            case SQLITE -> new Sqlite("");
            case REDIS -> new Redis();
            case ELASTICSEARCH -> new RecognizedDatabase(kind, "elasticsearch|opensearch");
            case CLICKHOUSE -> new RecognizedDatabase(kind, "clickhouse(-server)?");
            case ETCD -> new Etcd();
            case PROMETHEUS -> new RecognizedDatabase(kind, "prometheus");
            case RABBITMQ -> new RecognizedDatabase(kind, "rabbitmq");
            case SQL_SERVER, ROCKSDB, LMDB -> new RecognizedDatabase(kind, "");
        };
    }

    /**
     * Recognizes a database by the name of an image.
     *
     * @param name without registry, path and tag
     */
    static Optional<Database> ofImage(String name) {
        return Stream.of(DatabaseKind.values())
                .map(Database::of)
                .filter(database -> !name.isEmpty() && name.matches(database.images()))
                .findAny();
    }

    /** Has the names of its files, which a capture looks for. */
    DatabaseKind kind();

    /** A regular expression for the names of its images, including those of Bitnami and the usual operators; empty if it has none. */
    String images();

    /** A dump command for the official image, as the value of K8up's annotation; empty if none is known. */
    default String command() {
        return "";
    }

    /**
     * A regular expression for the words with which its server or its checker reports damaged files; empty if none are known. No other
     * error says anything about a backup.
     */
    default String damage() {
        return "";
    }

    /** The first report of damage in a log, or in the output of a check. */
    default Optional<String> damageIn(String text) {
        return damage().isEmpty()
                ? Optional.empty()
                : Pattern.compile(damage()).matcher(text).results().findFirst().map(MatchResult::group);
    }

    /** Why the check of a drill has not begun. */
    default Optional<Refusal> refusal(ExecResult check) {
        return Refusal.of(check);
    }

    /** What precedes each number of rows in the output of that check. */
    default String countPrefix() {
        return "";
    }

    /** The name of the product. */
    default String product() {
        return kind().title();
    }

    /** Whether Jangada can back it up with the database's own programs. */
    default boolean hasOwnMethod() {
        return this instanceof DatabaseServer;
    }

    /** The containers of a Pod, beginning with the one that most likely runs it. */
    default Stream<JsonNode> containers(JsonNode pod) {
        String preferred = VolumeApi.annotation(pod, "kubectl.kubernetes.io/default-container");
        return pod.at("/spec/containers")
                .valueStream()
                .sorted(Comparator.comparing((JsonNode container) ->
                                !ofImage(Pods.imageName(container)).equals(Optional.of(this)))
                        .thenComparing(
                                container -> !container.path("name").asText().equals(preferred)));
    }
}
