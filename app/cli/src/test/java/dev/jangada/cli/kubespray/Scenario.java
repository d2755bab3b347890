package dev.jangada.cli.kubespray;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.DetachedCluster;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Run;
import dev.jangada.lab.Wait;
import dev.jangada.lab.kubespray.KubesprayLab;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Steps with the real Kubespray. Each one starts from the state that the previous one leaves on the hosts.
 *
 * <p>With {@code JANGADA_STEPS}, only some steps run, on the hosts of {@code lab/hosts up --kubespray DIR}: {@code grow} is one step,
 * {@code grow..recover} a range, and {@code grow..} all from there on. Stopped hosts are booted first. The hosts stay afterwards, so that a
 * failed step can be examined and repeated.
 */
interface Scenario {

    /** What a step does. */
    interface Action {
        void run() throws IOException;
    }

    record Step(String name, Action action) {}

    List<Step> steps();

    /** Waits until the hosts, which have just booted, are ready for a step. */
    void afterBoot(String step);

    /** Runs the steps, and prints the minutes of each. */
    static void run(Function<KubesprayLab, Scenario> on) throws IOException {
        String chosen = System.getenv("JANGADA_STEPS");
        if (chosen != null) {
            var lab = new KubesprayLab(Parts.cache().resolve("hosts").toAbsolutePath());
            Scenario scenario = on.apply(lab);
            List<Step> steps = select(scenario.steps(), chosen);
            if (!new DetachedCluster(lab.folder()).isUp()) {
                lab.boot();
                scenario.afterBoot(steps.getFirst().name());
            }
            run(steps);
            return;
        }
        String checkout = System.getenv("JANGADA_LAB_KUBESPRAY");
        assertThat(checkout)
                .as("a checkout of Kubespray, from JANGADA_LAB_KUBESPRAY")
                .isNotEmpty();
        Path folder = Run.newFolder("kubespray-");
        try {
            run(on.apply(KubesprayLab.start(folder, Path.of(checkout), false)).steps());
        } finally {
            Run.close(folder);
        }
    }

    static void await(String what, BooleanSupplier condition) {
        Wait.until(
                Duration.ofMinutes(10),
                () -> {
                    if (condition.getAsBoolean()) {
                        return true;
                    }
                    // Each try starts a program.
                    LockSupport.parkNanos(Duration.ofSeconds(3).toNanos());
                    return false;
                },
                () -> new LabException("timed out waiting until " + what));
    }

    private static List<Step> select(List<Step> steps, String range) {
        List<String> names = steps.stream().map(Step::name).toList();
        List<String> ends = List.of(range.split("\\.\\.", 2));
        String last = ends.getLast().isEmpty() ? names.getLast() : ends.getLast();
        assertThat(names).as("the names of the steps").contains(ends.getFirst(), last);
        assertThat(names.indexOf(last))
                .as("the position of the last step")
                .isGreaterThanOrEqualTo(names.indexOf(ends.getFirst()));
        return steps.subList(names.indexOf(ends.getFirst()), names.indexOf(last) + 1);
    }

    private static void run(List<Step> steps) throws IOException {
        var minutes = new ArrayList<String>();
        try {
            for (Step step : steps) {
                Instant start = Instant.now();
                step.action().run();
                long seconds = Duration.between(start, Instant.now()).toSeconds();
                minutes.add(String.format(Locale.ROOT, "%-12s %5.1f min", step.name(), seconds / 60.0));
            }
        } finally {
            minutes.forEach(System.out::println);
        }
    }
}
