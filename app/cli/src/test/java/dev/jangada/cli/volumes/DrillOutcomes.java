package dev.jangada.cli.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.backup.BackupFixture;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the report of the last drill. */
final class DrillOutcomes {

    private DrillOutcomes() {}

    static JsonNode lastDrill(BackupFixture backups) {
        return BackupFixture.json(backups.must("backup", "evidence", "--drill=latest", "--output=json"));
    }

    /** The state of each workload, and the codes of the statements about it. */
    static Map<String, String> outcomes(JsonNode drill) {
        return drill.path("workloads")
                .valueStream()
                .collect(Collectors.toMap(
                        workload -> workload.path("name").asText(),
                        workload -> drill.path("checks")
                                .valueStream()
                                .filter(check -> check.path("message")
                                        .asText()
                                        .startsWith(workload.path("name").asText() + ":"))
                                .map(check -> " " + check.path("code").asText())
                                .collect(Collectors.joining(
                                        "", workload.path("state").asText() + ":", ""))));
    }
}
