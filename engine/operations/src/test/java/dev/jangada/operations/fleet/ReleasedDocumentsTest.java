package dev.jangada.operations.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.fleet.document.RecorderDocument;
import dev.jangada.operations.fleet.document.StatusDocument;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run rewrites the status documents of a released version without losing a field. */
@Tag("gate")
@Tag("upgrade")
class ReleasedDocumentsTest {

    private static final Path RELEASED =
            Path.of(System.getProperty("jangada.root"), "app/cli/src/test/released/v3/repository/status");

    @Test
    void theDocumentOfRuns() throws IOException {
        assertKeepsEveryField("cluster.json", text -> StatusDocument.parse(text).json());
    }

    @Test
    void theDocumentOfTheRecorder() throws IOException {
        assertKeepsEveryField(
                "recorder.json", text -> RecorderDocument.parse(text).json());
    }

    private static void assertKeepsEveryField(String file, UnaryOperator<String> rewrite) throws IOException {
        JsonNode released =
                Json.mapper().readTree(RELEASED.resolve(file).toFile()).required("status");
        assertContains(Json.mapper().readTree(rewrite.apply(released.toString())), released, file);
    }

    private static void assertContains(JsonNode today, JsonNode released, String path) {
        if (released.isObject()) {
            released.forEachEntry((name, value) -> assertContains(today.path(name), value, path + "/" + name));
        } else {
            assertThat(today).as(path).isEqualTo(released);
        }
    }
}
