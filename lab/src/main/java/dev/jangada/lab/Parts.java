package dev.jangada.lab;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The real programs that the lab runs, fetched or built once by the script {@code lab/parts} and kept in a cache. */
public final class Parts {

    private static final ConcurrentHashMap<String, CommandResult> ANSWERS = new ConcurrentHashMap<>();

    /** The exit code of {@code lab/parts} for a name that it does not know. */
    private static final int UNKNOWN_PART = 2;

    private Parts() {}

    /**
     * The program of a part; builds it if the cache does not have it, which takes minutes. If this machine cannot get it, the test ends
     * and counts as not run.
     *
     * @param part a name that {@code lab/parts} knows, for example {@code etcd} or {@code kube-apiserver}
     * @throws LabException with what the script said, if there is no such part, or it is missing and {@code CI} is true
     */
    public static Path path(String part) {
        return Path.of(ask(part));
    }

    /**
     * The name of a program that must be installed on this machine. If it is not, the test ends as for a missing part.
     *
     * @param debianPackage the package that has it, which {@code lab/prerequisites} must list too
     */
    public static String installed(String program, String debianPackage) {
        if (Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .noneMatch(directory -> Files.isExecutable(Path.of(directory, program)))) {
            throw missing("'" + program + "' is not installed: install the package " + debianPackage);
        }
        return program;
    }

    /** The Kubernetes version that the lab runs, for example {@code v1.34.3}. The Maven profile {@code nightly} selects the newest. */
    public static String kubernetesVersion() {
        return ask("kubernetes-version");
    }

    /** The minor version in {@link #kubernetesVersion()}, for example 34. */
    public static int kubernetesMinor() {
        return Integer.parseInt(kubernetesVersion().split("\\.", -1)[1]);
    }

    /** The root of the source tree, where {@code lab/parts} lies. */
    public static Path root() {
        String given = System.getProperty("jangada.root");
        Path start = Path.of(given == null ? "" : given).toAbsolutePath();
        for (Path at = start; at != null; at = at.getParent()) {
            if (Files.isRegularFile(at.resolve("lab/parts"))) {
                return at;
            }
        }
        throw new LabException("lab/parts is in no folder above " + start
                + ": run in the source tree, or name it with -Djangada.root");
    }

    /** Where built parts and clusters of {@code lab/cluster} are kept; {@code lab/parts} says the same. */
    public static Path cache() {
        String chosen = System.getenv("JANGADA_LAB_CACHE");
        if (chosen != null) {
            return Path.of(chosen);
        }
        String caches = System.getenv("XDG_CACHE_HOME");
        return (caches == null ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(caches))
                .resolve("jangada-lab");
    }

    /** The program to put before a command that downloads something. Tests do not inherit the user's proxies and mirrors. */
    public static String withUserEnvironment() {
        return root().resolve("lab/with-user-environment").toString();
    }

    private static String ask(String part) {
        CommandResult result = ANSWERS.computeIfAbsent(
                part,
                _ -> CommandResult.of(
                        List.of(
                                withUserEnvironment(),
                                root().resolve("lab/parts").toString(),
                                part),
                        new byte[0]));
        if (result.exit() == UNKNOWN_PART) {
            throw new LabException(result.stderr().strip());
        }
        if (result.exit() != 0) {
            throw missing(result.stderr().strip());
        }
        return result.stdout().strip().substring(part.length() + 1);
    }

    /** The last line of what was said is the reason. */
    private static RuntimeException missing(String said) {
        return "true".equals(System.getenv("CI"))
                ? new LabException(said)
                : new MissingPartException(
                        said.substring(said.lastIndexOf('\n') + 1).replace("lab/parts: ", ""));
    }
}
