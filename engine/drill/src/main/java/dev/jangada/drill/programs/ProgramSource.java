package dev.jangada.drill.programs;

import dev.jangada.drill.sandbox.Sandbox;
import dev.jangada.drill.sandbox.SandboxProcess;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

/** Where etcd or kube-apiserver comes from. Nothing is read or contacted before {@link #install}. */
public final class ProgramSource {

    private static final Duration VERSION_TIMEOUT = Duration.ofMinutes(2);
    private static final String ELF_MAGIC = "7f454c46";
    private static final AtomicInteger INSTALLED = new AtomicInteger();

    private final Program program;

    /** Copies the program to a path in a sandbox, and returns its origin. */
    private final BiFunction<Sandbox, String, String> copy;

    private ProgramSource(Program program, BiFunction<Sandbox, String, String> copy) {
        this.program = program;
        this.copy = copy;
    }

    /** A file on this machine, or a directory that has the program under its usual name. It need not be executable. */
    public static ProgramSource file(Program program, Path path) {
        return new ProgramSource(program, (sandbox, target) -> {
            Path file = Files.isDirectory(path) ? path.resolve(program.fileName()) : path;
            sandbox.upload(file, target);
            return file.toString();
        });
    }

    /** The program in an absolute directory of this machine's {@code PATH}, if there is one. */
    public static Optional<ProgramSource> onPath(Program program, Map<String, String> environment) {
        return program.onPath(environment).map(file -> file(program, file));
    }

    /** The program that a host uses: that of its running process, or else from its image, or else from the host's {@code PATH}. */
    public static ProgramSource onNode(Program program, ConnectedHost node) {
        return new ProgramSource(program, new NodePrograms(program, node, Optional.empty())::copy);
    }

    /**
     * Another version of a program that a node runs from an image. If the node lacks that version, its runtime pulls it from the same
     * registry, and it stays there for the upgrade.
     *
     * @param version such as {@code 1.35.2} or {@code v1.35.2}
     * @throws Problem if that is not a complete version
     */
    public static ProgramSource image(Program program, ConnectedHost node, String version) {
        String plain = version.strip().replaceFirst("^[vV]", "");
        if (!plain.matches("\\d+\\.\\d+\\.\\d+(-[.\\w]+)?")) {
            throw new Problem(
                    ExitCode.USAGE,
                    ProgramsMessage.NOT_A_VERSION,
                    CommandResult.printable(version),
                    program == Program.ETCD ? "3.6.4" : "1.35.2");
        }
        return new ProgramSource(program, new NodePrograms(program, node, Optional.of(plain))::copy);
    }

    /**
     * Copies the program into a sandbox, next to any other version, and checks that it runs there.
     *
     * @throws Problem if it is missing, is another program, or does not run on that machine
     */
    public InstalledProgram install(Sandbox sandbox) {
        // Under its usual name, a diagnosis of the host would take the process for the real one.
        String path = "%s/drill-%s-%s".formatted(Sandbox.PROGRAMS, program.fileName(), INSTALLED.incrementAndGet());
        String origin = copy.apply(sandbox, path);
        String download = program.download(Optional.empty(), sandbox.architecture());

        String header = output(sandbox, "od", "-An", "-v", "-tx1", "-N" + Architecture.HEADER_BYTES, path)
                .replaceAll("\\s", "");
        if (!header.startsWith(ELF_MAGIC)) {
            throw new Problem(ExitCode.FAILED, ProgramsMessage.NOT_A_PROGRAM, origin, program.fileName(), download);
        }
        Optional<Architecture> built = Architecture.ofElf(header);
        Optional<Architecture> needed = Architecture.of(sandbox.architecture());
        if (built.isPresent() && needed.isPresent() && !built.equals(needed)) {
            throw new Problem(
                    ExitCode.FAILED,
                    ProgramsMessage.WRONG_ARCHITECTURE,
                    origin,
                    built.get().goName(),
                    sandbox.place(),
                    needed.get().goName(),
                    download);
        }

        sandbox.makeExecutable(path);
        String output = output(sandbox, path, "--version");
        String version = program.versionIn(output)
                .orElseThrow(() -> new Problem(
                        ExitCode.FAILED,
                        ProgramsMessage.DOES_NOT_RUN,
                        origin,
                        program.fileName(),
                        sandbox.place(),
                        CommandResult.printable(output.lines().findFirst().orElse("")),
                        download));
        return new InstalledProgram(program, path, version, origin);
    }

    private static String output(Sandbox sandbox, String program, String... arguments) {
        SandboxProcess process = sandbox.start(program, List.of(arguments));
        process.awaitExit(VERSION_TIMEOUT);
        return process.log();
    }
}
