package dev.jangada.lab.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** {@code ./run-tests} applies the same rules to all compiled tests. */
final class PlacementTest {

    private final Placement placement = new Placement(Shard.parse(
            List.of("[core]", "core ModelTest", "[slices]", "storage S3Test versitygw", "[full]", "faults S3Test")));

    private final TestMethod model = test("ModelTest", "long");
    private final TestMethod sample = test("S3Test", "lab");
    private final TestMethod matrix = test("S3Test", "lab", "full");

    private static TestMethod test(String className, String... tags) {
        return new TestMethod("a." + className, "works", Set.of(tags));
    }

    @Test
    void aClassCanHaveTestsInASliceAndInAShard() {
        TestMethod quick = test("S3Test", "lab", "short");

        assertThat(placement.mistakes(List.of(model, sample, matrix, quick))).isEmpty();
        assertThat(placement.of(sample)).extracting(Shard::name).containsExactly("storage");
        assertThat(placement.of(matrix)).extracting(Shard::name).containsExactly("faults");
        assertThat(placement.of(quick)).isEmpty();
    }

    @Test
    void aTestWithoutAPlaceIsAMistake() {
        assertThat(placement.mistakes(List.of(
                        model,
                        sample,
                        matrix,
                        test("NewTest", "root"),
                        test("SlowTest", "long"),
                        test("S3Test", "kubespray"),
                        test("ModelTest", "long", "full"))))
                .containsExactly(
                        "a.NewTest has long tests, so [slices] or [shards] of .ci/shards must name it once",
                        "a.SlowTest has long tests, so [core] of .ci/shards must name it once",
                        "a.S3Test has long tests, so [kubespray] of .ci/shards must name it once",
                        "a.ModelTest has full tests, so [full] of .ci/shards must name it once");
    }

    @Test
    void anEntryWithoutTestsIsAMistake() {
        assertThat(placement.mistakes(List.of(model, sample)))
                .containsExactly("S3Test has no tests for faults in .ci/shards");
    }

    @Test
    void whatNeedsOnlyJavaRunsAlways() {
        assertThat(placement.mistakes(List.of(model, matrix, test("S3Test", "long"))))
                .containsExactly("a.S3Test has long tests that need only Java, so it belongs to [core]");
    }
}
