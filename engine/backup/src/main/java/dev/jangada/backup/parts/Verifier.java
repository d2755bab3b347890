package dev.jangada.backup.parts;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.BackupManifestJson;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.backup.verify.Verification;
import dev.jangada.backup.verify.VerifyOptions;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;

/** Verifies the manifest and all parts of one backup. */
public final class Verifier {

    private final Backup backup;
    private final VerifyContext context;

    /** Prepares the verification of a backup. */
    public Verifier(Repository repository, Backup backup, VerifyOptions options) {
        this.backup = backup;
        this.context = new VerifyContext(repository, backup, options);
    }

    /** Reads the complete backup. Errors in the backup are in the result; errors of the store or the disk are thrown. */
    public Verification run() {
        Instant started = context.options.clock().instant();
        long begin = System.nanoTime();
        try {
            BackupManifest manifest =
                    BackupManifestJson.read(backup.sourceName(), read(BackupLayout.MANIFEST), read(BackupLayout.KINDS));
            // Lists and "latest" rely on the tag.
            if (manifest.complete() != backup.complete() && !backup.isReduced()) {
                context.add(new Problem(ExitCode.CORRUPT, BackupMessage.TAG_DIFFERS, backup.sourceName()));
            }
            BackupPart.VERIFY_ORDER.forEach(part -> part.verify(context, manifest));
        } catch (Problem problem) {
            context.found(problem);
        }
        return new Verification(
                backup,
                started,
                Duration.ofNanos(System.nanoTime() - begin),
                context.objects.get(),
                context.bytes.get(),
                context.hostFiles.get(),
                context.isEtcdVerified,
                context.findings);
    }

    private byte[] read(String file) {
        try (InputStream content = context.tree.read(file)) {
            byte[] read = content.readAllBytes();
            context.count(read.length);
            return read;
        } catch (IOException e) {
            throw new Problem(
                    e, ExitCode.CORRUPT, BackupMessage.CANNOT_READ_FILE, backup.sourceName(), file, e.getMessage());
        }
    }
}
