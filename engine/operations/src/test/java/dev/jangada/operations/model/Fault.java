package dev.jangada.operations.model;

import dev.jangada.backup.protection.Layer;
import dev.jangada.operations.model.Model.Effect;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.documents.MoveNotice;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What goes wrong for some nights, until the user repairs or accepts it. */
enum Fault {
    CLOCK_AHEAD {
        // A rule by count alone does not look at the clock.
        @Override
        void prepare(Simulation life) {
            life.choices.keepWithinDays = 3 * life.choices.periodDays;
        }

        @Override
        Repair begin(Simulation life) {
            return wrongClock(life, life.anyOf(List.of(Duration.ofDays(20), Duration.ofDays(400))));
        }
    },
    CLOCK_BEHIND {
        @Override
        Repair begin(Simulation life) {
            return wrongClock(
                    life, life.anyOf(List.of(Duration.ofHours(-5), Duration.ofDays(-20), Duration.ofDays(-400))));
        }
    },
    UNMOUNTED_DISK(Layer.VOLUMES) {
        @Override
        Repair begin(Simulation life) {
            FakeVolume volume = life.cluster.volume(FakeCluster.DATA_VOLUMES.getFirst());
            volume.isUnmounted = true;
            life.suspect.add(volume.name);
            return _ -> volume.isUnmounted = false;
        }
    },
    RECREATED_PVC(Layer.VOLUMES) {
        // A name that gets a new PVC twice in a week counts as that of a job.
        @Override
        void prepare(Simulation life) {
            while (life.cluster.lastReplacement.plus(Duration.ofDays(8)).isAfter(life.time.now())) {
                life.longNights(1);
            }
        }

        @Override
        Repair begin(Simulation life) {
            FakeVolume old = life.cluster.volume(FakeCluster.DATA_VOLUMES.getLast());
            FakeVolume created = life.cluster.createVolume(old.name, old.node);
            if (life.oneIn(2)) {
                // An application that initializes its new volume, which then has the old size.
                life.cluster.fill(created, "file");
            }
            life.suspect.add(old.name);
            boolean isRestored = life.oneIn(2);
            return accepted -> {
                if (isRestored) {
                    old.disk.files().forEach((name, file) -> created.disk.write(name, file.text(), file.modified()));
                } else {
                    life.cluster.fill(created, "file");
                    accepted.add(old.name);
                }
            };
        }
    },
    /** A database that changes during every copy. The last consistent copy must outlast all live ones. */
    LIVE_DATABASE(Layer.VOLUMES) {
        @Override
        Repair begin(Simulation life) {
            FakeVolume volume = life.cluster.volume(FakeCluster.DATA_VOLUMES.getLast());
            volume.disk.write(FakeVolume.DATABASE_FILE, "log", life.time.now());
            volume.isBusy = true;
            life.suspect.add(volume.name);
            return _ -> {
                volume.isBusy = false;
                volume.disk.delete(FakeVolume.DATABASE_FILE::equals);
            };
        }
    },
    BROKEN_SSH(Layer.HOST_FILES) {
        @Override
        Repair begin(Simulation life) {
            life.cluster.unreachableHosts.addAll(
                    life.oneIn(3) ? FakeCluster.HOSTS : List.of(life.anyOf(FakeCluster.HOSTS)));
            life.cluster.unreachableHosts.forEach(host -> life.suspect.add("host:" + host));
            return _ -> life.cluster.unreachableHosts.clear();
        }
    },
    ETCD_REFUSES(Layer.ETCD) {
        @Override
        Repair begin(Simulation life) {
            life.cluster.isEtcdRefusing = true;
            life.suspect.add("etcd");
            return _ -> life.cluster.isEtcdRefusing = false;
        }
    },
    DELETED_OBJECTS(Layer.OBJECTS) {
        // Objects are compared with their smallest number in the last week.
        @Override
        void prepare(Simulation life) {
            life.cluster.scaleShop(FakeCluster.MANY_CONFIG_MAPS);
            life.longNights(2);
        }

        @Override
        Repair begin(Simulation life) {
            life.cluster.scaleShop(0);
            life.suspect.add("objects");
            boolean isRestored = life.oneIn(2);
            return accepted -> {
                life.cluster.scaleShop(isRestored ? FakeCluster.MANY_CONFIG_MAPS : FakeCluster.CONFIG_MAPS);
                if (!isRestored) {
                    accepted.add("objects");
                }
            };
        }
    },
    DEAD_RECORDER(Layer.CONTINUOUS_BACKUP) {
        @Override
        Repair begin(Simulation life) {
            life.isRecorderRunning = false;
            return _ -> life.isRecorderRunning = true;
        }
    },
    REINSTALLED_CLUSTER(Layer.OBJECTS) {
        @Override
        Repair begin(Simulation life) {
            life.cluster.install();
            life.suspect.add("cluster");
            return accepted -> {
                accepted.add("cluster");
                accepted.addAll(FakeCluster.DATA_VOLUMES);
            };
        }
    },
    FULL_DISK {
        @Override
        Repair begin(Simulation life) {
            // Less than nothing, so that a prune makes no room.
            life.machine.disk.freeBytes.set(Long.MIN_VALUE / 2);
            return _ -> life.machine.disk.freeBytes.set(Long.MAX_VALUE / 2);
        }
    },
    LOST_VOLUMES {
        @Override
        Repair begin(Simulation life) {
            FakeDisk disk = life.machine.disk;
            disk.files().keySet().stream()
                    .filter(name -> FakeDisk.isVolumeData(name))
                    .forEach(disk::remove);
            return damaged(life);
        }
    },
    LOST_FILE {
        @Override
        Repair begin(Simulation life) {
            life.machine.disk.remove(anyFile(life));
            return damaged(life);
        }
    },
    DAMAGED_FILE {
        @Override
        Repair begin(Simulation life) {
            life.machine.disk.flipBit(anyFile(life), life.random.nextInt(1 << 20));
            return damaged(life);
        }
    },
    /** Every read of one file fails for good, as on a bad sector. */
    UNREADABLE_FILE {
        @Override
        Repair begin(Simulation life) {
            life.machine.disk.failReadsOf(anyFile(life));
            return damaged(life);
        }
    },
    /** A lifecycle rule moves some or all packs to an archive class, until the user restores them. */
    ARCHIVED_PACKS {
        @Override
        Repair begin(Simulation life) {
            FakeDisk disk = life.machine.disk;
            boolean areAll = life.oneIn(2);
            life.note("archive", areAll ? "all packs" : "some packs");
            disk.files().forEach((name, file) -> {
                if (file.handle.kind() == FileKind.PACK && (areAll || life.oneIn(2))) {
                    disk.archive(name);
                }
            });
            var _ = damaged(life);
            return _ -> disk.makeReadable();
        }
    },
    /** Their data stays, so nothing may be lost in the end. */
    VANISHED_SNAPSHOTS {
        @Override
        void prepare(Simulation life) {
            nightWithoutKills(life);
        }

        @Override
        Repair begin(Simulation life) {
            FakeDisk disk = life.machine.disk;
            String newest = Handle.of(
                            FileKind.SNAPSHOT,
                            life.model.first.backups.lastEntry().getKey().toString())
                    .path();
            boolean areAll = life.oneIn(2);
            Set<FileKind> kinds = life.oneIn(2)
                    ? Set.of(FileKind.SNAPSHOT)
                    : Set.of(FileKind.SNAPSHOT, FileKind.RECORD, FileKind.VOLUME_RECORD);
            life.note("delete", (areAll ? "all of " : "some of ") + new TreeSet<>(kinds));
            disk.files().forEach((name, file) -> {
                // The notice of a migration is no snapshot.
                if (kinds.contains(file.handle.kind())
                        && (areAll || life.oneIn(2) || name.equals(newest))
                        && !MoveNotice.isAny(file.bytes)) {
                    disk.remove(name);
                }
            });
            life.model.hasLostRecord = kinds.contains(FileKind.RECORD);
            life.model.expectBack();
            return damaged(life);
        }
    },
    /** The record has their content, so nothing may be missing even before the repair. */
    DAMAGED_SNAPSHOTS {
        @Override
        void prepare(Simulation life) {
            nightWithoutKills(life);
        }

        @Override
        Repair begin(Simulation life) {
            FakeDisk disk = life.machine.disk;
            boolean areAll = life.oneIn(2);
            life.note("destroy", areAll ? "all snapshot files" : "some snapshot files");
            disk.files().forEach((name, file) -> {
                if (file.handle.kind() == FileKind.SNAPSHOT
                        && (areAll || life.oneIn(2))
                        && !MoveNotice.isAny(file.bytes)) {
                    disk.flipBit(name, life.random.nextInt(1 << 20));
                }
            });
            life.model.damage = Model.Damage.UNNOTICED;
            life.check(Effect.ADDS);
            return _ -> {};
        }
    },
    /** The storage is restored from a snapshot of its own, with the record of that time. */
    SET_BACK {
        @Override
        void prepare(Simulation life) {
            life.earlierDisk = life.machine.disk.copy();
            life.night();
            nightWithoutKills(life);
        }

        @Override
        Repair begin(Simulation life) {
            life.machine.disk.setBackTo(life.earlierDisk);
            return damaged(life);
        }
    },
    /** All listings of the snapshots are wrong in the same way, in one of the two repositories. */
    WRONG_LISTINGS {
        @Override
        void prepare(Simulation life) {
            life.earlierDisk = life.machine.disk.copy();
            nightWithoutKills(life);
        }

        @Override
        Repair begin(Simulation life) {
            WrongAnswers.Mistake mistake = life.anyOf(WrongAnswers.Mistake.OF_LISTINGS);
            boolean isOuter = life.oneIn(2);
            life.note("listings", mistake + (isOuter ? "" : " of volumes"));
            FakeDisk earlier = life.earlierDisk;
            life.machine.answers = () -> new WrongAnswers(
                    question -> Optional.of(mistake)
                            .filter(_ -> question.subject().isListing()
                                    && question.subject().kind() == FileKind.SNAPSHOT
                                    && question.subject().disk().equals(earlier.path)
                                    && question.subject().directory().isEmpty() == isOuter),
                    Map.of(earlier.path, earlier));
            return _ -> life.machine.answers = WrongAnswers::none;
        }
    };

