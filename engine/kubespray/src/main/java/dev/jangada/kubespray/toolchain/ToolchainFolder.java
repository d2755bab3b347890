package dev.jangada.kubespray.toolchain;

import dev.jangada.files.PrivateFiles;
import dev.jangada.files.Shell;
import dev.jangada.kubespray.mirror.MirrorVariables;
import dev.jangada.kubespray.release.KubesprayRelease;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.settings.KubespraySettings;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The directory with the releases of Kubespray that were fetched, and the Python environments for them. What exists is used again; it can
 * be deleted at any time.
 */
public final class ToolchainFolder {

    private static final String FINISHED = "finished";
    private static final int DIGITS = 16;

    private final Path directory;
    private final KubespraySettings settings;
    private final Consumer<LocalizedMessage> progress;

    /**
     * Uses a directory, which is created if it is needed.
     *
     * @param progress receives what takes a while
     */
    public ToolchainFolder(Path directory, KubespraySettings settings, Consumer<LocalizedMessage> progress) {
        this.directory = directory;
        this.settings = settings;
        this.progress = progress;
    }

    /**
     * Prepares a release.
     *
     * @param checkout a directory with Kubespray; if there is none, that of the settings, or else it is fetched
     * @throws Problem if Python, Git or Kubespray is missing, or is not the right one
     */
    public Toolchain prepare(KubesprayRelease release, Optional<Path> checkout) {
        // The lock of a file keeps only other processes waiting; to a second thread it is an error.
        synchronized (ToolchainFolder.class) {
            return prepareAlone(release, checkout);
        }
    }

    /** The interpreter of a Python environment with Ansible that an earlier command installed; downloads nothing. */
    public Optional<Path> installedPython() {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> Files.exists(entry.resolve(FINISHED)))
                    .map(PythonEnvironment::program)
                    .filter(Files::isExecutable)
                    .max(Comparator.naturalOrder());
        } catch (IOException nothingInstalled) {
            return Optional.empty();
        }
    }

    private Toolchain prepareAlone(KubesprayRelease release, Optional<Path> checkout) {
        String commit = settings.commit().orElse(release.commit());
        if (commit.isEmpty()) {
            throw new Problem(
                    ExitCode.REFUSED,
                    ToolchainMessage.COMMIT_NEEDED,
                    release,
                    Shell.line(List.of(
                            "git", "ls-remote", Checkout.shown(settings.url()), "v" + release, "v" + release + "^{}")));
        }
        try {
            PrivateFiles.createDirectories(directory);
            // Another command may be preparing the same.
            try (FileChannel lock = PrivateFiles.open(
                            directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    var _ = lock.lock()) {
                Path kubespray = checkout.or(settings::directory)
                        .map(path -> path.toAbsolutePath().normalize())
                        .orElse(directory.resolve(
                                release + "-" + commit.substring(0, Math.min(DIGITS, commit.length()))));
                boolean isOurs = checkout.isEmpty() && settings.directory().isEmpty();
                if (isOurs && !Files.exists(kubespray)) {
                    progress.accept(
                            LocalizedMessage.of(ToolchainMessage.FETCHING, release, Checkout.shown(settings.url())));
                    Checkout.fetch(settings.url(), release, commit, kubespray);
                }
                Checkout.verify(kubespray, release, commit);
                Path python = python(release, kubespray.resolve("requirements.txt"));
                return new Toolchain(
                        release, kubespray, commit, python, MirrorVariables.of(settings.mirror(), kubespray));
            }
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, ToolchainMessage.UNWRITABLE, directory, FileFailure.reason(e));
        }
    }

    private Path python(KubesprayRelease release, Path requirements) throws IOException {
        PythonEnvironment.Python python = PythonEnvironment.find(release);
        Path environment =
                directory.resolve("python" + python.version() + "-" + digest(Files.readAllBytes(requirements)));
        // Its program is a link to a Python that can have been removed since.
        if (!Files.exists(environment.resolve(FINISHED))
                || !Files.isExecutable(PythonEnvironment.program(environment))) {
            progress.accept(LocalizedMessage.of(ToolchainMessage.INSTALLING, release.ansible(), release));
            PythonEnvironment.create(python, requirements, settings.packages(), environment);
            Files.createFile(environment.resolve(FINISHED));
        }
        return PythonEnvironment.program(environment);
    }

    private static String digest(byte[] content) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(content))
                    .substring(0, DIGITS);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
