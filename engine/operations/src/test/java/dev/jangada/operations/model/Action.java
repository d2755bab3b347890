package dev.jangada.operations.model;

import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.operations.model.Model.Effect;
import dev.jangada.operations.retention.ForgetBackups;
import dev.jangada.repository.format.Id;
import java.util.List;

/** What the user does between two scheduled runs, with or without a fault. */
enum Action {
    CREATE {
        @Override
        void run(Simulation life) {
            life.expectSuccess(
                    "backup create",
                    life.choices.hasVolumes ? Effect.BACKS_UP_VOLUMES : Effect.ADDS,
                    cluster -> Commands.create(cluster, CreateBackup.Request.DEFAULT));
        }
    },
    CREATE_WITHOUT_VOLUMES {
        @Override
        void run(Simulation life) {
            var request = CreateBackup.Request.DEFAULT.withVolumes(CreateBackup.Volumes.OMITTED);
            life.expectSuccess("backup create --no-volumes", Effect.ADDS, cluster -> Commands.create(cluster, request));
        }
    },
    FORGET {
        @Override
        void run(Simulation life) {
            life.expectSuccess(
                    "backup forget",
                    Effect.APPLIES_RULES,
                    cluster -> Commands.forget(cluster, ForgetBackups.Request.byPolicy(RetentionPolicy.NONE)));
        }
    },
    /** Jangada may refuse this. */
    FORGET_ONE {
        @Override
        void run(Simulation life) {
            List<Id> backups = List.copyOf(life.model.first.backups.keySet());
            if (backups.size() > 1) {
                Id chosen = life.anyOf(backups.subList(0, backups.size() - 1));
                if (!life.tagged.contains(chosen)) {
                    forget(life, List.of(chosen), false);
                }
            }
        }
    },
    PRUNE {
        @Override
        void run(Simulation life) {
            life.expectSuccess("backup prune", Effect.ADDS, Commands::prune);
        }
    },
    COPY {
        @Override
        void run(Simulation life) {
            if (life.model.second.backups.size() > MAX_COPIED_BACKUPS) {
                life.model.replaceSecond();
            }
            life.expectSuccess(
                    "backup copy", Effect.ADDS, cluster -> Commands.copy(cluster, life.machine.secondDisk.path));
            life.model.checkCopy(!life.machine.wasKilled());
        }
    },
    VERIFY {
        @Override
        void run(Simulation life) {
            if (!life.model.first.backups.isEmpty()) {
                Id backup = life.anyOf(life.model.first.backups.keySet());
                life.expectSuccess("backup verify", Effect.ADDS, cluster -> Commands.verify(cluster, backup));
            }
        }
    },
    CHECK {
        @Override
        void run(Simulation life) {
            life.expectSuccess("repository check", Effect.ADDS, Commands::check);
        }
    },
    MIGRATE {
        @Override
        void run(Simulation life) {
            life.expectSuccess("repository migrate", Effect.ADDS, Commands::migrate);
        }
    },
    CHANGE_RETENTION {
        @Override
        void run(Simulation life) {
            life.choices.changeRetention(life.random);
            life.note("retention", life.choices.retention());
        }
    };

    /** The second repository only grows, so it is replaced now and then to keep the checks fast. */
    private static final int MAX_COPIED_BACKUPS = 25;

    abstract void run(Simulation life);

    static void anyOf(Simulation life) {
        life.anyOf(List.of(values())).run(life);
    }

    static void forget(Simulation life, List<Id> backups, boolean force) {
        life.model.named.addAll(backups);
        var request = ForgetBackups.Request.byIds(
                        backups.stream().map(Id::toString).toList())
                .withForce(force);
        life.step(
                force ? "backup forget --force ID" : "backup forget ID",
                Effect.REMOVES_NAMED,
                cluster -> Commands.forget(cluster, request));
        life.model.named.clear();
    }
}
