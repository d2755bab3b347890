package dev.jangada.backup.holds;

import dev.jangada.backup.format.BackedUpHost;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.EtcdSnapshotInfo;
import dev.jangada.backup.format.NumberTag;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Compares a new backup with the earlier ones, and decides which holds open, stay and end. */
public final class BackupJudge {

    /** Content is lost if it shrinks by more than this factor. */
    public static final int LOSS_FACTOR = 10;

    /** Lost content has returned if it is smaller than before by no more than this factor. */
    public static final int RETURN_FACTOR = 2;

    private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofHours(1);
    private static final int MAX_DAYS_BETWEEN_BACKUPS = 7;

    /** A recovery raises the revision by 1,000,000,000. Half of that tells it from normal use. */
    private static final long RECOVERY_REVISION_GAP = 500_000_000;

    private final BackupHolds earlier;
    private final BackupManifest manifest;
    private final Circumstances circumstances;
    private final boolean isOtherCluster;
    private final Instant now;
    private final List<String> lastTags;
    private final List<String> tags = new ArrayList<>();
    private final OpenHolds holds;

    private BackupJudge(
            BackupHolds earlier, BackupManifest manifest, Circumstances circumstances, boolean isOtherCluster) {
        this.earlier = earlier;
        this.manifest = manifest;
        this.circumstances = circumstances;
        this.isOtherCluster = isOtherCluster;
        this.now = manifest.asOf();
        this.lastTags =
                earlier.lastWritten().map(last -> last.snapshot().tags()).orElse(List.of());
        this.holds = new OpenHolds(earlier.stored(), now);
    }

    /**
     * The tags that store the verdict on a regular backup.
     *
     * @param isOtherCluster whether it was taken from another cluster that the user has not confirmed; what it has then replaces nothing
     */
    public static List<String> tags(
            BackupHolds earlier,
            BackupManifest manifest,
            Circumstances circumstances,
            boolean isOtherCluster,
            DeletionHolds.Comparison comparison) {
        return new BackupJudge(earlier, manifest, circumstances, isOtherCluster).judge(comparison);
    }

    private List<String> judge(DeletionHolds.Comparison comparison) {
        tags.add(NumberTag.SEQUENCE.of(NumberTag.sequence(lastTags) + 1));
        clock();
        etcd();
        manifest.etcd().ifPresent(this::recovery);
        hosts();
        objects();
        earlier.ofThisCluster()
                .findFirst()
                .filter(last -> earlier.manifest(last).isEmpty())
                .ifPresent(holds::openUncompared);
        if (!isOtherCluster && !circumstances.isNewCluster()) {
            new DeletionHolds(earlier, holds, comparison)
                    .judge(manifest.complete(), circumstances.routineNamespaces(), this::hasAllHostsOf);
        }
        // After the comparison, so that the accepted change does not open the hold again.
        holds.replace(this::afterAcceptance);
        holds.expire(new ClockDoubt(holds.all()).certainly(now));
        holds.all().forEach(hold -> tags.add(hold.tag()));
        return tags;
    }

    private boolean hasAllHostsOf(Backup before) {
        List<BackedUpHost> hosts = manifest.hostFiles().hosts();
        return earlier.manifest(before).isPresent()
                && earlier.hosts(before).stream()
                        .filter(BackedUpHost::isRead)
                        .allMatch(old -> hosts.stream()
                                .anyMatch(host -> host.name().equals(old.name())
                                        && host.isRead()
                                        && host.bytes() * LOSS_FACTOR >= old.bytes()));
    }

    /** An accepted hold ends. A part that cannot be read stays a problem, and only releases its copy. */
    private Optional<Hold> afterAcceptance(Hold hold) {
        if (!circumstances.accepted().contains(hold.subject())) {
            return Optional.of(hold);
        }
        return hold.reason() == HoldReason.UNREAD ? Optional.of(hold.withCopy(Optional.empty())) : Optional.empty();
    }

    private void clock() {
        OptionalLong accepted = NumberTag.ACCEPTED_CLOCK_LEAD.in(lastTags);
        Duration lead = circumstances.clockLead().orElse(null);
        if (lead != null) {
            if (isSmall(lead)) {
                accepted = OptionalLong.empty();
            } else if (circumstances.accepted().contains(Hold.CLOCK)) {
                accepted = OptionalLong.of(lead.toSeconds());
            }
            if (isSmall(lead.minusSeconds(accepted.orElse(0)))) {
                holds.close(Hold.CLOCK, HoldReason.WRONG_CLOCK);
            } else {
                holds.open(Hold.CLOCK, HoldReason.WRONG_CLOCK, Optional.empty());
                if (isAheadForCertain(lead)) {
                    tags.add(NumberTag.CLOCK_ERROR.of(lead.toSeconds()));
                }
            }
        }
        accepted.ifPresent(seconds -> tags.add(NumberTag.ACCEPTED_CLOCK_LEAD.of(seconds)));
        earlier.lastWritten()
                .filter(last -> holds.find(Hold.CLOCK, HoldReason.WRONG_CLOCK).isEmpty()
                        && Duration.between(last.time(), now).toDays() > MAX_DAYS_BETWEEN_BACKUPS)
                .ifPresent(last -> holds.renew(Hold.CLOCK, HoldReason.TIME_JUMP, Hold.Copy.in(last, 0)));
        holds.replace(
                hold -> Optional.of(hold).filter(_ -> hold.reason() != HoldReason.TIME_JUMP || !hold.hasExpired(now)));
    }

    private static boolean isSmall(Duration difference) {
        return difference.abs().compareTo(MAX_CLOCK_DIFFERENCE) <= 0;
    }

