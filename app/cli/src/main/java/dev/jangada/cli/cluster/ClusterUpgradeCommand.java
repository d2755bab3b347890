package dev.jangada.cli.cluster;

import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.drill.RehearsalOffer;
import dev.jangada.kubespray.cluster.VariableValues;
import dev.jangada.kubespray.release.VersionNumber;
import dev.jangada.operations.drill.UpgradeTarget;
import dev.jangada.operations.install.ChangeCluster;
import dev.jangada.operations.install.ChangeRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada cluster upgrade}: upgrades a cluster to the versions of the inventory and the release of Kubespray. */
@Command(name = "upgrade")
final class ClusterUpgradeCommand extends ChangeCommand {

    /** What can be upgraded alone. */
    enum Component {
        ETCD
    }

    @Option(names = "--only", paramLabel = "etcd", descriptionKey = "cluster.upgrade.only")
    @Nullable
    private Component only;

    @Mixin
    private FreshBackupOptions backup = new FreshBackupOptions();

    ClusterUpgradeCommand(Jangada jangada) {
        super(jangada);
    }

    @Override
    ChangeRequest request() {
        return ChangeRequest.upgrade(only != null, backup.backups(jangada));
    }

    @Override
    List<String> words() {
        var words = new ArrayList<>(only == null ? List.of("upgrade") : List.of("upgrade", "--only", "etcd"));
        words.addAll(backup.arguments());
        return words;
    }

    @Override
    void confirm(ChangeCluster change) {
        VariableValues wanted = change.inventory().planned().values();
        wanted.kubernetes().ifPresent(next -> offerRehearsal(change, next));
        Confirmation.require(
                jangada,
                only == null ? ClusterMessage.ASK_UPGRADE : ClusterMessage.ASK_UPGRADE_ETCD,
                text(change.installed().kubernetes().stream().findFirst()),
                text(wanted.kubernetes()),
                text(change.installed().etcd().stream().findFirst()),
                text(wanted.etcd()));
    }

    /** There is nothing to rehearse if a node already has the version, and no image to pull without a patch number. */
    private void offerRehearsal(ChangeCluster change, VersionNumber next) {
        if (only == null && !change.installed().kubernetes().contains(next) && !next.equals(next.minor())) {
            var target = new UpgradeTarget(next.toString(), Optional.empty(), Optional.empty());
            change.backup()
                    .ifPresent(verified -> RehearsalOffer.make(
                            jangada, change.backedUpCluster().orElseThrow(), verified, target));
        }
    }

    private static String text(Optional<VersionNumber> version) {
        return version.map(String::valueOf).orElse("?");
    }
}
