package dev.jangada.operations.model;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/** What the user has written in {@code jangada.yaml}. */
final class UserChoices {
    /** The days between scheduled runs. Long periods let a simulation cover more years. */
    int periodDays = 1;

    int keepLast = 2;
    int keepDaily;
    int keepWeekly;
    int keepMonthly;
    int keepWithinDays;
    int keepChangesDays = 2;
    int pruneDays = 3;
    boolean hasEtcd = true;
    boolean hasVolumes = true;
    boolean hasImages;
    boolean hasCache;

    /** Whether the files with the even numbers are excluded in all volumes. */
    boolean hasExclusions;

    List<String> hosts = FakeCluster.HOSTS;

    boolean copyOnly;

    /** The items of {@code applications}. */
    String applications = "";

    /** The items of {@code copies}. */
    Supplier<String> copies = () -> "";

    /** Chooses other retention rules. They are tight, so that a few nights remove whatever is not held. */
    void changeRetention(Random random) {
        keepLast = random.nextInt(1, 3);
        keepDaily = random.nextInt(3) == 0 ? 3 : 0;
        keepWeekly = random.nextInt(4) == 0 ? 2 : 0;
        keepWithinDays = random.nextInt(3) == 0 ? 3 : 0;
        keepChangesDays = random.nextInt(1, 4);
        pruneDays = random.nextInt(1, 8);
    }

    String yaml(Path folder, Path repository, String etcd) {
        var yaml = new StringBuilder("""
                cluster: {name: %1$s, kubeconfig: %2$s/kubeconfig, context: fake%3$s}
                repository: {url: %4$s, passwordFile: %2$s/password}
                metrics: {textfile: %2$s/metrics/jangada.prom}
                notify: {webhookUrlFile: %2$s/webhook, pingUrlFile: %2$s/ping}
                schedule: {maxAge: %5$dh, prune: %6$dd, retryUnreachable: 0min, copyOnly: %9$s}
                volumes: %7$s
                retention: {%8$s}
                hosts:
                """.formatted(
                        Machine.NAME,
                        folder,
                        hasEtcd ? ", etcd: {endpoints: ['" + etcd + "']}" : "",
                        repository,
                        24 * periodDays + 6,
                        pruneDays,
                        hasVolumes
                                ? "{databaseCommands: true" + (hasImages ? ", images: true" : "")
                                        + (hasExclusions ? ", excludePaths: ['*0', '*2', '*4']}" : "}")
                                : "false",
                        retention(),
                        copyOnly));
        hosts.forEach(host ->
                yaml.append("  - {name: %1$s, address: %1$s.invalid, roles: [control-plane]}\n".formatted(host)));
        if (!applications.isEmpty()) {
            yaml.append("applications: [").append(applications).append("]\n");
        }
        return yaml.append("copies: [").append(copies.get()).append("]\n").toString();
    }

    boolean excludes(String file) {
        return hasExclusions && file.matches(".*[024]");
    }

    String retention() {
        return "keepLast: " + keepLast + ", keepChanges: " + keepChangesDays + "d"
                + (keepDaily > 0 ? ", keepDaily: " + keepDaily : "")
                + (keepWeekly > 0 ? ", keepWeekly: " + keepWeekly : "")
                + (keepMonthly > 0 ? ", keepMonthly: " + keepMonthly : "")
                + (keepWithinDays > 0 ? ", keepWithin: " + keepWithinDays + "d" : "");
    }
}
