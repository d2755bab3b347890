package dev.jangada.lab.report;

import dev.jangada.lab.SourceTree;
import dev.jangada.lab.report.Report.Case;
import dev.jangada.lab.report.Report.Result;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Says which tests of all modules failed, and which did not run and why. */
public final class TestSummary {

    /** The tests that a run was meant to have. One that is missing without a reason is a failure. */
    enum Scope {
        /** Those of {@code ./run-tests}. */
        SHORT,
        /** Those of {@code .ci/run}. */
        GATE,
        /** Those of one {@link Suite}. */
        SUITE,
        /** Whatever the options of Maven selected. */
        SELECTED
    }

    private static final int MAX_SLOW_CLASSES = 30;
    private static final int MAX_EXPLAINED_FAILURES = 5;
    private static final int MAX_LINES_OF_FAILURE = 60;

    private final Scope scope;
    private final boolean root;
    private final List<Report> reports;
    private final Map<String, Integer> notRun = new TreeMap<>();
    private final Set<String> failures = new TreeSet<>();

    /** @param root whether root ran the tests */
    TestSummary(Scope scope, boolean root, List<TestMethod> tests, List<Report> reports) {
        this.scope = scope;
        this.root = root;
        this.reports = reports;
        Map<String, Set<Path>> reportedIn = new HashMap<>();
        Map<String, String> skipped = new HashMap<>();
        Set<String> failedClasses = new HashSet<>();
        for (Report report : reports) {
            for (Case test : report.cases()) {
                reportedIn
                        .computeIfAbsent(test.id(), _ -> new HashSet<>())
                        .add(report.file().getParent());
                if (test.result() == Result.SKIPPED) {
                    skipped.put(test.id(), test.reason());
                } else if (test.result() == Result.FAILED) {
                    failures.add(test.className() + "." + test.name());
                    failedClasses.add(test.className());
                }
            }
        }
        for (TestMethod test : tests) {
            int runs = reportedIn.getOrDefault(test.id(), Set.of()).size();
            Optional<String> leftOut = runs == 0 ? leftOut(test) : Optional.empty();
            String skip = skipped.get(runs == 0 ? test.className() + "." : test.id());
            if (leftOut.isPresent()) {
                notRun.merge(leftOut.get(), 1, Integer::sum);
            } else if (skip != null && (scope == Scope.SUITE || scope == Scope.GATE)) {
                failures.add(test.id() + " was skipped: " + skip);
            } else if (skip != null) {
                notRun.merge(skip, 1, Integer::sum);
            } else if (runs > 1) {
                failures.add(test.id() + " ran twice");
            } else if (runs == 0 && failedClasses.contains(test.className())) {
                notRun.merge("their class failed", 1, Integer::sum);
            } else if (runs == 0 && scope == Scope.SELECTED) {
                notRun.merge("not selected", 1, Integer::sum);
            } else if (runs == 0) {
                failures.add(test.id() + " did not run");
            }
        }
    }

