package dev.jangada.operations.setup;

import dev.jangada.files.AtomicFile;
import dev.jangada.files.PrivateFiles;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.setup.workstation.AwaitedCluster;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.settings.Settings;
import dev.jangada.settings.SettingsAdditions;
import dev.jangada.settings.SettingsSchema;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** What a setup will write, and what the cluster is protected by afterwards. */
public final class SetupPlan {

    static final String URL_FILE = "notify-url";

    private final SetupTarget target;
    private final Cluster cluster;
    private final SettingsAdditions settings;
    private final SetupRepository repository;
    private final SetupCopies copies;
    private final Optional<NotifyUrl> typedUrl;
    private final SetupSummary summary;
    private final RecoverySheet sheet;
    private final Optional<LocalizedMessage> failedTest;
    private final Supplier<SetupPlan> test;

    SetupPlan(
            SetupTarget target,
            Cluster cluster,
            SettingsAdditions settings,
            SetupFindings found,
            SetupSummary summary,
            RecoverySheet sheet,
            Optional<LocalizedMessage> failedTest,
            Supplier<SetupPlan> test) {
        this.target = target;
        this.cluster = cluster;
        this.settings = settings;
        this.repository = found.repository();
        this.typedUrl = found.typedUrl();
        this.summary = summary;
        this.copies = found.copies();
        this.sheet = sheet;
        this.failedTest = failedTest;
        this.test = test;
    }

    /** The plan after the test of its new Jobs, which changes the cluster and so needs the confirmation. Without them if none starts. */
    public SetupPlan tested() {
        return test.get();
    }

    /** Why this plan lacks the Jobs that the user has confirmed. */
    public Optional<LocalizedMessage> failedTest() {
        return failedTest;
    }

    /** The name of the cluster. */
    public String name() {
        return target.name();
    }

    /** The settings file. */
    public Path file() {
        return target.file();
    }

    /** Whether commands find the file in the {@link UserFleet}. */
    public boolean isInUserFleet() {
        return target.isInUserFleet();
    }

    /** The settings that the file will have. */
    public Settings settings() {
        return cluster.settings();
    }

    /** The keys that the file lacks. */
    public List<String> addedKeys() {
        return settings.added();
    }

    public boolean createsRepository() {
        return !repository.exists();
    }

    /** Whether the backups can be copied to any other repository. */
    public boolean hasCopies() {
        return !copies.usable().isEmpty();
    }

    /**
     * Writes a recovery sheet, after {@link #write}, unless the last one opens all repositories that can be reached.
     *
     * @param isWanted whether to write one in any case
     * @throws Problem if no repository takes its key, or it cannot be written
     */
    public SheetKeys.Result writeSheet(boolean isWanted) {
        return new SheetKeys(cluster, target, sheet).update(copies.failures().keySet(), isWanted);
    }

    public SetupSummary summary() {
        return summary;
    }

    /**
     * Writes the secrets, the repository and, last, the settings that refer to them. After a failure, a new setup continues.
     *
     * @throws Problem if something cannot be written
     */
    public void write() {
        Path folder = Objects.requireNonNull(file().getParent());
        try {
            repository.create(cluster.repository(), cluster.user());
            copies.create(cluster);
            PrivateFiles.createDirectories(folder);
            if (typedUrl.isPresent()) {
                Path urlFile = target.secretFile(cluster.user().folders(), URL_FILE);
                PrivateFiles.createDirectories(Objects.requireNonNull(urlFile.getParent()));
                AtomicFile.replace(urlFile, (typedUrl.get().text() + "\n").getBytes(StandardCharsets.UTF_8));
            }
            if (target.kubeconfigCopy().isPresent()) {
                AtomicFile.replace(
                        target.kubeconfigCopy().get(),
                        Files.readAllBytes(target.kubeconfig().orElseThrow()));
            }
            writeSettings(folder);
            Files.deleteIfExists(AwaitedCluster.fileBeside(file()));
        } catch (IOException e) {
            throw cannotWrite(file(), e);
        }
    }

    static Problem cannotWrite(Path file, IOException e) {
        return new Problem(
                e,
                ExitCode.FAILED,
                SetupMessage.CANNOT_WRITE,
                e instanceof FileSystemException failure && failure.getFile() != null ? failure.getFile() : file,
                FileFailure.reason(e));
    }

    private void writeSettings(Path folder) throws IOException {
        byte[] text = settings.text().getBytes(StandardCharsets.UTF_8);
        if (Files.notExists(file())) {
            var _ = SettingsSchema.write(folder);
            AtomicFile.create(file(), text);
        } else if (!settings.added().isEmpty()) {
            AtomicFile.rewrite(file(), text);
        }
    }
}
