package dev.jangada.cli.cluster;

import dev.jangada.cli.access.HostKeyOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.kubespray.run.RunPlan;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;

/** The options of every command that changes a cluster with Kubespray, for {@code @Mixin}. */
final class ChangeOptions {

    @Mixin
    private InventoryOptions inventory = new InventoryOptions();

    @Mixin
    private HostKeyOption hostKeys = new HostKeyOption();

    @Mixin
    private KubesprayOptions kubespray = new KubesprayOptions();

    /** Reads the inventory, and looks at all hosts. */
    ChangedCluster cluster(Jangada jangada) {
        return ChangedCluster.read(jangada, inventory, hostKeys, kubespray, false);
    }

    /**
     * Checks the inventory, and looks at all hosts.
     *
     * @throws dev.jangada.problem.Problem if Kubespray would fail with it or do harm
     */
    ChangedCluster checkedCluster(Jangada jangada) {
        return ChangedCluster.read(jangada, inventory, hostKeys, kubespray, true);
    }

    /**
     * Tries the downloads of a plan from its hosts, if the settings name a mirror.
     *
     * @throws dev.jangada.problem.Problem if one fails; they are printed
     */
    void requireDownloads(Jangada jangada, ChangedCluster changed, RunPlan plan) {
        changed.requireNoErrors(
                jangada,
                DownloadCheck.findings(
                        jangada, changed.cluster(), changed.inventory(), kubespray, changed.passwords(), plan.hosts()),
                ClusterMessage.BAD_DOWNLOADS);
    }

    /**
     * Prepares a run of Kubespray.
     *
     * @param words the command and its own options, for the command line that continues the run
     */
    KubesprayRun run(Jangada jangada, ChangedCluster changed, List<String> words) {
        return new KubesprayRun(jangada, changed, kubespray, command(jangada, words));
    }

    /** A command line of {@code jangada cluster} to copy, with these options. */
    String command(Jangada jangada, List<String> words) {
        var options = new ArrayList<>(hostKeys.arguments());
        options.addAll(kubespray.arguments());
        return inventory.command(jangada, words, options);
    }
}
