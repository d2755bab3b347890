package dev.jangada.backup.incident;

import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.moment.TimeError;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * The recorded state just before a namespace was deleted. Unlike a backup, it has the last writes.
 *
 * @param source the name to restore from
 * @param time when the deletion began
 * @param timeError how much too late that time may be
 */
public record LastGoodMoment(String source, Instant time, TimeError timeError) {
    /**
     * Finds the moment before the newest deletion of each namespace. Exclusions do not apply: they only silence alarms, and here the user
     * is looking for the namespace.
     *
     * @param since earlier deletions are ignored
     * @return by namespace; only moments that can be restored
     * @throws dev.jangada.problem.Problem if the repository cannot be read
     */
    public static Map<String, LastGoodMoment> ofNamespaces(ChangeLog log, Instant since) {
        LogSummary summary = new LogScanner(Exclusions.NONE, false).scan(log, since);
        var moments = new HashMap<String, LastGoodMoment>();
        for (Incident incident : summary.incidents()) {
            for (String namespace : incident.deletedNamespaces()) {
                summary.source(incident.lastGood())
                        .ifPresent(source -> moments.putIfAbsent(
                                namespace, new LastGoodMoment(source, incident.started(), incident.timeError())));
            }
        }
        return moments;
    }
}
