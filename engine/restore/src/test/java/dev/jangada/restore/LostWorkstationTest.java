package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.compare.Converter;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.fault.Fault;
import dev.jangada.lab.fault.FaultProxy;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.restore.apply.Applier;
import dev.jangada.restore.data.Application;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.restore.plan.Planner;
import dev.jangada.restore.plan.ReplacementPlanner;
import dev.jangada.restore.plan.UndoPlanner;
import dev.jangada.restore.plan.VolumeMovePlanner;
import dev.jangada.restore.shared.SharedJournal;
import dev.jangada.restore.shared.SharedJournals;
import dev.jangada.restore.shared.SharedMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A restore of volume data whose machine is lost is finished or undone from an empty state directory. */
@Tag("release")
@Tag("volume-restore")
@Standalone
@Timeout(900)
final class LostWorkstationTest extends VolumeDataTarget {

    private static final EncryptionKey KEY = EncryptionKey.random();
    private static final String PVC = "data-db-0";

    /** The uses that a user's command begins with. Each undo of a replacement has {@code PREVIOUS_VOLUME}. */
    enum Mode {
        OVERWRITE,
        NEW_VOLUME,
        IF_EMPTY,
        IF_LOST,
        REPLACE,
        RESERVE,
        PREPARE,
        MOVE
    }

    @TempDir
    private Path homes;

    @Test
    void anOverwriteIsFinishedOrUndoneAfterEachStep() {
        loseAfterEachStep(Mode.OVERWRITE);
    }

    @ParameterizedTest
    @EnumSource(names = "OVERWRITE", mode = EnumSource.Mode.EXCLUDE)
    @Tag("nightly")
    void everyOtherModeIsFinishedOrUndoneAfterEachStep(Mode mode) {
        loseAfterEachStep(mode);
    }

    private void loseAfterEachStep(Mode mode) {
        for (boolean undoes : List.of(false, true)) {
            assertThat(steps(step -> lose(mode, step, undoes))).isGreaterThan(2);
        }
    }

    private boolean lose(Mode mode, int step, boolean undoes) {
        String namespace = "%s-%d-%s"
                .formatted(mode, step, undoes)
                .toLowerCase(Locale.ROOT)
                .replace('_', '-');
        var first = new Workstation();
        var second = new Workstation();
        Case planned = plan(mode, namespace, first.restores);
        boolean isLost = first.applyUntil(planned.plan(), planned.source(), step);
        expire(namespace);

        RestoreFolder folder =
                second.takeOver(namespace, Restoring.folder(planned.plan()).id());
        Plan next = undoes ? second.planUndo(folder, planned.source()) : Plan.open(folder.plan());
        if (undoes
                && mode == Mode.IF_LOST
                && !DataMarks.incompleteSince(api.get(pvcPath(namespace))).isEmpty()) {
            // The volume was empty, so there is nothing to return to, and no Pod may start on a part of its data.
            assertThat(entry(next, PVC).hasReason(RestoreMessage.DATA_NOT_SAVED))
                    .isTrue();
            awaitRunning(namespace, 0);
            next = Plan.open(folder.plan());
        }
        assertThat(second.apply(next, planned.source(), namespace).failures())
                .as(namespace)
                .isEmpty();

        check(mode, namespace, undoes);
        assertThat(disk.lost()).noneMatch(handle -> CURRENT.equals(files.contents.get(handle.replace("data-of-", ""))));
        first.journals(live).fetchAll();
        assertThat(first.restores.unfinished())
                .map(summary -> summary.folder().id())
                .as("the first machine learns of the end")
                .doesNotContain(folder.id());
        return isLost;
    }

    private record Case(Plan plan, ObjectSource source) {}

    private Case plan(Mode mode, String namespace, Restores restores) {
        Case planned = switch (mode) {
            case OVERWRITE -> {
                application(namespace);
                yield new Case(planOverwrite(restores, namespace, List.of(PVC), List.of()), live);
            }
            case NEW_VOLUME -> {
                post(Made.namespace(namespace));
                yield objects(backup(namespace, "disk", PVC), namespace, restores);
            }
            case IF_EMPTY -> objects(released(namespace), namespace, restores);
            case IF_LOST -> {
                files.contents.remove(application(namespace));
                yield replacement(live, namespace, restores);
            }
            case REPLACE -> {
                application(namespace);
                yield replacement(backup(namespace, "fast", PVC), namespace, restores);
            }
            case RESERVE -> {
                post(Made.namespace(namespace));
                yield replacement(backup(namespace, "fast", PVC), namespace, restores);
            }
            case PREPARE, MOVE -> move(mode, namespace, restores);
        };
        assertThat(entry(planned.plan(), PVC).data().map(data -> data.use().name()))
                .contains(mode.name());
        return planned;
    }

