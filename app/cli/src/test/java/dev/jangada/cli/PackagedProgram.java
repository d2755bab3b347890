package dev.jangada.cli;

import dev.jangada.cli.status.TimeoutOption;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.JavaCommand;
import dev.jangada.lab.Parts;
import dev.jangada.repository.crypto.ScryptCost;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/**
 * Jangada for tests that run it in a process of its own: jars and an ahead-of-time cache, as {@code dist/src/main/sh/assemble} builds them.
 * They are built once for all tests. Without the cache, a command spends most of its processor time loading classes.
 *
 * @param lib the directory with the jars, the cache, and the file {@code classpath} that the launcher reads
 * @param jars the file names of the jars, in the order of the class path
 */
public record PackagedProgram(Path lib, List<String> jars) {

    private static final String CACHE = "jangada.aot";

    /** Commands of tests end before the optimizing compiler pays off. */
    private static final String C1_ONLY = "-XX:TieredStopAtLevel=1";

    /** Cheap keys and a long timeout, as the root pom gives them to the JVM of the tests. */
    static final String WEAK_KEYS = inherited(ScryptCost.WEAK_KEYS);

    static final String LONG_TIMEOUT = inherited(TimeoutOption.DEFAULT_SECONDS_PROPERTY);

    private static final List<String> OPTIONS = List.of(
            C1_ONLY,
            WEAK_KEYS,
            LONG_TIMEOUT,
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "--enable-native-access=ALL-UNNAMED");

    private static final Pattern TEST_ONLY =
            Pattern.compile("(junit|opentest4j|assertj|byte-buddy|archunit|surefire)-.*|test-classes");

    /** The cache takes neither picocli's old class files nor classes from a signed jar. */
    private static final Pattern NEEDS_UPGRADE = Pattern.compile("\\d+-(picocli|bcprov)-.*");

    private static @Nullable PackagedProgram instance;

