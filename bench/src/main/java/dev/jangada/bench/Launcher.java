package dev.jangada.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs the shipped launcher, with its options for Java, on a main class of the benchmarks. */
final class Launcher {

    /** The variable that must have the class path of the benchmarks. */
    static final String CLASS_PATH = "BENCH_CLASSPATH";

    private static final String LAUNCHED = "\"$classpath\" $main";

    private Launcher() {}

    /** The launcher chooses its options by the first two arguments, which are a command of Jangada. */
    static List<String> command(Path jangada, Class<?> main, String... arguments) throws IOException {
        String launcher = Files.readString(jangada);
        if (!launcher.contains(LAUNCHED)) {
            throw new IllegalStateException(jangada + " does not contain " + LAUNCHED);
        }
        String changed = launcher.replace(LAUNCHED, "\"$classpath:$" + CLASS_PATH + "\" " + main.getName());
        return Stream.concat(Stream.of("sh", "-c", changed, jangada.toString()), Stream.of(arguments))
                .toList();
    }
}