    private FakeSource released(String namespace) {
        post(Made.namespace(namespace));
        String volume = bind(namespace, PVC);
        files.contents.remove(volume);
        api.patch("/api/v1/persistentvolumes/" + volume, Made.yaml("{spec: {persistentVolumeReclaimPolicy: Retain}}"));
        FakeSource source = backup(namespace, "fast")
                .add(api.get(pvcPath(namespace)))
                .add(api.get("/api/v1/persistentvolumes/" + volume));
        api.delete(pvcPath(namespace));
        until(() -> !api.answers(pvcPath(namespace)), "the PVC is gone");
        return source;
    }

    private Case objects(FakeSource source, String namespace, Restores restores) {
        source.add(statefulSet(namespace, 1, "data"));
        var planner = new Planner(
                source,
                live,
                in(namespace),
                Converter.NONE,
                Transform.NONE,
                restores.key(),
                Optional.of(files),
                NodeDirectories.UNKNOWN);
        return new Case(planner.plan(restores.create()), source);
    }

    private Case replacement(ObjectSource source, String namespace, Restores restores) {
        var request = new ReplacementPlanner.Request(
                source instanceof FakeSource, namespaces(namespace), List.of(), Optional.empty(), true, false);
        return new Case(
                new ReplacementPlanner(source, live, restores.key(), files, request)
                        .plan(restores.create(), "backup:test"),
                source);
    }

    private Case move(Mode mode, String namespace, Restores restores) {
        application(namespace);
        if (mode == Mode.MOVE) {
            var application = new Application(live, List.of(namespace));
            application.stop();
            assertThat(application.awaitStopped()).isEmpty();
        }
        return new Case(
                new VolumeMovePlanner(live, in(namespace), restores.key())
                        .plan(
                                restores.create(),
                                "backup:test",
                                PlannedData.Use.valueOf(mode.name()),
                                List.of(new PlannedData.Replacement(api.get(pvcPath(namespace)), "disk")),
                                files),
                live);
    }

    private void check(Mode mode, String namespace, boolean isUndone) {
        if (mode == Mode.RESERVE || (isUndone && (mode == Mode.NEW_VOLUME || mode == Mode.IF_EMPTY))) {
            until(() -> names(namespace, "persistentvolumeclaims").isEmpty(), "no PVC is left in " + namespace);
            if (!isUndone) {
                ObjectNode pvc = Made.claim(namespace, PVC, "");
                pvc.withObjectProperty("metadata").remove("annotations");
                post(pvc);
                until(() -> !volumeOf(namespace, PVC).isEmpty(), "the PVC gets its reserved volume");
                assertThat(files.contents.get(volumeOf(namespace, PVC))).isEqualTo(FakeVolumes.BACKED_UP);
            }
            return;
        }
        String content = files.contents.getOrDefault(volumeOf(namespace, PVC), "");
        if (isUndone && mode == Mode.IF_LOST) {
            assertThat(content).as(namespace).isIn("", FakeVolumes.BACKED_UP);
        } else {
            assertThat(content)
                    .as(namespace)
                    .isEqualTo(isUndone || mode == Mode.PREPARE ? CURRENT : FakeVolumes.BACKED_UP);
        }
        awaitRunning(namespace, mode == Mode.MOVE ? 0 : 1);
    }

    @Test
    void aRunningRestoreIsNotTakenOverAndLeavesNothing() {
        application("running");
        var first = new Workstation();
        var second = new Workstation();
        Plan plan = planOverwrite(first.restores, "running", List.of(PVC), List.of());
        files.whileWriting = () -> {
            assertThat(second.journals(live).fetchAll())
                    .contains(Restoring.folder(plan).id());
            assertThat(second.restores.list())
                    .map(RestoreFolder::id)
                    .doesNotContain(Restoring.folder(plan).id());
            hasProblem(() -> second.takeOver("running", Restoring.folder(plan).id()), SharedMessage.JOURNAL_BUSY);
        };

        assertThat(first.apply(plan, live, "running").failures()).isEmpty();
        first.journals(live).end(List.of(Restoring.folder(plan).state()));

        assertThat(leases("running")).isEmpty();
    }

