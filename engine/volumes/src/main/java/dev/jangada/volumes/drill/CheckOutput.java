package dev.jangada.volumes.drill;

import dev.jangada.hosts.CommandResult;
import dev.jangada.kube.cluster.exec.ExecResult;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.database.DatabaseScript;
import dev.jangada.volumes.database.Sqlite;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What a command has printed in a container. The check of a database prints the number of rows of each table on a line, and the name of the
 * database's own check after "check".
 */
record CheckOutput(ExecResult result, String text) {

    /** The container lacks a program, or the command was killed. */
    private static final Set<Integer> NOT_EXECUTED = Set.of(126, 127, 137, 143);

    int exit() {
        return result.exit().orElse(127);
    }

    boolean wasExecuted() {
        return !NOT_EXECUTED.contains(exit());
    }

    /** The finding, if a text has the words with which a database reports damage. */
    static Optional<Problem> damage(Database database, String title, String text) {
        return database.damageIn(text)
                .map(report -> new Problem(
                        ExitCode.CORRUPT,
                        WorkloadMessage.DATABASE_DAMAGED,
                        title,
                        CommandResult.printable(report.replaceAll("\\s+", " ").strip())));
    }

    /** Evidence against the backup. A check that has failed in any other way says nothing. */
    Optional<Problem> finding(Database database, String title) {
        if (exit() == DatabaseScript.OTHER_DATABASE) {
            return Optional.of(new Problem(ExitCode.CORRUPT, WorkloadMessage.OTHER_DATABASE, title));
        }
        return exit() == 0 ? Optional.empty() : damage(database, title, text + "\n" + result.errors());
    }

    /**
     * Reports the rows that a successful check has counted.
     *
     * @param earlierRows how many rows this database had in its last drill; 0 if that is unknown
     */
    void count(Database database, String title, long earlierRows, Statements statements) {
        LongSummaryStatistics tables = text.lines()
                .filter(line -> line.matches(Pattern.quote(database.countPrefix()) + "\\d{1,18}"))
                .mapToLong(line ->
                        Long.parseLong(line.substring(database.countPrefix().length())))
                .summaryStatistics();
        // Keys expire, and a file of SQLite may be a cache.
        if (tables.getSum() == 0 && database.hasOwnMethod()) {
            if (earlierRows > 0) {
                throw new Problem(ExitCode.CORRUPT, WorkloadMessage.NO_ROWS, title, earlierRows);
            }
            statements.unknown(WorkloadMessage.NEVER_HAD_ROWS, title);
        }
        Optional<String> check = text.lines()
                .filter(line -> line.matches("check [\\w ]{1,40}"))
                .map(line -> line.substring("check ".length()))
                .findFirst();
        statements.rows(
                tables.getSum(),
                database.hasOwnMethod() || database instanceof Sqlite
                        ? LocalizedMessage.of(
                                WorkloadMessage.ROWS,
                                title,
                                tables.getSum(),
                                tables.getCount(),
                                check.isPresent() ? 1 : 0,
                                check.orElse(""))
                        : LocalizedMessage.of(WorkloadMessage.KEYS, title, tables.getSum()));
    }
}
