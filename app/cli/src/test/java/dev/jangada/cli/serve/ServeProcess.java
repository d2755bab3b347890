package dev.jangada.cli.serve;

import dev.jangada.cli.CliResult;
import dev.jangada.cli.Main;
import dev.jangada.cli.terminal.Input;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.lab.Wait;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code jangada serve} on a thread of the test, from when it has said where it listens. */
final class ServeProcess {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final CompletableFuture<Integer> code = new CompletableFuture<>();
    private final Thread thread;
    private final MatchResult found;

    /**
     * Starts it.
     *
     * @param ready what it prints when it listens
     * @param words the options and sources of the command line
     */
    ServeProcess(Map<String, String> environment, Pattern ready, String... words) {
        var terminal = new Terminal(
                Input.NOTHING,
                new PrintWriter(out),
                new PrintWriter(err, true),
                false,
                false,
                environment.containsKey("HOME") ? environment : CliResult.isolated(environment),
                Locale.ENGLISH);
        this.thread = Thread.ofVirtual()
                .name("serve")
                .start(() -> code.complete(Main.run(
                        terminal,
                        Stream.concat(Stream.of("serve"), Stream.of(words)).toArray(String[]::new))));
        Wait.until(
                TIMEOUT,
                () -> code.isDone() || ready.matcher(out.toString()).find(),
                () -> new IllegalStateException(err.toString()));
        Matcher printed = ready.matcher(out.toString());
        if (!printed.find()) {
            throw new IllegalStateException(err.toString());
        }
        this.found = printed.toMatchResult();
    }

    /** What it printed when it was ready. */
    MatchResult found() {
        return found;
    }

    /** What it wrote to standard error. */
    String err() {
        return err.toString();
    }

    /** Ends it as Ctrl-C does; gives its exit code. */
    int end() {
        thread.interrupt();
        return code.join();
    }
}
