package dev.jangada.volumes.exec;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.UserText;
import dev.jangada.filetree.DatabaseFile;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.OnOff;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumeApi;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A database that was found in a volume. A copy of its files is unreliable if it was running meanwhile.
 *
 * @param command a dump command for the official image, as the value of K8up's annotation; empty if none is known
 */
public record Database(DatabaseKind kind, String command) {

    /** On a PVC or its Pod, says that the user accepts live copies of its database. */
    private static final String ACCEPT_ANNOTATION = "jangada.dev/accept-live";

    /** Stands for the directory of the volume in a container. */
    private static final String MOUNT_PLACEHOLDER = "MOUNT_PATH/";

    /** The names of images, including those of Bitnami and the usual operators. */
    private static final Map<DatabaseKind, Pattern> IMAGES = Map.of(
            DatabaseKind.POSTGRESQL,
                    Pattern.compile(
                            "postgres(ql)?(-repmgr)?|postgis|pgvector|timescaledb(-ha)?|spilo-.*|crunchy-postgres(-gis)?|percona-distribution-postgresql"),
            DatabaseKind.MYSQL, Pattern.compile("mysql(-server)?|mariadb(-galera)?|percona(-server|-xtradb-cluster)?"),
            DatabaseKind.MONGODB,
                    Pattern.compile(
                            "mongo(db(-sharded|-community-server|-enterprise-server)?)?|percona-server-mongodb"),
            DatabaseKind.REDIS, Pattern.compile("(redis|valkey)(-cluster|-stack(-server)?)?|keydb"),
            DatabaseKind.ELASTICSEARCH, Pattern.compile("elasticsearch|opensearch"),
            DatabaseKind.CLICKHOUSE, Pattern.compile("clickhouse(-server)?"));

    /** The database that has a file. */
    public static Database of(DatabaseFile file) {
        return file.kind() == DatabaseKind.SQLITE
                ? new Database(
                        file.kind(),
                        "sqlite3 -readonly -cmd '.timeout 30000' " + MOUNT_PLACEHOLDER + safe(file.prefix()) + " .dump")
                : of(file.kind());
    }

    /**
     * Recognizes a database by the name of an image.
     *
     * @param name without registry, path and tag
     */
    public static Optional<Database> ofImage(String name) {
        return IMAGES.entrySet().stream()
                .filter(image -> image.getValue().matcher(name).matches())
                .findAny()
                .map(image -> of(image.getKey()));
    }

    private static Database of(DatabaseKind kind) {
        return new Database(
                kind,
                switch (kind) {
                    case POSTGRESQL ->
                        "sh -c 'PGPASSWORD=\"$POSTGRES_PASSWORD\" pg_dumpall --clean --if-exists -U \"${POSTGRES_USER:-postgres}\"'";
                    case MYSQL ->
                        "sh -c 'MYSQL_PWD=\"${MARIADB_ROOT_PASSWORD:-$MYSQL_ROOT_PASSWORD}\""
                                + " $(command -v mariadb-dump || echo mysqldump --set-gtid-purged=OFF)"
                                + " -u root --all-databases --single-transaction --routines --events --max-allowed-packet=1G'";
                    case MONGODB ->
                        "sh -c 'mongodump --archive ${MONGO_INITDB_ROOT_USERNAME:+-u \"$MONGO_INITDB_ROOT_USERNAME\""
                                + " -p \"$MONGO_INITDB_ROOT_PASSWORD\" --authenticationDatabase admin}'";
                    case REDIS, ELASTICSEARCH, CLICKHOUSE, SQL_SERVER, ROCKSDB, SQLITE -> "";
                });
    }

    /** Whether the user accepts live copies of the database in a PVC. */
    public static boolean acceptsLive(KubeObject claim, List<KubeObject> users) {
        return Stream.concat(Stream.of(claim), users.stream())
                .map(object -> UserText.trimmed(VolumeApi.annotation(object.tree(), ACCEPT_ANNOTATION)))
                .anyMatch(value -> OnOff.parse(value).orElse(false));
    }

    /** The command that accepts them. */
    public static String acceptCommand(KubeObject claim) {
        return "kubectl annotate pvc -n %s %s %s=true".formatted(claim.namespace(), claim.name(), ACCEPT_ANNOTATION);
    }

