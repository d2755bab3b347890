package dev.jangada.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A checkout builds and runs the program, and measures it, as the README and the page of benchmarks say. */
@Tag("nightly")
@Tag("packages")
@Tag("lab")
final class CheckoutTest {

    @Test
    void itRunsTheDemoAndABenchmark() {
        CommandResult ran = CommandResult.of(
                List.of(
                        Parts.withUserEnvironment(),
                        "bash",
                        "-ec",
                        "cd \"$0\"; ./jangada demo; bench/run startup",
                        PackageHost.ROOT.toString()),
                new byte[0]);
        assertThat(ran.exit()).as(ran.stderr()).isZero();
        assertThat(ran.stdout()).contains("jangada diff backup:", "| `jangada --help` |");
    }
}
