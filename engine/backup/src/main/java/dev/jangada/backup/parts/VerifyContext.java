package dev.jangada.backup.parts;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.backup.verify.Verification;
import dev.jangada.backup.verify.VerifyOptions;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.read.SnapshotTree;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** The backup that is being verified, and what its parts have read and found so far. */
final class VerifyContext {

    final Repository repository;
    final Backup backup;
    final VerifyOptions options;
    final SnapshotTree tree;
    final List<Problem> findings = new ArrayList<>();
    final AtomicLong bytes = new AtomicLong();
    final AtomicLong objects = new AtomicLong();
    final AtomicLong hostFiles = new AtomicLong();
    boolean isEtcdVerified;
    private final AtomicBoolean isRewriteMentioned = new AtomicBoolean();

    VerifyContext(Repository repository, Backup backup, VerifyOptions options) {
        this.repository = repository;
        this.backup = backup;
        this.options = options;
        this.tree = repository.treeWithReadAhead(backup.tree());
    }

    /**
     * Records damage as a finding, and throws other problems: an unreachable store or a full disk says nothing about
     * the backup.
     */
    void found(Problem problem) {
        if (problem.exitCode() != ExitCode.CORRUPT && problem.exitCode() != ExitCode.USAGE) {
            throw problem;
        }
        add(problem);
    }

    /** Adds a finding, up to the limit: in a badly damaged backup every file has one, and each takes kilobytes. */
    void add(Problem finding) {
        if (DamageReason.isArchived(finding)) {
            // A verdict would make an intact backup count as damaged.
            throw finding;
        }
        synchronized (findings) {
            if (findings.size() < Verification.MAX_FINDINGS) {
                findings.add(finding);
            }
        }
    }

    /** Records that an intact directory lacks files of the manifest, unless they were removed on purpose. */
    void lacks(Problem finding) {
        if (backup.isReduced()) {
            return;
        }
        // After --forget, only this field tells of a rewrite, and copies have it too.
        if (backup.snapshot().original().isPresent() && !isRewriteMentioned.getAndSet(true)) {
            add(new Problem(
                    ExitCode.CORRUPT,
                    BackupMessage.MAY_BE_REWRITTEN,
                    backup.id().brief()));
        }
        add(finding);
    }

    void count(long more) {
        bytes.addAndGet(more);
        options.progress().read(more);
    }
}
