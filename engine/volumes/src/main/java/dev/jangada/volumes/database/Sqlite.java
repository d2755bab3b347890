package dev.jangada.volumes.database;

import dev.jangada.filetree.DatabaseFile;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.volumes.mount.VolumeApi;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * An SQLite database.
 *
 * @param file its path in the volume
 */
public record Sqlite(String file) implements Database {
    /** Has the action {@code drill FILE}. */
    public static final DatabaseScript DRILL_SCRIPT = new DatabaseScript("sqlite.sh");

    /** Stands for the directory of the volume in a container. */
    static final String MOUNT_PLACEHOLDER = "MOUNT_PATH/";

    @Override
    public DatabaseKind kind() {
        return DatabaseKind.SQLITE;
    }

    @Override
    public String images() {
        return "";
    }

    @Override
    public String command() {
        return "sqlite3 -readonly -cmd '.timeout 30000' " + MOUNT_PLACEHOLDER + safe(file) + " .dump";
    }

    /** The line with which the script passes on a finding of integrity_check, and SQLite's own errors, which applications log. */
    @Override
    public String damage() {
        return "(?m)(?<=^integrity_check: ).*|database disk image is malformed|file is not a database|malformed database schema";
    }

    /** A name from the volume or the Pod must not become a command in advice that is copied. */
    static String safe(String path) {
        return path.matches("[\\w./@+-]*") ? path : "PATH";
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
}
