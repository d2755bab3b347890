package dev.jangada.backup.status;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.Optional;
import java.util.Set;

/**
 * A problem found while checking a cluster.
 *
 * @param severity how serious it is
 * @param area the affected part
 * @param host the name of the host that it is about, if it is about one
 * @param sentence what is wrong and what to do
 * @param next the next step, if the web UI has a page for it
 */
public record StatusFinding(
        Severity severity, Area area, Optional<String> host, Problem sentence, Optional<NextStep> next) {

    /** The codes of findings that mean that something was lost or left half done. */
    private static final Set<String> INCIDENTS = Set.of(
            "namespaces-gone",
            "namespaces-terminating",
            "objects-gone",
            "restore-interrupted",
            "recovery-interrupted",
            "recovery-unfinished",
            "verification-failed",
            "drill-failed",
            "backup-unreadable",
            "snapshots-damaged",
            "volumes-damaged",
            "changes-log-damaged",
            "last-made-missing",
            "repository-unreadable",
            "cluster-changed",
            "cluster-not-in-backups");

    /** The codes of findings that only say that a check timed out or was not run. */
    private static final Set<String> UNKNOWN = Set.of(
            "api-unknown",
            "api-late",
            "nodes-unknown",
            "etcd-unknown",
            "hosts-unusable",
            "no-repository",
            "repository-unknown",
            "objects-unknown",
            "restores-unknown",
            "recorder-unknown",
            "recovery-unknown");

    static StatusFinding of(Severity severity, Area area, Problem sentence) {
        return new StatusFinding(severity, area, Optional.empty(), sentence, Optional.empty());
    }

    static StatusFinding of(Severity severity, Area area, StatusMessage message, Object... arguments) {
        return of(severity, area, new Problem(ExitCode.DONE, message, (@org.jspecify.annotations.Nullable Object[])
                arguments));
    }

    /** Whether something was lost or left half done. Such a finding comes first among those of its severity. */
    public boolean isIncident() {
        return INCIDENTS.contains(sentence.code());
    }

    /** Whether a check timed out or was not run, so that the state of its part is unknown. */
    public boolean isUnknown() {
        return UNKNOWN.contains(sentence.code());
    }

    /** The same finding with a next step. */
    StatusFinding with(NextStep step) {
        return new StatusFinding(severity, area, host, sentence, Optional.of(step));
    }

    /** The same finding, about a host. */
    StatusFinding on(String name) {
        return new StatusFinding(severity, area, Optional.of(name), sentence, next);
    }

    /** How serious a finding is. */
    public enum Severity {
        /** For information; the exit code stays 0. */
        NOTE,
        /** Something needs attention, or could not be checked. */
        DEGRADED,
        /** The cluster cannot be worked with. */
        DOWN
    }

    /** The affected part. */
    public enum Area {
        API,
        NODES,
        ETCD,
        HOSTS,
        CERTIFICATES,
        /** Backups and their repository. */
        BACKUPS,
        /** The objects of the cluster, compared with the newest backup. */
        OBJECTS,
        /** Restores of objects. */
        RESTORES,
        /** The recovery of etcd. */
        RECOVERY
    }
}
