package dev.jangada.cli.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.concurrent.Workers;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** A client of PostgreSQL that logs the time after each of its commits, and later asks for the database of those times. */
final class LoggedCommits {

    private static final int CHECKED_MOMENTS = 20;
    private static final String ROWS = "SELECT count(*) || '/' || sum(value) FROM logged";

    private record Moment(String claim, Instant time, String rows) {}

    private final VolumeTrial trial;
    private final String namespace;
    private final List<Moment> moments = new ArrayList<>();

    LoggedCommits(VolumeTrial trial, String namespace) {
        this.trial = trial;
        this.namespace = namespace;
    }

    /** Commits 30 rows within a few seconds, with two checkpoints among them. */
    void write(String pod, String claim) {
        String commit = """
                INSERT INTO logged VALUES (random() * 1e6);
                SELECT (%s), to_json(clock_timestamp());
                SELECT pg_sleep(random() / 5);
                """.formatted(ROWS);
        String script = "CREATE TABLE IF NOT EXISTS logged (value int);\n"
                + String.join("CHECKPOINT;\n", Collections.nCopies(3, commit.repeat(10)));
        trial.lab().exec(namespace, pod, "until pg_isready -q; do sleep 1; done");
        List<Moment> written = trial.lab()
                .tryKubectl(script, "exec", "-i", "-n", namespace, pod, "--", "psql", "-qAt", "--set=ON_ERROR_STOP=1")
                .orFail()
                .lines()
                .filter(line -> !line.isEmpty())
                .map(line -> line.split("[|\"]+", -1))
                .map(fields -> new Moment(claim, OffsetDateTime.parse(fields[1]).toInstant(), fields[0]))
                .toList();
        assertThat(written).hasSize(30);
        moments.addAll(written);
    }

    /** Checks that each of 20 random moments has exactly the commits before it. */
    void assertRandomMoments() {
        Collections.shuffle(moments, new Random(Long.getLong("jangada.seed", 1)));
        Workers.forEach(moments.subList(0, CHECKED_MOMENTS), 3, moment -> {
            CliResult result = trial.backups()
                    .runOnTerminal(
                            "volumes",
                            "exec",
                            moment.claim(),
                            "-n",
                            namespace,
                            "--from=backup:@" + moment.time(),
                            "--",
                            "psql",
                            "-Atc",
                            ROWS);
            System.out.printf(
                    "%s %s %s: exit %d, %s%n",
                    Instant.now(),
                    namespace,
                    moment,
                    result.code(),
                    result.out().strip());
            assertThat(result.code()).as(result.err()).isZero();
            assertThat(result.out().strip()).as("%s", moment).isEqualTo(moment.rows());
        });
    }
}
