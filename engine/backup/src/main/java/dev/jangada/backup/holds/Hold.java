package dev.jangada.backup.holds;

import dev.jangada.backup.format.Backup;
import dev.jangada.problem.ByteSize;
import dev.jangada.problem.LocalizedMessage;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Something that newer backups lack, and its last good copy, which retention keeps.
 *
 * @param subject what is lacking, as the user names it in {@code backup create --accept}: one of the constants, {@code host:NAME}, {@code namespace:NAME}, {@code revision:NUMBER} or
 *     {@code NAMESPACE/PVC}
 * @param copy empty if there is none, for example for a host that could never be read
 */
public record Hold(String subject, HoldReason reason, Instant since, Optional<Copy> copy) {

    public static final String OBJECTS = "objects";
    public static final String ETCD = "etcd";
    /** All hosts, if not even their names are known. */
    public static final String HOSTS = "hosts";

    public static final String CLUSTER = "cluster";
    public static final String CLOCK = "clock";

    /** The content of a backup that could not be read when the next one was made. */
    public static final String UNCOMPARED = "uncompared";

    /** The recorded changes. */
    public static final String CHANGES = "changes";

    private static final String HOST_PREFIX = "host:";
    private static final String NAMESPACE_PREFIX = "namespace:";
    private static final int TAG_FIELDS = 5;

    /**
     * The last good copy.
     *
     * @param time the date of the backup, or when the volume backup finished; unlike an ID, it is the same in every repository
     * @param bytes the size of the held part
     * @param source what to pass to {@code --from}
     */
    public record Copy(Instant time, long bytes, String source) {

        /** A copy that is selected by its time. */
        public static Copy at(Instant time, long bytes) {
            return new Copy(
                    time,
                    bytes,
                    "backup:@" + time.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1));
        }

