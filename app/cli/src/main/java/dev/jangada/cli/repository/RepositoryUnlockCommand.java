package dev.jangada.cli.repository;

import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.repository.RepairRepository;
import dev.jangada.repository.Repository;
import dev.jangada.repository.lock.LockInfo;
import dev.jangada.repository.lock.Locks;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada repository unlock}: removes stale locks, and others after a question. */
@Command(name = "unlock")
final class RepositoryUnlockCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Mixin
    private RepositoryAccessOptions access;

    @Option(names = "--all", descriptionKey = "repository.unlock.all")
    private boolean all;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    RepositoryUnlockCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() {
        Terminal terminal = jangada.terminal();
        try (Repository repository = access.open(jangada)) {
            int removed = 0;
            int left = 0;
            for (Repository each : RepairRepository.parts(repository)) {
                Locks locks = each.locks();
                locks.list().forEach(lock -> terminal.paragraph(LockText.of(terminal, lock)));
                locks.unreadable().forEach(lock -> terminal.paragraph(LockText.unreadable(terminal, lock)));
                removed += locks.unlock(all) + unlockIfWanted(locks);
                left += locks.list().size() + locks.unreadable().size();
            }
            terminal.say(RepositoryCommandMessage.UNLOCKED, removed);
            if (left > 0) {
                terminal.out().flush();
                terminal.note(RepositoryCommandMessage.STILL_LOCKED, left);
            }
        }
        return 0;
    }

    /** Asks about recent locks, because only the user knows whether their owners still run. */
    private int unlockIfWanted(Locks locks) {
        int removed = 0;
        for (LockInfo lock : locks.list()) {
            if (Confirmation.ask(
                    jangada,
                    RepositoryCommandMessage.UNLOCK_ASK,
                    lock.id().brief(),
                    Terminal.printable(
                            lock.document().user() + "@" + lock.document().host()),
                    Long.toString(lock.document().pid()))) {
                locks.unlock(lock.id());
                removed++;
            }
        }
        return removed;
    }
}
