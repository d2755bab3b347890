package dev.jangada.lab.report;

import dev.jangada.lab.Parts;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The tests of one feature at one level: a line of {@code .ci/features}. */
record Suite(String feature, Level level) {

    static Suite of(String feature, String level) {
        return new Suite(feature, Level.valueOf(level.toUpperCase(Locale.ROOT)));
    }

    static List<Suite> all() throws IOException {
        return Files.readAllLines(Parts.root().resolve(".ci/features")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(" +"))
                .map(words -> of(words[0], words[1]))
                .toList();
    }

    boolean contains(TestMethod test) {
        return test.tags().contains(feature) && test.hasLevel(level);
    }

    /** What keeps a test from running in exactly one suite, and the suites that would pass without running any. */
    static Set<String> mistakes(List<Suite> suites, List<TestMethod> tests) {
        var mistakes = new TreeSet<String>();
        Set<String> known = suites.stream().map(Suite::feature).collect(Collectors.toSet());
        for (TestMethod test : tests) {
            List<String> features = test.tags().stream().filter(known::contains).toList();
            if (test.level().isEmpty()) {
                mistakes.add(test.className() + " has no level: add @Tag with gate, release or nightly");
            }
            if (features.size() != 1) {
                mistakes.add("%s has %d features: it needs @Tag with exactly one from .ci/features"
                        .formatted(test.className(), features.size()));
            } else {
                test.level()
                        .filter(level -> !suites.contains(new Suite(features.getFirst(), level)))
                        .ifPresent(level -> mistakes.add("%s needs the line \"%s %s\" in .ci/features"
                                .formatted(test.className(), features.getFirst(), level.tag())));
            }
        }
        suites.stream()
                .filter(suite -> tests.stream().noneMatch(suite::contains))
                .forEach(suite -> mistakes.add(
                        "the line \"%s %s\" of .ci/features has no tests".formatted(suite.feature, suite.level.tag())));
        return mistakes;
    }
}
