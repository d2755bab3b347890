package dev.jangada.cli.repository;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.verify.VanishedSnapshots;
import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.volumes.data.VolumeDataMessage;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.maintenance.RepairRepository;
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
            RepairRepository.Result result;
            try (Progress progress = Progress.start(jangada.terminal())) {
                progress.stage(jangada.terminal().text(RepositoryCommandMessage.REPAIRING));
                result = RepairRepository.run(access.cluster(jangada), repository, everyPack);
            }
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

    private void accept(Repository repository, ObjectNode json) throws IOException {
        VanishedSnapshots accepted = RepairRepository.acceptLosses(access.cluster(jangada), repository);
        Terminal terminal = jangada.terminal();
        if (output.isJson()) {
            VanishedJson.put(json.putObject("accepted"), accepted);
            JsonOutput.print(terminal, json);
        } else if (accepted.isEmpty()) {
            terminal.say(RepositoryCommandMessage.NOTHING_TO_ACCEPT, repository.location());
        } else {
            accepted.list().ifPresent(list -> terminal.say(RepositoryCommandMessage.LOSSES_ACCEPTED, list));
            terminal.say(RepositoryCommandMessage.DELETIONS_CONTINUE, repository.location());
        }
    }

    private void reportHealing(RepairRepository.Result result, ObjectNode json) {
        Terminal terminal = jangada.terminal();
        json.put("putBack", result.putBack());
        if (result.putBack() > 0 && !output.isJson()) {
            terminal.say(RepositoryCommandMessage.REPAIR_PUT_BACK, result.putBack());
        }
        result.isHealed().ifPresent(isHealed -> json.put("restorable", isHealed));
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
        if (!result.vanished().isEmpty()) {
            VanishedJson.put(json.putObject("vanished"), result.vanished());
            terminal.out().flush();
            String accept = access.followUp(jangada, "jangada", "repository", "repair", "--accept-losses");
            result.vanished()
                    .list()
                    .ifPresentOrElse(
                            list -> terminal.warn(RepositoryCommandMessage.REPAIR_STILL_VANISHED, list, accept),
                            () -> result.vanished()
                                    .problem(words -> access.followUp(jangada, words))
                                    .ifPresent(terminal::warn));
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
