package dev.jangada.lab.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.report.TestSummary.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("tooling")
final class TestSummaryTest {

    @TempDir
    private Path module;

    private static TestMethod test(String name, String... tags) {
        return new TestMethod("a.BTest", name, tags.length == 0 ? Set.of("gate") : Set.of(tags));
    }

    private void report(String directory, String cases) throws IOException {
        Files.writeString(
                Files.createDirectories(module.resolve("target/surefire-reports/" + directory))
                        .resolve("TEST-a.BTest.xml"),
                "<testsuite name='a.BTest' time='1,200.5'>"
                        + cases.replace("<testcase", "<testcase classname='a.BTest'") + "</testsuite>");
    }

    private List<String> summary(Scope scope, boolean root, TestMethod... tests) throws IOException {
        return new TestSummary(scope, root, List.of(tests), Report.of(module, Instant.EPOCH)).lines();
    }

    @Test
    void everyTestThatDidNotRunIsCountedWithItsReason() throws IOException {
        report("", """
                <testcase name='quick(int)[1]'/><testcase name='quick(int)[2]'/>
                <testcase name='restic(Path)'><skipped>dev.jangada.lab.MissingPartException: no restic
                    at somewhere</skipped></testcase>
                <testcase name=''><skipped message='no etcd'/></testcase>""");

        assertThat(summary(
                        Scope.SHORT,
                        false,
                        test("quick"),
                        test("restic", "gate", "lab"),
                        test("backup", "gate", "lab"),
                        test("restore", "gate", "lab"),
                        test("browser", "release", "lab"),
                        test("model", "gate", "long"),
                        test("hosts", "gate", "root"),
                        test("matrix", "gate", "root", "nightly")))
                .containsExactly(
                        "Tests that did not run:",
                        "     1  have a later level: ./run-tests nightly",
                        "     1  have a later level: ./run-tests release",
                        "     1  need root",
                        "     2  no etcd",
                        "     1  no restic",
                        "     1  take long or need root: ./run-tests gate",
                        "2 passed, 0 failed");
    }

    @Test
    void aTestInBothHalvesOrInNeitherIsAFailure() throws IOException {
        report("", "<testcase name='twice'/><testcase name='wrong'><failure/></testcase>");
        report("long", "<testcase name='twice'/><testcase name='hosts'/>");

        assertThat(summary(
                        Scope.GATE,
                        true,
                        test("twice"),
                        test("wrong"),
                        test("hosts", "gate", "root"),
                        new TestMethod("a.CTest", "lost", Set.of("gate", "lab"))))
                .contains("  1200.5  a.BTest")
                .endsWith(
                        "Failed:",
                        "  a.BTest.twice ran twice",
                        "  a.BTest.wrong",
                        "  a.CTest.lost did not run",
                        "3 passed, 3 failed");
    }

    @Test
    void aFailureIsExplained() throws IOException {
        report("", """
                <testcase name='wrong'><failure>expected: 0

                 but was: 3
                \tat java.base/java.lang.Thread.run(Thread.java:1)
                \tat dev.jangada.BTest.wrong(BTest.java:7)</failure></testcase>""");

        assertThat(summary(Scope.SHORT, true, test("wrong")))
                .startsWith(
                        "Why a.BTest.wrong failed:",
                        "  expected: 0",
                        "   but was: 3",
                        "  \tat dev.jangada.BTest.wrong(BTest.java:7)",
                        "Failed:");
    }

    @Test
    void aTestOfASuiteMustRun() throws IOException {
        report("", "<testcase name='matrix'/><testcase name='off'><skipped message='disabled'/></testcase>");

        assertThat(summary(
                        Scope.SUITE, true, test("matrix", "nightly"), test("lost", "nightly"), test("off", "nightly")))
                .endsWith(
                        "Failed:",
                        "  a.BTest.lost did not run",
                        "  a.BTest.off was skipped: disabled",
                        "1 passed, 2 failed");
    }

    @Test
    void theReportsOfAnEarlierRunDoNotCount() throws IOException {
        report("", "<testcase name='old'/>");

        assertThat(Report.of(module, Instant.now().plusSeconds(60))).isEmpty();
    }

    @Test
    void testsHaveTheTagsOfTheirClassAndItsAnnotations() throws ClassNotFoundException {
        assertThat(TestMethod.of(
                        Class.forName(
                                "dev.jangada.lab.ControlPlaneTest",
                                false,
                                getClass().getClassLoader()),
                        Set.of()))
                .isNotEmpty()
                .allMatch(test -> test.tags().contains("lab") && !test.isShort());
        assertThat(TestMethod.of(getClass(), Set.of())).hasSize(6).allMatch(TestMethod::isShort);
    }
}
