package dev.jangada.cli.cluster;

import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TerminalSignal;
import dev.jangada.cli.terminal.TerminalWidth;
import dev.jangada.kubespray.playbook.PlaybookEvent;
import dev.jangada.kubespray.run.RunReport;
import dev.jangada.operations.install.ChangeListener;
import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Shows what a playbook does: a line for each play, role and failure, and on a terminal a last line with the current task, the tries, and
 * the time.
 */
final class LiveView implements ChangeListener.PlaybookView {

    private static final long EVERY_MILLIS = 500;

    /** A second Ctrl-C within this time stops Ansible. */
    private static final long CONFIRMED_MILLIS = 15_000;

    /** A task that fails on all of a hundred hosts must not push everything else off the screen. */
    private static final int MOST_FAILURES = 4;

    /** Messages of failures can fill a screen. They are whole at the end of the run. */
    private static final int MOST_LINES = 3;

    /** How often a question is asked before the run is stopped for lack of an answer. */
    private static final int MAX_PROMPTS = 5;

    private final Terminal terminal;
    private final TerminalWidth width;
    private final Optional<RunReport> before;
    private final long begun = System.nanoTime();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("live-view").factory());

    private final Set<String> roles = new HashSet<>();
    private Optional<TerminalSignal> ctrlC = Optional.empty();
    private boolean isPlayShown;
    private boolean isPaused;
    private int plays;
    private int play;
    private String playName = "";
    private String task = "";
    private String tries = "";
    private int failures;
    private long taskBegun = begun;
    private long asked;
    private boolean isShown;

    /**
     * Begins to show a run.
     *
     * @param before an earlier run that did the same, for the time that is left
     */
    LiveView(Jangada jangada, Optional<RunReport> before) {

        this.terminal = jangada.terminal();
        this.width = new TerminalWidth(terminal);
        this.before = before;
        if (terminal.errIsTerminal() && !terminal.isQuiet()) {
            var _ = clock.scheduleAtFixedRate(this::show, EVERY_MILLIS, EVERY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public synchronized void on(PlaybookEvent event) {
        event.type().ifPresent(type -> {
            if (type != PlaybookEvent.Type.RESULT && type != PlaybookEvent.Type.RETRY) {
                endTask();
            }
            switch (type) {
                case PLAYBOOK -> {
                    plays = event.number("plays");
                    play = 0;
                    line(terminal.text(ClusterMessage.LIVE_PLAYBOOK, event.text("name")));
                }
                case PLAY -> {
                    play = event.number("number");
                    playName = event.text("name");
                    isPlayShown = false;
                    roles.clear();
                }
                case TASK -> {
                    // Ansible also announces plays without hosts, and all those after the last host has failed.
                    if (!isPlayShown) {
                        line(shortened("%8s  %d/%d  %s".formatted(time(begun), play, plays, playName), 1));
                        isPlayShown = true;
                    }
                    task = event.text("name");
                    taskBegun = System.nanoTime();
                    tries = "";
                }
                case RETRY ->
                    tries = " · "
                            + terminal.text(
                                    ClusterMessage.LIVE_TRIES,
                                    event.text("host"),
                                    event.number("attempt"),
                                    event.number("attempts"));
                case RESULT -> result(event);
                case RECAP -> task = "";
            }
        });
    }

    private void endTask() {
        if (failures > MOST_FAILURES) {
            line(" ".repeat(10) + terminal.text(ClusterMessage.LIVE_MORE_FAILED, failures - MOST_FAILURES));
        }
        failures = 0;
    }

    private void result(PlaybookEvent event) {
        // A task is named "ROLE : TASK". One play can take ten minutes, and its name says little about its roles.
        String role = task.substring(0, Math.max(0, task.indexOf(" : ")));
        if (event.text("status").equals("changed") && !role.isEmpty() && roles.add(role)) {
            line(shortened("%8s      %s".formatted(time(begun), role), 1));
        }
        boolean isUnreachable = event.text("status").equals("unreachable");
        if ((isUnreachable || event.text("status").equals("failed")) && ++failures <= MOST_FAILURES) {
            var failure = new RunReport.Failure(event.text("host"), task, event.text("message"), isUnreachable);
            line(shortened(" ".repeat(10) + RunText.sentence(terminal, failure.host(), failure), MOST_LINES));
        }
    }

    @Override
    public void printed(String line) {
        // It is in the log. Here the events tell the same in fewer lines.
    }

    /** Only "yes" continues. Enter does not: a key pressed earlier, or a closed terminal, would look the same. */
    @Override
    public boolean confirm(String prompt) {
        setPaused(true);
        try {
            if (!terminal.canAsk()) {
                terminal.note(ClusterMessage.PAUSE_UNANSWERED, prompt);
                return false;
            }
            for (int attempt = 0; attempt < MAX_PROMPTS; attempt++) {
                terminal.prompt(Terminal.printable(terminal.text(ClusterMessage.ASK_CONTINUE, prompt)));
                String answer = terminal.in().line().strip().toLowerCase(Locale.ROOT);
                if (answer.matches("y|yes|s|sim|n|no|não|nao")) {
                    return !answer.startsWith("n");
                }
            }
            return false;
        } finally {
            setPaused(false);
        }
    }

    private synchronized void setPaused(boolean paused) {
        clear();
        isPaused = paused;
    }

    /** Handles Ctrl-C until the view is closed: the first one only warns. */
    synchronized void onSecondCtrlC(Runnable stop) {
        ctrlC = TerminalSignal.ctrlC(() -> {
            if (isStopWanted()) {
                stop.run();
            }
        });
    }

    /**
     * Says that Ctrl-C was pressed, and that a second one stops Ansible.
     *
     * @return whether this is the second one
     */
    synchronized boolean isStopWanted() {
        long now = System.nanoTime();
        boolean isSecond = asked != 0 && TimeUnit.NANOSECONDS.toMillis(now - asked) < CONFIRMED_MILLIS;
        asked = now;
        clear();
        terminal.note(isSecond ? ClusterMessage.STOPPING : ClusterMessage.STOP_ASK);
        return isSecond;
    }

    private void line(String text) {
        if (!terminal.isQuiet()) {
            clear();
            if (terminal.errIsTerminal()) {
                terminal.progress(text.stripTrailing());
            } else {
                // A log keeps one line for each event.
                terminal.err().println(Terminal.printable(text.stripTrailing()));
            }
            terminal.err().flush();
        }
    }

    private synchronized void show() {
        if (task.isEmpty() || isPaused) {
            return;
        }
        String left = before.flatMap(report -> report.left(playName, task))
                .map(rest -> rest.minusNanos(System.nanoTime() - taskBegun))
                .filter(rest -> rest.toSeconds() > 0)
                .map(rest -> " · " + terminal.text(ClusterMessage.LIVE_LEFT, Math.max(1, rest.toMinutes())))
                .orElse("");
        // The end of the line says what a person waits for, so the name of the task is what is cut.
        String end = tries + left;
        String begin = "%8s  %s".formatted(time(begun), task);
        int room = Math.max(20, width.columns() - 1 - end.length());
        terminal.startOfLine();
        terminal.err().print(Terminal.printable(shortened(cut(begin, room) + end, 1)));
        terminal.err().flush();
        isShown = true;
    }

    /** A text that needs no more than some lines of the terminal; anything else gets it whole. */
    private String shortened(String text, int lines) {
        return terminal.errIsTerminal() ? cut(text, lines * width.columns() - 1) : text;
    }

    private static String cut(String text, int length) {
        return text.codePointCount(0, text.length()) <= length
                ? text
                : text.substring(0, text.offsetByCodePoints(0, Math.max(0, length - 1))) + "…";
    }

    /** The clock in front of each line, such as {@code 12:07}. */
    private static String time(long since) {
        Duration duration = Duration.ofNanos(System.nanoTime() - since);
        return "%d:%02d".formatted(duration.toMinutes(), duration.toSecondsPart());
    }

    private void clear() {
        if (isShown) {
            terminal.startOfLine();
            isShown = false;
        }
    }

    @Override
    public synchronized void close() {
        ctrlC.ifPresent(TerminalSignal::close);
        clock.shutdownNow();
        width.close();
        task = "";
        clear();
    }
}
