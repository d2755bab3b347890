package dev.jangada.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.status.ControlPlaneStatus;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("status")
final class DiagnosisJsonTest {
    @Test
    void aScriptSeesThatASymptomWasNotExamined() {
        var observation = new Observation(
                new ControlPlaneStatus(Instant.EPOCH, List.of(), Optional.empty(), Optional.empty()),
                Observation.Details.of(
                        HostConnections.connect(List.of(), List.of(), _ -> {
                            throw new AssertionError("no host is contacted");
                        }),
                        _ -> Optional.empty()));
        observation.notChecked(
                new Problem(ExitCode.FAILED, StatusCommandMessage.DIAGNOSIS_INCOMPLETE, "node2 did not answer"));
        ObjectNode document = Json.object();

        DiagnosisJson.addTo(document, new Diagnosis(observation, List.of()));

        assertThat(document.required("causes")).isEmpty();
        assertThat(document.required("notExamined").valueStream().map(JsonNode::asText))
                .singleElement()
                .asString()
                .contains("node2 did not answer");
    }
}
