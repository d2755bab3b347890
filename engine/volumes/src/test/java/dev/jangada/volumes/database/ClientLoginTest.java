package dev.jangada.volumes.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a user's program gets the login of a server that has a password. The clients are stand-ins that print what they get. */
@Tag("gate")
@Tag("databases")
final class ClientLoginTest {

    private static final String PASSWORD = "it's marked";

    /** Answers the questions of the login. */
    private static final String CLIENT = """
            #!/bin/sh
            case "$*" in *rolsuper*) echo t && exit ;; *--batch*) echo / && exit ;; esac
            echo "${0##*/} $*"
            echo "${PGDATABASE-}:${PGPASSWORD-}${MYSQL_PWD-}${JANGADA_PASSWORD-}"
            case "$*" in *--config=*) cat <&4 ;; esac
            """;

    private static List<String> run(Path folder, DatabaseServer server, String variable, String... program)
            throws IOException {
        for (String name : List.of("psql", "mariadb", "mariadb-dump", "mongodump", "mongosh")) {
            Files.setPosixFilePermissions(
                    Files.writeString(folder.resolve(name), CLIENT), PosixFilePermissions.fromString("rwx------"));
        }
        var command = new ArrayList<>(List.of(
                "env", "-i", "PATH=" + folder + ":/usr/bin:/bin", variable + "=" + PASSWORD, "POSTGRES_DB=shop"));
        command.addAll(server.script().client(List.of(program), false));
        return CommandResult.of(command, new byte[0]).orFail().lines().toList();
    }

    @Test
    void postgresqlGetsVariablesAndTheDatabaseOfItsImage(@TempDir Path folder) throws IOException {
        assertThat(run(folder, new Postgresql(), "POSTGRES_PASSWORD"))
                .containsExactly("psql --set=ON_ERROR_STOP=1", "shop:" + PASSWORD);
    }

    @Test
    void mysqlGetsTheUserBeforeItsOwnArguments(@TempDir Path folder) throws IOException {
        assertThat(run(folder, new Mysql(), "MYSQL_ROOT_PASSWORD", "mariadb-dump", "shop", "orders"))
                .containsExactly("mariadb-dump -u root shop orders", ":" + PASSWORD);
    }

    @Test
    void mongodbGetsItsPasswordInAPipeOrAVariable(@TempDir Path folder) throws IOException {
        assertThat(run(folder, new Mongodb(), "MONGODB_ROOT_PASSWORD", "mongodump", "--archive"))
                .containsExactly(
                        "mongodump --archive --port=27017 --username=root --authenticationDatabase=admin --config=/dev/fd/4",
                        ":",
                        "password: 'it''s marked'");
        List<String> shell = run(folder, new Mongodb(), "MONGODB_ROOT_PASSWORD");
        assertThat(shell.getFirst()).startsWith("mongosh ").endsWith(" --shell").doesNotContain("marked");
        assertThat(shell.getLast()).isEqualTo(":" + PASSWORD);
    }
}
