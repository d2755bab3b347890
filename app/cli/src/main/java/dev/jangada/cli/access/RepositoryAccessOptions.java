package dev.jangada.cli.access;

import dev.jangada.cli.common.DurationText;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.ShellHints;
import dev.jangada.files.LocalPath;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.CopyAdvice;
import dev.jangada.operations.access.PassphraseSource;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.operations.access.RepositoryOverrides;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.settings.CopySettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/**
 * The options that name a repository and how to open it, for {@code @Mixin}. If no command line has set them, environment and settings
 * decide.
 */
public final class RepositoryAccessOptions {

    /** The commands that have no options for a repository. */
    private static final Pattern WITHOUT_REPOSITORY =
            Pattern.compile("jangada (demo|completion|notify |serve add-|schedule (?!run)|config (check|schema)"
                    + "|(hosts|certificates) list|restore (list|remove)|recover status|volumes (plan|rebind)"
                    + "|etcd (?!restore|defrag)|cluster (?!upgrade|reset|remove-node))");

    private static final String PASSWORD_FILE = "--password-file";
    private static final String PASSWORD_COMMAND = "--password-command";
    private static final String CA_FILE = "--repository-ca-file";
    private static final String NO_CACHE = "--no-cache";
    private static final String RETRY_LOCK = "--retry-lock";

    /** The options that the commands which write settings lack. */
    private static final Map<String, Set<String>> LACKING = Map.of(
            "jangada setup", Set.of(PASSWORD_COMMAND, NO_CACHE, RETRY_LOCK),
            "jangada config init", Set.of(PASSWORD_COMMAND, CA_FILE, NO_CACHE, RETRY_LOCK));

    @Option(
            names = {"-r", "--repository"},
            paramLabel = "URL",
            descriptionKey = "repository")
    @Nullable
    private String url;

    @Option(names = PASSWORD_FILE, paramLabel = "FILE", descriptionKey = "repository.password-file")
    @Nullable
    private Path passwordFile;

    @Option(names = PASSWORD_COMMAND, paramLabel = "COMMAND", descriptionKey = "repository.password-command")
    @Nullable
    private String passwordCommand;

    @Option(names = CA_FILE, paramLabel = "FILE", descriptionKey = "repository.ca-file")
    @Nullable
    private Path caFile;

    @Option(names = NO_CACHE, descriptionKey = "repository.no-cache")
    private boolean noCache;

    @Option(names = RETRY_LOCK, paramLabel = "DURATION", descriptionKey = "repository.retry-lock")
    @Nullable
    private String retryLock;

    private Duration defaultLockWait = Duration.ZERO;
    private @Nullable Cluster cluster;

    /** Whether a command, which begins with {@code jangada}, has one of these options. */
    public static boolean isPartOf(String command, String option) {
        return !WITHOUT_REPOSITORY.matcher(command).lookingAt()
                && LACKING.entrySet().stream()
                        .noneMatch(lack -> command.startsWith(lack.getKey())
                                && lack.getValue().contains(option));
    }

    /** Sets how long to wait for a locked repository without {@code --retry-lock}; before the repository is opened. */
    public void waitForLocks(Duration limit) {
        defaultLockWait = limit;
    }

    /** Uses a copy unless {@code --repository} is given, or the settings no longer have it; before the repository is opened. */
    public void preferCopy(Jangada jangada, String name) {
        if (url == null && jangada.globals().settings().copy(name).isPresent()) {
            url = name;
        }
    }

    /** The cluster with the repository that these options name. */
    public Cluster cluster(Jangada jangada) {
        if (cluster == null) {
            cluster = jangada.globals()
                    .cluster()
                    .withRepository(this::overrides)
                    .withHints(new ShellHints(
                            words -> followUp(jangada, words), words -> absoluteFollowUp(jangada, words)));
        }
        return cluster;
    }

