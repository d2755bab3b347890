package dev.jangada.cli.repository;

import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.operations.access.CopyAdvice;
import dev.jangada.operations.repository.CheckRepository;
import dev.jangada.operations.repository.DamageRemedy;
import dev.jangada.operations.retention.RemovableBackups;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.settings.CopySettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Prints the commands that end the damage which a check has found. */
record CheckAdvice(
        Jangada jangada, RepositoryAccessOptions access, Repository repository, CheckRepository.Result result) {

    void print(CheckRepository.Part part) {
        Optional<Problem> ofIndex = part.report().remedy(part.location());
        if (ofIndex.isPresent()) {
            warn(ofIndex.get());
            return;
        }
        DamageRemedy.of(access.cluster(jangada), repository, result, part).forEach(this::print);
    }

    private void print(DamageRemedy remedy) {
        if (remedy.step() != DamageRemedy.Step.FORGET && remedy.step() != DamageRemedy.Step.FORGET_LAST) {
            jangada.terminal().note(message(remedy.step()), command(remedy));
            return;
        }
        RemovableBackups removable = RemovableBackups.of(access.cluster(jangada), repository, remedy);
        if (!removable.ids().isEmpty()) {
            jangada.terminal()
                    .note(
                            message(remedy.step()),
                            command(new DamageRemedy(remedy.step(), removable.ids(), remedy.otherCluster())));
        }
        removable
                .refusal()
                .ifPresent(refusal -> warn(new Problem(
                        refusal, refusal.exitCode(), RepositoryCommandMessage.CHECK_FORGET_REFUSED, refusal)));
    }

    /** Prints a problem, with commands for the checked repository. */
    void warn(Problem problem) {
        jangada.terminal()
                .warn(copy().map(named -> CopyAdvice.naming(named, problem)).orElse(problem));
    }

    private Optional<CopySettings> copy() {
        return access.cluster(jangada).repository().copy();
    }

    private static Message message(DamageRemedy.Step step) {
        return switch (step) {
            case REPAIR_RECORD -> RepositoryCommandMessage.CHECK_REPAIR_RECORD;
            case REPAIR_SNAPSHOTS -> RepositoryCommandMessage.CHECK_REPAIR_SNAPSHOTS;
            case REPAIR_STATUS -> RepositoryCommandMessage.CHECK_REPAIR_STATUS;
            case REPAIR_VOLUME_KEYS -> RepositoryCommandMessage.CHECK_REPAIR_VOLUME_KEYS;
            case REMOVE_KEY -> RepositoryCommandMessage.CHECK_REMOVE_KEY;
            case PRUNE_HEALED -> RepositoryCommandMessage.CHECK_HEALED;
            case FETCH_FROM_COPIES -> RepositoryCommandMessage.CHECK_FETCH;
            case UPDATE_COPY -> RepositoryCommandMessage.CHECK_UPDATE_COPY;
            case BACK_UP, BACK_UP_VOLUMES -> RepositoryCommandMessage.CHECK_REPLACE;
            case FORGET -> RepositoryCommandMessage.CHECK_FORGET;
            case FORGET_LAST -> RepositoryCommandMessage.CHECK_FORGET_LAST;
            case PRUNE_RECORDS -> RepositoryCommandMessage.CHECK_PRUNE_RECORDS;
            case AWAIT_EXPIRY -> RepositoryCommandMessage.CHECK_CHANGES;
        };
    }

    private String command(DamageRemedy remedy) {
        return switch (remedy.step()) {
            case REPAIR_RECORD, REPAIR_SNAPSHOTS, REPAIR_STATUS, REPAIR_VOLUME_KEYS, FETCH_FROM_COPIES ->
                here(List.of(), "repository", "repair");
            case REMOVE_KEY -> here(remedy.ids(), "repository", "key", "remove");
            case PRUNE_HEALED, PRUNE_RECORDS -> here(List.of(), "backup", "prune");
            case UPDATE_COPY ->
                jangada.globals()
                        .followUp(
                                "jangada",
                                "backup",
                                "copy",
                                "--to",
                                copy().orElseThrow().name());
            case BACK_UP -> here(List.of(), "backup", "create");
            case BACK_UP_VOLUMES -> here(List.of(), "backup", "create", "--volumes");
            case FORGET, FORGET_LAST -> forget(remedy);
            case AWAIT_EXPIRY ->
                copy().isPresent()
                        ? jangada.globals().followUp("jangada", "backup", "create")
                        : here(List.of(), "backup", "create");
        };
    }

    private String forget(DamageRemedy remedy) {
        var words = new ArrayList<>(List.of("backup", "forget"));
        remedy.otherCluster().ifPresent(name -> words.addAll(List.of("--cluster", name)));
        if (remedy.step() == DamageRemedy.Step.FORGET_LAST) {
            words.add("--force");
        }
        return here(remedy.ids(), words.toArray(String[]::new));
    }

    /** A command for the checked repository. */
    private String here(List<String> ids, String... words) {
        return access.followUp(
                jangada,
                Stream.of(Stream.of("jangada"), Stream.of(words), ids.stream())
                        .flatMap(some -> some)
                        .toArray(String[]::new));
    }
}
