package dev.jangada.operations.retention;

import static dev.jangada.operations.repository.catalog.StoredNights.CLUSTER;
import static dev.jangada.operations.repository.catalog.StoredNights.night;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.NumberTag;
import dev.jangada.backup.format.UidTag;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.holds.HoldReason;
import dev.jangada.backup.retention.KeepReason;
import dev.jangada.backup.retention.RetentionPeriod;
import dev.jangada.backup.retention.RetentionPlan;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.operations.drill.StoredDrills;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.operations.repository.contents.BackupListing;
import dev.jangada.operations.repository.contents.BrowseRepository;
import dev.jangada.operations.repository.contents.KeptBackups;
import dev.jangada.operations.retention.ForgetBackups.Request;
import dev.jangada.operations.retention.ForgetBackups.Scope;
import dev.jangada.operations.retention.inuse.SourcesInUse;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.ResticDuration;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.volumes.store.VolumeBackup;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Removal by policy and removal by ID know the same reasons. */
@Tag("gate")
@Tag("retention")
class ReasonsToKeepTest {
    private static final RetentionPolicy KEEP_ONE = RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 1);
    private static final String ALLOWED = "allowed";

    private final StoredNights stored;
    private final Set<Object> seen = new HashSet<>();

    ReasonsToKeepTest(@TempDir Path directory) {
        this.stored = new StoredNights(directory, "");
    }

    @AfterEach
    void close() {
        stored.close();
    }

    /** A new reason fails this test until a backup here has it, and the result of its removal by ID is stated. */
    @Test
    void everyReasonKeepsABackupFromThePolicyAndSomeFromARemovalById() {
        Backup firstBase = stored.backUp(0);
        Backup laterBase = stored.backUp(3);
        stored.recordUpTo(3);
        Backup pinned = stored.backUp(10);
        var _ = new PinBackup(stored.cluster(), stored.repository()).pin(pinned, Optional.empty());
        Backup inUse = stored.backUp(9);
        new SourcesInUse(stored.cluster())
                .keep(
                        stored.repository(),
                        new SourceUse.Operation(SourceUse.Type.RESTORE, "1"),
                        new SourcesInUse.Source(inUse));
        Backup tagged = stored.backUp(11, "keep");
        Backup held = stored.backUp(12);
        Backup started = stored.backUp(13);
        Backup failed = stored.backUp(14);
        drill(started, DrilledWorkload.State.PASSED);
        drill(failed, DrilledWorkload.State.FAILED);
        Backup verified = stored.backUp(15);
        verify(verified, 15);
        var hold = new Hold(Hold.ETCD, HoldReason.UNREAD, night(13), Optional.of(Hold.Copy.at(held.time(), 1)));
        Backup newest = stored.backUp(20, NumberTag.SEQUENCE.of(1), hold.tag());
        Backup misdated = stored.backUp(50_000);
        Id ofApplication = partOfAnApplication();
        Id incomplete = incompleteBackupOfAnotherCluster();
        RetentionPolicy policy =
                KEEP_ONE.keepTagged(Set.of("keep")).keepWithin(RetentionPeriod.LAST, ResticDuration.parse("1d"));

        RetentionPlan plan = plan(Request.byPolicy(policy)).backups();

        check(plan, firstBase.id(), "base-stays", "base-of-changes");
        check(plan, laterBase.id(), ALLOWED, "base-of-changes");
        check(plan, pinned.id(), "pinned-stays", "pinned");
        check(plan, inUse.id(), "in-use-stays", "in-use");
        check(plan, tagged.id(), ALLOWED, "tag");
        check(plan, held.id(), "held-stays", "held");
        check(plan, started.id(), "last-start-stays", "last-start");
        check(plan, failed.id(), ALLOWED);
        check(plan, verified.id(), "last-verified-stays", "newest-verified");
        check(plan, newest.id(), "last-complete-stays", "within", "last", "newest-complete", "created-last");
        check(plan, misdated.id(), ALLOWED, "misdated");
        check(plan, ofApplication, ALLOWED, "with-volumes");
        check(plan, incomplete, "last-stays", "within", "last", "newest", "created-last");

        plan = plan(Request.scheduled(
                        policy.keepChanges(ResticDuration.parse("1d")), Scope.WITHOUT_VOLUMES, Set.of(failed.id())))
                .backups();
        check(plan, laterBase.id(), ALLOWED, "last-moment", "base-of-changes");
        check(plan, failed.id(), ALLOWED, "just-created");

        backUpWithWrongClock(21);
        plan = plan(Request.scheduled(RetentionPolicy.NONE, Scope.WITHOUT_VOLUMES, Set.of()))
                .backups();
        check(plan, pinned.id(), "pinned-stays", "no-rules", "pinned", "doubtful-clock");

        var all = new ArrayList<Object>(List.of(KeepReason.Safety.values()));
        Stream.of(KeepReason.class.getPermittedSubclasses())
                .filter(Class::isRecord)
                .forEach(all::add);
        // Only a copy has arrivals, see ArrivalGuardTest.
        all.removeAll(List.of(KeepReason.Safety.BY_ARRIVAL, KeepReason.Safety.NOT_NAMED));
        assertThat(seen).containsExactlyInAnyOrderElementsOf(all);
    }

    @Test
    void volumeBackupsHaveTheirReasonsOnBothPaths() {
        Backup first = stored.backUpWith(0, "db", "wiki");
        stored.backUpWith(1, "-db", "!wiki");
        VolumeBackup db = stored.volume("db@0");
        VolumeBackup wiki = stored.volume("wiki@0");

        ForgetBackups byPolicy = plan(Request.byPolicy(KEEP_ONE));
        assertThat(codes(byPolicy, db)).containsExactly("held");
        assertThat(codes(byPolicy, wiki))
                .containsExactly(
                        "last",
                        "newest-complete-volume",
                        "created-last",
                        "earlier-data",
                        "restored",
                        "for-next-backup");

        ForgetBackups withBackup = plan(named(first.id()));
        assertThat(codes(withBackup, db)).containsExactly("held");
        assertThat(codes(withBackup, wiki)).containsExactly("newest-complete-volume", "restored");
        assertThat(codes(plan(named(first.id()).withForce(true)), wiki)).containsExactly("restored");
        assertThat(codes(plan(named(wiki.id())), wiki)).containsExactly("newest-complete-volume");
        assertThat(plan(named(wiki.id()).withForce(true)).volumes().removed()).containsExactly(wiki);
    }

    @Test
    void aListShowsTheReasonsOfThePlanAndMakesNoRequestForThem() {
        Backup base = stored.backUp(0);
        stored.recordUpTo(1);
        Backup held = stored.backUp(12);
        var hold = new Hold(Hold.ETCD, HoldReason.UNREAD, night(13), Optional.of(Hold.Copy.at(held.time(), 1)));
        Backup newest = stored.backUp(20, NumberTag.SEQUENCE.of(1), hold.tag(), new UidTag("uid", true).text());
        var browse = new BrowseRepository(stored.withSettings("retention:\n  keepLast: 1\n"), stored.repository());
        BackupListing listing = browse.list(Optional.of(CLUSTER));
        var requests = new CopyOnWriteArrayList<String>();
        stored.beforeCall((name, argument) -> requests.add(name + " " + argument));

        KeptBackups listed = browse.kept(listing, KeptBackups.Depth.LISTED).orElseThrow();

        assertThat(requests).isEmpty();
        assertThat(listed.unusual(held)).containsExactly(new KeepReason.Held(hold));
        assertThat(listed.unusual(newest)).isEmpty();
        assertThat(listed.reasons(newest))
                .extracting(KeepReason::code)
                .containsExactly("last", "newest-complete", "created-last");
        KeptBackups all = browse.kept(listing, KeptBackups.Depth.ALL).orElseThrow();
        assertThat(Stream.of(newest, held, base).map(all::reasons))
                .containsExactlyElementsOf(plan(Request.byPolicy(KEEP_ONE)).backups().kept().stream()
                        .map(RetentionPlan.Kept::reasons)
                        .toList());
    }

    @Test
    void rulesByTheCalendarKeepTheLast48HoursUnlessTheUserSaysOtherwise() {
        Backup first = stored.backUp(0);
        Backup second = stored.backUp(1);
        Backup yesterday = stored.backUp(2);
        stored.backUp(3);

        assertThat(removedBy("{keepMonthly: 1}")).containsExactlyInAnyOrder(first.id(), second.id());
        assertThat(removedBy("{keepMonthly: 1, keepWithin: 1h}")).hasSize(3).contains(yesterday.id());
        assertThat(removedBy("{keepLast: 1}")).hasSize(3).contains(yesterday.id());
    }

    private Set<Id> removedBy(String rules) {
        return ForgetBackups.plan(
                        stored.withSettings("retention: " + rules),
                        stored.repository(),
                        Request.byPolicy(RetentionPolicy.NONE))
                .backups()
                .removedIds();
    }

    @Test
    void aListDoesNotApplyTheRulesToAnotherCluster() {
        stored.backUp(0);
        Id other = incompleteBackupOfAnotherCluster();
        var browse = new BrowseRepository(stored.withSettings("retention:\n  keepLast: 1\n"), stored.repository());
        BackupListing listing = browse.list(Optional.empty());

        assertThat(browse.kept(listing, KeptBackups.Depth.LISTED)
                        .orElseThrow()
                        .reasons(browse.find(other.toString(), true)))
                .extracting(KeepReason::code)
                .containsExactly("newest", "created-last");
    }

    @Test
    void noAuditRecordExpiresWhileAClockIsWrong() {
        Backup first = stored.backUp(0);
        verify(first, -1000);
        verify(stored.backUp(1), 1);
        verify(first, 0);
        Request withoutRules = Request.scheduled(RetentionPolicy.NONE, Scope.WITHOUT_VOLUMES, Set.of());
        assertThat(plan(withoutRules).backups().removedEvidence()).isNotEmpty();

        backUpWithWrongClock(2);

        for (Request request : List.of(
                Request.byPolicy(KEEP_ONE),
                withoutRules,
                named(first.id()),
                named(first.id()).withForce(true))) {
            assertThat(plan(request).backups().removedEvidence())
                    .as(request.toString())
                    .isEmpty();
        }
    }

    private ForgetBackups plan(Request request) {
        return ForgetBackups.plan(stored.cluster(), stored.repository(), request.withAllClusters(true));
    }

    private static Request named(Id id) {
        return Request.byIds(List.of(id.toString()));
    }

    private static Stream<String> codes(ForgetBackups plan, VolumeBackup volume) {
        return plan.volumes().reasons(volume).stream().map(KeepReason::code);
    }

    /** Checks the reasons of a backup in a plan, and what happens when it is named. */
    private void check(RetentionPlan plan, Id id, String byId, String... codes) {
        List<KeepReason> reasons = plan.kept().stream()
                .filter(kept -> kept.backup().id().equals(id.toString()))
                .flatMap(kept -> kept.reasons().stream())
                .toList();
        assertThat(reasons).extracting(KeepReason::code).containsExactly(codes);
        assertThat(plan.removedIds().contains(id)).isEqualTo(reasons.isEmpty());
        reasons.forEach(reason -> seen.add(reason instanceof KeepReason.Safety ? reason : reason.getClass()));
        assertThat(removalOf(id)).as("by ID: %s", reasons).isEqualTo(byId);
        assertThat(plan(named(id).withForce(true)).backups().removedIds()).containsExactly(id);
    }

    private String removalOf(Id id) {
        try {
            assertThat(plan(named(id)).backups().removedIds()).containsExactly(id);
            return ALLOWED;
        } catch (Problem refusal) {
            assertThat(refusal.exitCode()).isEqualTo(ExitCode.REFUSED);
            return refusal.code();
        }
    }

    private void backUpWithWrongClock(int night) {
        var hold = new Hold(Hold.CLOCK, HoldReason.WRONG_CLOCK, night(night), Optional.empty());
        stored.backUp(night, NumberTag.SEQUENCE.of(2), hold.tag());
    }

    private void drill(Backup backup, DrilledWorkload.State state) {
        var workload = new DrilledWorkload("shop/db.pod", state, Optional.of(Duration.ZERO), OptionalLong.empty());
        var _ = StoredDrills.add(stored.repository(), backup, backup.time().plusSeconds(60), List.of(workload));
    }

    private void verify(Backup backup, int night) {
        var _ = new EvidenceStore(stored.repository())
                .add(Evidence.of(
                        Evidence.Kind.VERIFY,
                        backup,
                        night(night),
                        Duration.ZERO,
                        Evidence.Verdict.OK,
                        "test",
                        Map.of(),
                        List.of()));
    }

    private Id incompleteBackupOfAnotherCluster() {
        return bare("not-" + CLUSTER, night(0), Backup.INCOMPLETE, NumberTag.SEQUENCE.of(1));
    }

    private Id partOfAnApplication() {
        return bare(CLUSTER, night(20).minusSeconds(60), Backup.COMPLETE, "jangada-part=1", Backup.OF_APPLICATION);
    }

    private Id bare(String cluster, Instant time, String... tags) {
        List<String> all = Stream.concat(Stream.of(Backup.TAG), Stream.of(tags)).toList();
        try (var writer = stored.repository().write()) {
            return writer.finish(tree -> new Snapshot(
                            time, tree, Optional.empty(), List.of(Backup.OBJECTS_PATH), cluster, "", all, ""))
                    .id();
        }
    }
}
