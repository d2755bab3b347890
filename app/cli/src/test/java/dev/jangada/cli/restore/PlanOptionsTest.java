package dev.jangada.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.Selection;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.operations.restore.RestoreArguments;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Each option of a plan selects its own flag, and is printed as it was typed. */
@Tag("gate")
@Tag("restore")
class PlanOptionsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--prune",
                "--prune --prune-definitions",
                "--prune --prune-volumes",
                "--include-cluster-resources",
                "--system-namespaces",
                "--finished-jobs",
                "--keep-service-addresses",
                "--no-managed-fields",
                "--drop-finalizers",
                "--ignore-webhooks",
                "--stopped",
                "--existing merge --force-conflicts"
            })
    void anOptionComesBackUnchanged(String line) {
        assertThat(printed(line.split(" ", -1))).isEqualTo(line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--managed-fields", "--no-stopped", "--prune=false"})
    void aDefaultIsNotPrinted(String option) {
        assertThat(printed(option)).isEmpty();
    }

    private static String printed(String... words) {
        var plan = new PlanOptions();
        new CommandLine(plan).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(words);
        return String.join(" ", RestoreArguments.of(plan.options(Selection.ALL, new FakeSource(), "default")));
    }
}
