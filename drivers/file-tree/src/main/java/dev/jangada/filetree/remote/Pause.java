package dev.jangada.filetree.remote;

import dev.jangada.concurrent.Background;
import dev.jangada.filetree.TreeMessage;
import dev.jangada.filetree.entry.BlockInput;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.HostScript;
import dev.jangada.problem.ByteSize;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Freezes the processes that write to some directories of a host, and stages what has changed in them. A guard on the host thaws them after
 * the budget at the latest. The staged data exists until this is closed. For one use, by one thread at a time.
 */
public final class Pause implements AutoCloseable {

    private static final String SCRIPT_TEXT = Flush.FUNCTION + HostScript.text(Pause.class, "pause.sh");
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(15);

    /** Few hosts stage faster, so more data is not even rehearsed. */
    private static final long MAX_BYTES_PER_MILLISECOND = 1 << 20;

    /**
     * The control groups to freeze.
     *
     * @param parent a POSIX extended regular expression for the names of groups that may contain all members, without {@code #}
     * @param members a part of the name of each group that has processes, such as the ID of a container
     */
    public record Groups(String parent, List<String> members) {}

    /**
     * How long the processes may be frozen.
     *
     * @param advice a sentence that says what sets this limit, and how to raise it
     */
    public record Budget(Duration time, LocalizedMessage advice) {
        /** The limit of the settings. */
        public static Budget configured(Duration time) {
            return new Budget(time, LocalizedMessage.of(TreeMessage.PAUSE_LIMIT_OF_SETTING));
        }
    }

    /**
     * A directory that was captured while its writers ran.
     *
     * @param since the time on the host from which changes may be missing in that capture
     * @param youngBytes the size of the files that had changed since then
     */
    public record Directory(RemoteDirectory remote, Instant since, long youngBytes) {}

    private final ConnectedHost host;
    private final Groups groups;
    private final Duration budget;
    private final LocalizedMessage advice;
    private final Pipe toHost = new Pipe();
    private final Pipe fromHost = new Pipe();
    private @Nullable Background<CommandResult> running;
    private final BufferedReader events = new BufferedReader(new InputStreamReader(output(), StandardCharsets.UTF_8));
    private final List<Staged> staged = new ArrayList<>();
    private Staged last = new Staged(0, "", new Staged.Range(0, 0), new Staged.Range(0, 0));
    private List<Directory> directories = List.of();
    private String flushed = "";
    private Optional<Problem> failure = Optional.empty();
    private volatile Phase phase = Phase.REHEARSING;
    private Duration length = Duration.ZERO;

    /** Whether the host waits for Jangada, which has no work of its own. */
    private boolean onlyWaits;

    /** Whether Jangada has nevertheless answered after the budget, so that a larger one would not help. */
    private boolean isLate;

    private enum Phase {
        REHEARSING,
        READY,
        FREEZING,
        FROZEN,
        THAWED
    }

    /** Does nothing yet. */
    public Pause(ConnectedHost host, Groups groups, Budget budget) {
        this.host = host.asRoot();
        this.groups = groups;
        this.budget = budget.time();
        this.advice = budget.advice();
    }

    /** Lets the host {@link Flush} some file systems as soon as their writers are frozen. Call it before the rehearsal. */
    public void flush(String mountPoints) {
        flushed = mountPoints;
    }

    /** How long the processes were frozen, even if the pause failed. Zero if they were not, or if the host did not report it. */
    public Duration length() {
        return length;
    }

    /**
     * Pauses, and returns after the thaw.
     *
     * @param meanwhile further work for the pause, such as taking snapshots
     * @param expected how long that work takes
     * @return the staged data of each directory
     * @throws Problem if the work would not fit, or was not done while the processes were frozen
     */
    public List<Staged> run(List<Directory> directories, Optional<Runnable> meanwhile, Duration expected) {
        rehearse(directories, 1, meanwhile.map(_ -> expected));
        return freeze(meanwhile.orElse(() -> {}));
    }

