package dev.jangada.bench;

import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.Timeline;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.EtcdGateway;
import dev.jangada.lab.Wait;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * {@code jangada backup record} in a small heap, while etcd takes writes at a fixed rate. The limit is etcd's own rate. The first fold
 * begins after ten minutes; the table says whether it has ended while etcd was still written.
 */
final class RecorderBench {

    /** Above the target of 2,000, because a paced load always ends slightly below its rate. */
    private static final int WRITES_PER_SECOND = 2_100;

    /** With single writes, the load generator and etcd's HTTP gateway alone need more than two cores. */
    private static final int WRITES_PER_TRANSACTION = 5;

    private static final int TRANSACTIONS_PER_SECOND = WRITES_PER_SECOND / WRITES_PER_TRANSACTION;

    /** etcd keeps one to two minutes of history, so a recorder that falls further behind has a gap. */
    private static final int TRANSACTIONS_PER_COMPACTION = 60 * TRANSACTIONS_PER_SECOND;

    private static final int WRITERS = 32;
    private static final int KEY_COUNT = 5_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private RecorderBench() {}

    static void run(int seconds, Path jangada, Path scratch) throws IOException {
        Path folder = scratch.resolve("record");
        Fillings.delete(folder);
        Path password = BackupPlace.password(Files.createDirectories(folder));
        var commands = new RepositoryCommands(jangada, folder.resolve("repository"), password, folder);
        var _ = commands.run("repository", "init");
        try (EtcdCluster etcd = EtcdCluster.start(options -> options.flags("--quota-backend-bytes=8589934592"));
                Repository repository = Repository.open(
                        new LocalBackend(commands.repository()),
                        Files.readString(password).strip().toCharArray(),
                        RepositoryOptions.defaults())) {
            var _ = etcd.gateway().put("/registry/namespaces/shop", """
                    {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop"}}""".getBytes(StandardCharsets.UTF_8));
            Path log = folder.resolve("recorder.log");
            var builder = new ProcessBuilder(
                            commands.command("backup", "record", "--cluster", RepositoryCommands.CLUSTER))
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            builder.environment().putAll(commands.environment());
            builder.environment().put("ETCDCTL_ENDPOINTS", etcd.endpoints());
            // No API server is asked, not even the user's own.
            builder.environment().put("KUBECONFIG", folder.resolve("none").toString());
            builder.environment().put("JANGADA_JAVA_OPTS", "-Xmx128m");
            Process recorder = builder.start();
            try {
                await(recorder, log, () -> !changes(repository).windows().isEmpty());
                measure(seconds, etcd.gateway(), repository, recorder, log);
            } finally {
                recorder.destroy();
                recorder.onExit().join();
            }
        }
    }

    private static void measure(int seconds, EtcdGateway etcd, Repository repository, Process recorder, Path log) {
        long first = etcd.revision();
        Duration cpuBefore = cpu(recorder);
        long began = System.nanoTime();
        var next = new AtomicInteger();
        try (var writers = Executors.newFixedThreadPool(WRITERS)) {
            for (int writer = 0; writer < WRITERS; writer++) {
                writers.execute(() -> {
                    for (int i = next.incrementAndGet();
                            i <= seconds * TRANSACTIONS_PER_SECOND;
                            i = next.incrementAndGet()) {
                        LockSupport.parkNanos(began + i * 1_000_000_000L / TRANSACTIONS_PER_SECOND - System.nanoTime());
                        write(etcd, i);
                    }
                });
            }
        }
        long ended = System.nanoTime();
        boolean hasFolded = repository.snapshots().all().values().stream()
                .anyMatch(snapshot -> snapshot.tags().contains("jangada-changes"));
        long last = etcd.revision();
        long writes = (last - first) * WRITES_PER_TRANSACTION;
        await(
                recorder,
                log,
                () -> changes(repository).storedUpTo().orElseThrow().revision() == last);
        double delay = (System.nanoTime() - ended) / 1e9;
        Timeline timeline = changes(repository).live().orElseThrow();
        System.out.println(
                "| writes | etcd's rate | last write stored after | gaps | includes a whole fold | recorder's CPU per write | memory, peak / without files |");
        System.out.println("|---|---|---|---|---|---|---|");
        System.out.printf(
                Locale.ROOT,
                "| %,d | %,.0f a second | %s | %d | %s | %.0f µs | %s |%n",
                writes,
                writes * 1e9 / (ended - began),
                Median.seconds(delay),
                timeline.gaps().size(),
                hasFolded ? "yes" : "no",
                cpu(recorder).minus(cpuBefore).toNanos() / 1e3 / writes,
                Run.memory(recorder.pid()));
    }

    private static void write(EtcdGateway etcd, int transaction) {
        var random = new Random(transaction);
        var values = new HashMap<String, byte[]>();
        for (int i = 0; i < WRITES_PER_TRANSACTION; i++) {
            int key = (transaction * WRITES_PER_TRANSACTION + i) % KEY_COUNT;
            values.put("/registry/configmaps/shop/object-" + key, RepositoryBench.json(random, key));
        }
        long revision = etcd.put(values);
        if (transaction % TRANSACTIONS_PER_COMPACTION == 0 && revision > TRANSACTIONS_PER_COMPACTION) {
            etcd.compact(revision - TRANSACTIONS_PER_COMPACTION);
        }
    }

    private static ChangeLog changes(Repository repository) {
        return ChangeLog.open(repository, RepositoryCommands.CLUSTER);
    }

    private static Duration cpu(Process process) {
        return process.info().totalCpuDuration().orElseThrow();
    }

    private static void await(Process recorder, Path log, BooleanSupplier condition) {
        Wait.until(
                TIMEOUT,
                () -> !recorder.isAlive() || condition.getAsBoolean(),
                () -> new IllegalStateException("the recorder is late; see " + log));
        if (!recorder.isAlive()) {
            throw new IllegalStateException("the recorder has ended; see " + log);
        }
    }
}
