package dev.jangada.cli.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.terminal.Input;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.cluster.client.ClientMessage;
import dev.jangada.kube.model.Gap;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("objects")
class GapNotesTest {

    /** Of a user who may read one namespace only. */
    @Test
    void whatManyKindsHaveInCommonIsToldOnceWithTheOptionThatHelps() {
        List<Gap> gaps = Stream.of("nodes", "namespaces", "persistentvolumes", "storageclasses.storage.k8s.io")
                .map(kind -> new Gap(kind, new Problem(ExitCode.FAILED, ClientMessage.FORBIDDEN, kind, "here", "no")))
                .toList();
        assertThat(told(gaps).lines())
                .hasSize(2)
                .first()
                .asString()
                .startsWith(
                        "jangada: 4 kinds could not be read, for similar reasons: nodes, namespaces, persistentvolumes,");
        assertThat(told(gaps).strip())
                .endsWith("--exclude-kinds nodes,namespaces,persistentvolumes,storageclasses.storage.k8s.io");
        assertThat(told(gaps.subList(0, 2)).lines()).hasSize(2).allMatch(line -> line.contains(" could not be read: "));
    }

    private static String told(List<Gap> gaps) {
        var errors = new StringWriter();
        var nowhere = new PrintWriter(Writer.nullWriter());
        GapNotes.print(
                new Terminal(
                        Input.NOTHING, nowhere, new PrintWriter(errors, true), false, false, Map.of(), Locale.ENGLISH),
                gaps);
        return errors.toString();
    }
}
