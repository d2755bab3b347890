package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** {@code docs/recorder.yaml}, applied after {@code docs/cronjob.yaml} as its first line says. */
@Tag("nightly")
@Tag("continuous-backup")
@Standalone
class RecorderManifestTest {
    @Test
    void itsPodIsRestrictedAndItsCommandExists() {
        try (ControlPlane cluster = ControlPlane.start(options -> options.withoutControllerManager())) {
            for (String file : List.of("docs/cronjob.yaml", "docs/recorder.yaml")) {
                CommandResult applied = cluster.kubectl(
                        "apply",
                        "--validate=strict",
                        "-f",
                        Parts.root().resolve(file).toString());
                assertThat(applied.exit()).as(applied.stderr()).isZero();
            }
            assertThat(cluster.api()
                            .get("/api/v1/namespaces/jangada")
                            .at("/metadata/labels/pod-security.kubernetes.io~1enforce")
                            .asText())
                    .isEqualTo("restricted");
            JsonNode spec = cluster.api()
                    .get("/apis/apps/v1/namespaces/jangada/deployments/jangada-recorder")
                    .at("/spec/template/spec");

            // The standard is enforced for Pods, not for Deployments.
            ObjectNode pod = Json.object().put("apiVersion", "v1").put("kind", "Pod");
            pod.putObject("metadata").put("name", "recorder");
            pod.set("spec", spec);
            cluster.api().post("/api/v1/namespaces/jangada/pods", pod);

            String[] arguments = spec.at("/containers/0/args")
                    .valueStream()
                    .map(JsonNode::asText)
                    .toArray(String[]::new);
            CommandLine command = HelpTest.commands()
                    .findFirst()
                    .orElseThrow()
                    .parseArgs(arguments)
                    .asCommandLineList()
                    .getLast();
            assertThat(command.getCommandSpec().qualifiedName()).isEqualTo("jangada backup record");
        }
    }
}
