package dev.jangada.operations.access;

import dev.jangada.concurrent.Background;
import dev.jangada.files.Directories;
import dev.jangada.files.UserFolders;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.LockPeriod;
import dev.jangada.repository.backend.RetryPolicy;
import dev.jangada.repository.backend.UploadLock;
import dev.jangada.repository.backend.s3.BucketReader;
import dev.jangada.repository.format.RepositoryConfig;
import dev.jangada.repository.lock.LockWait;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.record.LocalRecord;
import dev.jangada.repository.record.RecordFiles;
import dev.jangada.repository.versions.OldVersions;
import dev.jangada.settings.CopySettings;
import dev.jangada.settings.RepositorySettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Finds, opens and creates the backup repository of a user. One opener warns of each thing only once. */
public final class RepositoryOpener {

    private final UserSetup user;
    private final RepositoryOverrides overrides;

    private final RepositoryChoice choice;

    /** Places and waits that were reported already. */
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    /**
     * Opens repositories for a user.
     *
     * @param overrides what the caller passes
     */
    public RepositoryOpener(UserSetup user, RepositoryOverrides overrides) {
        this(new RepositoryChoice(user, overrides, Optional.empty()));
    }

    private RepositoryOpener(RepositoryChoice choice) {
        this.choice = choice;
        this.user = choice.user;
        this.overrides = choice.overrides;
    }

    /** The opener of a copy. Of what the caller passed, it keeps only what is not sent to a server. */
    public RepositoryOpener forCopy(CopySettings copy) {
        return new RepositoryOpener(choice.forCopy(copy));
    }

    /** The copy that this opener leads to: the one it was made for, or one whose name or location the user gave as the repository. */
    public Optional<CopySettings> copy() {
        return choice.copy();
    }

    /** The copies of the repository that this opener leads to; none unless that is the first one. */
    public List<CopySettings> copies() {
        return choice.copies();
    }

    /** Whether a location is that of the first repository. Without one in the settings, the environment or the caller names it. */
    public boolean isFirst(String url) {
        return choice.isFirst(url);
    }

    /** The setting that has the location of this repository, such as {@code copies[nas].url}; empty if the settings do not name it. */
    public Optional<String> urlKey() {
        return choice.urlKey();
    }

    /** The opener of the first repository, even if the caller has named a copy. */
    public RepositoryOpener forFirst() {
        return choice.isFirst() ? this : new RepositoryOpener(choice.forFirst());
    }

    /** The copy in the settings that has a name or a location. */
    public Optional<CopySettings> findCopy(String nameOrUrl) {
        return choice.findCopy(nameOrUrl);
    }

    /**
     * Opens the user's repository.
     *
     * @throws Problem if none is configured, it cannot be reached, or the passphrase is missing or wrong
     */
    public Repository open() {
        return open(location(), passphrase());
    }

    /**
     * Opens the user's repository with a passphrase that is stored nowhere, and without writing a cache.
     *
     * @throws Problem as {@link #open()}
     */
    public Repository open(Passphrase passphrase) {
        return open(location(), passphrase, uncachedOptions());
    }

    /**
     * Whether the user's repository has been created.
     *
     * @throws Problem if its disk is not mounted, or its bucket cannot be read
     */
    public boolean exists() {
        RepositoryLocation location = location();
        notMounted(location).ifPresent(problem -> {
            throw problem;
        });
        try {
            return Repository.exists(connect(location), options());
        } catch (Problem problem) {
            throw withRemedy(problem, location);
        }
    }

    /**
     * Reads the passphrase, and derives the key in the background. A typed passphrase is checked at once.
     *
     * @return the repository, which is closed with the result; waiting for it throws as {@link #open()}
     * @throws Problem if none is configured, or the passphrase is missing
     */
    public Background<Repository> openInBackground() {
        RepositoryLocation location = location();
        PassphraseSource source = passphrase();
        Supplier<Repository> unlock = prepare(location, source, options());
        if (source instanceof PassphraseSource.FromPrompt) {
            Repository open = unlock.get();
            return Background.open(() -> open, Repository::close);
        }
        return Background.open(unlock, Repository::close);
    }

