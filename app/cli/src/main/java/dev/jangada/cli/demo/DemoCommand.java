package dev.jangada.cli.demo;

import dev.jangada.cli.common.CommandRunner;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.ShellWords;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.repair.Detectors;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code jangada demo}: a tour on a backup and an etcd snapshot of a sample cluster, in which an accident happened. */
@Command(name = "demo")
public final class DemoCommand implements Callable<Integer> {

    private static final String NAMESPACE = "shop";
    private static final String BACKUP = SourceName.StoredBackup.LATEST.toString();
    private static final String SNAPSHOT = "today.db";
    private static final String EXPORTED = "snap.db";
    private static final String MEMBERS = "members";

    private final Jangada jangada;
    private final CommandRunner commands;

    @Parameters(index = "0", arity = "0..1", paramLabel = "CHAPTER", descriptionKey = "demo.chapter")
    @Nullable
    private DemoChapter chapter;

    /**
     * The command.
     *
     * @param commands what runs the commands of the tour
     */
    public DemoCommand(Jangada jangada, CommandRunner commands) {
        this.jangada = jangada;
        this.commands = commands;
    }

    @Override
    public Integer call() {
        SampleFiles sample = SampleFiles.unpack(
                jangada.folders(), chapter == DemoChapter.MOMENT ? SampleFiles.WITH_CHANGES : SampleFiles.BACKUP_ONLY);
        var tour = new Tour(jangada.terminal(), commands, sample);
        try {
            switch (chapter) {
                case null -> accident(tour, sample);
                case ETCD -> etcd(tour, sample);
                case BACKUP -> backup(tour, sample);
                case MOMENT -> moment(tour, sample);
                case RECOVER -> recover(tour, sample);
            }
            return ExitCode.DONE.code();
        } catch (Tour.Ended ended) {
            return ended.code();
        }
    }

    private void accident(Tour tour, SampleFiles sample) {
        String now = new SourceName.EtcdFile(Path.of(sample.file(SNAPSHOT))).toString();
        tour.say(DemoMessage.DEMO_INTRO, ShellWords.of(List.of(sample.folder().toString())));
        tour.step(DemoMessage.DEMO_DIFF, "diff", BACKUP, now, "-n", NAMESPACE);
        tour.step(DemoMessage.DEMO_HISTORY, "history", "deploy/web", "-n", NAMESPACE, "--from", now);
        tour.step(
                DemoMessage.DEMO_PLAN,
                "restore",
                "plan",
                "--from",
                BACKUP,
                "--to",
                now,
                "-n",
                NAMESPACE,
                "--existing",
                "replace");
        tour.step(DemoMessage.DEMO_VERIFY, "backup", "verify");
        tour.say(DemoMessage.DEMO_END);
    }

    /** What a snapshot of etcd tells about the hours before it. */
    private void etcd(Tour tour, SampleFiles sample) {
        String now = new SourceName.EtcdFile(Path.of(sample.file(SNAPSHOT))).toString();
        String then = new SourceName.EtcdFile(
                        Path.of(sample.file(SNAPSHOT)), OptionalLong.of(Long.parseLong(SampleFiles.revisionBefore())))
                .toString();
        tour.say(DemoMessage.DEMO_CHAPTER, ShellWords.of(List.of(sample.folder().toString())));
        tour.step(DemoMessage.ETCD_STATUS, "etcd", "status", sample.file(SNAPSHOT));
        tour.step(DemoMessage.ETCD_NOW, "get", "deploy,sts,cronjob", "-n", NAMESPACE, "--from", now);
        tour.step(DemoMessage.ETCD_THEN, "get", "deploy,sts,cronjob", "-n", NAMESPACE, "--from", then);
        tour.step(DemoMessage.ETCD_SECRET, "history", "secret/db", "-n", NAMESPACE, "--from", now);
        tour.step(
                DemoMessage.ETCD_PLAN,
                "restore",
                "plan",
                "--from",
                then,
                "--to",
                now,
                "-n",
                NAMESPACE,
                "--include-kinds",
                "cronjobs.batch");
        tour.say(DemoMessage.ETCD_END);
    }

    /** What is in a backup, and how it is read. */
    private void backup(Tour tour, SampleFiles sample) {
        tour.say(DemoMessage.DEMO_CHAPTER, ShellWords.of(List.of(sample.folder().toString())));
        tour.step(DemoMessage.BACKUP_LIST, "backup", "list");
        tour.step(DemoMessage.BACKUP_GET, "get", "deploy,sts,cm,secret", "-n", NAMESPACE, "--from", BACKUP);
        tour.step(DemoMessage.BACKUP_YAML, "get", "cm/settings", "-n", NAMESPACE, "-o", "yaml", "--from", BACKUP);
        tour.step(DemoMessage.BACKUP_CHECK, "repository", "check", "--read-data");
        tour.say(DemoMessage.BACKUP_END);
    }

    /** What continuous backup keeps of the time after the last backup. */
    private void moment(Tour tour, SampleFiles sample) {
        List<String> moments = SampleFiles.recordedTimes().stream()
                .map(time -> "backup:@" + time)
                .toList();
        String before = moments.getFirst();
        String after = moments.getLast();
        tour.say(DemoMessage.DEMO_CHAPTER, ShellWords.of(List.of(sample.folder().toString())));
        tour.step(DemoMessage.MOMENT_HISTORY, "history", "cm/settings", "-n", NAMESPACE, "--from", after);
        tour.step(DemoMessage.MOMENT_DIFF, "diff", BACKUP, before, "-n", NAMESPACE);
        tour.step(DemoMessage.MOMENT_PLAN, "restore", "plan", "--from", before, "--to", after, "-n", NAMESPACE);
        tour.say(DemoMessage.MOMENT_END);
    }

    /** A diagnosis, and then the way from a backup to the data directories of a new etcd. */
    private void recover(Tour tour, SampleFiles sample) {
        sample.fresh(EXPORTED + ".json");
        String exported = sample.fresh(EXPORTED).toString();
        tour.diagnosis(DemoMessage.RECOVER_DIAGNOSIS, Detectors.diagnose(SampleObservation.read()));
        tour.say(DemoMessage.DEMO_CHAPTER, ShellWords.of(List.of(sample.folder().toString())));
        tour.step(DemoMessage.RECOVER_EXPORT, "backup", "export", "latest", "--etcd", exported);
        tour.step(
                DemoMessage.RECOVER_RESTORE,
                "etcd",
                "restore",
                exported,
                "--all-members",
                sample.fresh(MEMBERS).toString(),
                "--initial-cluster",
                "etcd1=https://10.0.0.11:2380,etcd2=https://10.0.0.12:2380,etcd3=https://10.0.0.13:2380");
        tour.step(
                DemoMessage.RECOVER_GET,
                "get",
                "deploy,sts,cm,secret",
                "-n",
                NAMESPACE,
                "--from",
                new SourceName.EtcdFile(Path.of(sample.file(MEMBERS + "/etcd2"))).toString());
        tour.say(DemoMessage.RECOVER_END);
    }
}
