package dev.jangada.bench;

import dev.jangada.lab.Parts;
import dev.jangada.lab.SftpHost;
import dev.jangada.lab.StorageServer;
import dev.jangada.lab.fault.Line;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * SFTP, REST and rclone beside the real restic, whole processes on the same server. The files are large and cannot be compressed, so that
 * all their bytes reach the server. CPU time and memory leave out {@code rclone}, and restic's {@code ssh}. The build in {@code
 * JANGADA_BASELINE} is a second peer; its variable must name the packaged {@code bin/jangada}.
 */
final class StorageBench {

    private static final int FILE_BYTES = 50_000_000;
    private static final Duration ROUND_TRIP = Duration.ofMillis(30);

    private final int rounds;
    private final Path jangada;
    private final Path folder;
    private final Path tree;
    private final Path served;
    private final Map<String, String> environment = new HashMap<>(
            Map.of("RESTIC_PASSWORD", "bench", Launcher.CLASS_PATH, System.getProperty("java.class.path")));

    private StorageBench(int rounds, Path jangada, Path folder) throws IOException {
        this.rounds = rounds;
        this.jangada = jangada;
        this.folder = folder;
        this.tree = Files.createDirectories(folder.resolve("tree"));
        this.served = Files.createDirectories(folder.resolve("served"));
    }

    static void run(int megabytes, int rounds, Path jangada, Path scratch) throws IOException {
        Path folder = scratch.resolve("storage");
        Fillings.delete(folder);
        try {
            new StorageBench(rounds, jangada, folder).table(megabytes);
        } finally {
            Fillings.delete(folder);
        }
    }

    private void table(int megabytes) throws IOException {
        var random = new Random(megabytes);
        byte[] bytes = new byte[FILE_BYTES];
        for (long size = 0; size < megabytes * 1_000_000L; size += FILE_BYTES) {
            random.nextBytes(bytes);
            Files.write(tree.resolve("noise-" + size), bytes);
        }
        Path place = served.resolve("r");
        try (SftpHost nas = SftpHost.start();
                Line far = Line.to(nas.server().port(), ROUND_TRIP);
                StorageServer rest = StorageServer.rest(served)) {
            environment.putAll(StorageServer.withRclone(nas.home()));
            System.out.println("| storage | work | peer: time / CPU / peak RSS | Jangada | time |");
            System.out.println("|---|---|---|---|---|");
            rows("SFTP", nas.url(place), nas.resticOptions(nas.server().port()));
            rows("SFTP, round trip of 30 ms", nas.url(place, far.port()), nas.resticOptions(far.port()));
            rows("REST", "rest:" + rest.endpoint() + "/r", List.of());
            rows("rclone", "rclone::local:" + place, List.of());
        }
    }

    private void rows(String storage, String url, List<String> options) throws IOException {
        List<List<CpuRun>> runs =
                Stream.<List<CpuRun>>generate(ArrayList::new).limit(6).toList();
        Path out = folder.resolve("out");
        for (int round = 0; round < rounds; round++) {
            init();
            runs.get(0).add(restic(url, options, "backup", tree.toString()));
            runs.get(2).add(restic(url, options, "restore", "latest", "--target", emptied(out)));
            for (Path baseline : BaselineBench.findLauncher().stream().toList()) {
                init();
                runs.get(4).add(jangada(baseline, "backup", "create", "write", url, tree.toString()));
                runs.get(5).add(jangada(baseline, "volumes", "restore", "read", url, emptied(out)));
            }
            init();
            runs.get(1).add(jangada(jangada, "backup", "create", "write", url, tree.toString()));
            runs.get(3).add(jangada(jangada, "volumes", "restore", "read", url, emptied(out)));
        }
        if (Files.mismatch(tree.resolve("noise-0"), out.resolve("noise-0")) >= 0
                || Fillings.size(out) != Fillings.size(tree)) {
            throw new IllegalStateException("other files were read than written");
        }
        restic(url, options, "check", "--read-data");
        System.out.println(RepositoryBench.row(storage, "write", runs.get(0), runs.get(1)));
        System.out.println(RepositoryBench.row(storage, "read", runs.get(2), runs.get(3)));
        if (BaselineBench.findLauncher().isPresent()) {
            System.out.println(RepositoryBench.row(storage, "write, against the baseline", runs.get(4), runs.get(1)));
            System.out.println(RepositoryBench.row(storage, "read, against the baseline", runs.get(5), runs.get(3)));
        }
    }

    /** Both get a copy of one empty repository, so that deriving the key takes both as long. Nothing is left for the disk to write. */
    private void init() throws IOException {
        Path empty = folder.resolve("empty");
        if (Files.notExists(empty)) {
            restic(empty.toString(), List.of(), "init", "--repository-version", "2");
        }
        emptied(folder.resolve("out"));
        Fillings.delete(served.resolve("r"));
        CpuRun.of(List.of("cp", "-a", empty.toString(), served.resolve("r").toString()), Map.of());
        CpuRun.of(List.of("sync", "-f", served.toString()), Map.of());
    }

    private static String emptied(Path directory) throws IOException {
        Fillings.delete(directory);
        return Files.createDirectory(directory).toString();
    }

    /** The commands themselves need a cluster. */
    private CpuRun jangada(Path launcher, String... arguments) throws IOException {
        return CpuRun.of(Launcher.command(launcher, RepositoryOnce.class, arguments), environment);
    }

    private CpuRun restic(String url, List<String> options, String... arguments) {
        var words = new ArrayList<>(List.of(Parts.path("restic").toString(), "--no-cache", "-q", "-r", url));
        words.addAll(options);
        words.addAll(List.of(arguments));
        return CpuRun.of(words, environment);
    }
}