    /** The time that work may be expected to take. A third is left for a disk or a network that is slower than before. */
    Duration workLimit() {
        return budget.multipliedBy(2).dividedBy(3);
    }

    private long youngBytes() {
        return directories.stream().mapToLong(Directory::youngBytes).sum();
    }

    /**
     * The first half of {@link #run}, which freezes nothing.
     *
     * @param pauses how many share the free space of the host
     * @param otherWork how long further work takes; if it is empty, the host thaws as soon as it has staged
     * @throws Problem if the work would not fit
     */
    public void rehearse(List<Directory> directories, int pauses, Optional<Duration> otherWork) {
        this.directories = directories;
        onlyWaits = otherWork.filter(Duration::isZero).isPresent();
        Duration rehearsalLimit = workLimit();
        Duration expected = otherWork.orElse(Duration.ZERO);
        if (expected.compareTo(rehearsalLimit) > 0) {
            throw overBudget(TreeMessage.PAUSE_WORK_TOO_LONG, expected.toMillis() / 1000.0);
        }
        if (youngBytes() > rehearsalLimit.toMillis() * MAX_BYTES_PER_MILLISECOND) {
            throw refusal("slow", "");
        }
        var words = new ArrayList<>(List.of(
                "env",
                "LC_ALL=C",
                "sh",
                "-c",
                SCRIPT_TEXT,
                "pause.sh",
                seconds(budget),
                seconds(rehearsalLimit),
                otherWork.map(Pause::seconds).orElse("none"),
                Integer.toString(pauses),
                groups.parent(),
                String.join(" ", groups.members()),
                flushed,
                RemoteScript.SCRIPT_TEXT));
        directories.forEach(directory -> words.addAll(directory.remote().stagingArguments(directory.since())));
        running = Background.start(() -> {
            try {
                return host.run(new Command(words, this::heartbeats, Pipe.NO_LIMIT), fromHost.sink());
            } finally {
                fromHost.end();
            }
        });
        followWhile(() -> phase == Phase.REHEARSING);
    }

    /** The second half of {@link #run}. */
    public List<Staged> freeze(Runnable meanwhile) {
        long began = System.nanoTime();
        phase = Phase.FREEZING;
        send("go");
        followWhile(() -> phase == Phase.FREEZING);
        if (phase == Phase.FROZEN) {
            try {
                meanwhile.run();
            } catch (Problem problem) {
                failure = Optional.of(problem);
            } finally {
                isLate = onlyWaits && System.nanoTime() - began > budget.toNanos();
                send("continue");
            }
        }
        followWhile(() -> true);
        if (failure.isPresent() || staged.size() != directories.size()) {
            throw failure.orElseGet(() -> problem(TreeMessage.PAUSE_FAILED, "a directory is missing"));
        }
        return List.copyOf(staged);
    }

    /** For work during the pause: waits until the host has done its own, or has given up. */
    void awaitStaged() {
        followWhile(() -> staged.size() < directories.size());
    }

    /** Reads the events of the script, up to the thaw at most. */
    private void followWhile(BooleanSupplier isWaiting) {
        try {
            while (phase != Phase.THAWED && isWaiting.getAsBoolean()) {
                String line = events.readLine();
                if (line == null) {
                    throw problem(
                            TreeMessage.PAUSE_FAILED,
                            Objects.requireNonNull(running).await().lastError());
                }
                handle(line);
            }
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw problem(TreeMessage.PAUSE_FAILED, CommandResult.printable(String.valueOf(e.getMessage())));
        }
    }

