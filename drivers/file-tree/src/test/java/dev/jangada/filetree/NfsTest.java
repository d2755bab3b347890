package dev.jangada.filetree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.filetree.TreeLab.Backup;
import dev.jangada.filetree.restore.RestoredTree;
import dev.jangada.filetree.restore.TreeRestore.Existing;
import dev.jangada.hosts.Command;
import dev.jangada.lab.NfsHost;
import dev.jangada.lab.Parts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the cases on Linux's NFS server and client, and adds a real database. */
@Tag("nightly")
@Tag("volumes")
final class NfsTest extends RootSquashCases {

    /** Starts PostgreSQL as user 999 on a volume, runs SQL, and stops it with a signal. */
    private static final String RUN_POSTGRES = """
            mount --bind "$1" /run/postgres/data
            as_postgres() {
              chroot --userspec=999:999 /run/postgres /bin/env PATH=/usr/lib/postgresql/15/bin:/usr/local/bin:/bin PGDATA=/data/pgdata PGHOST=/tmp "$@"
            }
            as_postgres start-postgres >/run/postgres.log 2>&1 &
            until as_postgres pg_isready --quiet; do
              kill -0 $! || { cat /run/postgres.log >&2; exit 1; }
              sleep 1
            done
            as_postgres psql --quiet --tuples-only --no-align --command "$2"
            kill -"$3" "$(head -1 /run/postgres/tmp/.s.PGSQL.5432.lock)"
            wait
            umount /run/postgres/data
            """;

    @Override
    TreeLab start(Path directory) throws IOException {
        return new TreeLab(directory, true);
    }

    @Override
    HostDirectory onClient(String path) {
        return lab.at(NfsHost.MOUNT + path.substring(NfsHost.EXPORT.length()));
    }

    @Override
    void change(String path, String script) {
        // The client would trust what it has cached for up to a minute.
        lab.sh(path, script + "\necho 3 >/proc/sys/vm/drop_caches");
    }

    @Test
    void isNfs42WithRootSquash() {
        String volume = onClient(lab.newDirectory(PROVISIONED)).path();

        assertThat(lab.sh(volume, "touch file; stat -c %u file")).isEqualTo("65534");
        assertThat(lab.sh(volume, "findmnt -n -o OPTIONS -T .")).contains("vers=4.2");
    }

    @Test
    void theAclsThatNfsShowsForAllFilesAreNotMissedOnALocalDisk() {
        String source = lab.newDirectory("mkdir docs; echo text >docs/file");

        lab.assertRestoresAs(lab.backup(onClient(source), Optional.empty()), source);
    }

    @Test
    void filesOfRootBecomeThoseOfNobodyWhichRootCanUse() {
        Backup backup = lab.backup(lab.newDirectory("mkdir -m 700 private; echo secret >private/file"));
        HostDirectory target = onClient(lab.newDirectory(PROVISIONED));

        RestoredTree restored = backup.restore().toDirectory(target, Existing.REPLACE);

        assertThat(restored.otherOwner().examples()).containsExactly(".", "private", "private/file");
        assertThat(lab.sh(target.path(), "cat private/file")).isEqualTo("secret");
    }

    @Test
    void restoresBelowADirectoryOfTheRealRootThatOnlyItsGroupCanUse() {
        String volume = lab.newDirectory(
                "chown 0:2000 .; chmod 2770 .; mkdir -m 700 db; echo rows >db/table; chown -R 999:999 db");
        Backup backup = lab.backup(onClient(volume), Optional.empty());
        change(volume, "rm -r db");

        backup.restore().toDirectory(onClient(volume), Existing.REPLACE);

        assertThat(lab.sh(volume, "stat -c '%u:%g %a' . db; cat db/table").lines())
                .containsExactly("0:2000 2770", "999:999 2700", "rows");
    }

    @Test
    void postgresStartsFromARestoredDataDirectoryAndFromAnOverwrittenOne() {
        slowly("""
                mkdir -p /run/postgres/data /run/postgres/dev
                tar -xOf "$1" layer.tar | tar -x -C /run/postgres
                mount --bind /dev /run/postgres/dev
                mount -t tmpfs shm /run/postgres/dev/shm
                """, Parts.path("postgres-image").toString());
        HostDirectory source = onClient(lab.newDirectory(PROVISIONED));
        String checksum = "SELECT count(*) || ' ' || md5(string_agg(item, '' ORDER BY id)) FROM orders";
        // After SIGQUIT, the rows are only in the write-ahead log.
        String rows = slowly(
                RUN_POSTGRES,
                source.path(),
                "CREATE TABLE orders AS SELECT id, md5(id::text) AS item FROM generate_series(1, 5000) id; " + checksum,
                "QUIT");
        assertThat(rows).startsWith("5000 ");

        Backup backup = lab.backup(source, Optional.empty());
        assertThat(backup.result().unreadable()).isEqualTo(PathSample.NONE);
        HostDirectory target = onClient(lab.newDirectory(PROVISIONED));
        RestoredTree restored = backup.restore().toDirectory(target, Existing.REPLACE);

        assertThat(List.of(restored.otherOwner(), restored.inexact())).containsOnly(PathSample.NONE);
        assertThat(slowly(RUN_POSTGRES, target.path(), checksum + "; DROP TABLE orders", "INT"))
                .isEqualTo(rows);
        backup.restore().toDirectory(target, Existing.REPLACE);
        assertThat(slowly(RUN_POSTGRES, target.path(), checksum, "INT")).isEqualTo(rows);
    }

    private String slowly(String script, String... arguments) {
        String[] words = Stream.concat(Stream.of("sh", "-ec", script, "sh"), Stream.of(arguments))
                .toArray(String[]::new);
        return lab.host.output(Command.of(words).within(Duration.ofMinutes(10))).strip();
    }
}