    /**
     * An SQLite database that the dump command of a Pod leaves out, although it names another one. A command that names none may be a script
     * that finds them all.
     */
    public static Optional<String> omittedFromDump(
            List<DatabaseFile> all, List<DatabaseFile> changed, List<KubeObject> users) {
        Predicate<DatabaseFile> isNamed = file -> file.kind() == DatabaseKind.SQLITE
                && users.stream()
                        .anyMatch(pod -> VolumeApi.annotation(pod.tree(), DatabaseDump.COMMAND_ANNOTATION)
                                .contains(file.prefix().replaceFirst(".*/", "")));
        return changed.stream()
                .filter(file -> file.kind() == DatabaseKind.SQLITE
                        && !isNamed.test(file)
                        && all.stream().anyMatch(isNamed))
                .map(DatabaseFile::prefix)
                .findFirst();
    }

    /** The containers of a Pod, beginning with the one that most likely runs it. */
    public Stream<JsonNode> containers(JsonNode pod) {
        String preferred = VolumeApi.annotation(pod, "kubectl.kubernetes.io/default-container");
        return pod.at("/spec/containers")
                .valueStream()
                .sorted(Comparator.comparing((JsonNode container) ->
                                !ofImage(Pods.imageName(container)).equals(Optional.of(this)))
                        .thenComparing(
                                container -> !container.path("name").asText().equals(preferred)));
    }

    /** The name of the product. */
    public String product() {
        return kind.title();
    }

    /** Whether Jangada can back it up with the database's own programs. */
    public boolean hasOwnMethod() {
        return kind == DatabaseKind.POSTGRESQL || kind == DatabaseKind.MYSQL || kind == DatabaseKind.MONGODB;
    }

    /** A name from the volume or the Pod must not become a command in advice that is copied. */
    private static String safe(String path) {
        return path.matches("[\\w./@+-]*") ? path : "PATH";
    }

    /**
     * The warning for a copy that was made while the database was running, with the annotations that fix it.
     *
     * @param users the Pods that use the PVC
     * @param hasHooks whether the settings allow dump commands
     */
    public LocalizedMessage copiedLive(KubeObject claim, List<KubeObject> users, boolean hasHooks) {
        String name = claim.namespace() + "/" + claim.name();
        Optional<KubeObject> annotated =
                users.stream().filter(DatabaseDump::isIn).findFirst();
        if (annotated.isPresent()) {
            return LocalizedMessage.of(
                    AnnotationMessage.DATABASE_NOT_DUMPED,
                    name,
                    product(),
                    annotated.get().name(),
                    hasHooks ? 1 : 0);
        }
        return command.isEmpty()
                ? LocalizedMessage.of(AnnotationMessage.DATABASE_WITHOUT_COMMAND, name, product(), acceptCommand(claim))
                : LocalizedMessage.of(
                        AnnotationMessage.DATABASE_COPIED_LIVE,
                        name,
                        product(),
                        annotations(claim, users)
                                .replaceFirst("\\S*\\b(MOUNT_)?PATH\\b\\S*(?= \\.dump)", "/path/to/database"),
                        hasHooks ? 1 : 0);
    }

    /** The annotations that ask for a dump of this database, one on each line. */
    private String annotations(KubeObject claim, List<KubeObject> users) {
        return users.stream()
                .map(AnnotatedPod::of)
                .flatMap(pod -> containers(pod.tree())
                        .flatMap(container -> pod.mounts()
                                .filter(mount -> mount.container()
                                        .equals(container.path("name").asText())))
                        .filter(mount -> mount.claim().equals(Optional.of(claim.name())))
                        .map(mount -> annotations(pod, mount)))
                .findFirst()
                .orElse(DatabaseDump.COMMAND_ANNOTATION + ": " + command);
    }

    private String annotations(AnnotatedPod pod, AnnotatedPod.VolumeMount mount) {
        String inVolume = MOUNT_PLACEHOLDER + (mount.subPath().isEmpty() ? "" : mount.subPath() + "/");
        String line = DatabaseDump.COMMAND_ANNOTATION + ": " + command.replace(inVolume, safe(mount.path()) + "/");
        return mount.container().equals(pod.tree().at("/spec/containers/0/name").asText())
                ? line
                : line + "\n" + DatabaseDump.CONTAINER_ANNOTATION + ": " + mount.container();
    }
}
