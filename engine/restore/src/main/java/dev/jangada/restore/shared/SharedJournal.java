package dev.jangada.restore.shared;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Background;
import dev.jangada.concurrent.Backoff;
import dev.jangada.concurrent.Interruption;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.data.Leases;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Keeps the copy of one operation's folder up to date while this machine runs it, and holds its Lease meanwhile. Thread-safe. */
public final class SharedJournal implements AutoCloseable {

    /** Every renewal writes this much again. */
    private static final int MAX_INLINE = 64 << 10;

    /** The annotations of an object are limited to 256 KiB. */
    private static final int MAX_PART = 240 << 10;

    private final SharedJournals journals;
    private final Leases leases;
    private final JournalFolder folder;
    private final List<String> namespaces;
    private final Consumer<Problem> warnings;
    private final String holder = UUID.randomUUID().toString();

    /** The parts of each archive that is no longer in the Lease itself. */
    private final List<List<String>> parts = new ArrayList<>();

    /** The files as those archives have them. */
    private Map<String, FolderChanges.FileState> known = Map.of();

    private @Nullable SharedState state;
    private @Nullable EncryptionKey key;
    private Optional<Background<Boolean>> renewal = Optional.empty();
    private boolean isOff;

    /**
     * Makes no request yet.
     *
     * @param namespaces the first of them that exists gets the Lease
     */
    public SharedJournal(
            SharedJournals journals, JournalFolder folder, List<String> namespaces, Consumer<Problem> warnings) {
        this.journals = journals;
        this.leases = new Leases(journals.cluster());
        this.folder = folder;
        this.namespaces = namespaces;
        this.warnings = warnings;
    }

    /**
     * Copies what has changed. It must precede the work that the journal announces, and the caller must have locked the folder.
     *
     * @throws Problem if another machine has taken over ({@link ExitCode#REFUSED}), or an earlier copy cannot be updated
     */
    public synchronized void save() {
        if (isOff) {
            return;
        }
        if (state == null) {
            acquire();
        } else {
            SharedState held = state;
            write(held, change -> update(held, change, this::isOwn));
        }
    }

    private void acquire() {
        Optional<SharedState> before = SharedState.of(folder);
        Optional<JournalLease> found =
                before.map(SharedState::lease).flatMap(leases::find).map(JournalLease::new);
        if (found.isEmpty()) {
            namespaces.stream().filter(leases::canBeIn).findFirst().ifPresent(name -> create(name, before));
            return;
        }
        KubeObject lease = found.get().lease();
        SharedState last = before.orElseThrow();
        if (found.get().isAheadOf(last, journals.machine().get())
                || (found.get().isOfOther(journals.machine().get())
                        && leases.timeLeft(lease).isPositive())) {
            throw takenOver();
        }
        SharedState next = last.runAt(Math.max(last.version(), found.get().version()));
        Predicate<ObjectNode> isUnchanged =
                now -> isOwn(now) || KubeObject.of(now).resourceVersion().equals(lease.resourceVersion());
        write(next, change -> update(next, change, isUnchanged));
        if (!isOff) {
            JournalLease.deleteParts(
                    leases, next.lease(), parts.stream().flatMap(List::stream).collect(Collectors.toSet()));
        }
    }

    private void create(String namespace, Optional<SharedState> before) {
        ObjectKey lease = Leases.key(namespace, journals.prefix(folder.id()) + holder.substring(0, 8));
        SharedState first = SharedState.of(
                lease,
                journals.cluster(),
                0,
                before.filter(SharedState::isFetched).isPresent(),
                /* hasRunHere= */ true);
        // First, because the answer to the creation can get lost.
        first.write(folder);
        try {
            write(first, change -> {
                ObjectNode manifest = Leases.manifest(lease, JournalLease.TYPE, journals.type().code);
                change.accept(manifest);
                leases.create(manifest);
            });
        } catch (Problem problem) {
            if (!problem.is(RestoreMessage.REFUSED)) {
                throw problem;
            }
            SharedState.remove(folder);
            switchOff(problem);
        }
    }

