package dev.jangada.volumes.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.filetree.DatabaseFile;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.filetree.remote.GroupPause;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.volumes.backup.CopyFacts.Activity;
import dev.jangada.volumes.backup.CopyFacts.DumpCoverage;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.database.DatabaseContainer;
import dev.jangada.volumes.database.DatabaseDump;
import dev.jangada.volumes.database.DatabaseServer;
import dev.jangada.volumes.database.DatabaseWarning;
import dev.jangada.volumes.database.DumpedServer;
import dev.jangada.volumes.database.LiveCopies;
import dev.jangada.volumes.database.Postgresql;
import dev.jangada.volumes.database.Sqlite;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.pause.PauseMessage;
import dev.jangada.volumes.pause.PauseRules;
import dev.jangada.volumes.pause.PauseWarning;
import dev.jangada.volumes.plan.LiveDatabase;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Membership;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun.Missing;
import dev.jangada.volumes.store.VolumeRun.Stored;
import dev.jangada.volumes.store.VolumeSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Backs up the volumes of one {@link Member}. If they keep changing, it pauses the Pod; if that is not possible,
 * it uses the method of their database. See {@code docs/design/pause.md}.
 */
final class PodCopy implements AutoCloseable {

    private final RunContext run;
    private final Member member;
    private final Set<VolumeName> dumped;
    private final Map<VolumeName, Stored> stored;
    private final Map<VolumeName, Missing> gaps;
    private PodPause pause;

    /** The volumes that have not failed. */
    private final List<VolumeCopy> copies;

    /** The volumes that a pause or a backup mode has made consistent. */
    private final Map<VolumeCopy, Consistency> protectedBy = new HashMap<>();

    /** The volumes that were written lately; known only if there are several. */
    private final Set<VolumeCopy> changing = new HashSet<>();

    private Duration snapshotTime = Duration.ZERO;
    private Optional<LocalizedMessage> pauseObstacle = Optional.empty();

