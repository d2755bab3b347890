package dev.jangada.operations.model;

import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.FakeUser;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.access.Notices;
import dev.jangada.operations.access.RepositoryOverrides;
import dev.jangada.operations.access.Surroundings;
import dev.jangada.operations.access.UserPrompt;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.fleet.Fleet;
import dev.jangada.operations.fleet.FleetReader;
import dev.jangada.operations.fleet.MemberStatus;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.LockPeriod;
import dev.jangada.repository.backend.UploadLock;
import dev.jangada.repository.crypto.ScryptCost;
import dev.jangada.repository.lock.LockTiming;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The machine that runs Jangada for a fleet of one cluster, with its repositories. Each command is a new process. */
final class Machine implements AutoCloseable {
    static final String NAME = "model";

    static final String PASSPHRASE = "model passphrase";

    final UserChoices choices = new UserChoices();
    final FakeMonitor monitor = new FakeMonitor();
    final Path folder;

    /** The repository of the settings, and the one that copies go to. */
    volatile FakeDisk disk;

    FakeDisk secondDisk;

    /** The copies in the settings, by their locations. */
    final Map<String, FakeDisk> copyDisks = new ConcurrentHashMap<>();
    /** Stands for the setting, which needs an s3: location. */
    volatile Optional<LockPeriod> protectFor = Optional.empty();

    /** Makes the answers of the storage for each new process. */
    volatile Supplier<WrongAnswers> answers = WrongAnswers::none;

    private final boolean hasFileServer;
    private final FakeTime time;
    private final FakeCluster cluster;
    private final FakeServer api;
    private final FakeServer etcd;
    private final FakeServer receiver;
    private final RepositoryOptions options;
    private final FleetMember member;
    private String yaml = "";
    private OptionalInt killAt = OptionalInt.empty();
    private volatile FakeProcess process = new FakeProcess(OptionalInt.empty());

    Machine(Path folder, FakeTime time, FakeCluster cluster, boolean hasFileServer) {
        this.hasFileServer = hasFileServer;
        this.folder = folder;
        this.time = time;
        this.cluster = cluster;
        this.options = RepositoryOptions.defaults()
                .withClock(time)
                .withNewKeyCost(new ScryptCost(2, 1, 1))
                .withLocks(
                        new LockTiming(LockTiming.DEFAULT.refresh(), LockTiming.DEFAULT.stale(), Duration.ofNanos(1)));
        this.disk = newRepository("repository");
        this.secondDisk = newRepository("second");
        this.api = FakeServer.http(time, new FakeApi(cluster)::answer);
        this.etcd = new FakeServer(new FakeEtcd(cluster, folder, this::etcdUrl));
        this.receiver = FakeServer.http(time, this::receive);
        Folders.write(folder.resolve("password"), PASSPHRASE);
        Folders.write(folder.resolve("webhook"), receiver.url() + "/webhook");
        Folders.write(folder.resolve("ping"), receiver.url() + "/ping");
        Folders.write(folder.resolve("metrics/empty"), "");
        Folders.write(folder.resolve("kubeconfig"), """
                clusters: [{name: fake, cluster: {server: "%s"}}]
                users: [{name: fake, user: {}}]
                contexts: [{name: fake, context: {cluster: fake, user: fake}}]
                """.formatted(api.url()));
        writeSettings();
        this.member = Fleet.in(folder.resolve("fleet")).member(NAME);
    }

    /** A new, empty repository in place of any with that name. */
    FakeDisk newRepository(String name) {
        var created = new FakeDisk(folder.resolve(name), hasFileServer);
        Folders.restore(created.path, Map.of());
        Folders.write(created.path.resolve("config"), "");
        Repository.init(new FakeBackend(created, "", time, () -> {}, false), PASSPHRASE.toCharArray(), options)
                .repository()
                .close();
        return created;
    }

    private FakeServer.Response receive(FakeServer.Request request) {
        if (!process.isKilled()) {
            monitor.receive(request, disk.writes());
        }
        return new FakeServer.Response(200, "OK");
    }

    private String etcdUrl() {
        return etcd.url();
    }

    private void writeSettings() {
        String now = choices.yaml(folder, disk.path, etcd.url());
        if (!now.equals(yaml)) {
            yaml = now;
            Folders.write(folder.resolve("fleet").resolve(NAME).resolve("jangada.yaml"), yaml);
        }
    }

