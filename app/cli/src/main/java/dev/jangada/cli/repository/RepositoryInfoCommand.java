package dev.jangada.cli.repository;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.KeyValueList;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.repository.RepairRepository;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryInfo;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.LockDocument;
import dev.jangada.repository.lock.LockInfo;
import java.io.IOException;
import java.text.NumberFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code jangada repository info}: an overview of a repository. */
@Command(name = "info")
final class RepositoryInfoCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Mixin
    private RepositoryAccessOptions access;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    RepositoryInfoCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        try (Repository repository = access.open(jangada)) {
            Optional<Repository> volumes =
                    RepairRepository.parts(repository).stream().skip(1).findFirst();
            if (output.isJson()) {
                ObjectNode json = Json.object().put("formatVersion", 1);
                json(repository, json);
                volumes.ifPresent(nested -> json(
                        nested,
                        json.putObject("volumes")
                                .put("ownKey", repository.nestedRepository().hasOwnKey())));
                JsonOutput.print(jangada.terminal(), json);
            } else {
                text(repository);
                volumes.ifPresent(nested -> {
                    jangada.terminal().line("");
                    text(nested);
                });
            }
        }
        return 0;
    }

    private void text(Repository repository) {
        RepositoryInfo info = repository.info();
        List<LockInfo> locks = repository.locks().list();
        List<Id> unreadable = repository.locks().unreadable();
        Terminal terminal = jangada.terminal();
        NumberFormat numbers = NumberFormat.getIntegerInstance(terminal.locale());
        var facts = new KeyValueList(terminal);
        facts.add(RepositoryCommandMessage.INFO_LOCATION, info.location());
        facts.add(RepositoryCommandMessage.INFO_ID, info.id());
        facts.add(RepositoryCommandMessage.INFO_VERSION, Integer.toString(info.version()));
        facts.add(RepositoryCommandMessage.INFO_KEYS, numbers.format(info.keys()));
        facts.add(RepositoryCommandMessage.INFO_SNAPSHOTS, numbers.format(info.snapshots()));
        facts.add(
                RepositoryCommandMessage.INFO_PACKS,
                numbers.format(info.packs()) + ", " + terminal.exactSize(info.packBytes()));
        facts.add(RepositoryCommandMessage.INFO_BLOBS, numbers.format(info.blobs()));
        if (info.recentFiles() > 0) {
            facts.add(
                    RepositoryCommandMessage.INFO_RECENT,
                    terminal.text(
                            RepositoryCommandMessage.INFO_FILES,
                            info.recentFiles(),
                            terminal.size(info.recentBytes())));
        }
        facts.add(RepositoryCommandMessage.INFO_LOCKS, numbers.format(locks.size() + unreadable.size()));
        facts.print();
        locks.forEach(lock -> terminal.paragraph(LockText.of(terminal, lock)));
        unreadable.forEach(lock -> terminal.paragraph(LockText.unreadable(terminal, lock)));
    }

    private static void json(Repository repository, ObjectNode json) {
        RepositoryInfo info = repository.info();
        List<LockInfo> locks = repository.locks().list();
        List<Id> unreadable = repository.locks().unreadable();
        json.put("location", info.location())
                .put("id", info.id())
                .put("version", info.version())
                .put("keys", info.keys())
                .put("snapshots", info.snapshots())
                .put("packs", info.packs())
                .put("packBytes", info.packBytes())
                .put("blobs", info.blobs())
                .put("recentFiles", info.recentFiles())
                .put("recentBytes", info.recentBytes());
        var list = json.putArray("locks");
        locks.forEach(lock -> put(list, lock));
        var damaged = json.putArray("unreadableLocks");
        unreadable.forEach(lock -> damaged.add(lock.toString()));
    }

    private static void put(ArrayNode list, LockInfo lock) {
        LockDocument holder = lock.document();
        list.addObject()
                .put("id", lock.id().toString())
                .put("time", holder.time().toString())
                .put("exclusive", holder.exclusive())
                .put("user", holder.user())
                .put("host", holder.host())
                .put("pid", holder.pid())
                .put("stale", lock.stale());
    }
}
