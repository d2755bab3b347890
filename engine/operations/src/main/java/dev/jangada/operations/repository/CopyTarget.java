package dev.jangada.operations.repository;

import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.PassphraseSource;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.settings.CopySettings;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A repository to copy to.
 *
 * @param name its name, if it is a copy in the settings
 * @param opener opens it, so that a failure to do so is part of the copy
 * @param staysOpen whether the caller closes what the opener returns
 */
public record CopyTarget(Optional<String> name, String location, Supplier<Repository> opener, boolean staysOpen) {
    /** A target that each copy opens and closes. */
    public CopyTarget(Optional<String> name, String location, Supplier<Repository> opener) {
        this(name, location, opener, false);
    }

    /** An open repository that is not in the settings. The caller closes it. */
    public static CopyTarget of(Repository open) {
        return new CopyTarget(Optional.empty(), open.location(), () -> open, true);
    }

    /** A copy in the settings. */
    public static CopyTarget of(Cluster cluster, CopySettings copy) {
        return of(cluster, copy, Optional.empty());
    }

    private static CopyTarget of(Cluster cluster, CopySettings copy, Optional<PassphraseSource> passphrase) {
        RepositoryOpener opener = cluster.repository().forCopy(copy);
        return new CopyTarget(
                Optional.of(copy.name()),
                RepositoryLocation.parse(copy.url()).toString(),
                () -> opener.open(opener.location(), passphrase.orElseGet(opener::passphrase)));
    }

    /**
     * The copies in the settings, except the one that is the source.
     *
     * @throws Problem if there are none
     */
    public static List<CopyTarget> all(Cluster cluster) {
        RepositoryOpener source = cluster.repository();
        // The copies must not fill with the backups of an unrelated repository.
        List<CopySettings> copies = source.copy()
                .map(own -> cluster.settings().copies().stream()
                        .filter(copy -> !copy.equals(own))
                        .toList())
                .orElseGet(source::copies);
        if (copies.isEmpty()) {
            throw new Problem(ExitCode.USAGE, UpkeepMessage.NO_COPIES, source.location());
        }
        return copies.stream().map(copy -> of(cluster, copy)).toList();
    }

    /**
     * The target that a user names.
     *
     * @param passphrase replaces that of the settings; if they do not know the location either, the user is asked, or
     *     without a terminal the passphrase of the source is tried
     * @throws Problem if it is not a valid location, or is the source
     */
    public static CopyTarget named(Cluster cluster, String nameOrUrl, Optional<PassphraseSource> passphrase) {
        RepositoryOpener source = cluster.repository();
        Optional<CopySettings> copy = source.findCopy(nameOrUrl);
        RepositoryLocation location =
                source.location(copy.map(CopySettings::url).orElse(nameOrUrl));
        if (location.isSamePlace(source.location())) {
            throw new Problem(ExitCode.USAGE, UpkeepMessage.COPY_TO_ITSELF, location);
        }
        if (copy.isPresent()) {
            return of(cluster, copy.get(), passphrase);
        }
        if (source.isFirst(nameOrUrl)) {
            RepositoryOpener first = source.forFirst();
            return new CopyTarget(
                    Optional.empty(),
                    location.toString(),
                    () -> first.open(first.location(), passphrase.orElseGet(first::passphrase)));
        }
        if (passphrase.isEmpty() && !cluster.user().prompt().isAvailable()) {
            return new CopyTarget(Optional.empty(), location.toString(), () -> openLikeSource(source, location));
        }
        return new CopyTarget(
                Optional.empty(),
                location.toString(),
                () -> source.open(location, passphrase.orElseGet(PassphraseSource.FromPrompt::new)));
    }

    /** {@code repository init -r} gives a new repository the passphrase of the settings too. */
    private static Repository openLikeSource(RepositoryOpener source, RepositoryLocation location) {
        try {
            return source.open(location, source.passphrase());
        } catch (Problem problem) {
            if (problem.is(RepositoryMessage.WRONG_PASSPHRASE)) {
                throw new Problem(problem, ExitCode.USAGE, UpkeepMessage.COPY_NEEDS_PASSPHRASE, location);
            }
            throw problem;
        }
    }
}