    /** @param request sends a change of the Lease */
    private void write(SharedState before, Consumer<Consumer<ObjectNode>> request) {
        Optional<EncryptionKey> encryption = key();
        Optional<FolderChanges> changes = encryption.flatMap(_ -> changes());
        if (changes.isEmpty()) {
            // An outdated copy would be worse than none.
            journals.withdraw(folder);
            return;
        }
        byte[] newest = changes.get().zip();
        if (newest.length > MAX_INLINE) {
            parts.add(createParts(before.lease(), newest, encryption.orElseThrow()));
            known = changes.get().files();
            newest = new byte[0];
        }
        SharedState next = before.runAt(before.version() + 1);
        String names = parts.stream().map(each -> String.join(",", each)).collect(Collectors.joining(" "));
        String sealed = JournalLease.seal(newest, next.lease(), next.version() + " " + names, encryption.orElseThrow());
        request.accept(lease -> {
            Leases.hold(lease, holder);
            JournalLease.annotations(lease)
                    .put(JournalLease.ID, folder.id())
                    .put(Leases.MACHINE, journals.machine().get())
                    .put(JournalLease.VERSION, Long.toString(next.version()))
                    .put(JournalLease.PARTS, names)
                    .put(JournalLease.DATA, sealed);
        });
        next.write(folder);
        state = next;
        if (renewal.isEmpty()) {
            renewal = Optional.of(Background.start(() -> renewForever(next)));
        }
    }

    private Optional<EncryptionKey> key() {
        try {
            if (key == null) {
                key = journals.encryption().get();
            }
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            switchOff(problem);
        }
        return Optional.ofNullable(key);
    }

    private Optional<FolderChanges> changes() {
        try {
            Optional<FolderChanges> changes = FolderChanges.since(known, folder);
            if (changes.isEmpty()) {
                switchOff(new Problem(ExitCode.FAILED, SharedMessage.JOURNAL_TOO_LARGE, FolderChanges.MAX_BYTES >> 20));
            }
            return changes;
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(folder.path(), e);
        }
    }

    private void switchOff(Problem why) {
        isOff = true;
        warnings.accept(new Problem(ExitCode.DONE, SharedWarning.JOURNAL_NOT_SHARED, why));
    }

    /** Their names are new, so a machine that was taken over cannot replace those of its successor. */
    private List<String> createParts(ObjectKey lease, byte[] archive, EncryptionKey encryption) {
        String first = lease.name() + "-" + UUID.randomUUID().toString().substring(0, 8);
        String sealed = JournalLease.seal(archive, lease, first, encryption);
        var names = new ArrayList<String>();
        for (int at = 0; at < sealed.length(); at += MAX_PART) {
            names.add(at == 0 ? first : first + "-" + names.size());
            ObjectNode part =
                    Leases.manifest(Leases.key(lease.namespace(), names.getLast()), JournalLease.PART_OF, lease.name());
            JournalLease.annotations(part)
                    .put(JournalLease.DATA, sealed.substring(at, Math.min(at + MAX_PART, sealed.length())));
            leases.create(part);
        }
        return names;
    }

    /** A Lease that is gone was deleted with its namespace or by a user. Then no other machine can take over. */
    private void update(SharedState held, Consumer<ObjectNode> change, Predicate<ObjectNode> isAllowed) {
        leases.update(held.lease(), lease -> {
            if (!isAllowed.test(lease)) {
                throw takenOver();
            }
            change.accept(lease);
        });
    }

    private boolean isOwn(ObjectNode lease) {
        return Leases.holder(lease).equals(holder);
    }

    private Problem takenOver() {
        return new Problem(ExitCode.REFUSED, SharedMessage.JOURNAL_TAKEN_OVER, folder.id());
    }

    private boolean renewForever(SharedState held) {
        while (true) {
            Backoff.sleep(Leases.RENEWAL_INTERVAL);
            ignoringFailure(() -> update(held, lease -> Leases.hold(lease, holder), this::isOwn));
        }
    }

    /** The operation itself reports an API server that fails, and a Lease that stays expires. */
    private static void ignoringFailure(Runnable work) {
        try {
            work.run();
        } catch (Problem failure) {
            System.getLogger(SharedJournal.class.getName()).log(System.Logger.Level.DEBUG, "Lease", failure);
        }
    }

    /** Copies the last changes, and releases the Lease. */
    @Override
    public synchronized void close() {
        renewal.ifPresent(Background::close);
        SharedState held = state;
        if (held != null && !isOff) {
            isOff = true;
            Consumer<ObjectNode> release =
                    lease -> lease.withObjectProperty("spec").remove("holderIdentity");
            Interruption.postponedFor(() ->
                    ignoringFailure(() -> write(held, change -> update(held, change.andThen(release), this::isOwn))));
        }
    }
}
