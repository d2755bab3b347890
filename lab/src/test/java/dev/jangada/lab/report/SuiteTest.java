package dev.jangada.lab.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code ./run-tests} applies the same rules to all compiled tests. */
@Tag("gate")
@Tag("tooling")
final class SuiteTest {

    private final Suite gate = Suite.of("storage", "gate");
    private final Suite nightly = Suite.of("storage", "nightly");
    private final List<Suite> suites = List.of(gate, nightly, Suite.of("etcd", "gate"));

    private final TestMethod etcd = test("EtcdTest", "gate", "etcd");
    private final TestMethod sample = test("S3Test", "gate", "storage", "lab");
    private final TestMethod matrix = test("S3Test", "gate", "storage", "lab", "nightly");

    private static TestMethod test(String className, String... tags) {
        return new TestMethod(className, "works", Set.of(tags));
    }

    @Test
    void aMethodCanHaveALaterLevelThanItsClass() {
        assertThat(Suite.mistakes(suites, List.of(etcd, sample, matrix))).isEmpty();
        assertThat(suites).filteredOn(suite -> suite.contains(sample)).containsExactly(gate);
        assertThat(suites).filteredOn(suite -> suite.contains(matrix)).containsExactly(nightly);
    }

    @Test
    void aTestThatIsNotInExactlyOneSuiteIsAMistake() {
        assertThat(Suite.mistakes(
                        suites,
                        List.of(
                                etcd,
                                sample,
                                matrix,
                                test("ATest", "etcd"),
                                test("BTest", "gate", "ectd"),
                                test("CTest", "gate", "etcd", "storage"),
                                test("DTest", "release", "etcd"))))
                .containsExactly(
                        "ATest has no level: add @Tag with gate, release or nightly",
                        "BTest has 0 features: it needs @Tag with exactly one from .ci/features",
                        "CTest has 2 features: it needs @Tag with exactly one from .ci/features",
                        "DTest needs the line \"etcd release\" in .ci/features");
    }

    @Test
    void aSuiteWithoutTestsIsAMistake() {
        assertThat(Suite.mistakes(suites, List.of(etcd, sample)))
                .containsExactly("the line \"storage nightly\" of .ci/features has no tests");
    }
}
