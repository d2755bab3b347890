package dev.jangada.cli.restore;

import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.GlobalOptions;
import dev.jangada.cli.common.Jangada;
import java.util.List;
import java.util.stream.Stream;

/**
 * The next command on a restore, as Jangada proposes it: with the options that lead to the same cluster and the same backup.
 *
 * @param globals the global options of this command
 * @param repositoryOptions the options that name the repository of the backup; none if the source is no backup
 * @param resumeOptions the options that a plan does not store, and that its resume needs too
 */
record FollowUpCommand(GlobalOptions globals, List<String> repositoryOptions, List<String> resumeOptions) {

    FollowUpCommand {
        repositoryOptions = List.copyOf(repositoryOptions);
        resumeOptions = List.copyOf(resumeOptions);
    }

    static FollowUpCommand of(Jangada jangada, RepositoryAccessOptions repository) {
        return new FollowUpCommand(jangada.globals(), repository.arguments(), List.of());
    }

    static FollowUpCommand withoutRepository(Jangada jangada) {
        return new FollowUpCommand(jangada.globals(), List.of(), List.of());
    }

    FollowUpCommand resumingWith(List<String> options) {
        return new FollowUpCommand(globals, repositoryOptions, options);
    }

    /** The arguments of {@code jangada restore resume}. */
    String resume(String id) {
        return with(Stream.concat(Stream.of(id), resumeOptions.stream()).toArray(String[]::new));
    }

    /** Arguments, quoted for a shell, with those options behind them. */
    String with(String... arguments) {
        return globals.followUp(
                Stream.concat(Stream.of(arguments), repositoryOptions.stream()).toArray(String[]::new));
    }
}