    /**
     * Exits with 1 if anything failed.
     *
     * @param arguments the time at which the run began; its {@link Scope}, with a suite as {@code LEVEL=FEATURE}; and its steps that failed
     */
    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        var reports = new ArrayList<Report>();
        for (Path module : SourceTree.modules()) {
            reports.addAll(Report.of(module, Instant.parse(arguments[0])));
        }
        List<String> selection = List.of(arguments[1].split("=", 2));
        Scope scope = selection.size() == 2
                ? Scope.SUITE
                : Scope.valueOf(selection.getFirst().toUpperCase(Locale.ROOT));
        if (reports.isEmpty() && scope == Scope.SELECTED) {
            return;
        }
        List<TestMethod> tests = tests(scope, reports);
        Set<String> mistakes =
                scope == Scope.SHORT || scope == Scope.GATE ? Suite.mistakes(Suite.all(), tests) : Set.of();
        if (scope == Scope.SUITE) {
            Suite suite = Suite.of(selection.getLast(), selection.getFirst());
            tests = tests.stream().filter(suite::contains).toList();
            String directory = "/" + suite.level().tag() + "-" + suite.feature() + "/TEST-";
            reports.removeIf(report -> !report.file().toString().contains(directory));
            mistakes = tests.isEmpty() ? Set.of("the suite has no tests") : Set.of();
        }
        var summary = new TestSummary(scope, System.getProperty("user.name").equals("root"), tests, reports);
        summary.failures.addAll(mistakes);
        summary.failures.addAll(List.of(arguments).subList(2, arguments.length));
        summary.lines().forEach(System.out::println);
        System.exit(summary.failures.isEmpty() ? 0 : 1);
    }

    /** The reports know the libraries that the test classes need. */
    private static List<TestMethod> tests(Scope scope, List<Report> reports)
            throws IOException, ClassNotFoundException {
        var classPath = new LinkedHashSet<Path>();
        reports.forEach(report -> report.classPath().forEach(entry -> classPath.add(Path.of(entry))));
        List<Path> directories = SourceTree.modules().stream()
                // The static analysis compiles the tests of all modules once more.
                .filter(module -> !module.endsWith(".ci"))
                .map(module -> module.resolve("target/test-classes"))
                .filter(directory ->
                        scope == Scope.SELECTED ? classPath.contains(directory) : Files.isDirectory(directory))
                .toList();
        classPath.addAll(directories);
        var urls = new ArrayList<URL>();
        for (Path entry : classPath) {
            urls.add(entry.toUri().toURL());
        }
        var tests = new ArrayList<TestMethod>();
        try (var loader = new URLClassLoader(urls.toArray(URL[]::new))) {
            for (Path directory : directories) {
                tests.addAll(TestMethod.in(directory, loader));
            }
        }
        return tests;
    }

    /** Why the tags of a test keep it out of this run. */
    private Optional<String> leftOut(TestMethod test) {
        if (test.level().isPresent() && !test.hasLevel(Level.GATE) && (scope == Scope.SHORT || scope == Scope.GATE)) {
            return Optional.of(
                    "have a later level: ./run-tests " + test.level().get().tag());
        }
        if (test.tags().contains("root") && !root) {
            return Optional.of("need root");
        }
        if (test.hasLevel(Level.GATE) && !test.isShort() && scope == Scope.SHORT) {
            return Optional.of("take long or need root: ./run-tests gate");
        }
        return Optional.empty();
    }

    List<String> lines() {
        var lines = new ArrayList<String>();
        if (scope != Scope.SHORT) {
            lines.add("The slowest test classes, in seconds:");
            reports.stream()
                    .sorted(Comparator.comparingDouble(Report::seconds).reversed())
                    .limit(MAX_SLOW_CLASSES)
                    .forEach(report ->
                            lines.add(String.format(Locale.ROOT, "%8.1f  %s", report.seconds(), report.className())));
        }
        // The output of the test is far above, or was cut from a long log.
        cases().filter(test -> test.result() == Result.FAILED && !test.reason().isEmpty())
                .limit(MAX_EXPLAINED_FAILURES)
                .forEach(test -> lines.addAll(explanation(test)));
        if (!failures.isEmpty()) {
            lines.add("Failed:");
            failures.forEach(failure -> lines.add("  " + failure));
        }
        if (!notRun.isEmpty()) {
            lines.add("Tests that did not run:");
            notRun.forEach((reason, count) -> lines.add(String.format(Locale.ROOT, "%6d  %s", count, reason)));
        }
        lines.add(cases().filter(test -> test.result() == Result.PASSED).count() + " passed, " + failures.size()
                + " failed");
        return lines;
    }

    /** The last lines of a failure, which follow any output that it quotes, with only the stack frames of this project. */
    private static List<String> explanation(Case test) {
        List<String> trace = test.reason()
                .lines()
                .filter(line -> !line.isBlank() && (!line.startsWith("\tat ") || line.startsWith("\tat dev.jangada.")))
                .toList();
        return Stream.concat(
                        Stream.of("Why " + test.id() + " failed:"),
                        trace.stream()
                                .skip(Math.max(0, trace.size() - MAX_LINES_OF_FAILURE))
                                .map(line -> "  " + line))
                .toList();
    }

    private Stream<Case> cases() {
        return reports.stream().flatMap(report -> report.cases().stream());
    }
}
