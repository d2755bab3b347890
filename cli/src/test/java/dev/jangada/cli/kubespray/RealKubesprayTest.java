package dev.jangada.cli.kubespray;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.Parts;
import dev.jangada.lab.Run;
import dev.jangada.lab.kubespray.KubesprayLab;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The life of a cluster with the real Kubespray, as the manual describes it. Prints the minutes of each step.
 *
 * <p>With {@code JANGADA_STEPS=install,grow}, only these steps run, on the hosts of {@code lab/hosts up --kubespray DIR}. The hosts then
 * stay, so that a failed step can be examined and repeated.
 */
@Tag("kubespray")
final class RealKubesprayTest {

    @Test
    void aClusterLivesFromInstallToReset() throws IOException {
        String chosen = System.getenv("JANGADA_STEPS");
        if (chosen != null) {
            run(new KubesprayLab(Parts.cache().resolve("hosts")), List.of(chosen.split(",", -1)));
            return;
        }
        String checkout = System.getProperty("jangada.kubespray", "");
        assertThat(checkout).as("a checkout of Kubespray, from -Dkubespray=DIR").isNotEmpty();
        Path folder = Run.newFolder("kubespray-");
        try {
            run(KubesprayLab.start(folder, Path.of(checkout), false), List.of());
        } finally {
            Run.close(folder);
        }
    }

    /** Runs the chosen steps, or all if none is chosen. */
    private static void run(KubesprayLab lab, List<String> chosen) throws IOException {
        List<ClusterLife.Step> steps = new ClusterLife(lab).steps();
        assertThat(chosen).isSubsetOf(steps.stream().map(ClusterLife.Step::name).toList());
        var minutes = new ArrayList<String>();
        try {
            for (ClusterLife.Step step : steps) {
                if (chosen.isEmpty() || chosen.contains(step.name())) {
                    Instant start = Instant.now();
                    step.action().run();
                    long seconds = Duration.between(start, Instant.now()).toSeconds();
                    minutes.add(String.format(Locale.ROOT, "%-12s %5.1f min", step.name(), seconds / 60.0));
                }
            }
        } finally {
            minutes.forEach(System.out::println);
        }
    }
}
