package dev.jangada.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.terminal.Input;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.Action;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreReport.Failure;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("restore")
class RestoreTextTest {

    private static final PrintWriter NOWHERE = new PrintWriter(Writer.nullWriter());
    private static final Terminal TERMINAL =
            new Terminal(Input.NOTHING, NOWHERE, NOWHERE, false, false, Map.of(), Locale.ENGLISH);

    @Test
    void manyWithOneReasonAreOneLine() {
        Reason going = new Reason(RestoreMessage.NAMESPACE_GOING, List.of("shop"));
        List<Failure> failures = Stream.concat(
                        Stream.of(failure("drifted", new Reason(RestoreMessage.DRIFTED, List.of()))),
                        IntStream.range(0, 40).mapToObj(i -> failure("map-" + i, going)))
                .toList();
        assertThat(RestoreText.failures(TERMINAL, failures, false))
                .containsExactly(
                        "  ! ConfigMap shop/drifted: it has changed in the target since it was planned",
                        "  ! 40 objects, starting with ConfigMap shop/map-0: its namespace shop is being deleted in the target:"
                                + " resume the restore when it is gone (to list all: --show-all)");
        assertThat(RestoreText.failures(TERMINAL, failures, true)).hasSize(41);
        assertThat(RestoreText.failures(TERMINAL, failures.subList(0, 4), false))
                .hasSize(4);
    }

    private static Failure failure(String name, Reason why) {
        return new Failure(Action.CREATE, new ObjectKey(new GroupKind("", "ConfigMap"), "shop", name), why);
    }
}
