package dev.jangada.cli.repository;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.verify.VanishedSnapshots;
import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.volumes.data.VolumeDataMessage;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.repository.AcceptLosses;
import dev.jangada.operations.repository.RepairRepository;
import dev.jangada.operations.repository.RewrittenBackups;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.repair.IndexRepair;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada repository repair}: rebuilds the index from the packs, puts back vanished snapshots, and heals damaged data from the copies. */
@Command(name = "repair")
final class RepositoryRepairCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Mixin
    private RepositoryAccessOptions access;

    @Option(names = "--every-pack", descriptionKey = "repository.repair.every-pack")
    private boolean everyPack;

    @Option(names = "--accept-losses", descriptionKey = "repository.repair.accept-losses")
    private boolean acceptsLosses;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    RepositoryRepairCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        try (Repository repository = access.open(jangada)) {
            ObjectNode json = Json.object().put("formatVersion", 1);
            if (acceptsLosses) {
                accept(repository, json);
                return ExitCode.DONE.code();
            }
            reportPutBack(undoRewrites(repository), json);
            RepairRepository.Result result = repair(repository);
            result.indexes().forEach((location, repair) -> {
                boolean isOuter = location.equals(repository.location());
                if (!isOuter && !output.isJson()) {
                    jangada.terminal().say(VolumeDataMessage.VOLUME_REPOSITORY, location);
                }
                report(repair, result.isHealed().orElse(false), isOuter ? json : json.putObject("volumes"));
            });
            reportHealing(result, json);
            if (output.isJson()) {
                JsonOutput.print(jangada.terminal(), json);
            } else if (result.vanished().isEmpty()) {
                jangada.terminal()
                        .hint(
                                RepositoryCommandMessage.REPAIR_NEXT,
                                access.followUp(jangada, "jangada", "repository", "check", "--read-data"));
            }
            return (result.isWhole() ? ExitCode.DONE : ExitCode.INCOMPLETE).code();
        }
    }

    private RepairRepository.Result repair(Repository repository) {
        try (Progress progress = Progress.start(jangada.terminal())) {
            progress.stage(jangada.terminal().text(RepositoryCommandMessage.REPAIRING));
            return RepairRepository.run(access.cluster(jangada), repository, everyPack);
        }
    }

    /** A rewrite may have removed a secret, so {@code --yes} does not undo it. Returns how many snapshots were put back. */
    private int undoRewrites(Repository repository) {
        if (!jangada.terminal().canAsk() || jangada.globals().yes()) {
            return 0;
        }
        return new RewrittenBackups(access.cluster(jangada), repository)
                .putBackOriginals(count ->
                        Confirmation.answer(jangada.terminal(), RepositoryCommandMessage.UNDO_REWRITE_ASK, count));
    }

    private void accept(Repository repository, ObjectNode json) throws IOException {
        json.put("putBack", 0);
        AcceptLosses.Plan accepted = new AcceptLosses(access.cluster(jangada), repository)
                .run(new AcceptDialog(jangada, output.isJson(), result -> reportPutBack(result, json)));
        Terminal terminal = jangada.terminal();
        if (output.isJson()) {
            ObjectNode lost = json.putObject("accepted");
            VanishedJson.put(lost, accepted.losses());
            ArrayNode holds = lost.putArray("holds");
            accepted.holds()
                    .forEach(one -> holds.addObject()
                            .put("cluster", one.cluster())
                            .put("subject", one.hold().subject())
                            .put("reason", one.hold().reason().code()));
            JsonOutput.print(terminal, json);
        } else if (accepted.losses().isEmpty()) {
            terminal.say(RepositoryCommandMessage.NOTHING_TO_ACCEPT, repository.location());
        } else {
            accepted.losses().list().ifPresent(list -> terminal.say(RepositoryCommandMessage.LOSSES_ACCEPTED, list));
            terminal.say(RepositoryCommandMessage.DELETIONS_CONTINUE, repository.location());
        }
    }

    private void reportPutBack(int count, ObjectNode json) {
        json.put("putBack", json.path("putBack").asInt() + count);
        if (count > 0 && !output.isJson()) {
            jangada.terminal().say(RepositoryCommandMessage.REPAIR_PUT_BACK, count);
        }
    }

    private void reportPutBack(RepairRepository.Result result, ObjectNode json) {
        Terminal terminal = jangada.terminal();
        reportPutBack(result.putBack(), json);
        for (RepairRepository.Healed healed : result.healed()) {
            json.withArrayProperty("healedFrom")
                    .addObject()
                    .put("copy", healed.copy())
                    .put("storedBytes", healed.bytes())
                    .put("files", healed.files())
                    .put("changes", healed.hasChanges());
            if (!output.isJson()) {
                terminal.say(
                        RepositoryCommandMessage.REPAIR_HEALED,
                        healed.copy(),
                        terminal.size(healed.bytes()),
                        healed.files(),
                        healed.hasChanges() ? 1 : 0);
            }
        }
    }

    private void reportHealing(RepairRepository.Result result, ObjectNode json) {
        Terminal terminal = jangada.terminal();
        reportPutBack(result, json);
        result.isHealed().ifPresent(isHealed -> json.put("restorable", isHealed));
        VanishedSnapshots vanished = result.vanished();
        if (!vanished.isEmpty()) {
            VanishedJson.put(json.putObject("vanished"), vanished);
            terminal.out().flush();
            if (vanished.hasVanished() && !vanished.isAfterMove()) {
                terminal.warn(
                        RepositoryCommandMessage.REPAIR_STILL_VANISHED,
                        vanished.list().orElseThrow(),
                        access.followUp(jangada, "jangada", "repository", "repair", "--accept-losses"));
            } else {
                vanished.problem(words -> access.followUp(jangada, words)).ifPresent(terminal::warn);
            }
        } else if (result.isHealed().equals(Optional.of(false))) {
            terminal.out().flush();
            terminal.warn(RepositoryCommandMessage.REPAIR_NOT_HEALED);
        } else if (!result.healed().isEmpty() && !output.isJson()) {
            terminal.say(RepositoryCommandMessage.REPAIR_ALL_HEALED);
        }
    }

    /** Prints the result of one repository, or adds it to the JSON. */
    private void report(IndexRepair repair, boolean isHealed, ObjectNode json) {
        if (output.isJson()) {
            json(repair, json);
        } else {
            text(repair, isHealed);
        }
        repair.lockProblem().ifPresent(jangada.terminal()::warn);
    }

    private void text(IndexRepair repair, boolean isHealed) {
        Terminal terminal = jangada.terminal();
        terminal.say(
                repair.written() ? RepositoryCommandMessage.REPAIRED : RepositoryCommandMessage.NOTHING_TO_REPAIR,
                repair.packs(),
                repair.headersRead(),
                repair.addedPacks().size(),
                repair.damagedIndexFiles().size());
        terminal.out().flush();
        if (!isHealed) {
            repair.missingPacks().forEach(pack -> terminal.warn(RepositoryCommandMessage.REPAIR_MISSING, pack.brief()));
            repair.unreadablePacks()
                    .forEach((pack, why) -> terminal.warn(
                            RepositoryCommandMessage.REPAIR_UNREADABLE, pack.brief(), why.in(terminal.locale())));
        }
        if (repair.retained() > 0) {
            terminal.note(RepositoryCommandMessage.REPAIR_RETAINED, repair.retained());
        }
    }

    private static void json(IndexRepair repair, ObjectNode json) {
        json.put("written", repair.written())
                .put("packs", repair.packs())
                .put("headersRead", repair.headersRead())
                .put("retained", repair.retained());
        put(json, "damagedIndexFiles", repair.damagedIndexFiles());
        put(json, "addedPacks", repair.addedPacks());
        put(json, "missingPacks", repair.missingPacks());
        put(json, "unreadablePacks", repair.unreadablePacks().keySet());
    }

    private static void put(ObjectNode json, String name, Collection<Id> ids) {
        var array = json.putArray(name);
        ids.forEach(id -> array.add(id.toString()));
    }
}
