package dev.jangada.backup.changes;

import static dev.jangada.backup.changes.Recording.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.play.PlainRepository;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.JavaCommand;
import dev.jangada.lab.Standalone;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process stands still after each write of a flush and a fold. There it meets restic's prune, SIGKILL, and another prune. */
@Tag("nightly")
@Tag("continuous-backup")
@Standalone
class KilledWriterTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String STOPPED = "stopped after ";
    private static final String END = "the end";
    private static final Set<String> UNDER_LOCK =
            Set.of("save LOCK", "save PACK", "save INDEX", "save SNAPSHOT", "save RECORD");

    @Test
    void noStoredChangeIsLost(@TempDir Path folder) {
        var steps = new ArrayList<String>();
        while (!steps.contains(END)) {
            Path root = folder.resolve("step-" + steps.size());
            String step = killAfter(steps.size(), root);
            steps.add(step);
            // The lock of a process that has ended on this machine is stale.
            restic(root, "unlock");
            prune(root);
            assertRecordingContinues(root, step);
        }

        assertThat(steps)
                .contains(
                        "save RECENT",
                        "save LOCK",
                        "save PACK",
                        "save INDEX",
                        "save SNAPSHOT",
                        "save RECORD",
                        "remove LOCK",
                        "remove RECENT");
    }

    /** Returns the last write of the killed process. */
    private static String killAfter(int write, Path root) {
        try (ChildJvm child = JavaCommand.of(Child.class)
                .withOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED")
                .start(root.toString(), Integer.toString(write))) {
            String step =
                    child.awaitLine(line -> line.startsWith(STOPPED), TIMEOUT).substring(STOPPED.length());
            if (UNDER_LOCK.contains(step)) {
                assertThatThrownBy(() -> prune(root), "a prune after %s", step)
                        .isInstanceOf(IllegalStateException.class);
            } else {
                prune(root);
            }
            child.kill();
            return step;
        }
    }

    private static void assertRecordingContinues(Path root, String step) {
        try (Repository repository = PlainRepository.open(root.resolve("repository"))) {
            ChangeWriter restarted =
                    ChangeWriter.open(repository, CLUSTER, root.resolve("spool"), ChangeWriter.DEFAULT_SPOOL_BYTES);
            assertThat(restarted.storedUpTo().orElseThrow().revision()).as(step).isEqualTo(9);
            Recording.record(restarted, 12);
            for (int folds = 0; folds < 2; folds++) {
                assertThat(restarted.fold(Recording.timeOf(12), "").warnings())
                        .as(step)
                        .isEmpty();
            }

            assertThat(repository.recent().list()).as(step).isEmpty();
            ChangeLog log = ChangeLog.open(repository, CLUSTER);
            assertThat(Recording.all(log.read(log.live().orElseThrow().id(), 0, 12, ChangeFilter.ALL)))
                    .as(step)
                    .isEqualTo(Recording.history(0, 12));
        }
        restic(root, "check", "--read-data");
    }

    private static void prune(Path root) {
        restic(root, "forget", "--keep-last", "1");
        restic(root, "prune", "--max-unused", "0");
    }

    private static void restic(Path root, String... arguments) {
        var _ = PlainRepository.restic(root.resolve("repository"), Map.of(), List.of(arguments));
    }

    /** Flushes and folds up to a write. Arguments: a directory, and the number of that write, from 0. */
    static final class Child {
        private static int writesLeft;

        private Child() {}

        public static void main(String[] arguments) {
            var recording = new Recording(Path.of(arguments[0])).files(3, 6);
            var _ = recording.fold();
            writesLeft = Integer.parseInt(arguments[1]);
            recording.beforeRequest = (_, _) -> awaitTurn();
            recording.afterRequest = Child::count;
            var _ = recording.files(9).fold();
            stop(END);
        }

        /** Blocks the other threads while one has stopped. */
        private static synchronized void awaitTurn() {}

        private static synchronized void count(String request, Object subject) {
            if ((request.equals("save") || request.equals("remove")) && writesLeft-- == 0) {
                FileKind kind = ((Handle) subject).kind();
                stop(request + " " + kind);
            }
        }

        private static void stop(String step) {
            System.out.println(STOPPED + step);
            new Semaphore(0).acquireUninterruptibly();
        }
    }
}
