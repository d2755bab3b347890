package dev.jangada.cli.incident;

import dev.jangada.problem.Message;

enum IncidentCommandMessage implements Message {
    INCIDENT,
    INCIDENT_RESTORE,
    INCIDENTS_FOUND,
    INCIDENTS_GAP,
    INCIDENTS_NO_PERIOD,
    INCIDENTS_NOT_RECORDED,
    INCIDENTS_BAD_TIME,
    INCIDENT_BEFORE
}
