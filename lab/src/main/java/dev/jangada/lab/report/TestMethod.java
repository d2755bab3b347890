package dev.jangada.lab.report;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * A test that exists, whether it ran or not.
 *
 * @param tags its own and those of its classes
 */
record TestMethod(String className, String name, Set<String> tags) {

    private static final String ANY_METHOD = "*";
    private static final Pattern TAG = Pattern.compile("@Tag\\(\"([\\w-]+)\"\\)");

    String id() {
        return className + "." + name;
    }

    /** The last of its levels, because a method can have a later one than its class. {@code .ci/suites.sh} has the same rule. */
    Optional<Level> level() {
        return Stream.of(Level.values())
                .filter(level -> tags.contains(level.tag()))
                .max(Level::compareTo);
    }

    boolean hasLevel(Level level) {
        return name.equals(ANY_METHOD) ? tags.contains(level.tag()) : level().equals(Optional.of(level));
    }

    /** Whether {@code ./run-tests} runs it. */
    boolean isShort() {
        return hasLevel(Level.GATE) && !tags.contains("long") && !tags.contains("root");
    }

    /** The tests of all classes in a directory, also of those that Maven would not find, because of their name or a missing {@link Nested}. */
    static List<TestMethod> in(Path classes, ClassLoader loader) throws IOException, ClassNotFoundException {
        var tests = new ArrayList<TestMethod>();
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.toList()) {
                String path = classes.relativize(file).toString();
                if (path.endsWith(".class")) {
                    String name = path.substring(0, path.lastIndexOf('.')).replace('/', '.');
                    try {
                        Class<?> type = Class.forName(name, false, loader);
                        if (!AnnotationSupport.isAnnotated(type, Nested.class)) {
                            tests.addAll(of(type, Set.of()));
                        }
                    } catch (NoClassDefFoundError _) {
                        if (!name.endsWith("Test") || name.contains("$")) {
                            continue;
                        }
                        // No test of its module ran, so its libraries are not known. One entry stands for all its
                        // tests.
                        String source = Files.readString(
                                classes.resolve("../../src/test/java/" + path.replace(".class", ".java")));
                        tests.add(new TestMethod(
                                name,
                                ANY_METHOD,
                                TAG.matcher(source)
                                        .results()
                                        .map(tag -> tag.group(1))
                                        .collect(Collectors.toSet())));
                    }
                }
            }
        }
        return tests;
    }

    static List<TestMethod> of(Class<?> type, Set<String> enclosingTags) {
        var tests = new ArrayList<TestMethod>();
        if (Modifier.isAbstract(type.getModifiers())) {
            return tests;
        }
        Set<String> tags = tags(type, enclosingTags);
        for (Method method :
                AnnotationSupport.findAnnotatedMethods(type, Testable.class, HierarchyTraversalMode.TOP_DOWN)) {
            tests.add(new TestMethod(type.getName(), method.getName(), tags(method, tags)));
        }
        for (Class<?> nested : ReflectionSupport.findNestedClasses(
                type, inner -> AnnotationSupport.isAnnotated(inner, Nested.class))) {
            tests.addAll(of(nested, tags));
        }
        return tests;
    }

    private static Set<String> tags(AnnotatedElement element, Set<String> inherited) {
        var tags = new HashSet<>(inherited);
        AnnotationSupport.findRepeatableAnnotations(element, Tag.class).forEach(tag -> tags.add(tag.value()));
        return tags;
    }
}