    /** Kills the next process at its storage call with this number, if it gets that far. */
    void killNextAt(int call) {
        killAt = OptionalInt.of(call);
    }

    /** Whether the last process was killed. */
    boolean wasKilled() {
        return process.isKilled();
    }

    /** How often the last process has called the storage. */
    int calls() {
        return process.calls;
    }

    /**
     * Runs a command.
     *
     * @return empty if it was killed
     * @throws Problem if it fails
     */
    <T> Optional<T> run(Function<Cluster, T> command) {
        var started = new FakeProcess(killAt);
        killAt = OptionalInt.empty();
        process = started;
        WrongAnswers answered = answers.get();
        Optional<T> result = Optional.empty();
        try {
            result = Optional.of(command.apply(cluster(
                    home(),
                    !choices.hasCache,
                    location -> new FakeBackend(
                            location.toString().equals(disk.path.toString())
                                    ? disk
                                    : copyDisks.getOrDefault(location.toString(), secondDisk),
                            "",
                            time,
                            started::onCall,
                            true,
                            answered))));
        } catch (RuntimeException e) {
            if (!started.isKilled()) {
                throw e;
            }
        }
        // A real process does not unwind its stack, so what this one has written meanwhile is undone.
        started.filesAtDeath().ifPresent(files -> Folders.restore(home(), files));
        return result.filter(_ -> !started.isKilled());
    }

    /** The cluster for a check, which reads one disk without a cache, and leaves no traces in Jangada's state. */
    Cluster observer(FakeDisk observed) {
        // It would take each other disk for a move of the repository.
        Folders.restore(folder.resolve("observer/.local/state/jangada/records"), Map.of());
        return cluster(folder.resolve("observer"), true, _ -> new FakeBackend(observed, "", time, () -> {}, false));
    }

    /** The cluster for commands that only read, such as {@code status}. */
    Cluster reader() {
        return cluster(home(), !choices.hasCache, _ -> new FakeBackend(disk, "", time, () -> {}, false));
    }

    /** The row of this cluster in the overview of its fleet. */
    MemberStatus fleetRow() {
        try (var reader = new FleetReader(Map.of("HOME", home().toString()), Duration.ofMinutes(5), time)) {
            return reader.read(member);
        }
    }

    Path home() {
        return folder.resolve("home");
    }

    private Cluster cluster(Path home, boolean noCache, Function<RepositoryLocation, Backend> storage) {
        writeSettings();
        UserSetup real = member.setup(
                Map.of("HOME", home.toString(), "TMPDIR", folder.toString()), Notices.SILENT, UserPrompt.NONE);
        var user = new UserSetup(
                real.environment(),
                real.settings(),
                real.notices(),
                real.prompt(),
                new Surroundings(
                        protectFor
                                .map(period -> options.withObjectLock(new UploadLock(period, time, () -> {})))
                                .orElse(options),
                        storage.andThen(FakeBucket::around),
                        Optional.of(cluster::connect)));
        return new Cluster(user, "model", ClusterOverrides.NONE, FakeUser.HINTS)
                .withRepository(() -> new RepositoryOverrides(
                        Optional.empty(), Optional.empty(), Optional.empty(), noCache, Duration.ZERO));
    }

    @Override
    public void close() throws IOException {
        api.close();
        etcd.close();
        receiver.close();
    }

    /** After its kill, nothing that a process does reaches the storage or the user. */
    private final class FakeProcess {
        private final OptionalInt killAt;
        private volatile int calls;
        private Optional<Map<Path, byte[]>> filesAtDeath = Optional.empty();

        FakeProcess(OptionalInt killAt) {
            this.killAt = killAt;
        }

        synchronized void onCall() {
            int call = calls + 1;
            calls = call;
            if (killAt.equals(OptionalInt.of(call))) {
                filesAtDeath = Optional.of(Folders.read(home()));
            }
            if (isKilled()) {
                throw new CancellationException("killed");
            }
        }

        synchronized boolean isKilled() {
            return filesAtDeath.isPresent();
        }

        synchronized Optional<Map<Path, byte[]>> filesAtDeath() {
            return filesAtDeath;
        }
    }
}
