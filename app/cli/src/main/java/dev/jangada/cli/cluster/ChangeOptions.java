package dev.jangada.cli.cluster;

import dev.jangada.cli.access.HostKeyOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.operations.install.ChangeChecks;
import dev.jangada.operations.install.ClusterInventory;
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

    @Mixin
    private FindingOptions ignored = new FindingOptions();

    /** Reads the inventory, and prepares checks that print their findings. */
    ChangeChecks checks(Jangada jangada) {
        ClusterInventory read = kubespray.read(jangada, inventory, hostKeys.fingerprints());
        return new ChangeChecks(
                read,
                ignored.selectors(),
                (findings, withHosts) -> FindingsText.print(jangada.terminal(), read.planned(), findings, withHosts));
    }

    /** A command line of {@code jangada cluster} to copy, with these options. */
    String command(Jangada jangada, List<String> words) {
        var options = new ArrayList<>(hostKeys.arguments());
        options.addAll(kubespray.arguments());
        options.addAll(ignored.arguments());
        return inventory.command(jangada, words, options);
    }
}
