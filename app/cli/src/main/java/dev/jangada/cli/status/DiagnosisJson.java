package dev.jangada.cli.status;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Diagnosis;

/** A diagnosis as JSON; its messages are English. */
public final class DiagnosisJson {
    private DiagnosisJson() {}

    /** Adds the fields {@code causes} and {@code notExamined}. */
    public static void addTo(ObjectNode document, Diagnosis diagnosis) {
        ArrayNode causes = document.putArray("causes");
        for (Cause cause : diagnosis.causes()) {
            ObjectNode json = causes.addObject()
                    .put("code", cause.code())
                    .put("headline", cause.headline().toString())
                    .put("outage", cause.isOutage());
            cause.hosts().forEach(json.putArray("hosts")::add);
            cause.evidence().stream().map(LocalizedMessage::toString).forEach(json.putArray("evidence")::add);
            json.putObject("remedy")
                    .put("kind", cause.remedy().kind())
                    .put("sentence", cause.remedy().text().toString());
        }
        diagnosis.observation().unchecked().stream()
                .map(problem -> problem.localized().toString())
                .forEach(document.putArray("notExamined")::add);
    }
}
