package dev.jangada.operations.repository;

import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.CopyAdvice;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.repository.KeyInfo;
import dev.jangada.repository.Keys;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.settings.CopySettings;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Lists, adds, changes and removes the keys of a repository, and of its copies that use the same passphrase. A copy that fails stops nothing
 * else; the result names it, with the command that completes the work. An instance serves one command, and the caller closes the repository.
 */
public final class ManageKeys implements AutoCloseable {

    /** A key of a copy. */
    public record CopyKey(String name, String location, Id key) {}

    /** The keys of a copy. */
    public record CopyKeys(String name, String location, List<KeyInfo> keys, List<Id> unreadable) {}

    /**
     * What was added or removed.
     *
     * @param key the key of the repository itself
     * @param warnings what is left to do in copies
     */
    public record Result(Id key, List<CopyKey> copies, List<Problem> warnings) {
        public ExitCode exitCode() {
            return warnings.stream().allMatch(warning -> warning.exitCode() == ExitCode.DONE)
                    ? ExitCode.DONE
                    : ExitCode.INCOMPLETE;
        }
    }

    /** The keys of the repository and of its copies. */
    public record Listing(List<KeyInfo> keys, List<Id> unreadable, List<CopyKeys> copies, List<Problem> warnings) {}

    private final Cluster cluster;
    private final Keys keys;
    private final Map<String, Repository> open = new LinkedHashMap<>();
    private final Map<String, Problem> unreachable = new LinkedHashMap<>();
    private final List<String> withOwnPassphrase = new ArrayList<>();
    private final List<CopyKey> changed = new ArrayList<>();
    private final List<Problem> warnings = new ArrayList<>();

    /** Opens the copies, so that no question and no wait for a server interrupts a change. */
    public ManageKeys(Cluster cluster, Repository repository) {
        this.cluster = cluster;
        this.keys = repository.keys();
        RepositoryOpener first = cluster.repository();
        for (CopySettings copy : first.copies()) {
            RepositoryOpener opener = first.forCopy(copy);
            try {
                if (opener.passphrase().equals(first.passphrase())) {
                    open.put(copy.name(), opener.open());
                } else {
                    withOwnPassphrase.add(copy.name());
                }
            } catch (Problem problem) {
                unreachable.put(copy.name(), problem);
            }
        }
    }

    public Listing list() {
        var copies = new ArrayList<CopyKeys>();
        inEachCopy(
                (name, copy) -> copies.add(new CopyKeys(
                        name, copy.location(), copy.keys().list(), copy.keys().unreadable())),
                (name, why) -> failure(UpkeepMessage.KEYS_NOT_LISTED, name, why, "list"));
        nameOtherCopies(UpkeepMessage.OWN_KEYS_NOT_LISTED, "list");
        return new Listing(keys.list(), keys.unreadable(), copies, warnings);
    }

    /**
     * Adds a passphrase.
     *
     * @param passphrase not changed; the caller clears it
     * @throws Problem if the repository itself cannot be written; then no copy was changed
     */
    public Result add(char[] passphrase) {
        OffsetDateTime now = OffsetDateTime.now(cluster.clock());
        Id key = keys.add(passphrase, now);
        inEachCopy(
                (name, copy) -> changed.add(
                        new CopyKey(name, copy.location(), copy.keys().add(passphrase, now))),
                (name, why) -> failure(UpkeepMessage.KEY_NOT_ADDED, name, why, "add"));
        nameOtherCopies(UpkeepMessage.OWN_KEY_NOT_ADDED, "add");
        return new Result(key, changed, warnings);
    }

