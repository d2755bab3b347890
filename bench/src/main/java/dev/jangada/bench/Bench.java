package dev.jangada.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** {@code bench/run NAME [SIZE...]}: runs one benchmark and prints its table; {@code all} runs those of the manual's page. */
public final class Bench {

    /** In the order of the page. */
    private static final List<String> ALL = List.of(
            "everyday",
            "startup",
            "capture",
            "guide",
            "restore",
            "etcd",
            "extract",
            "backup",
            "incremental",
            "moment",
            "record",
            "wal",
            "volumes",
            "volume-data",
            "volume-commands",
            "volume-history",
            "volume-restore",
            "outage",
            "pause",
            "move",
            "move-database",
            "images",
            "volumes-scale",
            "volumes-nodes",
            "drill",
            "recover",
            "fleet",
            "repository");

    private final Path root;
    private final Path application;
    private final Path jangada;
    private final Path scratch;

    private Bench(Path root) throws IOException {
        this.root = root;
        this.application = root.resolve("dist/target/program/jangada");
        this.jangada = application.resolve("bin/jangada");
        this.scratch = Files.createDirectories(root.resolve("bench/target/scratch"));
    }

    /** Arguments: the name of the benchmark, and for some the sizes to run it at. */
    public static void main(String[] arguments) throws IOException {
        var bench = new Bench(Path.of(System.getProperty("jangada.root")));
        List<Integer> sizes =
                Stream.of(arguments).skip(1).map(Integer::parseInt).toList();
        if (!arguments[0].equals("all")) {
            bench.run(arguments[0], sizes);
            return;
        }
        // A whole run takes hours, so one failure does not end it.
        var failed = new ArrayList<String>();
        for (String name : ALL) {
            System.out.println("\n## " + name + "\n");
            try {
                bench.run(name, List.of());
            } catch (IOException | RuntimeException e) {
                System.err.println(name + " failed: " + e);
                failed.add(name);
            }
        }
        if (!failed.isEmpty()) {
            throw new IllegalStateException("failed benchmarks: " + failed);
        }
    }

