package dev.jangada.lab.report;

import java.util.ArrayList;
import java.util.List;

/** Checks that every test that {@code ./run-tests} leaves out runs somewhere else. */
record Placement(List<Shard> shards) {

    /** What must be corrected in {@code .ci/shards}, given all tests that exist. */
    List<String> mistakes(List<TestMethod> tests) {
        var mistakes = new ArrayList<String>();
        for (TestMethod test : tests.stream().filter(TestMethod::needsShard).toList()) {
            List<Shard> places = of(test);
            if (places.size() != 1) {
                mistakes.add("%s has %s tests, so %s of .ci/shards must name it once"
                        .formatted(test.className(), test.isFull() ? "full" : "long", section(test)));
            } else if (test.needsOnlyJava()
                    && !test.isFull()
                    && places.getFirst().kind() != Shard.Kind.CORE) {
                mistakes.add(test.className() + " has long tests that need only Java, so it belongs to [core]");
            }
        }
        mistakes.addAll(emptyEntries(tests));
        return mistakes.stream().distinct().toList();
    }

    /** The entries that select no test. A group of only such entries would pass. */
    List<String> emptyEntries(List<TestMethod> tests) {
        return shards.stream()
                .flatMap(shard -> shard.classes().stream()
                        .filter(entry -> tests.stream().noneMatch(test -> shard.has(entry, test)))
                        .map(entry -> entry + " has no tests for " + shard.name() + " in .ci/shards"))
                .toList();
    }

    private static String section(TestMethod test) {
        if (test.isFull()) {
            return "[full]";
        }
        if (test.needsKubespray()) {
            return "[kubespray]";
        }
        if (test.needsOnlyJava()) {
            return "[core]";
        }
        return test.tags().contains("root") ? "[slices] or [shards]" : "[slices]";
    }

    /** The groups that run a test. */
    List<Shard> of(TestMethod test) {
        return shards.stream().filter(shard -> shard.contains(test)).toList();
    }
}