    /** The faults that can be added to any other. */
    static final List<Fault> COMPANIONS = List.of(UNMOUNTED_DISK, BROKEN_SSH, ETCD_REFUSES, DEAD_RECORDER);

    /** Ends a fault. */
    interface Repair {
        /** @param accepted receives the subjects whose change the user accepts instead */
        void run(Set<String> accepted);
    }

    private final @Nullable Layer layer;

    Fault() {
        this.layer = null;
    }

    Fault(Layer layer) {
        this.layer = layer;
    }

    /** Arranges what this fault needs to do harm. */
    void prepare(Simulation life) {}

    abstract Repair begin(Simulation life);

    /** The row of the table that must be failing, if it is certain which. */
    List<Layer> layers() {
        return layer == null ? List.of() : List.of(layer);
    }

    boolean destroysFiles() {
        return this == LOST_VOLUMES
                || this == LOST_FILE
                || this == DAMAGED_FILE
                || this == UNREADABLE_FILE
                || this == ARCHIVED_PACKS
                || this == DAMAGED_SNAPSHOTS
                || this == VANISHED_SNAPSHOTS
                || this == SET_BACK;
    }

    boolean leavesRepositoryAlone() {
        return !destroysFiles() && this != FULL_DISK && this != WRONG_LISTINGS;
    }

