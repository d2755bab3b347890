package dev.jangada.operations.continuous.incident;

import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.incident.Exclusions;
import dev.jangada.backup.incident.Incident;
import dev.jangada.backup.incident.LogScanner;
import dev.jangada.kube.model.Glob;
import dev.jangada.operations.Cluster;
import dev.jangada.settings.IncidentSettings;

/** The incidents of a cluster, by its settings. */
public record Incidents(Cluster cluster) {

    /** A new scanner for the cluster's change log. */
    public LogScanner scanner() {
        return new LogScanner(exclusions());
    }

    Exclusions exclusions() {
        IncidentSettings settings = cluster.settings().incidents();
        return new Exclusions(
                settings.excludeNamespaces().stream().map(Glob::of).toList(),
                settings.excludeKinds().stream().map(Glob::ignoringCase).toList());
    }

    /** The command that restores the objects of an incident in a log, quoted for a shell. */
    public String restoreCommand(Incident incident, ChangeLog log) {
        return restoreCommand(incident, incident.source(log.timelines()));
    }

    String restoreCommand(Incident incident, String source) {
        return cluster.hints().command(incident.restoreCommand(source).toArray(String[]::new));
    }
}