    /**
     * Opens the user's repository without the copies on this machine, to see what the storage itself holds.
     *
     * @throws Problem as {@link #open()}
     */
    public Repository openUncached() {
        return open(location(), passphrase(), uncachedOptions());
    }

    /**
     * Opens another repository with the same certificates and cache.
     *
     * @throws Problem if it cannot be reached, or the passphrase is missing or wrong
     */
    public Repository open(RepositoryLocation location, PassphraseSource passphrase) {
        return open(location, passphrase, options());
    }

    private Repository open(RepositoryLocation location, PassphraseSource source, RepositoryOptions options) {
        return prepare(location, source, options).get();
    }

    /** Reads the passphrase; the result opens the repository and wipes the passphrase, so it must be called once. */
    private Supplier<Repository> prepare(
            RepositoryLocation location, PassphraseSource source, RepositoryOptions options) {
        Passphrase passphrase = read(source, location);
        return () -> {
            try {
                return remembered(location, inspected(location, open(location, passphrase, options)));
            } catch (Problem problem) {
                throw withCopies(
                        notMounted(location)
                                .filter(missing -> problem.is(RepositoryMessage.NOT_A_REPOSITORY))
                                .orElseGet(() -> withRemedy(problem, location)),
                        location);
            } finally {
                passphrase.wipe();
            }
        };
    }

    /** Reads a passphrase, after warning if the connection is not encrypted. */
    Passphrase read(PassphraseSource source, RepositoryLocation location) {
        warnOfPlainHttp(location);
        return source.read(user, location.toString());
    }

    /** Notices a repository that opens, but is not what the user takes it for. */
    private Repository inspected(RepositoryLocation location, Repository repository) {
        if (RescueMarker.isUnfinished(location)) {
            repository.close();
            throw new Problem(ExitCode.REFUSED, AccessMessage.RESCUE_UNFINISHED, location, RescueMarker.FILE);
        }
        if (!copies().isEmpty() && isOwn(location) && reported.add("copies of " + location)) {
            user.notices().ifDamaged(() -> Optional.of(new CopyAdvice(user.settings()).heal(copies())));
        }
        if (location instanceof RepositoryLocation.Bucket && reported.add("old versions of " + location)) {
            OldVersions old = repository.oldVersions();
            if (old.hideRepository()) {
                user.notices().warn(old.rescueNeeded(ExitCode.DONE));
            } else {
                user.notices().ifDamaged(() -> {
                    try (Backend backend = connect(location)) {
                        return new OldVersions(backend).advice();
                    }
                });
            }
        }
        return repository;
    }

    /** The opener of a location or a copy's name, as if the user had given that as the repository. */
    public RepositoryOpener forLocation(String url) {
        return new RepositoryOpener(choice.forLocation(url));
    }

    /** An opener can open other locations too. */
    private boolean isOwn(RepositoryLocation location) {
        return isConfigured() && location.toString().equals(location().toString());
    }

    /** The usual advice for a missing repository is to create one, which would hide the loss of one that has copies, or is a copy. */
    private Problem withCopies(Problem problem, RepositoryLocation location) {
        if (user.settings().get().copies().isEmpty()
                || problem.is(RepositoryMessage.WRONG_PASSPHRASE)
                || !isOwn(location)) {
            return problem;
        }
        var advice = new CopyAdvice(user.settings());
        boolean isMissing = problem.is(RepositoryMessage.NOT_A_REPOSITORY);
        return copy().map(copy -> isMissing ? advice.copyMissing(problem, copy) : problem)
                .orElseGet(() -> advice.useCopy(
                        isMissing
                                ? new Problem(problem, problem.exitCode(), AccessMessage.FIRST_MISSING, location)
                                : problem,
                        copies()));
    }

    /** If this is the cluster's own repository, follows its backups, and in a fleet keeps the key that authenticates its status documents. */
    private Repository remembered(RepositoryLocation location, Repository repository) {
        user.settings()
                .member()
                .filter(_ -> RepositoryChoice.location(choice.first())
                        .filter(location::isSamePlace)
                        .isPresent())
                .ifPresent(member -> member.rememberStatusKey(
                        user.folders(), repository.status().key()));
        RepositoryMoves.follow(user, location, repository, records(user.folders()));
        return repository;
    }

