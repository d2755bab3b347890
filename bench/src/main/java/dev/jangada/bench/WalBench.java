package dev.jangada.bench;

import dev.jangada.concurrent.Background;
import dev.jangada.concurrent.Backoff;
import dev.jangada.lab.Parts;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.volumes.follow.FollowReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * What following its log costs PostgreSQL in a Pod of a kubeadm node, and whether the recorder keeps up. Peer: {@code pg_receivewal} on that
 * machine. pgbench has one client, so that the follower has a processor of its own. Needs root.
 */
record WalBench(VolumeLab lab, Postgres server, Repository repository, Process recorder, Path folder) {

    private static final int ROUNDS = 3;
    private static final int MEGABYTES_PER_SECOND = 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private record Round(double transactionsPerSecond, double cpuShare) {}

    static void run(int seconds, Path jangada, Path scratch) throws IOException {
        Path folder = Files.createTempDirectory(scratch, "wal-");
        try (VolumeLab lab = VolumeLab.start(0)) {
            lab.useGroupsForPods();
            lab.installPostgres();
            var server = new Postgres(lab, "shop");
            server.create("local-path");
            lab.awaitReady(server.namespace(), Postgres.POD);
            lab.exec(server.namespace(), Postgres.POD, "pgbench --initialize --scale=5 --quiet");
            var user = BucketUser.withDirectory(
                    jangada,
                    folder,
                    "kubeconfig: '%s', inventory: '%s'"
                            .formatted(lab.cluster().kubeconfig(), lab.cluster().inventory()));
            user.setVolumes("followWal: true");
            var _ = user.backUp(1, 0);
            Process recorder = new ProcessBuilder(user.command(jangada, "backup", "record"))
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            try (Repository repository = Repository.open(
                    new LocalBackend(user.directory()),
                    Files.readString(BackupPlace.password(folder)).strip().toCharArray(),
                    RepositoryOptions.defaults())) {
                new WalBench(lab, server, repository, recorder, folder).measure(seconds);
            } finally {
                recorder.destroy();
                recorder.onExit().join();
            }
        } finally {
            Fillings.delete(folder);
        }
    }

    private void measure(int seconds) throws IOException {
        var alone = new ArrayList<Round>();
        var streamed = new ArrayList<Round>();
        var followed = new ArrayList<Round>();
        awaitStored();
        var _ = pgbench(seconds, "", recorder);
        for (int round = 0; round < ROUNDS; round++) {
            awaitStored();
            followed.add(pgbench(seconds, "", recorder));
            signalRecorder("STOP");
            alone.add(pgbench(seconds, "", recorder));
            Process peer = receiveWal();
            try {
                streamed.add(pgbench(seconds, "", peer));
            } finally {
                peer.destroyForcibly();
                signalRecorder("CONT");
            }
        }
        System.out.println("| pgbench | transactions a second | × alone | share of a processor |\n|---|---|---|---|");
        print("alone", alone, alone);
        print("with pg_receivewal", streamed, alone);
        print("with the recorder", followed, alone);
        flood(seconds);
    }

    private static void print(String name, List<Round> rounds, List<Round> alone) {
        Function<List<Round>, Double> rate = some ->
                Median.of(some.stream().map(Round::transactionsPerSecond).toList());
        System.out.printf(
                "| %s | %.0f | %s | %.0f %% |%n",
                name,
                rate.apply(rounds),
                Median.ratio(rate.apply(rounds), rate.apply(alone)),
                100 * Median.of(rounds.stream().map(Round::cpuShare).toList()));
    }

    /** Writes records of 1 MB, which compress to about a half. */
    private void flood(int seconds) {
        server.query("""
                CREATE TABLE text (value text); ALTER TABLE text ALTER value SET STORAGE EXTERNAL;
                INSERT INTO text SELECT string_agg(md5(n::text), '') FROM generate_series(1, 31250) n""");
        lab.exec(
                server.namespace(),
                Postgres.POD,
                "echo \"SELECT pg_logical_emit_message(true, 'bench', value) FROM text\" >/tmp/flood.sql");
        awaitStored();
        Duration worst = Duration.ZERO;
        try (Background<Round> load = Background.start(
                () -> pgbench(2 * seconds, "--file=/tmp/flood.sql --rate=" + MEGABYTES_PER_SECOND, recorder))) {
            while (!load.isDone()) {
                worst = Collections.max(List.of(worst, Duration.between(storedUpTo(), Instant.now())));
                Backoff.sleep(Duration.ofMillis(500));
            }
            System.out.printf(
                    "%nWith %.1f MB of log a second, at most %s were at risk, and the recorder took %.0f %% of a processor.%n",
                    load.await().transactionsPerSecond(),
                    Median.seconds(worst.toMillis() / 1e3),
                    100 * load.await().cpuShare());
        }
    }

    private Round pgbench(int seconds, String options, Process follower) {
        Duration before = follower.info().totalCpuDuration().orElseThrow();
        String report =
                lab.exec(server.namespace(), Postgres.POD, "pgbench --no-vacuum --time=" + seconds + " " + options);
        Duration cpu = follower.info().totalCpuDuration().orElseThrow().minus(before);
        return new Round(
                Double.parseDouble(report.replaceFirst("(?s).*tps = ([0-9.]+).*", "$1")),
                cpu.toMillis() / 1e3 / seconds);
    }

    private Process receiveWal() throws IOException {
        SystemdHost node = lab.cluster().hosts().getFirst();
        String pid = node.shell("grep -lx postgres /proc/[0-9]*/comm | cut -d/ -f3 | sort -n | head -1")
                .strip();
        return new ProcessBuilder(
                        Parts.path("postgresql-18").resolve("pg_receivewal").toString(),
                        "--host=" + node.whileRunning("/proc/" + pid + "/root/tmp"),
                        "--username=postgres",
                        "--no-loop",
                        "--directory=" + Files.createTempDirectory(folder, "received-"))
                .inheritIO()
                .start();
    }

    private void signalRecorder(String name) {
        var _ = Run.of(List.of("kill", "-" + name, Long.toString(recorder.pid())), Map.of());
    }

    private Instant storedUpTo() {
        return FollowReport.status(repository, "bench").stream()
                .flatMap(List::stream)
                .filter(database -> database.withoutBackupSince().isEmpty())
                .flatMap(database -> database.storedUpTo().stream())
                .findFirst()
                .orElse(Instant.EPOCH);
    }

    /** An idle server is confirmed only twice a minute, so this writes meanwhile. */
    private void awaitStored() {
        Instant now = Instant.now();
        Wait.until(
                TIMEOUT,
                () -> !server.query("SELECT txid_current()").isEmpty()
                        && storedUpTo().isAfter(now),
                () -> new IllegalStateException("the log is stored only up to " + storedUpTo()));
    }
}
