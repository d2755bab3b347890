package dev.jangada.cli.repository;

import dev.jangada.backup.verify.LostBackup;
import dev.jangada.backup.verify.VanishedSnapshots;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import java.util.ArrayList;
import java.util.List;

/** Names all backups and pins that have vanished from a repository. */
final class VanishedText {

    private VanishedText() {}

    /** A sentence for each. */
    static List<String> sentences(Terminal terminal, VanishedSnapshots vanished) {
        var sentences = new ArrayList<LocalizedMessage>();
        vanished.backups().forEach(lost -> sentences.add(sentence(RepositoryCommandMessage.BACKUP_VANISHED, lost)));
        vanished.pins().forEach(lost -> sentences.add(sentence(RepositoryCommandMessage.PIN_VANISHED, lost)));
        vanished.rewritten().forEach(lost -> sentences.add(sentence(RepositoryCommandMessage.BACKUP_REWRITTEN, lost)));
        return sentences.stream().map(terminal::text).toList();
    }

    private static LocalizedMessage sentence(Message message, LostBackup lost) {
        return LocalizedMessage.of(
                message,
                lost.name(),
                lost.backup().cluster(),
                lost.backup().time(),
                lost.successor().map(id -> id.brief()).orElse(""));
    }
}
