package dev.jangada.operations.access;

import dev.jangada.files.Shell;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.settings.CopySettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells what to do with a copy, in commands that work in any directory. */
public record CopyAdvice(UserSettings settings) {

    /** The commands that messages advise for a repository, unless they name one. */
    private static final Pattern ADVISED_COMMAND = Pattern.compile(
            "jangada (repository (init|check|repair|unlock|protect|migrate)|backup (list|show|verify|forget|prune))\\b(?!.* (-r|--repository)\\b)");

    /** Names a copy in the commands that a problem advises. The modules below do not know that a repository is a copy. */
    public static Problem naming(CopySettings copy, Problem problem) {
        Remark text = Remark.of(problem);
        if (!ADVISED_COMMAND.matcher(text.english()).find()) {
            return problem;
        }
        UnaryOperator<String> named = sentence ->
                ADVISED_COMMAND.matcher(sentence).replaceAll("$0 -r " + Matcher.quoteReplacement(copy.name()));
        return new Problem(
                problem,
                problem.exitCode(),
                new Remark(text.code(), named.apply(text.english()), named.apply(text.portuguese())));
    }
    /** Adds to the reason why the first repository cannot be opened how to read its copies, if there are any. */
    Problem useCopy(Problem why, List<CopySettings> copies) {
        if (copies.isEmpty()) {
            return why;
        }
        return new Problem(
                why,
                why.exitCode(),
                AccessMessage.USE_COPY,
                why,
                copies.size(),
                names(copies),
                command("backup", "list", "-r", copies.getFirst().name()));
    }

    Problem copyMissing(Problem cause, CopySettings copy) {
        return new Problem(
                cause,
                cause.exitCode(),
                AccessMessage.COPY_MISSING,
                copy.name(),
                RepositoryLocation.parse(copy.url()),
                command("repository", "init", "-r", copy.name()));
    }

    Problem heal(List<CopySettings> copies) {
        return new Problem(
                ExitCode.DONE,
                AccessMessage.HEAL_FROM_COPY,
                copies.size(),
                names(copies),
                command("repository", "repair"));
    }

    private static String names(List<CopySettings> copies) {
        return copies.stream().map(CopySettings::name).collect(Collectors.joining(", "));
    }

    /** A command, with its program, for the repository with a name or location, unless it names one. */
    public String commandIn(String repository, String... words) {
        Stream<String> option = List.of(words).contains("-r") ? Stream.empty() : Stream.of("-r", repository);
        return command(Stream.concat(Stream.of(words).skip(1), option).toArray(String[]::new));
    }

    /** A command with the options that lead to the same settings, but none for a repository. */
    public String command(String... arguments) {
        var words = new ArrayList<>(List.of("jangada"));
        words.addAll(List.of(arguments));
        settings.member()
                .ifPresentOrElse(
                        member ->
                                words.addAll(List.of("--fleet", absolute(member.fleet()), "--cluster", member.name())),
                        () -> settings.path().ifPresent(file -> words.addAll(List.of("--config", absolute(file)))));
        return Shell.line(words);
    }

    private static String absolute(Path path) {
        return path.toAbsolutePath().normalize().toString();
    }
}