    /**
     * Replaces the passphrase in use. All repositories get the new key before any loses the old one, so after an interruption one of the
     * two passphrases opens them all.
     *
     * @param passphrase not changed; the caller clears it, and has shown it if it was generated
     * @throws Problem if the repository itself cannot be changed; then the old passphrase still opens all copies
     */
    public Result change(char[] passphrase) {
        keys.requireRemovable();
        OffsetDateTime now = OffsetDateTime.now(cluster.clock());
        Keys.Change own = keys.beginChange(passphrase, now);
        var begun = new LinkedHashMap<String, Keys.Change>();
        inEachCopy(
                (name, copy) -> begun.put(name, copy.keys().beginChange(passphrase, now)),
                (name, why) -> failure(
                        UpkeepMessage.KEY_NOT_CHANGED,
                        name,
                        why,
                        "passwd",
                        "--password-file",
                        "OLD_FILE",
                        "--new-password-file",
                        "NEW_FILE"));
        try {
            keys.finish(own);
        } catch (Problem problem) {
            warnings.forEach(cluster.notices()::warn);
            throw problem;
        }
        open.forEach(
                (name, copy) -> Optional.ofNullable(begun.get(name)).ifPresent(change -> finish(name, copy, change)));
        cluster.repository()
                .copy()
                .filter(ManageKeys::inherits)
                .ifPresent(copy ->
                        warnings.add(new Problem(ExitCode.DONE, UpkeepMessage.KEY_CHANGED_ONLY_IN_COPY, copy.name())));
        return new Result(own.added(), changed, warnings);
    }

    private static boolean inherits(CopySettings copy) {
        return copy.repository().passwordFile().isEmpty()
                && copy.repository().passwordCommand().isEmpty();
    }

    private void finish(String name, Repository copy, Keys.Change change) {
        try {
            copy.keys().requireRemovable();
            copy.keys().finish(change);
            changed.add(new CopyKey(name, copy.location(), change.added()));
        } catch (Problem why) {
            warnings.add(failure(
                    UpkeepMessage.OLD_KEY_STAYS,
                    name,
                    why,
                    "remove",
                    change.replaced().orElseThrow().brief()));
        }
    }

    /**
     * Removes a key, and its counterpart in each copy.
     *
     * @param prefix the first digits of its ID
     * @throws Problem as {@link Keys#remove}; then no copy was changed
     */
    public Result remove(String prefix) {
        List<KeyInfo> before = keys.list();
        Id key = keys.remove(prefix);
        List<KeyInfo> staying =
                before.stream().filter(one -> !one.id().equals(key)).toList();
        Optional<KeyInfo> removed =
                before.stream().filter(one -> one.id().equals(key)).findFirst();
        inEachCopy(
                (name, copy) -> removeCounterpart(name, copy, removed, staying),
                (name, why) -> failure(UpkeepMessage.KEY_NOT_REMOVED, name, why, "list"));
        nameOtherCopies(UpkeepMessage.KEY_MAY_REMAIN, "list");
        return new Result(key, changed, warnings);
    }

    /** A key that was added to the copy by itself may have the same passphrase, or be the only way into it for somebody. */
    private void removeCounterpart(String name, Repository copy, Optional<KeyInfo> removed, List<KeyInfo> staying) {
        List<KeyInfo> others = copy.keys().list().stream()
                .filter(key -> !key.current() && staying.stream().noneMatch(key::isCounterpartOf))
                .toList();
        List<KeyInfo> counterparts = others.stream()
                .filter(key -> removed.filter(key::isCounterpartOf).isPresent())
                .toList();
        if (counterparts.size() == 1) {
            changed.add(new CopyKey(
                    name,
                    copy.location(),
                    copy.keys().remove(counterparts.getFirst().id().toString())));
        } else if (!others.isEmpty()) {
            warnings.add(new Problem(ExitCode.DONE, UpkeepMessage.KEY_MAY_REMAIN, name, command(name, "list")));
        }
    }

    private void inEachCopy(BiConsumer<String, Repository> work, BiFunction<String, Problem, Problem> failure) {
        unreachable.forEach((name, why) -> warnings.add(failure.apply(name, why)));
        open.forEach((name, copy) -> {
            try {
                work.accept(name, copy);
            } catch (Problem why) {
                warnings.add(failure.apply(name, why));
            }
        });
    }

    private void nameOtherCopies(Message message, String verb) {
        withOwnPassphrase.forEach(name -> warnings.add(new Problem(ExitCode.DONE, message, name, command(name, verb))));
    }

    private Problem failure(Message message, String name, Problem why, String verb, String... arguments) {
        return new Problem(why, ExitCode.INCOMPLETE, message, name, why, command(name, verb, arguments));
    }

    private String command(String copy, String verb, String... arguments) {
        return new CopyAdvice(cluster.user().settings())
                .command(Stream.concat(Stream.of("repository", "key", verb, "-r", copy), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    @Override
    public void close() {
        open.values().forEach(Repository::close);
    }
}