    /** If the passphrase is wrong, it is tried as the first release read it too. */
    private Repository open(RepositoryLocation location, Passphrase passphrase, RepositoryOptions options) {
        try {
            return Repository.open(connect(location), passphrase.chars(), locking(location, options));
        } catch (Problem wrong) {
            if (wrong.is(RepositoryMessage.WRONG_PASSPHRASE)) {
                for (char[] older : passphrase.older()) {
                    Optional<Repository> opened = tried(location, older, options);
                    if (opened.isPresent()) {
                        user.notices().warn(AccessMessage.PASSPHRASE_READ_DIFFERENTLY, location);
                        return opened.get();
                    }
                }
            }
            throw wrong;
        }
    }

    /** Connects to the storage at a location, without retries. The caller closes it. */
    public Backend connect(RepositoryLocation location) {
        return user.surroundings().storage().apply(location);
    }

    private Optional<Repository> tried(RepositoryLocation location, char[] secret, RepositoryOptions options) {
        try {
            return Optional.of(Repository.open(connect(location), secret, locking(location, options)));
        } catch (Problem stillWrong) {
            return Optional.empty();
        } finally {
            Arrays.fill(secret, '\0');
        }
    }

    /** A copy gets the first repository's chunker, or else it would store all data again when it takes that one's place. */
    private Optional<RepositoryConfig> configurationOfFirst() {
        RepositoryOpener first = forFirst();
        try {
            if (first.passphrase() instanceof PassphraseSource.FromPrompt) {
                return Optional.empty();
            }
            try (Repository opened = first.open()) {
                return Optional.of(opened.configuration());
            }
        } catch (Problem unavailable) {
            return Optional.empty();
        }
    }

    /**
     * Creates the user's repository. If it {@link #locksFiles}, the caller tells the user that this cannot be undone.
     *
     * @param passphrase is not changed; the caller wipes it
     * @throws Problem if it cannot be created
     */
    public Repository.Initialized init(char[] passphrase) {
        RepositoryLocation location = location();
        warnOfPlainHttp(location);
        notMounted(location).ifPresent(problem -> {
            throw problem;
        });
        try {
            Repository.Initialized created = Repository.init(
                    connect(location),
                    passphrase,
                    locking(location, options()),
                    copy().flatMap(_ -> configurationOfFirst()));
            var _ = remembered(location, created.repository());
            noteCreated(created.repository());
            warnOfLimits(created.repository());
            return created;
        } catch (Problem problem) {
            throw withRemedy(problem, location);
        }
    }

    /** Disks that this machine has prepared at one location can take turns there. */
    private void noteCreated(Repository created) {
        try {
            created.record().local().ifPresent(LocalRecord::keep);
        } catch (Problem keptByTheFirstBackup) {
            user.notices().detail(keptByTheFirstBackup);
        }
    }

    /** The repository exists now, so a failure to ask must not be taken for a failure to create it. */
    private void warnOfLimits(Repository created) {
        try {
            created.recent().checkSupport().ifPresent(user.notices()::warn);
        } catch (Problem unknown) {
            user.notices().warn(unknown);
        }
    }

    /**
     * Reads from a bucket that is not a repository.
     *
     * @throws Problem if it cannot be read
     */
    public <T> T read(RepositoryLocation.Bucket bucket, Function<BucketReader, T> work) {
        try (var reader = new BucketReader(bucket.location(), retries())) {
            return work.apply(reader);
        } catch (Problem problem) {
            throw withRemedy(problem, bucket);
        }
    }

    /** What is stored is encrypted; the requests are not, and a session token in them is as good as a password for a while. */
    private void warnOfPlainHttp(RepositoryLocation location) {
        if (location.isOpenToTheNetwork() && reported.add(location.toString())) {
            user.notices().warn(AccessMessage.PLAIN_HTTP, location);
        }
    }

    /** A mount point without its disk looks like an empty directory for a new repository. */
    private static Optional<Problem> notMounted(RepositoryLocation location) {
        return missingDisk(location)
                .map(point -> new Problem(ExitCode.FAILED, AccessMessage.NOT_MOUNTED, location, point));
    }