        static Copy in(Backup backup, long bytes) {
            return new Copy(backup.time(), bytes, backup.sourceName());
        }
    }

    /** The subject for the files of a host. */
    public static String host(String name) {
        return HOST_PREFIX + name;
    }

    /** The name of the host, if the subject is one. */
    public Optional<String> hostName() {
        return subject.startsWith(HOST_PREFIX)
                ? Optional.of(subject.substring(HOST_PREFIX.length()))
                : Optional.empty();
    }

    /** The subject for what was deleted in a namespace, or with it. */
    public static String ofNamespace(String name) {
        return NAMESPACE_PREFIX + name;
    }

    /** The subject for the last backed-up state of etcd before a recovery. */
    static String ofRevision(long revision) {
        return "revision:" + revision;
    }

    /** The name of the namespace, if the subject is one. */
    public Optional<String> namespace() {
        return Optional.of(subject)
                .filter(_ -> subject.startsWith(NAMESPACE_PREFIX))
                .map(_ -> subject.substring(NAMESPACE_PREFIX.length()));
    }

    /** Whether the subject is a PVC or a database dump. */
    public boolean isVolume() {
        return hostName().isEmpty() && subject.contains("/");
    }

    /** Whether the user is notified until the hold ends. */
    public boolean needsAttention() {
        return reason.needsAttention();
    }

    /** When the hold expires; empty if it does not. */
    public Optional<Instant> until() {
        return reason.limit().map(since::plus);
    }

    /** Whether the hold has expired by a time. */
    public boolean hasExpired(Instant now) {
        return until().filter(now::isAfter).isPresent();
    }

    /** The size of the held copy; zero without one. */
    public long bytes() {
        return copy.map(Copy::bytes).orElse(0L);
    }

    public Hold withCopy(Optional<Copy> other) {
        return new Hold(subject, reason, since, other);
    }

    /** The reason in a few words, without a capital letter or a period. */
    public LocalizedMessage why() {
        return LocalizedMessage.of(
                reason.message(),
                switch (subject) {
                    case OBJECTS -> LocalizedMessage.of(HoldMessage.THE_OBJECTS);
                    case ETCD -> LocalizedMessage.of(HoldMessage.THE_ETCD);
                    case HOSTS -> LocalizedMessage.of(HoldMessage.THE_HOSTS);
                    default ->
                        namespace()
                                .map(name -> LocalizedMessage.of(HoldMessage.THE_NAMESPACE, name))
                                .orElseGet(() -> LocalizedMessage.of(
                                        isVolume() ? HoldMessage.THE_VOLUME : HoldMessage.THE_HOST,
                                        hostName().orElse(subject)));
                });
    }

    /**
     * The reason, the copy with its size, and the next step, in sentences.
     *
     * @param commands writes words as a command line for this cluster
     */
    public LocalizedMessage describe(Function<String[], String> commands) {
        // Only the status knows the partial backup that has the cause.
        return describe(commands, fixCause(commands, "jangada", "status"));
    }

    /** The same, with the ID of the backup that shows why a part could not be read. */
    public LocalizedMessage describe(Function<String[], String> commands, String newest) {
        return describe(commands, fixCause(commands, "jangada", "backup", "show", newest));
    }

    private LocalizedMessage describe(Function<String[], String> commands, LocalizedMessage fixCause) {
        String acceptCommand = releaseCommand(commands);
        if (reason == HoldReason.WRONG_CLOCK) {
            return LocalizedMessage.of(HoldMessage.NOTHING_REMOVED, since, why(), acceptCommand);
        }
        if (copy.isEmpty()) {
            return LocalizedMessage.of(HoldMessage.WITHOUT_COPY, since, why(), fixCause);
        }
        Copy held = copy.get();
        if (reason == HoldReason.UNCOMPARED) {
            return LocalizedMessage.of(
                    HoldMessage.HELD_UNCOMPARED, held.source(), held.time(), until().orElseThrow(), acceptCommand);
        }
        if (reason == HoldReason.TIME_JUMP) {
            return LocalizedMessage.of(HoldMessage.AGES_FROM, until().orElseThrow(), held.time(), why());
        }
        LocalizedMessage next =
                reason == HoldReason.UNREAD ? fixCause : nextStep(commands.apply(restoreWords(held)), acceptCommand);
        return LocalizedMessage.of(
                HoldMessage.WITH_COPY,
                since,
                why(),
                held.source(),
                held.time(),
                new ByteSize.Argument(held.bytes()),
                next);
    }

    /** As {@link #describe}, if the held backup is damaged, so that a restore from it is no next step. */
    public LocalizedMessage describeDamaged(Function<String[], String> commands, String newest) {
        Copy held = copy.orElseThrow();
        LocalizedMessage next = reason == HoldReason.UNREAD
                ? fixCause(commands, "jangada", "backup", "show", newest)
                : LocalizedMessage.of(
                        HoldMessage.OTHER_OR_ACCEPT,
                        commands.apply(new String[] {"jangada", "backup", "list"}),
                        releaseCommand(commands));
        return reason == HoldReason.WRONG_CLOCK || reason == HoldReason.UNCOMPARED
                ? describe(commands)
                : LocalizedMessage.of(HoldMessage.WITH_DAMAGED_COPY, since, why(), held.source(), held.time(), next);
    }

    private static LocalizedMessage fixCause(Function<String[], String> commands, String... details) {
        return LocalizedMessage.of(HoldMessage.FIX_CAUSE, commands.apply(details));
    }

    /** The command with which the user ends the hold. */
    public String releaseCommand(Function<String[], String> commands) {
        return commands.apply(
                subject.equals(CHANGES)
                        ? new String[] {"jangada", "schedule", "remove", "--continuous"}
                        : new String[] {"jangada", "backup", "create", "--accept", subject});
    }

    private String[] restoreWords(Copy held) {
        Stream<String> command = hostName()
                .map(host -> Stream.of("jangada", "hosts", "restore", "--host", host))
                .orElseGet(() -> isVolume()
                        ? Stream.of("jangada", "volumes", "restore", subject)
                        : Stream.of("jangada", "restore"));
        return Stream.concat(command, Stream.of("--from", held.source())).toArray(String[]::new);
    }

    private LocalizedMessage nextStep(String restoreCommand, String acceptCommand) {

        if (needsAttention()) {
            return LocalizedMessage.of(
                    isVolume() && reason == HoldReason.SHRUNK ? HoldMessage.CHECK_DISK : HoldMessage.RESTORE_OR_ACCEPT,
                    restoreCommand,
                    acceptCommand);
        }
        return until().map(end -> LocalizedMessage.of(HoldMessage.EXPIRES, end))
                .orElseGet(() -> LocalizedMessage.of(HoldMessage.RELEASE, acceptCommand));
    }

    /** The hold as the tag of a snapshot. */
    public String tag() {
        return Backup.HOLD_PREFIX
                + String.join(
                        ";",
                        reason.code(),
                        since.toString(),
                        copy.map(held -> held.time().toString()).orElse(""),
                        Long.toString(bytes()),
                        subject);
    }

    /** The holds among the tags of a snapshot. Tags that this version does not understand are skipped. */
    public static List<Hold> among(List<String> tags) {
        return tags.stream()
                .filter(tag -> tag.startsWith(Backup.HOLD_PREFIX))
                .flatMap(tag -> parse(tag).stream())
                .toList();
    }

    private static Optional<Hold> parse(String tag) {
        String[] fields = tag.substring(Backup.HOLD_PREFIX.length()).split(";", TAG_FIELDS);
        try {
            return HoldReason.of(fields[0])
                    .filter(_ -> fields.length == TAG_FIELDS)
                    .map(reason -> new Hold(
                            fields[4],
                            reason,
                            Instant.parse(fields[1]),
                            Optional.of(fields[2])
                                    .filter(time -> !time.isEmpty())
                                    .map(time -> Copy.at(Instant.parse(time), Long.parseLong(fields[3])))));
        } catch (DateTimeException | NumberFormatException editedWithRestic) {
            return Optional.empty();
        }
    }
}
