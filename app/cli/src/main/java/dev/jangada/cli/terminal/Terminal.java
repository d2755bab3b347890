package dev.jangada.cli.terminal;

import dev.jangada.files.UserEnvironment;
import dev.jangada.problem.ByteSize;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.PrintedTime;
import dev.jangada.problem.Problem;
import java.io.BufferedWriter;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The terminal of a command. Results go to standard output ({@link #say}, {@link #paragraph}, {@link #line}), everything else to standard
 * error: {@link #note} and {@link #warn} always, {@link #hint} and {@link #progress} unless {@code --quiet} is set, {@link #detail} only with
 * {@code --verbose}. These methods translate and replace control characters, and all but {@link #line} wrap at words. Use {@link #out} and
 * {@link #err} only for data formats.
 *
 * @param in standard input
 * @param out standard output, buffered, UTF-8
 * @param err standard error, flushed with every line
 * @param outIsTerminal whether standard output is a terminal
 * @param errIsTerminal whether standard error is a terminal
 * @param environment the process's environment
 * @param locale the user's language
 * @param quiet whether {@code --quiet} is set, which is known only after the command line is parsed
 * @param verbose the same for {@code --verbose}
 * @param openStep the step whose line waits for its duration; empty if there is none
 * @param stepWarnings if commands run as the steps of another one, the warnings that they have printed
 */
public record Terminal(
        Input in,
        PrintWriter out,
        PrintWriter err,
        boolean outIsTerminal,
        boolean errIsTerminal,
        Map<String, String> environment,
        Locale locale,
        BooleanSupplier quiet,
        BooleanSupplier verbose,
        AtomicReference<String> openStep,
        Optional<Set<String>> stepWarnings) {

    private static final int BUFFER_BYTES = 1 << 16;
    private static final int DEFAULT_WIDTH = 80;
    private static final int REPLACEMENT_CHARACTER = 0xFFFD;

    /** A terminal that is neither quiet nor verbose. */
    public Terminal(
            Input in,
            PrintWriter out,
            PrintWriter err,
            boolean outIsTerminal,
            boolean errIsTerminal,
            Map<String, String> environment,
            Locale locale) {
        this(
                in,
                out,
                err,
                outIsTerminal,
                errIsTerminal,
                environment,
                locale,
                () -> false,
                () -> false,
                new AtomicReference<>(""),
                Optional.empty());
    }

    /** The terminal of this process. */
    public static Terminal system() {
        // The launcher says which of the streams is a terminal: Java cannot tell them apart.
        Map<String, String> environment = UserEnvironment.variables();
        boolean out = environment.getOrDefault("JANGADA_STDOUT_TTY", "").equals("1");
        boolean err = environment.getOrDefault("JANGADA_STDERR_TTY", "").equals("1");
        return new Terminal(
                Input.system(environment.getOrDefault("JANGADA_STDIN_TTY", "").equals("1")),
                writer(FileDescriptor.out, out, false),
                writer(FileDescriptor.err, err, true),
                out,
                err,
                environment,
                Locale.ENGLISH);
    }

    private static PrintWriter writer(FileDescriptor descriptor, boolean isTerminal, boolean autoFlush) {
        OutputStream stream = new Output(new FileOutputStream(descriptor));
        Writer text = new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8), BUFFER_BYTES);
        return new PrintWriter(isTerminal ? new EscapingWriter(text) : text, autoFlush);
    }

    public Terminal inLanguage(Locale language) {
        return changed(copy -> copy.locale = language);
    }

    /** The same streams with other environment variables. */
    public Terminal withEnvironment(Map<String, String> variables) {
        return changed(copy -> copy.environment = variables);
    }

    /** This terminal, without hints and progress while a condition holds. */
    public Terminal quietIf(BooleanSupplier condition) {
        return changed(copy -> copy.quiet = condition);
    }

    /** This terminal, with routine notes while a condition holds. */
    public Terminal verboseIf(BooleanSupplier condition) {
        return changed(copy -> copy.verbose = condition);
    }

    /** This terminal for commands that are the steps of another one: they repeat no warning, and propose no next command. */
    public Terminal forSteps() {
        return changed(copy -> copy.stepWarnings = Optional.of(ConcurrentHashMap.newKeySet()));
    }

    public boolean isStep() {
        return stepWarnings.isPresent();
    }

    /** Whether routine notes are printed. */
    public boolean isVerbose() {
        return verbose.getAsBoolean();
    }

    /** Whether only results and warnings are printed. */
    public boolean isQuiet() {
        return quiet.getAsBoolean();
    }

    /** Whether data on standard output is coloured. See no-color.org. */
    public boolean colours() {
        return outIsTerminal && plainEnvironment();
    }

    private boolean plainEnvironment() {
        return environment.getOrDefault("NO_COLOR", "").isEmpty()
                && !environment.getOrDefault("TERM", "").equals("dumb");
    }

    /** Whether the user can be asked: sees the question and can type an answer. */
    public boolean canAsk() {
        return in.isTerminal() && errIsTerminal;
    }

    /**
     * Asks for a line without showing what is typed; empty at the end.
     *
     * @throws java.util.concurrent.CancellationException if the thread is interrupted
     * @throws Problem if it would be shown
     */
    public String secret(String question) {
        try {
            return in.secret(() -> prompt(printable(question)));
        } finally {
            // The end of the line was not shown either.
            err.println();
        }
    }

    /** Prints a question on standard error, and leaves the cursor behind it. */
    public void prompt(String question) {
        flush();
        err.print(wrappedFor(errIsTerminal, withLineBreaks(question)) + " ");
        err.flush();
    }

    /** The width of the terminal in characters. */
    public int width() {
        int width = wrapWidth(true);
        return width == Integer.MAX_VALUE ? DEFAULT_WIDTH : width;
    }

    /** Files and pipes get whole lines, for {@code grep}, unless the user sets {@code COLUMNS}. The launcher measures the terminal. */
    private int wrapWidth(boolean isTerminal) {
        String columns = environment.getOrDefault("COLUMNS", "");
        if (columns.isBlank() && isTerminal) {
            columns = environment.getOrDefault("JANGADA_TTY_COLUMNS", "");
        }
        try {
            int width = columns.isBlank() ? 0 : Integer.parseInt(columns.strip());
            return width > 0 ? width : Integer.MAX_VALUE;
        } catch (NumberFormatException e) {
            return Integer.MAX_VALUE;
        }
    }

    /** A line of prose as it fits standard output. It may contain colours, so the caller makes foreign text {@link #printable}. */
    public List<String> wrapped(String text) {
        return WordWrap.lines(text, wrapWidth(outIsTerminal));
    }

    private String wrappedFor(boolean isTerminal, String text) {
        int width = wrapWidth(isTerminal);
        return text.length() <= width
                ? text
                : Arrays.stream(text.split("\n", -1))
                        .flatMap(line -> WordWrap.lines(line, width).stream())
                        .collect(Collectors.joining("\n"));
    }

    /**
     * A message in the user's language. Its arguments are formatted as in {@link LocalizedMessage}.
     */
    public String text(Message message, @Nullable Object... arguments) {
        return LocalizedMessage.of(message, arguments).in(locale);
    }

    /** A message in the user's language. */
    public String text(LocalizedMessage message) {
        return text(message.message(), message.arguments().toArray());
    }

    /** The message of a problem in the user's language. */
    public String text(Problem problem) {
        return text(problem.localized());
    }

    /** A size with up to three digits and a unit: {@code 21.3 MB}. */
    public String size(long bytes) {
        return ByteSize.in(locale, bytes);
    }

    /** A rounded size with the exact number: {@code 21.3 MB (21,334,032 bytes)}. */
    public String exactSize(long bytes) {
        return text(TerminalMessage.BYTES_EXACT, size(bytes), bytes);
    }

    /**
     * Replaces control characters in text from clusters and files. They could send commands to the terminal, fake a line, or turn the
     * direction of writing.
     */
    public static String printable(String text) {
        return replaced(text, point -> Character.isISOControl(point) || Character.getType(point) == Character.FORMAT);
    }

    private static String withLineBreaks(String text) {
        return replaced(text, point -> Character.isISOControl(point) && point != '\n' && point != '\t');
    }

    private static String replaced(String text, IntPredicate unwanted) {
        return text.codePoints().anyMatch(unwanted)
                ? text.codePoints()
                        .map(point -> unwanted.test(point) ? REPLACEMENT_CHARACTER : point)
                        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                        .toString()
                : text;
    }

    /** Clears the current line, so that another text can be written there. */
    public void startOfLine() {
        closeStep();
        err.print("\r\033[K");
        err.flush();
    }

    /** Waits for the Enter key, and removes the question from the screen again. */
    public void pause(Message question) {
        err.print(text(question));
        err.flush();
        in.line();
        // The key has moved the cursor to the next line.
        err.print("\033[A");
        startOfLine();
    }

    /** Prints a message on standard output. Control characters in its arguments are replaced, also line breaks. */
    public void say(Message message, @Nullable Object... arguments) {
        closeStep();
        out.println(wrappedFor(
                outIsTerminal,
                text(
                        message,
                        Arrays.stream(arguments).map(this::printableArgument).toArray())));
    }

    private @Nullable Object printableArgument(@Nullable Object argument) {
        return switch (argument) {
            case null -> null;
            case Number _, Instant _, Duration _ -> argument;
            case Problem problem -> printable(text(problem));
            case LocalizedMessage message -> printable(text(message));
            default -> printable(argument.toString());
        };
    }

    /** Prints prose on standard output, wrapped at words. Control characters are replaced. */
    public void paragraph(String text) {
        wrapped(printable(text)).forEach(this::line);
    }

    /** Prints coloured prose on standard output, wrapped at words. Control characters are replaced. */
    public void paragraph(Colour colour, String text) {
        wrapped(printable(text)).forEach(line -> line(colour, line));
    }

    /** Prints data or a command on standard output, as one line. Control characters are replaced. */
    public void line(String text) {
        closeStep();
        out.println(printable(text));
    }

    /** Prints coloured data on standard output, as one line. Control characters are replaced. */
    public void line(Colour colour, String text) {
        closeStep();
        out.println(colour.of(this, printable(text)));
    }

    /** Prints a table on standard output, with narrower gaps if it is too wide. Control characters are replaced. */
    public void print(TextTable table) {
        table.lines(wrapWidth(outIsTerminal)).forEach(this::line);
    }

    /** Prints prose on standard error, unless {@code --quiet} is set. Control characters are replaced. */
    public void progress(String text) {
        if (!isQuiet()) {
            printError(printable(text));
        }
    }

    /** Prints a step like {@link #progress}, but leaves its line open for {@link #stepEnds}. Any other output ends the line. */
    public void stepBegins(String step) {
        if (!isQuiet()) {
            flush();
            err.print(wrappedFor(errIsTerminal, printable(step)));
            err.flush();
            openStep.set(step);
        }
    }

    /** Adds its duration to the line of a step. If something was printed in between, the step is repeated. */
    public void stepEnds(String step, Duration took) {
        String end = " (" + PrintedTime.duration(locale, took) + ")";
        if (step.equals(openStep.get())) {
            openStep.set("");
            String begun = wrappedFor(errIsTerminal, printable(step));
            String whole = wrappedFor(errIsTerminal, printable(step) + end);
            err.println(whole.startsWith(begun) ? whole.substring(begun.length()) : end);
        } else {
            progress(step + end);
        }
    }

    private void closeStep() {
        if (!openStep.getAndSet("").isEmpty()) {
            err.println();
        }
    }

    /** Prints a routine {@link #note}, only with {@code --verbose}. Never for something that is missing or needs a decision. */
    public void detail(Message message, @Nullable Object... arguments) {
        if (isVerbose()) {
            note(message, arguments);
        }
    }

    /** Prints a {@link #note}, unless {@code --quiet} is set. */
    public void hint(Message message, @Nullable Object... arguments) {
        if (!isQuiet()) {
            note(message, arguments);
        }
    }

    /** Prints a warning on standard error, also with {@code --quiet}. */
    public void warn(Message message, @Nullable Object... arguments) {
        warn(LocalizedMessage.of(message, arguments));
    }

    /** Prints a warning on standard error, also with {@code --quiet}. */
    public void warn(LocalizedMessage warning) {
        if (stepWarnings.map(printed -> printed.add(text(warning))).orElse(true)) {
            note(TerminalMessage.WARNING, warning);
        }
    }

    /** Prints a problem as a warning on standard error, also with {@code --quiet}. */
    public void warn(Problem warning) {
        warn(warning.localized());
    }

    /** Prints a message on standard error, also with {@code --quiet}. Only messages of this program may have several lines. */
    public void note(Message message, @Nullable Object... arguments) {
        printError(withLineBreaks(text(message, arguments)));
    }

    private void printError(String text) {
        closeStep();
        if (outIsTerminal) {
            // Both are on the same screen, where the note belongs behind what was printed before.
            out.flush();
        }
        err.println(wrappedFor(errIsTerminal, text));
    }

    /**
     * Flushes both outputs.
     *
     * @throws java.io.UncheckedIOException if standard output cannot be written
     */
    public void flush() {
        closeStep();
        out.flush();
        err.flush();
    }

    private Terminal changed(Consumer<Copy> change) {
        var copy = new Copy();
        change.accept(copy);
        return new Terminal(
                in,
                out,
                err,
                outIsTerminal,
                errIsTerminal,
                copy.environment,
                copy.locale,
                copy.quiet,
                copy.verbose,
                openStep,
                copy.stepWarnings);
    }

    /** The components that a copy can change. */
    private final class Copy {
        Map<String, String> environment = environment();
        Locale locale = locale();
        BooleanSupplier quiet = quiet();
        BooleanSupplier verbose = verbose();
        Optional<Set<String>> stepWarnings = stepWarnings();
    }
}