    private static Optional<Path> missingDisk(RepositoryLocation location) {
        return location instanceof RepositoryLocation.Directory directory
                ? MountTable.HERE.missingAbove(directory.path())
                : Optional.empty();
    }

    /** The mount point at or above the repository whose disk is not mounted. */
    public Optional<Path> missingDisk() {
        return missingDisk(location());
    }

    /** The module that speaks TLS does not know which option names the CA certificate. */
    static Problem withRemedy(Problem problem, RepositoryLocation location) {
        return problem.is(RepositoryMessage.CERTIFICATE_UNKNOWN)
                ? new Problem(
                        problem,
                        problem.exitCode(),
                        AccessMessage.CERTIFICATE_UNKNOWN,
                        location instanceof RepositoryLocation.Bucket bucket
                                ? bucket.location().endpoint()
                                : location)
                : problem;
    }

    /** Whether the files of the user's repository get object locks. */
    public boolean locksFiles() {
        return settings().protectFor().isPresent()
                || user.surroundings().repository().objectLock().isPresent();
    }

    public boolean isConfigured() {
        return settings().url().isPresent();
    }

    /**
     * The location of the user's repository.
     *
     * @throws Problem if none is configured, or the URL is wrong
     */
    public RepositoryLocation location() {
        return choice.location();
    }

    /**
     * The location that a URL names, with the region and certificates of the user's repository. Its credentials file and SSH key apply
     * only on the same server.
     *
     * @throws Problem if the URL is wrong
     */
    public RepositoryLocation location(String url) {
        return choice.location(url);
    }

    /**
     * Where the passphrase of the user's repository comes from.
     *
     * @throws Problem if the environment names two sources
     */
    public PassphraseSource passphrase() {
        return choice.passphrase();
    }

    RepositoryOptions options() {
        return overrides.noCache() || settings().noCache()
                ? uncachedOptions()
                : uncachedOptions()
                        .withCache(settings()
                                .cache()
                                .orElseGet(() -> user.folders()
                                        .cache()
                                        .resolve("jangada")
                                        .resolve("repositories")));
    }

    /** Only the location that has the setting is locked, because that cannot be undone. */
    private RepositoryOptions locking(RepositoryLocation location, RepositoryOptions options) {
        return settings()
                .protectFor()
                .filter(_ -> location.isSamePlace(location()))
                .map(period -> options.withObjectLock(new UploadLock(new LockPeriod(period), options.clock(), () -> {
                    if (reported.add("uploads to " + location)) {
                        user.notices().warn(AccessMessage.UPLOADS_NOT_LOCKED, location);
                    }
                })))
                .orElse(options);
    }

    private static Path records(UserFolders folders) {
        return folders.state().resolve("jangada").resolve("records");
    }

    /** Deletes a sample repository together with what this machine knows of it, so that the next one there does not look set back. */
    public static void deleteSample(UserFolders folders, Path directory) throws IOException {
        Directories.delete(directory);
        Directories.delete(RecordFiles.directoryOf(records(folders), directory.toString()));
    }

    private RepositoryOptions uncachedOptions() {
        RepositoryOptions defaults = user.surroundings().repository();
        return defaults.withIdentity(user.isInPod() ? defaults.identity().disposable() : defaults.identity())
                .withRetryPolicy(retries())
                .withLockRegistry(user.folders().state().resolve("jangada").resolve("locks"))
                .withRecords(records(user.folders()))
                .withLockWait(new LockWait(
                        overrides.lockWait(),
                        busy -> user.notices()
                                .waiting(new Problem(
                                        ExitCode.DONE,
                                        AccessMessage.WAITING_FOR_LOCK,
                                        busy,
                                        overrides.lockWait().toMinutes()))));
    }

    private RetryPolicy retries() {
        return user.surroundings().repository().retryPolicy().withWaiting(why -> {
            if (reported.add(String.valueOf(why.getMessage()))) {
                user.notices().waiting(why);
            }
        });
    }

    /** The settings of the repository that this opener leads to: the first one, a copy, or another location that the user named. */
    public RepositorySettings settings() {
        return choice.settings();
    }
}