    @Test
    void aLargeFolderArrivesWholeAndItsFirstMachineIsLockedOut() throws IOException {
        post(Made.namespace("large"));
        var first = new Workstation();
        var second = new Workstation();
        JournalFolder folder = first.restores.create().state();
        var random = new Random(1);
        try (var shared = first.share(live, folder, "large")) {
            Files.writeString(folder.path().resolve("gone"), "soon");
            for (int size : List.of(400_000, 10, 90_000, 10)) {
                var bytes = new byte[size];
                random.nextBytes(bytes);
                Files.write(folder.journal(), bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                shared.save();
                Files.deleteIfExists(folder.path().resolve("gone"));
            }
            expire("large");

            JournalFolder copy = second.takeOver("large", folder.id()).state();
            assertThat(copy.journal()).hasSameBinaryContentAs(folder.journal());
            assertThat(copy.path().resolve("gone")).doesNotExist();
            try (var next = second.share(live, copy, "large")) {
                next.save();
            }
            hasProblem(shared::save, SharedMessage.JOURNAL_TAKEN_OVER);
        }
        try (var again = first.share(live, folder, "large")) {
            hasProblem(again::save, SharedMessage.JOURNAL_TAKEN_OVER);
        }
        second.journals(live).withdraw(second.restores.open(folder.id()).state());
        assertThat(leases("large")).isEmpty();
    }

    @Test
    void onlyTheKeyOfTheRepositoryMakesAJournalAndACopyDoesNotOutliveIt() throws IOException {
        post(Made.namespace("forged"));
        var first = new Workstation();
        var reader = new Workstation();
        JournalFolder folder = first.restores.create().state();
        first.restores.key().keepIn(folder);
        try (var shared = first.share(live, folder, "forged")) {
            shared.save();
        }
        var stranger = new SharedJournals(
                live,
                SharedJournals.Type.RESTORE,
                reader.restores.folders(),
                reader.restores::machine,
                EncryptionKey::random);
        hasProblem(() -> stranger.takeOver("forged", _ -> true, (_, _) -> {}), SharedMessage.JOURNAL_UNREADABLE);
        assertThat(reader.restores.has(folder.id())).isFalse();

        reader.journals(live).fetchAll();
        assertThat(reader.restores.has(folder.id())).isTrue();
        Files.writeString(folder.journal(), "only here");
        var _ = cluster.kubectl(
                        "annotate",
                        "leases",
                        "--all",
                        "-n",
                        "forged",
                        "--overwrite",
                        "jangada.dev/version=99",
                        "jangada.dev/machine=other")
                .orFail();
        first.journals(live).fetchAll();
        assertThat(folder.journal()).hasContent("only here");

        first.journals(live).end(List.of(folder));
        reader.journals(live).fetchAll();
        first.journals(live).fetchAll();

        assertThat(List.of(first, reader))
                .map(each -> each.restores.has(folder.id()))
                .containsExactly(true, false);
    }

    private static void hasProblem(Runnable work, Message message) {
        assertThatThrownBy(work::run)
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.message()).isEqualTo(message));
    }

    private static String pvcPath(String namespace) {
        return "/api/v1/namespaces/" + namespace + "/persistentvolumeclaims/" + PVC;
    }

    private final class Workstation {

        private final Restores restores =
                new Restores(homes.resolve(UUID.randomUUID().toString()));

        SharedJournals journals(LiveSource target) {
            return new SharedJournals(
                    target, SharedJournals.Type.RESTORE, restores.folders(), restores::machine, () -> KEY);
        }

        SharedJournal share(LiveSource target, JournalFolder folder, String namespace) {
            return new SharedJournal(journals(target), folder, List.of(namespace), warning -> {
                throw new AssertionError(warning);
            });
        }

        RestoreFolder takeOver(String namespace, String id) {
            journals(live).takeOver(namespace, id::equals, (_, _) -> {});
            return restores.open(id);
        }

        Plan planUndo(RestoreFolder done, ObjectSource source) {
            return new UndoPlanner(restores, done, source, live, false).plan(restores.create());
        }

        RestoreReport apply(Plan plan, ObjectSource source, String namespace) {
            return apply(plan, source, live, namespace, () -> {});
        }

        /** No request gets through once the cluster has the journal of some step. Returns whether there was such a step. */
        boolean applyUntil(Plan plan, ObjectSource source, int step) {
            var saves = new AtomicInteger();
            try (FaultProxy proxy = FaultProxy.before(cluster);
                    LiveSource target = LiveCluster.open(
                            new KubeconfigContext(Optional.of(proxy.kubeconfig()), Optional.empty(), "live"),
                            Duration.ofMillis(200))) {
                proxy.inject(_ -> saves.get() >= step ? Fault.breakBefore() : Fault.NONE);
                Throwable thrown = catchThrowable(
                        () -> apply(plan, source, target, entry(plan, PVC).namespace(), saves::incrementAndGet));
                assertThat(thrown == null || (thrown instanceof Problem && saves.get() >= step))
                        .as("%s", thrown)
                        .isTrue();
            }
            return saves.get() >= step;
        }

        private RestoreReport apply(
                Plan plan, ObjectSource source, LiveSource target, String namespace, Runnable afterSave) {
            RestoreFolder folder = Restoring.folder(plan);
            FingerprintKey key = restores.key(folder.state());
            key.keepIn(folder.state());
            try (SharedJournal shared = share(target, folder.state(), namespace)) {
                new Applier(
                                plan,
                                folder,
                                source,
                                target,
                                Converter.NONE,
                                Transform.NONE,
                                key,
                                TIMEOUT,
                                new RestoreListener() {})
                        .run(
                                Optional.of(files),
                                () -> {
                                    shared.save();
                                    afterSave.run();
                                },
                                () -> {});
            }
            return RestoreReport.of(folder);
        }
    }
}