    private void handle(String line) throws IOException {
        String[] event = (line + " ").split(" ", 3);
        switch (event[0]) {
            case "refused" -> throw refusal(event[1], event[2].strip());
            case "holder" ->
                last = new Staged(Long.parseLong(event[1]), event[2].strip(), last.listing(), last.archive());
            case "ready" -> phase = Phase.READY;
            case "frozen" -> phase = Phase.FROZEN;
            case "staged" -> {
                last = new Staged(
                        last.process(),
                        last.token(),
                        new Staged.Range(last.listing().to(), Long.parseLong(event[1])),
                        new Staged.Range(last.archive().to(), Long.parseLong(event[2].strip())));
                staged.add(last);
            }
            case "failed" ->
                failure = Optional.of(
                        switch (event[1]) {
                            case "99" -> problem(TreeMessage.PAUSE_OTHER_WRITER);
                            case "137" -> endedEarly();
                            default -> problem(TreeMessage.PAUSE_FAILED, CommandResult.printable(event[2].strip()));
                        });
            case "thawed" -> {
                length = Duration.ofMillis(Long.parseLong(event[2].strip()));
                if (phase != Phase.FROZEN && length.isPositive()) {
                    failure = Optional.of(overBudget(TreeMessage.PAUSE_NOT_FROZEN));
                } else if (failure.isEmpty() && !event[1].equals("whole")) {
                    failure = Optional.of(
                            length.compareTo(budget) < 0 ? problem(TreeMessage.PAUSE_THAWED) : endedEarly());
                }
                phase = Phase.THAWED;
            }
            default -> throw new IOException(line);
        }
    }

    private void send(String line) {
        try {
            var _ = toHost.put((line + "\n").getBytes(StandardCharsets.US_ASCII), HEARTBEAT_INTERVAL);
        } catch (TimeoutException e) {
            // The script gives up without that line, and the guard thaws.
        }
    }

    private InputStream output() {
        return new BlockInput() {
            @Override
            protected @Nullable ByteBuffer nextBlock() {
                try {
                    return fromHost.take(budget.multipliedBy(2).plus(Command.USUAL_LIMIT));
                } catch (TimeoutException e) {
                    throw problem(TreeMessage.PAUSE_NO_ANSWER);
                }
            }
        };
    }

    /** The input of the script: what is sent to it and, before the freeze and after the thaw, an empty line now and then. */
    private InputStream heartbeats() {
        return new BlockInput() {
            @Override
            protected @Nullable ByteBuffer nextBlock() {
                while (true) {
                    try {
                        return toHost.take(HEARTBEAT_INTERVAL);
                    } catch (TimeoutException e) {
                        if (phase == Phase.READY || phase == Phase.THAWED) {
                            return ByteBuffer.wrap(new byte[] {'\n'});
                        }
                    }
                }
            }
        };
    }

    private Problem refusal(String reason, String detail) {
        var size = new ByteSize.Argument(youngBytes());
        return switch (reason) {
            case "slow" -> overBudget(TreeMessage.PAUSE_TOO_LONG, size);
            case "space" -> problem(TreeMessage.PAUSE_NO_SPACE, size);
            case "groups" -> problem(TreeMessage.PAUSE_NO_GROUPS);
            case "guard" -> problem(TreeMessage.PAUSE_NO_GUARD);
            case "busy" -> problem(TreeMessage.PAUSE_BUSY);
            case "tool" -> problem(TreeMessage.PAUSE_TOOL_MISSING, CommandResult.printable(detail));
            default -> problem(TreeMessage.PAUSE_FAILED, CommandResult.printable(detail));
        };
    }

    private Problem endedEarly() {
        return overBudget(
                isLate && staged.size() == directories.size()
                        ? TreeMessage.PAUSE_NOT_CONTINUED
                        : TreeMessage.PAUSE_ENDED_EARLY);
    }

    private Problem overBudget(TreeMessage message, Object... more) {
        return problem(
                message,
                Stream.concat(Stream.of(budget.toMillis() / 1000.0, advice), Stream.of(more))
                        .toArray());
    }

    private Problem problem(TreeMessage message, Object... more) {
        return new Problem(
                ExitCode.FAILED,
                message,
                Stream.concat(Stream.of(host.name()), Stream.of(more)).toArray());
    }

    private static String seconds(Duration time) {
        // For timeout, zero means no limit.
        return BigDecimal.valueOf(Math.max(1, time.toMillis()), 3).toPlainString();
    }

    /** Frees the staged data. */
    @Override
    public void close() {
        toHost.end();
        Optional.ofNullable(running).ifPresent(Background::close);
    }
}