    private void run(String name, List<Integer> sizes) throws IOException {
        switch (name) {
            case "backup" -> BackupBench.run(or(sizes, 15_000, 300_000), jangada, scratch);
            case "baseline" -> BaselineBench.run(or(sizes, 5_000).getFirst(), jangada, scratch);
            case "capture" -> CaptureBench.run(or(sizes, 15_000, 300_000), jangada, scratch);
            case "certificates" -> CertificatesBench.run(or(sizes, 3).getFirst(), jangada, scratch);
            case "changes" -> ChangeLogBench.run(or(sizes, 24).getFirst(), scratch);
            case "diagnose" -> DiagnosisBench.run(or(sizes, 5).getFirst(), jangada, scratch);
            case "drill" -> DrillBench.run(or(sizes, 1_000, 300_000), jangada, scratch);
            case "drill-hosts" -> DrillImpactBench.run(or(sizes, 3).getFirst(), jangada, scratch);
            case "etcd" -> EtcdBench.run(or(sizes, 70, 1_000), jangada, scratch);
            case "etcd-fill" -> EtcdBench.fill(sizes, jangada, scratch);
            case "everyday" -> EverydayBench.run(or(sizes, 15_000).getFirst(), jangada, scratch);
            case "extract" -> ExtractBench.run(or(sizes, 70), jangada, scratch);
            case "extract-fill" -> ExtractBench.fill(sizes, jangada, scratch);
            case "file-history" ->
                FileHistoryBench.run(
                        or(sizes, 1_000_000).getFirst(), sizes.size() > 1 ? sizes.get(1) : 100, jangada, scratch);
            case "fleet" -> FleetBench.run(or(sizes, 1_000), jangada);
            case "guide" -> GuideBench.run(or(sizes, 1_000), jangada, root.resolve("bench/guide-dump"), scratch);
            case "moment" -> MomentBench.run(or(sizes, 2_000, 100_000), jangada, scratch);
            case "incremental" -> IncrementalBench.run(or(sizes, 15_000, 300_000), jangada, scratch);
            case "record" -> RecorderBench.run(or(sizes, 120).getFirst(), jangada, scratch);
            case "recover" -> RecoveryBench.run(or(sizes, 100), jangada, scratch);
            case "replay" -> ReplayBench.run(or(sizes, 100_000, 1_000_000), jangada, scratch);
            case "repository" -> RepositoryBench.run(or(sizes, 300), scratch);
            case "rescue" -> RescueBench.run(or(sizes, 2_000, 20_000), jangada, scratch);
            case "nights" ->
                NightsBench.run(or(sizes, 400).getFirst(), sizes.size() > 1 ? sizes.get(1) : 200, jangada, scratch);
            case "plan" -> RestoreBench.runPlans(or(sizes, 15_000), jangada, scratch);
            case "restore" -> RestoreBench.run(or(sizes, 1_000, 15_000), jangada, scratch);
            case "serve" -> ServeBench.run(or(sizes, 300_000), jangada, scratch);
            case "startup" -> StartupBench.run(application, scratch);
            case "storage" ->
                StorageBench.run(or(sizes, 1_000).getFirst(), sizes.size() > 1 ? sizes.get(1) : 3, jangada, scratch);
            case "images" -> ImagesBench.run(or(sizes, 100).getFirst(), jangada, scratch);
            case "volume-data" ->
                VolumeDataBench.run(
                        or(sizes, 8_000).getFirst(),
                        sizes.size() > 1 ? sizes.get(1) : 235_000,
                        root,
                        application,
                        scratch);
            case "volume-commands" -> VolumeCommandsBench.run(false, or(sizes, 30, 300), root, application, scratch);
            case "volume-history" -> VolumeCommandsBench.run(true, or(sizes, 10, 100), root, application, scratch);
            case "move-database" -> MoveBench.runWithDatabase(or(sizes, 2_000).getFirst(), jangada, scratch);
            case "wal" -> WalBench.run(or(sizes, 9).getFirst(), jangada);
            case "volume-restore" -> VolumeRestoreBench.run(jangada, scratch);
            case "outage" -> OutageBench.run(or(sizes, 100).getFirst(), root, application, scratch);
            case "move" -> MoveBench.run(or(sizes, 500, 5_000), jangada, scratch);
            case "pause" -> PauseBench.run(or(sizes, 100, 300), scratch);
            case "volumes" -> VolumeBench.run(VolumeBench.ALL, jangada, scratch);
            case "volumes-scale" -> VolumeScaleBench.run(or(sizes, 200).getFirst(), root, application, scratch);
            case "volumes-nodes" ->
                ManyNodesBench.run(
                        or(sizes, 100).getFirst(), sizes.size() > 1 ? sizes.get(1) : 2_000, jangada, scratch);
            case "volumes-small" ->
                VolumeBench.run(VolumeBench.cases(VolumeBench.Shape.SMALL, or(sizes, 235_000)), jangada, scratch);
            case "volumes-flat" ->
                VolumeBench.run(VolumeBench.cases(VolumeBench.Shape.FLAT, or(sizes, 2_350_000)), jangada, scratch);
            case "volumes-large" ->
                VolumeBench.run(VolumeBench.cases(VolumeBench.Shape.LARGE, or(sizes, 10_000)), jangada, scratch);
            default ->
                throw new IllegalArgumentException(
                        "no benchmark " + name + "; there are all, " + String.join(", ", ALL)
                                + ", baseline, certificates, changes, diagnose, drill-hosts, file-history FILES BACKUPS, replay, rescue, serve, nights BACKUPS VOLUMES, storage MEGABYTES ROUNDS, plan, volumes-small FILES..., volumes-flat FILES..., volumes-large MEGABYTES..., etcd-fill MEGABYTES... and extract-fill MEGABYTES...");
        }
    }

    private static List<Integer> or(List<Integer> sizes, Integer... usual) {
        return sizes.isEmpty() ? List.of(usual) : sizes;
    }
}