    /** Whether the user must know of this fault after a scheduled run. */
    boolean mustBeHeard(Simulation life) {
        if (this == VANISHED_SNAPSHOTS || this == SET_BACK) {
            return true;
        }
        if (destroysFiles()) {
            // Damage that harms nothing, or only what has expired, need not be told.
            return !life.model.first.damaged.isEmpty()
                    && (this == LOST_VOLUMES || life.model.damage == Model.Damage.REPORTED);
        }
        if (this == UNMOUNTED_DISK && !life.model.lastGood.has(FakeCluster.DATA_VOLUMES.getFirst())) {
            // Another fault has destroyed the data that the empty volume would be compared with.
            return false;
        }
        // Only a backup shows what is wrong with its sources.
        return this == FULL_DISK || this == DEAD_RECORDER || !life.faults.contains(FULL_DISK);
    }

    /** Its forget records what killed processes have stored. */
    private static void nightWithoutKills(Simulation life) {
        life.hasKills = false;
        life.night();
        life.hasKills = true;
    }

    private static Repair wrongClock(Simulation life, Duration ahead) {
        life.note("clock", ahead.toHours() + " h");
        life.time.setError(ahead);
        life.suspect.add("clock");
        return _ -> life.time.setError(Duration.ZERO);
    }

    private static String anyFile(Simulation life) {
        FileKind kind =
                life.anyOf(List.of(FileKind.PACK, FileKind.PACK, FileKind.PACK, FileKind.INDEX, FileKind.SNAPSHOT));

        String name = life.anyOf(life.machine.disk.files().entrySet().stream()
                .filter(file -> file.getValue().handle.kind() == kind)
                .map(Map.Entry::getKey)
                .toList());
        life.note("destroy", name);
        return name;
    }

    static Repair damaged(Simulation life) {
        life.model.damage = Model.Damage.UNNOTICED;
        life.check(Effect.DAMAGES);
        return _ -> {};
    }
}
