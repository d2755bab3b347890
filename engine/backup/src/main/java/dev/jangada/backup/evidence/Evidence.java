package dev.jangada.backup.evidence;

import dev.jangada.backup.format.Backup;
import dev.jangada.repository.lock.ProcessIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The recorded result of a verification, a restore, a restore test, a drill or a check of the recorded changes, for one backup.
 *
 * @param kind what was done
 * @param about the backup that was used
 * @param begun when it began
 * @param took how long it took, stored in milliseconds
 * @param verdict how it went
 * @param by who did it
 * @param tool the program with its version
 * @param numbers what was counted, by name in English: {@code objects}, {@code bytes} …
 * @param remarks remarks for the user, one sentence each, in English; never contents of objects
 */
public record Evidence(
        Kind kind,
        Subject about,
        Instant begun,
        Duration took,
        Verdict verdict,
        By by,
        String tool,
        Map<String, Long> numbers,
        List<String> remarks) {

    public Evidence {
        numbers = Map.copyOf(numbers);
        remarks = List.copyOf(remarks);
    }

    /**
     * A result of this process for an existing backup.
     *
     * @param tool the program with its version
     */
    public static Evidence of(
            Kind kind,
            Backup backup,
            Instant begun,
            Duration took,
            Verdict verdict,
            String tool,
            Map<String, Long> numbers,
            List<String> remarks) {
        return new Evidence(kind, Subject.of(backup), begun, took, verdict, By.self(), tool, numbers, remarks);
    }

    /** What was done with a backup. */
    public enum Kind {
        /** It was read completely and compared with its manifest. */
        VERIFY,
        /** A cluster, or a part of one, was restored from it. */
        RESTORE,
        /** A test restore, to a disposable cluster or directory. */
        REHEARSAL,
        /** Its etcd snapshot was compared with an earlier one plus the recorded changes. The verdict is about these changes. */
        CHANGES,
        /** Its volume data, or a sample of all volume data, was read. The verdict is about the volume repository. */
        VOLUMES,
        /** A real control plane was started from it. The verdicts are those of {@link DrillRecord.Verdict}. */
        DRILL,
        /** All backups up to this one were copied to a second repository. The first remark is its location. */
        COPY,
        /** A check of the repository found that it cannot be read completely, or, with a good verdict, that it can again. */
        DAMAGE,
        /** A user has pinned it. */
        PIN,
        /** A user has ended its pin. */
        UNPIN,
        /** An operation has begun or ceased to need it, see {@link SourceUse}. It is no result, so lists and reports omit it. */
        USE;

        /** The word in tags and JSON. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Optional<Kind> of(String word) {
            return find(values(), word);
        }
    }

    /** How it went. */
    public enum Verdict {
        /** Well. */
        OK,
        /** Done partly. */
        INCOMPLETE,
        /** It did not work, or the backup is not what it should be. */
        FAILED;

        /** As it is written in tags and JSON. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Optional<Verdict> of(String word) {
            return find(values(), word);
        }
    }

    private static <E extends Enum<E>> Optional<E> find(E[] values, String word) {
        for (E value : values) {
            if (value.name().toLowerCase(Locale.ROOT).equals(word)) {
                return Optional.of(value);
            }
        }
        return Optional.empty();
    }

    /**
     * The backup that a result is about. It may be deleted later, so this holds everything that a report needs.
     *
     * @param id of its snapshot at that time, 64 hexadecimal digits
     * @param original the id that all copies share, see {@link Backup#original}
     * @param tree the id of its tree, which was read; missing in records of older versions
     * @param time of the backup
     * @param cluster the cluster's name
     * @param complete whether it held everything it should
     */
    public record Subject(
            String id, String original, Optional<String> tree, Instant time, String cluster, boolean complete) {

        /** A backup as older versions recorded it. */
        public Subject(String id, Instant time, String cluster, boolean complete) {
            this(id, id, Optional.empty(), time, cluster, complete);
        }

        /** Describes an existing backup. */
        public static Subject of(Backup backup) {
            return new Subject(
                    backup.id().toString(),
                    backup.original().toString(),
                    Optional.of(backup.tree().toString()),
                    backup.time(),
                    backup.cluster(),
                    backup.complete());
        }

        /**
         * Whether this describes the given backup, also if it got a new id since, by {@code restic tag} or
         * {@code rewrite}.
         */
        public boolean isSameBackup(Backup backup) {
            return id.equals(backup.id().toString())
                    || original.equals(backup.original().toString());
        }
    }

    /**
     * The user and host that did it.
     *
     * @param user the user's name
     * @param host the machine
     */
    public record By(String user, String host) {
        @Override
        public String toString() {
            return host.isEmpty() ? user : user + "@" + host;
        }

        static By self() {
            ProcessIdentity self = ProcessIdentity.self();
            return new By(self.user(), self.host());
        }

        static By parse(String text) {
            int at = text.lastIndexOf('@');
            return at < 0 ? new By(text, "") : new By(text.substring(0, at), text.substring(at + 1));
        }
    }
}
