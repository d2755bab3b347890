package dev.jangada.operations.source;

import dev.jangada.backup.Backups;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneId;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The name of a source: {@code live[:CONTEXT]}, {@code dump:PATH}, {@code etcd:FILE[@POINT]}, {@code backup:[ID][@POINT]} or
 * {@code velero:LOCATION[#NAME]}, where POINT is a {@link PointInTime}. {@code toString()} returns that text.
 */
public sealed interface SourceName {

    /** The text of {@link Live#CURRENT}, for option defaults and URLs. */
    String LIVE = "live";

    /**
     * A running cluster.
     *
     * @param context its context in the kubeconfig; empty for the current one
     */
    record Live(Optional<String> context) implements SourceName {

        /** The cluster of the current context. */
        public static final Live CURRENT = new Live(Optional.empty());

        /** The cluster of a context, or of the current one if the name is empty. */
        public Live(String context) {
            this(Optional.of(context).filter(name -> !name.isEmpty()));
        }

        @Override
        public String toString() {
            return LIVE + context.map(name -> ":" + name).orElse("");
        }
    }

    /**
     * A dump directory, or a file or directory of manifests.
     *
     * @param path where it is
     */
    record Dump(Path path) implements SourceName {

        private static final String PREFIX = "dump:";

        @Override
        public String toString() {
            return PREFIX + path;
        }
    }

    /**
     * A Velero backup.
     *
     * @param location an archive, a directory, or {@code s3:} and a bucket
     * @param backup the name of a backup in a bucket or in a copy of one
     */
    record Velero(String location, Optional<String> backup) implements SourceName {

        private static final String PREFIX = "velero:";

        /** An existing file is meant even if its own name has a "#". */
        private static Velero of(String text) {
            int separator = text.lastIndexOf('#');
            if (separator <= 0 || Files.exists(Path.of(text))) {
                return new Velero(text, Optional.empty());
            }
            return new Velero(
                    text.substring(0, separator),
                    Optional.of(text.substring(separator + 1)).filter(name -> !name.isEmpty()));
        }

        boolean isBucket() {
            return location.startsWith("s3:");
        }

        @Override
        public String toString() {
            return PREFIX + location + backup.map(name -> "#" + name).orElse("");
        }
    }

    /** A source that has etcd's history, and can be read at an earlier point in time. */
    sealed interface Versioned extends SourceName {

        /** The state to read; empty for the newest. */
        Optional<PointInTime> at();

        /**
         * The revision to read; empty for the newest state.
         *
         * @throws Problem if the name has a time instead, which the caller has not resolved
         */
        default OptionalLong revision() {
            return switch (at().orElse(null)) {
                case null -> OptionalLong.empty();
                case PointInTime.Revision(long number) -> OptionalLong.of(number);
                case PointInTime.Time _, PointInTime.Now _ ->
                    throw new Problem(ExitCode.USAGE, SourceMessage.TIME_NOT_SUPPORTED, toString());
            };
        }
    }

    /**
     * A file of etcd.
     *
     * @param file a snapshot, a database, a data directory or an archive
     * @param at the state to read; empty for the newest
     */
    record EtcdFile(Path file, Optional<PointInTime> at) implements Versioned {

        private static final String PREFIX = "etcd:";

        /** The newest state in a file. */
        public EtcdFile(Path file) {
            this(file, Optional.empty());
        }

        /** The state at a revision; the newest if it is empty. */
        public EtcdFile(Path file, OptionalLong revision) {
            this(
                    file,
                    revision.stream()
                            .<PointInTime>mapToObj(PointInTime.Revision::new)
                            .findFirst());
        }

        /** An existing file is meant even if its own name ends like a point in time. */
        private static EtcdFile of(String text) {
            int separator = text.lastIndexOf('@');
            if (separator > 0 && !isInFolderName(text, separator) && !Files.exists(Path.of(text))) {
                Path file = Path.of(text.substring(0, separator));
                String suffix = text.substring(separator + 1);
                Optional<PointInTime> at = pointInTime(suffix);
                if (Files.exists(file) && at.isEmpty()) {
                    throw new Problem(ExitCode.USAGE, SourceMessage.NO_REVISION, suffix, file);
                }
                if (Files.exists(file) || at.orElse(null) instanceof PointInTime.Revision) {
                    return new EtcdFile(file, at);
                }
            }
            return new EtcdFile(Path.of(text));
        }

        /** A slash after the separator continues the path, unless the text before the separator is a file: dates have slashes too. */
        private static boolean isInFolderName(String text, int separator) {
            return text.indexOf('/', separator) >= 0 && !Files.isRegularFile(Path.of(text.substring(0, separator)));
        }

        @Override
        public String toString() {
            return PREFIX + file + at.map(point -> "@" + point).orElse("");
        }
    }

    /**
     * A backup in the repository.
     *
     * @param id an ID, the beginning of one, or {@code latest}; empty if the point in time selects the backup
     * @param at the state to read, from its etcd snapshot or from later changes; empty for the objects as the backup has them
     */
    record StoredBackup(String id, Optional<PointInTime> at) implements Versioned {

        public static final StoredBackup LATEST = new StoredBackup(Backups.LATEST);

        /** Whether it asks for the newest state, and not for a certain backup or time. */
        public boolean isNewest() {
            return (id.isEmpty() || id.equals(Backups.LATEST))
                    && at.stream().allMatch(PointInTime.Now.class::isInstance);
        }

        private static final String PREFIX = "backup:";

        /** The objects as a backup has them. */
        public StoredBackup(String id) {
            this(id, Optional.empty());
        }

        /** Parses the name of a backup without touching any file, so the text can be untrusted; empty if it names another source. */
        public static Optional<StoredBackup> from(String text) {
            if (!hasPrefix(text, PREFIX)) {
                return Optional.empty();
            }
            String rest = text.substring(PREFIX.length());
            int separator = rest.lastIndexOf('@');
            try {
                return Optional.of(new StoredBackup(
                        rest.substring(0, separator < 0 ? rest.length() : separator),
                        separator < 0 ? Optional.empty() : Optional.of(requirePointInTime(rest))));
            } catch (Problem reportedByParse) {
                // No backup has this ID.
                return Optional.of(new StoredBackup(rest));
            }
        }

        /** The point in time at the end of a text. */
        private static PointInTime requirePointInTime(String text) {
            String suffix = text.substring(text.lastIndexOf('@') + 1);
            return pointInTime(suffix).orElseThrow(() -> new Problem(ExitCode.USAGE, SourceMessage.NO_MOMENT, suffix));
        }

        /** This backup at a revision, in its etcd snapshot or after it. */
        public StoredBackup atRevision(long revision) {
            return new StoredBackup(id, Optional.of(new PointInTime.Revision(revision)));
        }

        @Override
        public String toString() {
            return PREFIX + id + at.map(point -> "@" + point).orElse("");
        }
    }

    /**
     * Parses the name of a source.
     *
     * @throws Problem if it is not one
     */
    static SourceName parse(String text) {
        if (isLive(text)) {
            return new Live(text.substring(Math.min(text.length(), LIVE.length() + 1)));
        }
        if (hasPrefix(text, Dump.PREFIX)) {
            String path = text.substring(Dump.PREFIX.length());
            // As for kubectl, "-" is standard input.
            return new Dump(Path.of(path.equals("-") ? "/dev/stdin" : path));
        }
        if (hasPrefix(text, EtcdFile.PREFIX)) {
            return EtcdFile.of(text.substring(EtcdFile.PREFIX.length()));
        }
        if (hasPrefix(text, Velero.PREFIX)) {
            return Velero.of(text.substring(Velero.PREFIX.length()));
        }
        if (hasPrefix(text, StoredBackup.PREFIX) && text.contains("@")) {
            var _ = StoredBackup.requirePointInTime(text);
        }
        return StoredBackup.from(text)
                .orElseThrow(() -> new Problem(
                        ExitCode.USAGE,
                        Files.exists(Path.of(text)) ? SourceMessage.SOURCE_IS_A_PATH : SourceMessage.SOURCE_UNKNOWN,
                        text));
    }

    /** Whether a text, such as the source in a stored plan, names a running cluster. */
    static boolean isLive(String text) {
        return text.equals(LIVE) || text.startsWith(LIVE + ":");
    }

    /** Whether a text names a source that is {@link Versioned}. */
    static boolean isVersioned(String text) {
        return hasPrefix(text, EtcdFile.PREFIX) || hasPrefix(text, StoredBackup.PREFIX);
    }

    private static Optional<PointInTime> pointInTime(String text) {
        return PointInTime.parse(text, Clock.system(ZoneId.systemDefault()));
    }

    private static boolean hasPrefix(String text, String prefix) {
        return text.startsWith(prefix) && text.length() > prefix.length();
    }

    /** The name that means the same source in any working directory. */
    default SourceName absolute() {
        return switch (this) {
            case Dump(Path path) -> new Dump(path.toAbsolutePath().normalize());
            case EtcdFile(Path file, Optional<PointInTime> at) ->
                new EtcdFile(file.toAbsolutePath().normalize(), at);
            case Velero velero
            when !velero.isBucket() ->
                new Velero(
                        Path.of(velero.location()).toAbsolutePath().normalize().toString(), velero.backup());
            case Live _, StoredBackup _, Velero _ -> this;
        };
    }
}