    /**
     * Does nothing yet.
     *
     * @param dumped the PVCs whose data is in a dump of this run
     * @param stored receives the volumes and dumps
     * @param gaps receives the failures
     */
    PodCopy(
            RunContext run,
            Member member,
            Set<VolumeName> dumped,
            Map<VolumeName, Stored> stored,
            Map<VolumeName, Missing> gaps) {
        this.run = run;
        this.dumped = dumped;
        this.stored = stored;
        this.gaps = gaps;
        this.member = member;
        this.pause = new PodPause(run, member);
        // Snapshots last, because reading files can take hours.
        this.copies = member.copies().stream()
                .sorted(Comparator.comparing(copy -> copy.snapshotClass().isPresent()))
                .map(copy -> new VolumeCopy(run, copy))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Reads the files and takes the snapshots, while the Pod runs. */
    void begin() {
        forEach(this::beginVolume);
    }

    /** Prepares to wait for others. */
    void rest() {
        forEach(VolumeCopy::rest);
    }

    boolean isWrittenSince(Instant time) {
        return copies.stream().anyMatch(copy -> copy.isWrittenSince(time));
    }

    /** Leaves less to stage after a long wait. */
    void readStale() {
        refresh(copy -> pause.readStale(List.of(copy)));
    }

    /** Makes its data newer than that of the members that are stored. */
    void renew() {
        refresh(VolumeCopy::renew);
    }

    /** A volume for which this fails keeps the data that it has. */
    private void refresh(Consumer<VolumeCopy> step) {
        forEach(copy -> {
            try {
                step.accept(copy);
            } catch (Problem problem) {
                if (VolumeCopy.isLost(problem)) {
                    throw problem;
                }
                copy.warn(unlessInterrupted(problem).localized());
            }
        });
        rest();
    }

    /** Prepares its part in the pause of a group, or throws a {@link Problem}. */
    PauseAttempt rehearse(int pausesOnNode) {
        return new PauseAttempt(run, member, pausable(), snapshotTime, OptionalInt.of(pausesOnNode));
    }

    /** Takes the result of that pause, and returns why it has failed. */
    Optional<LocalizedMessage> paused(PauseAttempt attempt, GroupPause.Outcome outcome, Instant time) {
        protect(() -> pause.finish(attempt, outcome, time));
        rest();
        return pauseObstacle;
    }

    /**
     * Makes the volumes consistent if they are not yet, stores them, and closes.
     *
     * @param instant that of the pause of its group
     * @param isIdle whether nothing wrote to it while its group was copied
     */
    void finish(Optional<Instant> instant, boolean isIdle) {
        boolean hasGroupPause = !protectedBy.isEmpty();
        if (copies.size() > 1) {
            copies.stream().filter(VolumeCopy::isChanging).forEach(changing::add);
        }
        pauseIfNeeded();
        forEach(this::readSnapshot);
        // A snapshot that could not be mounted has left a live copy. If it was paused only for its group, it gets the
        // pause that it would have alone.
        boolean startsOver = copies.size() == 1 && hasGroupPause && protectedBy.isEmpty();
        if (startsOver) {
            pause = new PodPause(run, member);
        }
        pauseIfNeeded();
        useOwnMethods();
        copies.stream().filter(this::losesUnloggedTables).findFirst().ifPresent(this::dumpUnloggedTables);
        Map<VolumeCopy, Verdict> verdicts = copies.stream().collect(Collectors.toMap(copy -> copy, this::verdict));
        forEach(copy ->
                store(copy, Objects.requireNonNull(verdicts.get(copy)), instant.filter(_ -> !startsOver), isIdle));
        close();
    }

    @Override
    public void close() {
        copies.forEach(VolumeCopy::close);
        copies.clear();
    }

    /** Does a step for each volume. One for which it fails becomes a gap. */
    private void forEach(Consumer<VolumeCopy> step) {
        for (VolumeCopy copy : List.copyOf(copies)) {
            Instant began = run.clock().instant();
            try {
                step.accept(copy);
            } catch (RuntimeException failure) {
                run.stalled()
                        .failed(
                                copy.planned().volume().tree(),
                                Duration.between(began, run.clock().instant()));
                VolumeName name = copy.planned().name();
                copies.remove(copy);
                copy.close();
                copy.warnings().forEach(warning -> run.listener().warn(VolumeRemarks.about(name, warning)));
                gaps.put(name, new Missing(name, Remark.of(unlessInterrupted(failure))));
                run.listener().finished(name);
            }
        }
    }

    static Problem unlessInterrupted(RuntimeException failure) {
        if (!(failure instanceof Problem problem)) {
            throw failure;
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("interrupted while backing up a volume");
        }
        return problem;
    }

    private void beginVolume(VolumeCopy copy) {
        run.listener().progress(copy.planned().name(), 0, 0);
        copy.begin();
        if (copy.hasSnapshot()) {
            snapshotTime = Collections.max(List.of(
                    snapshotTime,
                    Duration.between(copy.start().time(), run.clock().instant())));
        }
    }

    private void readSnapshot(VolumeCopy copy) {
        if (copy.hasSnapshot()) {
            copy.readSnapshot();
            if (!copy.reading().isSnapshot()) {
                protectedBy.remove(copy);
            }
        }
    }

    /** Pauses at most once. */
    private void pauseIfNeeded() {
        boolean areApart = changing.size() > 1 && changing.stream().anyMatch(VolumeCopy::hasSnapshot);
        if (pause.length().isPositive()
                || pauseObstacle.isPresent()
                || !(areApart || copies.stream().map(this::facts).anyMatch(CopyFacts::gainsFromPause))) {
            return;
        }
        if (run.options().pause().maxPause().isEmpty()) {
            pauseObstacle = Optional.of(LocalizedMessage.of(PauseMessage.PAUSE_OFF));
            return;
        }
        List<VolumeCopy> pausable = pausable();
        protect(() -> pause.run(
                pausable,
                pausable.stream()
                        .filter(copy -> facts(copy).database().isPresent())
                        .toList(),
                snapshotTime));
    }

    /** A device cannot be staged, and a snapshot that has been read is not read again. */
    private List<VolumeCopy> pausable() {
        return copies.stream()
                .filter(copy -> copy.hasSnapshot()
                        || !(copy.reading().isSnapshot()
                                || copy.reading().path().isBlock()))
                .toList();
    }

    private void protect(Supplier<List<VolumeCopy>> paused) {
        try {
            paused.get().forEach(copy -> protectedBy.put(copy, Consistency.PAUSED));
        } catch (Problem problem) {
            pauseObstacle = Optional.of(unlessInterrupted(problem).localized());
        }
    }

    private Verdict verdict(VolumeCopy copy) {
        return Verdict.of(facts(copy), copies.stream().map(this::facts).toList());
    }

    private CopyFacts facts(VolumeCopy copy) {
        boolean isRead = !copy.hasSnapshot();
        DumpCoverage dump = DumpCoverage.NONE;
        if (dumped.contains(copy.planned().name())) {
            dump = isRead && omittedFromDump(copy).isPresent() ? DumpCoverage.SOME : DumpCoverage.ALL;
        }
        return new CopyFacts(
                activity(copy),
                Optional.ofNullable(protectedBy.get(copy)),
                isRead ? copy.databaseFiles() : List.of(),
                isRead ? copy.reading().tree().changedDatabases() : List.of(),
                copy.planned().databaseByImage(),
                MisplacedDatabase.of(copy, copies),
                changing.contains(copy),
                dump,
                LiveCopies.areAccepted(copy.planned().claim(), users(copy)));
    }

    private static Activity activity(VolumeCopy copy) {
        if (copy.hasSnapshot() || copy.reading().isSnapshot()) {
            return Activity.SNAPSHOT;
        }
        CapturedTree tree = copy.reading().tree();
        if (!tree.changed().isEmpty()) {
            return tree.rewritten().isEmpty() ? Activity.CHANGED : Activity.REWRITTEN;
        }
        if (tree.databaseFiles().isEmpty() || tree.youngBytes() == 0) {
            return Activity.UNCHANGED;
        }
        var users = new ArrayList<>(copy.start().users());
        try {
            copy.users().stream().filter(Pods::isRunning).forEach(users::add);
        } catch (Problem unknown) {
            return Activity.MAY_HAVE_CHANGED;
        }
        return Activity.ofRecentDatabase(
                users,
                copy.planned().claim().name(),
                copy.reading().path().host().node());
    }

    private static List<KubeObject> users(VolumeCopy copy) {
        return copy.start().users().stream().map(KubeObject::of).toList();
    }

    private static Optional<String> omittedFromDump(VolumeCopy copy) {
        CapturedTree tree = copy.reading().tree();
        return Sqlite.omittedFromDump(tree.databaseFiles(), tree.changedDatabases(), users(copy));
    }

    private void useOwnMethods() {
        var tried = new HashSet<Container>();
        for (VolumeCopy copy : copies) {
            Verdict verdict = verdict(copy);
            // The dump of an idle server says nothing about the files of another program.
            if (run.options().databaseCommands()
                    && verdict.isUnprotected()
                    && verdict.risk() != Verdict.Risk.REWRITTEN_FILES
                    && verdict.risk() != Verdict.Risk.PARTLY_EXCLUDED) {
                try {
                    useFirst(
                                    servers(copy).stream()
                                            .filter(server -> tried.add(server.container()))
                                            .toList(),
                                    this::useMethod)
                            .forEach(copy::warn);
                } catch (Problem problem) {
                    copy.warn(unlessInterrupted(problem).localized());
                }
            }
        }
    }

    /** An image can have any name, so a sidecar may be tried first. Returns the failures if the method works in none. */
    private List<LocalizedMessage> useFirst(List<DatabaseContainer> servers, Consumer<DatabaseContainer> method) {
        var failures = new ArrayList<LocalizedMessage>();
        for (DatabaseContainer server : servers) {
            try {
                method.accept(server);
                return List.of();
            } catch (Problem problem) {
                LocalizedMessage why = unlessInterrupted(problem).localized();
                failures.add(
                        servers.size() == 1
                                ? why
                                : LocalizedMessage.of(
                                        VolumeBackupMessage.IN_CONTAINER,
                                        server.container().name(),
                                        why));
            }
        }
        return failures;
    }

    /** The containers that may run the database of a volume, if Jangada has a method for it. */
    private List<DatabaseContainer> servers(VolumeCopy copy) {
        KubeObject claim = copy.planned().claim();
        List<ObjectNode> writers = PauseRules.writers(claim.tree(), copy.users());
        return writers.size() == 1 && facts(copy).database().orElse(null) instanceof DatabaseServer database
                ? servers(writers.getFirst(), claim, database).toList()
                : List.of();
    }

    private static Stream<DatabaseContainer> servers(ObjectNode writer, KubeObject claim, DatabaseServer database) {
        KubeObject pod = KubeObject.of(writer);
        return database.containers(writer)
                .filter(container -> Pods.mayWrite(writer, container, claim.name()))
                .map(container -> new Container(
                        pod.namespace(), pod.name(), container.path("name").asText()))
                .map(container -> new DatabaseContainer(database, pod, container));
    }

    private void useMethod(DatabaseContainer server) {
        switch (server.database()) {
            case Postgresql _ -> useBackupMode(server);
            case DumpedServer database -> dump(database, server);
        }
    }

    private void useBackupMode(DatabaseContainer server) {
        Map<String, VolumeCopy> byClaim = copies.stream()
                .collect(Collectors.toMap(copy -> copy.planned().name().name(), copy -> copy));
        for (VolumeCopy copy : new PostgresCopy(run, server, byClaim).read()) {
            if (hasOnly(copy, server.database())) {
                protectedBy.put(copy, Consistency.BACKUP_MODE);
            }
        }
    }

    private void dump(DumpedServer database, DatabaseContainer server) {
        var name = new VolumeName(server.pod().namespace(), server.dumpName());
        if (isFree(name) && !(run.options().hooks() && DatabaseDump.isIn(server.pod()))) {
            stored.put(
                    name,
                    new DumpCopy(name, database.dumpFileName(), Optional.of(database.product()))
                            .store(run, () -> database.dump(PodExec.of(run.api().live()), server.container()))
                            .stored());
            copies.stream()
                    .filter(copy -> facts(copy).database().equals(Optional.of(database)) && hasOnly(copy, database))
                    .filter(copy -> server.mayWrite(copy.planned().claim().name()))
                    .forEach(copy -> dumped.add(copy.planned().name()));
        }
    }

    /** The user's own command may have the name of a dump, and its failure must stay visible. */
    private boolean isFree(VolumeName dump) {
        return !stored.containsKey(dump) && !gaps.containsKey(dump);
    }

    /** A server that was shut down keeps them, and a standby does not have their rows. */
    private boolean losesUnloggedTables(VolumeCopy copy) {
        List<DatabaseFile> files = facts(copy).databaseFiles();
        return files.stream().anyMatch(DatabaseFile::isOfUnloggedTable)
                && member.role() != Member.Role.STANDBY
                && copy.start().users().stream().anyMatch(Pods::isRunning)
                && !facts(copy).acceptsLive()
                && files.stream()
                        .anyMatch(file -> file.kind() == DatabaseKind.POSTGRESQL
                                && new Postgresql()
                                        .filesOfRunningServer().stream()
                                                .anyMatch(name -> copy.has(file.prefix() + name))
                                && !copy.has(file.prefix() + "standby.signal")
                                && !copy.has(file.prefix() + "recovery.conf"));
    }

    /** The files protect all other tables, so a failure is a gap of the dump. */
    private void dumpUnloggedTables(VolumeCopy copy) {
        if (!run.options().databaseCommands()) {
            copy.warn(LocalizedMessage.of(DatabaseWarning.UNLOGGED_TABLES_SKIPPED));
            return;
        }
        KubeObject claim = copy.planned().claim();
        var postgres = new Postgresql();
        // A Job may write to the volume too, so each writer is tried.
        List<DatabaseContainer> servers = PauseRules.writers(
                        claim.tree(), copy.start().users())
                .stream()
                .flatMap(pod -> servers(pod, claim, postgres))
                .toList();
        List<LocalizedMessage> failures = useFirst(servers, server -> {
            VolumeName name = nameOfUnloggedTables(server);
            if (isFree(name)) {
                stored.put(
                        name,
                        new DumpCopy(name, "unlogged.sql", Optional.of(postgres.product()))
                                .store(
                                        run,
                                        () -> postgres.dumpUnloggedTables(
                                                PodExec.of(run.api().live()), server.container()))
                                .stored());
            }
        });
        if (!failures.isEmpty()) {
            VolumeName name = nameOfUnloggedTables(servers.getFirst());
            gaps.put(
                    name,
                    new Missing(
                            name,
                            Remark.of(LocalizedMessage.of(
                                    DatabaseWarning.UNLOGGED_TABLES_NOT_DUMPED,
                                    failures.getFirst(),
                                    LiveCopies.acceptCommand(claim)))));
        }
    }

    /** The user's own dump can have the usual name, and no restore loads that by itself. */
    private VolumeName nameOfUnloggedTables(DatabaseContainer server) {
        boolean hasOwnDump = run.options().hooks() && DatabaseDump.isIn(server.pod());
        return new VolumeName(
                server.pod().namespace(), (hasOwnDump ? VolumeSummary.UNLOGGED_PREFIX : "") + server.dumpName());
    }

    /** Whether no other database has changed in a volume. */
    private static boolean hasOnly(VolumeCopy copy, Database database) {
        return copy.reading().tree().hasOnlyChanged(database.kind());
    }

    private void warn(VolumeCopy copy, Verdict verdict) {
        KubeObject claim = copy.planned().claim();
        // Without an obstacle, the Pod was paused for its other volumes.
        LocalizedMessage why = pauseObstacle.orElseGet(() -> LocalizedMessage.of(PauseMessage.PAUSE_LEFT_OUT));
        // Even with a dump, production is about to lose its data.
        facts(copy)
                .misplaced()
                .ifPresent(
                        server -> copy.warn(LocalizedMessage.of(DatabaseWarning.DATABASE_MISPLACED, server.product())));
        switch (verdict.risk()) {
            case NONE, MISPLACED_DATABASE -> {}
            case PARTLY_EXCLUDED ->
                copy.warn(LocalizedMessage.of(
                        DatabaseWarning.DATABASE_PARTLY_EXCLUDED,
                        verdict.database().orElseThrow().product(),
                        facts(copy).excludedPart().orElseThrow().path(),
                        LiveCopies.acceptCommand(claim)));
            case LIVE_FILES -> {
                if (!(why.message() instanceof PauseMessage)) {
                    copy.warn(LocalizedMessage.of(PauseWarning.NOT_PAUSED, why));
                }
            }
            case LIVE_DATABASE ->
                LiveDatabase.warnings(
                                verdict.database().orElseThrow(),
                                claim,
                                users(copy),
                                why,
                                run.options().hooks())
                        .forEach(copy::warn);
            case REWRITTEN_FILES -> {
                copy.warn(
                        why.message() == PauseMessage.PAUSE_OFF
                                ? LocalizedMessage.of(DatabaseWarning.DATABASE_NOT_PAUSED)
                                : LocalizedMessage.of(PauseWarning.NOT_PAUSED, why));
                copy.warn(LocalizedMessage.of(
                        DatabaseWarning.FILES_REWRITTEN,
                        copy.reading().tree().rewritten().examples().getFirst(),
                        LiveCopies.acceptCommand(claim)));
            }
            case OMITTED_FROM_DUMP -> {
                if (why.message() != PauseMessage.PAUSE_OFF) {
                    copy.warn(LocalizedMessage.of(PauseWarning.NOT_PAUSED, why));
                }
                copy.warn(LocalizedMessage.of(
                        DatabaseWarning.DUMP_OMITS_DATABASE,
                        omittedFromDump(copy).orElseThrow(),
                        LiveCopies.acceptCommand(claim)));
            }
        }
    }

    private void store(VolumeCopy copy, Verdict verdict, Optional<Instant> instant, boolean isIdle) {
        VolumeName name = copy.planned().name();
        warn(copy, verdict);
        VolumeCopy.Result result = copy.store(
                verdict,
                pause.length(),
                new Membership(
                        member.group(),
                        member.role() == Member.Role.STANDBY,
                        isIdle,
                        instant.filter(_ -> verdict.consistency() == Consistency.PAUSED)));
        stored.put(name, result.stored());
        result.gap().ifPresent(reason -> gaps.put(name, new Missing(name, reason)));
        run.listener().finished(name);
    }
}
