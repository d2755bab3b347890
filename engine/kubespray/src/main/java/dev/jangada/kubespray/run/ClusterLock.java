package dev.jangada.kubespray.run;

import dev.jangada.hosts.Command;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.HostScript;
import dev.jangada.kubespray.OpenInput;
import dev.jangada.kubespray.Tables;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Keeps two machines from changing a cluster at the same time: a lock on the first host of its control plane.
 *
 * <p>The host frees it when the connection ends, or some minutes after this machine has gone silent. A run whose connection breaks goes on
 * without it.
 */
public final class ClusterLock implements AutoCloseable {

    private static final String SCRIPT = "hold.sh";
    private static final String FILE = "/run/jangada-cluster";
    private static final String HELD = "held ";
    private static final String CHANGED = "changed ";

    /** How long this machine may be silent. */
    private static final Duration SILENCE = OpenInput.PAUSE.multipliedBy(10);

    private static final Duration LONGEST_RUN = Duration.ofDays(7);
    private static final int TIMEOUT_SECONDS = 60;
    private static final int END_SECONDS = 5;

    private final CountDownLatch isOver = new CountDownLatch(1);
    private final ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor();

    private ClusterLock() {}

    /** What the host says first. */
    private static final class Answer extends ByteArrayOutputStream {

        private final CompletableFuture<String> line = new CompletableFuture<>();

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            super.write(bytes, offset, length);
            String text = toString(StandardCharsets.UTF_8);
            if (text.contains("\n")) {
                line.complete(text.strip());
            }
        }
    }

    /**
     * Takes the lock.
     *
     * @param host the first host of the control plane, which stays connected until the lock is closed
     * @param action what will be done with the cluster
     * @param seen the {@link InstalledHosts#lastRun} when that was planned
     * @throws Problem if another run has it, or had it since. A host that cannot lock anything is no reason to refuse one
     */
    public static ClusterLock take(ConnectedHost host, Action action, String seen) {
        var lock = new ClusterLock();
        var answer = new Answer();
        var command = new Command(
                List.of(
                        "sh",
                        "-c",
                        Tables.text(ClusterLock.class, SCRIPT),
                        SCRIPT,
                        FILE,
                        "cluster %s, %s, %s"
                                .formatted(
                                        action.word(),
                                        HostScript.WHO,
                                        Instant.now().truncatedTo(ChronoUnit.SECONDS)),
                        seen,
                        Long.toString(SILENCE.toSeconds())),
                () -> new OpenInput(lock.isOver),
                LONGEST_RUN);
        lock.thread.execute(() -> {
            try {
                var _ = host.asRoot().run(command, answer);
            } catch (Problem lost) {
                // Ansible has its own connections, and says what is wrong with them.
                return;
            } finally {
                answer.line.complete("");
            }
        });
        String said = answer.line
                .completeOnTimeout("", TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
        if (said.startsWith(HELD) || said.startsWith(CHANGED)) {
            lock.close();
            throw said.startsWith(HELD)
                    ? new Problem(ExitCode.REFUSED, RunMessage.HELD, said.substring(HELD.length()))
                    : new Problem(ExitCode.REFUSED, RunMessage.CHANGED, said.substring(CHANGED.length()));
        }
        return lock;
    }

    /** Gives the lock back. A host that does not answer any more is not waited for. */
    @Override
    public void close() {
        isOver.countDown();
        thread.shutdown();
        try {
            // The next run may begin at once.
            var _ = thread.awaitTermination(END_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
