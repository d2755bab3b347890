package dev.jangada.cli;

import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.CommandTree;
import dev.jangada.cli.common.FailureReport;
import dev.jangada.cli.common.HelpWords;
import dev.jangada.cli.common.Language;
import dev.jangada.cli.common.Logging;
import dev.jangada.cli.common.UsageErrorReport;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.problem.BundleFiles;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.OnOff;
import dev.jangada.repository.documents.DamageReason;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine;

/** The entry point of the program: runs a command and returns its exit code. */
public final class Main {

    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    private Main() {}

    /** Runs one command and ends the process with its exit code. */
    public static void main(String[] arguments) throws InterruptedException {
        var code = new AtomicInteger(code(ExitCode.FAILED));
        // A virtual thread: those wake up from reading a socket when they are interrupted.
        Thread command =
                Thread.ofVirtual().name("command").unstarted(() -> code.set(run(Terminal.system(), arguments)));
        // Ctrl-C, or a request to end: the command is interrupted and gets a moment to take away what it has
        // half-written.
        Thread interrupt = Thread.ofPlatform().unstarted(() -> {
            command.interrupt();
            boolean ended = false;
            try {
                ended = command.join(SHUTDOWN_TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            // The same exit code for every signal; Java itself would return a different one for each.
            Runtime.getRuntime().halt(ended ? code.get() : code(ExitCode.INTERRUPTED));
        });
        Runtime.getRuntime().addShutdownHook(interrupt);
        command.start();
        command.join();
        try {
            Runtime.getRuntime().removeShutdownHook(interrupt);
        } catch (IllegalStateException _) {
            // A signal ends the process, and the thread above says with which code.
            return;
        }
        // Not System.exit: it sets up the logging, to ask whether the exit is to be logged.
        Runtime.getRuntime().halt(code.get());
    }

    /**
     * Runs one command in this process.
     *
     * @return the exit code
     */
    public static int run(Terminal outer, String... arguments) {
        Locale locale = Language.of(arguments, outer.environment());
        Terminal terminal = outer.inLanguage(locale);
        System.setProperty("java.util.logging.config.class", Logging.class.getName());
        // picocli would look for Groovy, and for that open every jar.
        System.setProperty("picocli.disable.closures", "true");
        // It would warn of a quote in a list, which is an ordinary character here.
        System.setProperty("picocli.trace", "OFF");
        // The same for types of java.sql, which the runtime of the archive does not have.
        System.setProperty("picocli.converters.excludes", "java\\.sql\\..*");
        try {
            CommandLine line = JangadaCommand.line(terminal, CommandTree.in(arguments));
            line.setResourceBundle(HelpWords.unbreakable(
                    ResourceBundle.getBundle("dev.jangada.cli.help", locale, BundleFiles.CONTROL)));
            // The help goes through a buffer, because picocli would report a closed output in its own way.
            var help = new StringWriter();
            line.setOut(new PrintWriter(help));
            line.setErr(terminal.err());
            line.setColorScheme(CommandLine.Help.defaultColorScheme(
                    terminal.colours() ? CommandLine.Help.Ansi.ON : CommandLine.Help.Ansi.OFF));
            line.setHelpFactory((command, colours) -> CommandHelp.of(command, colours));
            line.setUsageHelpWidth(Math.clamp(terminal.width(), 60, 120));
            line.setUsageHelpLongOptionsMaxWidth(32);
            // Set and not put, so that it is for the commands below too.
            var sections = new HashMap<>(line.getHelpSectionMap());
            sections.put(CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER, HelpExamples::of);
            line.setHelpSectionMap(sections);
            RootHelp.install(line);
            line.setCaseInsensitiveEnumValuesAllowed(true);
            line.setAbbreviatedOptionsAllowed(false);
            line.registerConverter(Path.class, Main::path);
            line.registerConverter(boolean.class, Main::isOn);
            line.registerConverter(Boolean.class, Main::isOn);
            line.setParameterExceptionHandler(
                    (exception, given) -> UsageErrorReport.print(terminal, exception, List.of(given)));
            line.setExecutionExceptionHandler((exception, command, result) -> {
                if (DamageReason.isArchived(exception)) {
                    // Nothing is damaged, so a repair would change nothing.
                    line.<JangadaCommand>getCommand().globals().dropDamageAdvice();
                }
                return FailureReport.print(
                        terminal,
                        RepositoryAccessOptions.namingCopy(command.getCommandSpec(), exception),
                        FailureReport.isVerbose(result));
            });
            int code = execute(line, terminal, HomePaths.in(arguments, terminal.environment()));
            if (code == code(ExitCode.CORRUPT)) {
                line.<JangadaCommand>getCommand().globals().printDamageAdvice();
            }
            terminal.out().print(HelpWords.restored(help.toString()));
            terminal.flush();
            return code;
        } catch (UncheckedIOException e) {
            // The last lines, or the help, could not be written.
            return FailureReport.print(terminal, e, false);
        }
    }

    /** Runs a command, and reports also errors that picocli does not catch, such as a lack of memory. */
    private static int execute(CommandLine line, Terminal terminal, String... arguments) {
        try {
            return line.execute(arguments);
        } catch (Error e) {
            return FailureReport.print(terminal, e, FailureReport.isVerbose(line.getParseResult()));
        }
    }

    /** Reads a path. An empty one is refused: it would be the current directory, but is mostly a variable without a value. */
    private static Path path(String text) {
        if (text.isEmpty()) {
            throw new CommandLine.TypeConversionException("an empty path");
        }
        return Path.of(text);
    }

    /** Reads the value of a switch, as in {@code --stopped=false}. picocli takes an empty one as off. */
    private static Boolean isOn(String text) {
        return !text.isEmpty()
                && OnOff.parse(text.toLowerCase(Locale.ROOT))
                        .orElseThrow(() -> new CommandLine.TypeConversionException(text));
    }

    /** The number of an exit code. */
    static int code(ExitCode code) {
        return code.code();
    }
}
