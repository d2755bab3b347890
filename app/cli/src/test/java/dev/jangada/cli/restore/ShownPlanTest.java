package dev.jangada.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.kube.model.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a person reads of a plan before saying yes. */
@Tag("gate")
@Tag("restore")
class ShownPlanTest {

    private static final String BINDING = """
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: %s}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: %s}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: ana}]
            """;

    @Test
    void whoGainsRightsIsNeverShortened(@TempDir Path folder) throws IOException {
        var source = new StringBuilder();
        IntStream.range(0, 70).forEach(i -> source.append(BINDING.formatted("binding-" + i, "view")));
        source.append(BINDING.formatted("owner", "cluster-admin"));
        Path from = Files.writeString(folder.resolve("from.yaml"), source);
        Path to = Files.writeString(folder.resolve("to.yaml"), BINDING.formatted("other", "view"));
        CliResult plan = CliResult.jangada("restore", "plan", "--from", "dump:" + from, "--to", "dump:" + to);
        assertThat(plan.code()).as(plan.err()).isZero();
        List<String> rights = plan.out()
                .lines()
                .dropWhile(line -> !line.startsWith("Grants permissions"))
                .skip(1)
                .takeWhile(line -> line.startsWith("  "))
                .toList();
        assertThat(rights).hasSize(71);
        assertThat(rights.getFirst()).contains("owner: ClusterRole cluster-admin to User ana");
        assertThat(plan.out()).contains("71 created, 0 changed, 0 deleted");
        JsonNode json = Json.mapper()
                .readTree(CliResult.jangada(
                                "restore", "plan", "--from", "dump:" + from, "--to", "dump:" + to, "-o", "json")
                        .out());
        assertThat(json.at("/plan/entries"))
                .filteredOn(entry -> entry.at("/gives/broad").asBoolean())
                .singleElement()
                .satisfies(entry -> {
                    assertThat(entry.path("name").asText()).isEqualTo("owner");
                    assertThat(entry.at("/gives/text").asText()).isEqualTo("ClusterRole cluster-admin to User ana");
                });
    }

    @Test
    void rulesAreReadAsPeopleSaveThem(@TempDir Path folder) throws IOException {
        Path from = Files.writeString(folder.resolve("from.yaml"), BINDING.formatted("ana", "view"));
        Path to = Files.writeString(folder.resolve("to.yaml"), BINDING.formatted("other", "view"));
        Path rules = Files.createFile(folder.resolve("rules.yaml"));
        String[] plan = {
            "restore", "plan", "--from", "dump:" + from, "--to", "dump:" + to, "--resource-modifiers", rules.toString()
        };
        CliResult empty = CliResult.jangada(plan);
        assertThat(empty.code()).isEqualTo(2);
        assertThat(empty.err()).contains("The file " + rules + " has no resource modifiers");

        // As Windows' editors and PowerShell save it.
        Files.writeString(rules, """
                \uFEFFversion: v1
                resourceModifierRules:
                - conditions: {groupResource: clusterrolebindings.rbac.authorization.k8s.io}
                  patches: [{operation: replace, path: /subjects/0/name, value: joão}]
                """, StandardCharsets.UTF_16LE);
        CliResult changed = CliResult.jangada(plan);
        assertThat(changed.code()).as(changed.err()).isZero();
        assertThat(changed.out()).contains("ana: ClusterRole view to User joão");
    }

    @Test
    void aNamespaceWithAnInvalidNameIsRefused(@TempDir Path folder) throws IOException {
        Path from = Files.writeString(folder.resolve("from.yaml"), """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: settings}
                """);
        Path to = Files.writeString(folder.resolve("to.yaml"), """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: other, namespace: default}
                """);
        CliResult plan =
                CliResult.jangada("restore", "plan", "-n", "SHOP", "--from", "dump:" + from, "--to", "dump:" + to);
        assertThat(plan.code()).isEqualTo(2);
        assertThat(plan.err())
                .contains("\"SHOP\" is not a valid namespace name")
                .hasLineCount(1);
    }
}