    /** If a command has failed in a copy, names that copy in the commands that the failure advises. */
    public static Throwable namingCopy(CommandSpec command, Throwable failure) {
        // "backup copy" uses two repositories, and may have failed in the other.
        if (!(failure instanceof Problem problem) || command.name().equals("copy")) {
            return failure;
        }
        try {
            return copyOf(command).map(copy -> CopyAdvice.naming(copy, problem)).orElse(problem);
        } catch (Problem settingsUnreadable) {
            return problem;
        }
    }

    private static Optional<CopySettings> copyOf(CommandSpec spec) {
        if (spec.userObject() instanceof RepositoryAccessOptions access
                && access.url != null
                && access.cluster != null) {
            return access.cluster.repository().copy();
        }
        return spec.mixins().values().stream()
                .flatMap(mixin -> copyOf(mixin).stream())
                .findFirst();
    }

    private RepositoryOverrides overrides() {
        return new RepositoryOverrides(
                Optional.ofNullable(url),
                PassphraseSource.of(
                        Optional.ofNullable(passwordFile),
                        Optional.ofNullable(passwordCommand),
                        PASSWORD_FILE,
                        PASSWORD_COMMAND),
                Optional.ofNullable(caFile),
                noCache,
                retryLock == null ? defaultLockWait : DurationText.parse(RETRY_LOCK, retryLock));
    }

    /**
     * Opens the repository.
     *
     * @throws Problem if none is named, it cannot be reached, or the passphrase is missing or wrong
     */
    public Repository open(Jangada jangada) {
        return cluster(jangada).repository().open();
    }

    /** The options that the command line has set, as words of a command line; a passphrase is never among them. */
    public List<String> arguments() {
        return options(url, passwordFile, caFile).stream().flatMap(List::stream).toList();
    }

    /** Each option with its value. */
    private List<List<String>> options(@Nullable String url, @Nullable Path passwordFile, @Nullable Path caFile) {
        var words = new ArrayList<List<String>>();
        add(words, "--repository", url);
        add(words, PASSWORD_FILE, passwordFile);
        add(words, PASSWORD_COMMAND, passwordCommand);
        add(words, CA_FILE, caFile);
        if (noCache) {
            words.add(List.of(NO_CACHE));
        }
        add(words, RETRY_LOCK, retryLock);
        return words;
    }

    /** A command line to copy that leads to the same settings, cluster and repository. */
    public String followUp(Jangada jangada, String... command) {
        return jangada.globals().followUp(words(jangada, command, options(url, passwordFile, caFile)));
    }

    /** A command with the repository options that it takes. {@code --accept} gets the first repository, because a copy has its holds from there. */
    private String[] words(Jangada jangada, String[] command, List<List<String>> options) {
        Stream<String> repository = options.stream()
                .filter(option -> isPartOf(String.join(" ", command), option.getFirst()))
                .filter(option -> !option.getFirst().equals("--repository")
                        || !List.of(command).contains("-r"))
                .flatMap(List::stream);
        if (List.of(command).contains("--accept")
                && cluster(jangada).repository().copy().isPresent()) {
            RepositoryOpener first = cluster(jangada).repository().forFirst();
            boolean isDefault = jangada.globals().cluster().repository().copy().isEmpty();
            repository = isDefault || !first.isConfigured()
                    ? Stream.empty()
                    : Stream.of("--repository", first.location().toString());
        }
        return Stream.concat(Stream.of(command), repository).toArray(String[]::new);
    }

    /** As {@link #followUp}, for any directory. */
    String absoluteFollowUp(Jangada jangada, String... command) {
        List<List<String>> options = options(
                url == null
                                || !RepositoryLocation.isDirectory(url)
                                || jangada.globals().settings().copy(url).isPresent()
                        ? url
                        : Path.of(LocalPath.of(url, Path.of("")))
                                .toAbsolutePath()
                                .toString(),
                passwordFile == null ? null : passwordFile.toAbsolutePath(),
                caFile == null ? null : caFile.toAbsolutePath());
        return jangada.globals().absoluteFollowUp(words(jangada, command, options));
    }

    private static void add(List<List<String>> words, String option, @Nullable Object value) {
        if (value != null) {
            words.add(List.of(option, value.toString()));
        }
    }
}