    /** If the API server's time is before the last backup on whose date both agreed, it is the API server's clock that is wrong. */
    private boolean isAheadForCertain(Duration lead) {
        return lead.isPositive()
                && earlier.newestFirst().stream()
                        .filter(backup -> NumberTag.CLOCK_ERROR
                                .in(backup.snapshot().tags())
                                .isEmpty())
                        .findFirst()
                        .filter(last -> Hold.among(last.snapshot().tags()).stream()
                                .noneMatch(hold -> hold.reason() == HoldReason.WRONG_CLOCK))
                        .filter(last -> last.time().isBefore(now.minus(lead).plus(MAX_CLOCK_DIFFERENCE)))
                        .isPresent();
    }

    private void etcd() {
        if (manifest.etcd().isPresent()) {
            present(Hold.ETCD);
            return;
        }
        Optional<Hold.Copy> last =
                earlier.ofThisCluster().findFirst().filter(Backup::withEtcd).map(earlier::etcdCopy);
        absent(Hold.ETCD, Hold.ETCD, HoldReason.OMITTED, last);
    }

    /** The rules would replace the last backup from before a recovery with one of the same day, which may have an earlier state. */
    private void recovery(EtcdSnapshotInfo current) {
        earlier.ofThisCluster()
                .filter(Backup::withEtcd)
                .findFirst()
                .ifPresent(last -> earlier.manifest(last)
                        .filter(before -> before.clusterUid().equals(manifest.clusterUid()))
                        .flatMap(BackupManifest::etcd)
                        .filter(before -> isRecovered(before, current))
                        .ifPresent(before -> holds.open(
                                Hold.ofRevision(before.revision()),
                                HoldReason.RECOVERED,
                                Optional.of(earlier.etcdCopy(last)))));
    }

    /** A restore by hand may not raise the revision. Of two concurrent backups, the earlier snapshot can be stored last. */
    private static boolean isRecovered(EtcdSnapshotInfo before, EtcdSnapshotInfo current) {
        long growth = current.revision() - before.revision();
        return growth > RECOVERY_REVISION_GAP
                || (growth < 0 && current.takenAt().isAfter(before.takenAt()));
    }

    private void hosts() {
        var before = new TreeMap<String, BackedUpHost>();
        Optional<Backup> last = earlier.ofThisCluster()
                .filter(backup -> earlier.manifest(backup).isPresent())
                .findFirst();
        last.ifPresent(backup -> earlier.hosts(backup).stream()
                .filter(BackedUpHost::isRead)
                .forEach(host -> before.put(host.name(), host)));
        Function<String, Optional<Hold.Copy>> copy = name -> last.flatMap(
                backup -> Optional.ofNullable(before.get(name)).map(host -> Hold.Copy.in(backup, host.bytes())));

        var gone = new TreeSet<>(before.keySet());
        holds.all().forEach(hold -> hold.hostName().ifPresent(gone::add));
        List<BackedUpHost> hosts = manifest.hostFiles().hosts();
        for (BackedUpHost host : hosts) {
            gone.remove(host.name());
            String subject = Hold.host(host.name());
            if (host.isRead()) {
                read(subject, host.bytes(), copy.apply(host.name()));
            } else {
                holds.change(subject, HoldReason.UNREAD, copy.apply(host.name()));
            }
        }
        gone.forEach(name -> absent(
                Hold.host(name),
                Hold.HOSTS,
                hosts.isEmpty() ? HoldReason.OMITTED : HoldReason.REMOVED,
                copy.apply(name)));
        if (gone.isEmpty() && hosts.isEmpty()) {
            absent(Hold.HOSTS, Hold.HOSTS, HoldReason.OMITTED, Optional.empty());
        } else {
            holds.close(Hold.HOSTS);
        }
    }

    /** A host that was reset can be read, but has lost its keys. */
    private void read(String subject, long bytes, Optional<Hold.Copy> last) {
        Optional<Hold> open = holds.find(subject);
        int factor = open.filter(hold -> hold.reason() == HoldReason.SHRUNK).isPresent() ? RETURN_FACTOR : LOSS_FACTOR;
        Optional<Hold.Copy> good = open.isPresent() ? open.get().copy() : last;
        if (!isOtherCluster
                && good.filter(copy -> bytes * factor < copy.bytes()).isPresent()) {
            holds.change(subject, HoldReason.SHRUNK, good);
        } else {
            present(subject);
        }
    }

    private void present(String subject) {
        if (isOtherCluster && holds.find(subject).flatMap(Hold::copy).isPresent()) {
            holds.change(subject, HoldReason.OMITTED, Optional.empty());
        } else {
            holds.close(subject);
        }
    }

    /** @param part the subject that stands for all such parts in the {@link Circumstances} */
    private void absent(String subject, String part, HoldReason unconfigured, Optional<Hold.Copy> last) {
        if (circumstances.unreachable().contains(part)) {
            holds.change(subject, HoldReason.UNREAD, last);
        } else if (!circumstances.skipped().contains(part)
                || holds.find(subject).isEmpty()) {
            holds.change(subject, unconfigured, last);
        }
    }

    private void objects() {
        OptionalLong usual = NumberTag.USUAL_OBJECTS.in(lastTags);

        if ((circumstances.isNewCluster() && !isOtherCluster)
                || circumstances.accepted().contains(Hold.OBJECTS)) {
            holds.close(Hold.OBJECTS);
            usual = OptionalLong.of(isOtherCluster ? 0 : ObjectCount.of(manifest));
        } else if (!isOtherCluster) {
            // Incomplete backups too, because etcd or one API can be unreadable for months.

            usual = OptionalLong.of(new ObjectCount(earlier, holds).judge(manifest, usual));
        }
        usual.ifPresent(count -> tags.add(NumberTag.USUAL_OBJECTS.of(count)));
    }
}