    /** The program. The first call builds it, unless another JVM has done that for the same classes. */
    public static synchronized PackagedProgram get() {
        if (instance == null) {
            Path folder = Path.of("target", "packaged-program").toAbsolutePath();
            try (var file = FileChannel.open(
                            Path.of(folder + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    var _ = file.lock()) {
                Path built = folder.resolve("built-from");
                String sources = sources();
                if (!Files.exists(built) || !Files.readString(built).equals(sources)) {
                    run(List.of("rm", "-rf", folder.toString()));
                    build(Files.createDirectory(folder));
                    Files.writeString(built, sources);
                }
                instance = in(folder);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return instance;
    }

    private static PackagedProgram in(Path folder) {
        List<Path> entries = entries();
        return new PackagedProgram(
                folder.resolve("lib"),
                IntStream.range(0, entries.size())
                        .mapToObj(i -> i + "-"
                                + String.valueOf(entries.get(i).getFileName()).replaceFirst("\\.jar$", "") + ".jar")
                        .toList());
    }

    /** This JVM's class path, without what only tests use. */
    private static List<Path> entries() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(entry -> Files.exists(entry)
                        && !TEST_ONLY
                                .matcher(String.valueOf(entry.getFileName()))
                                .matches())
                .toList();
    }

    /** A text that changes whenever the program would. */
    private static String sources() throws IOException {
        var text = new StringBuilder(tool("java") + Runtime.version() + OPTIONS);
        for (Path entry : entries()) {
            try (Stream<Path> files = Files.walk(entry)) {
                files.sorted()
                        .forEach(file -> text.append(file)
                                .append(' ')
                                .append(file.toFile().lastModified())
                                .append('\n'));
            }
        }
        return text.toString();
    }

    /** Starts {@link Main} in a child JVM. */
    public static JavaCommand command() {
        PackagedProgram program = get();
        return JavaCommand.of(Main.class)
                .withClassPath(program.classPath())
                .withOptions(program.options().toArray(String[]::new));
    }

    /** The same as a line for a shell, to which arguments are appended. */
    public static String shellCommand() {
        PackagedProgram program = get();
        return Stream.of(
                        List.of(tool("java")),
                        program.options(),
                        List.of("-cp", program.classPath(), Main.class.getName()))
                .flatMap(List::stream)
                .collect(Collectors.joining("' '", "'", "'"));
    }

    private static String inherited(String property) {
        return "-D" + property + "=" + System.getProperty(property, "");
    }

    private List<String> options() {
        return Stream.concat(
                        OPTIONS.stream(),
                        Stream.of("-XX:AOTCache=" + lib.resolve(CACHE), "-Xlog:aot=off", "-Xlog:cds=off"))
                .toList();
    }

    private String classPath() {
        return classPath(lib.toString());
    }

    private String classPath(String directory) {
        return jars.stream().map(jar -> directory + "/" + jar).collect(Collectors.joining(File.pathSeparator));
    }

    private static void build(Path folder) throws IOException {
        PackagedProgram program = in(folder);
        Path lib = Files.createDirectory(program.lib);
        program.copyClassPath();
        var upgrade = new ArrayList<>(List.of(
                tool("java"),
                C1_ONLY,
                Parts.root().resolve("dist/src/main/sh/UpgradeClasses.java").toString()));
        program.jars.stream()
                .filter(NEEDS_UPGRADE.asMatchPredicate())
                .forEach(jar -> upgrade.add(lib.resolve(jar).toString()));
        run(upgrade);
        program.train(Files.createDirectory(folder.resolve("training")));
        Files.writeString(
                lib.resolve("classpath"),
                "classpath=" + program.classPath("$lib") + "\nJANGADA_JAVA_OPTS='"
                        + String.join(" ", C1_ONLY, WEAK_KEYS, LONG_TIMEOUT) + "'\n");
        // On lab hosts, users other than root run it too.
        run(List.of("chmod", "-R", "go=rX", lib.toString()));
    }

    /** Copies the class path as jars, because the cache takes no classes from directories. */
    private void copyClassPath() throws IOException {
        List<Path> entries = entries();
        for (int i = 0; i < entries.size(); i++) {
            if (Files.isDirectory(entries.get(i))) {
                pack(entries.get(i), lib.resolve(jars.get(i)));
            } else {
                Files.copy(entries.get(i), lib.resolve(jars.get(i)));
            }
        }
    }

    private static void pack(Path directory, Path jar) throws IOException {
        try (var out = new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)));
                Stream<Path> files = Files.walk(directory)) {
            out.setLevel(Deflater.NO_COMPRESSION);
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                out.putNextEntry(new JarEntry(directory.relativize(file).toString()));
                Files.copy(file, out);
            }
        }
    }

    private void train(Path scratch) {
        keytool(
                scratch,
                "-genkeypair -keyalg EC -dname CN=rehearsal -ext san=ip:127.0.0.1 -ext bc=ca:true -validity 2");
        keytool(
                scratch,
                "-exportcert -rfc",
                "-file",
                scratch.resolve("server.crt").toString());
        var training = new ArrayList<>(List.of(tool("java")));
        training.addAll(OPTIONS);
        training.addAll(List.of(
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-AOTRecordTraining",
                "-XX:AOTCacheOutput=" + lib.resolve(CACHE),
                "-Xlog:aot=error",
                "-Xlog:cds=error",
                "-Xmx512m",
                "-cp",
                classPath(),
                AotTraining.class.getName(),
                scratch.toString()));
        run(training);
    }

    private static void keytool(Path scratch, String options, String... more) {
        var command = new ArrayList<>(List.of(tool("keytool"), "-J" + C1_ONLY));
        command.addAll(List.of((options + " -alias server -storepass rehearsal").split(" ")));
        command.addAll(List.of("-keystore", scratch.resolve("server.p12").toString()));
        command.addAll(List.of(more));
        run(command);
    }

    private static String tool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    private static void run(List<String> command) {
        var _ = CommandResult.of(command, new byte[0]).orFail();
    }
}
