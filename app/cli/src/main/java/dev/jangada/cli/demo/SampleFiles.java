package dev.jangada.cli.demo;

import dev.jangada.files.AtomicFile;
import dev.jangada.files.Directories;
import dev.jangada.files.PrivateFiles;
import dev.jangada.files.UserFolders;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The unpacked sample: a repository with a backup of a cluster, and a snapshot of its etcd from after an accident. {@code lab/demo-sample}
 * creates them. {@code lab/demo-changes} creates another repository, which also has recorded changes.
 *
 * @param folder what all of it is in
 */
record SampleFiles(Path folder) {

    /** The packed repository with a backup alone. */
    static final String BACKUP_ONLY = "repository.zip";

    /** The packed repository with a backup and the changes after it. */
    static final String WITH_CHANGES = "recorded.zip";

    private static final String SETTINGS = "jangada.yaml";
    private static final String PASSPHRASE = "repository-password";
    private static final String REPOSITORY = "repository";

    /** Not a secret: the repository is a public sample. */
    private static final String REPOSITORY_PASSPHRASE = "sample\n";

    private static final String SETTINGS_TEXT = """
        cluster:
          name: sample
        repository:
          url: ./%s
          passwordFile: %s
          cache: none
        """.formatted(REPOSITORY, PASSPHRASE);

    /**
     * Unpacks the files into the cache folder, so that the commands of the tour can be repeated later.
     *
     *  @param repository {@link #BACKUP_ONLY} or {@link #WITH_CHANGES}
     * @throws Problem if they cannot be written
     */
    static SampleFiles unpack(UserFolders folders, String repository) {
        Path folder = folders.cache().resolve("jangada").resolve("demo");
        try {
            PrivateFiles.createDirectories(folder);
            RepositoryOpener.deleteSample(folders, folder.resolve(REPOSITORY));
            try (var packed = new ZipInputStream(resource(repository))) {
                for (ZipEntry entry = packed.getNextEntry(); entry != null; entry = packed.getNextEntry()) {
                    Path file = folder.resolve(entry.getName());
                    if (entry.isDirectory()) {
                        PrivateFiles.createDirectories(file);
                    } else {
                        write(packed, file);
                    }
                }
            }
            try (var snapshot = new GZIPInputStream(resource("today.db.gz"))) {
                write(snapshot, folder.resolve("today.db"));
            }
            write(text(REPOSITORY_PASSPHRASE), folder.resolve(PASSPHRASE));
            write(text(SETTINGS_TEXT), folder.resolve(SETTINGS));
            return new SampleFiles(folder);
        } catch (IOException e) {
            throw failed(folder, e);
        }
    }

    private static InputStream text(String content) {
        return new ByteArrayInputStream(content.getBytes(StandardCharsets.UTF_8));
    }

    static InputStream resource(String name) {
        return Objects.requireNonNull(SampleFiles.class.getResourceAsStream(name), name);
    }

    private static void write(InputStream content, Path file) throws IOException {
        try (AtomicFile written = AtomicFile.of(file)) {
            content.transferTo(written.output());
            written.replace();
        }
    }

    private static Problem failed(Path place, IOException why) {
        return new Problem(why, ExitCode.FAILED, DemoMessage.DEMO_FAILED, place, FileFailure.reason(why));
    }

    /** The complete path of a file. */
    String file(String name) {
        return folder.resolve(name).toString();
    }

    /** The settings file that leads to the repository. */
    String settings() {
        return file(SETTINGS);
    }

    /** The revision of etcd just before the accident, which its snapshot still has. */
    static String revisionBefore() {
        return lines("today.revision").getFirst();
    }

    /** A time before the accident in the recorded changes, and one after it. */
    static List<String> recordedTimes() {
        return lines("recorded.times");
    }

    private static List<String> lines(String name) {
        try (InputStream in = resource(name)) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * A path for files that the tour creates. The results of an earlier tour are deleted, because restores and exports do not replace
     * existing files.
     *
     * @throws Problem if that is not possible
     */
    Path fresh(String name) {
        Path made = folder.resolve(name);
        try {
            Directories.delete(made);
        } catch (IOException e) {
            throw failed(made, e);
        }
        return made;
    }
}
