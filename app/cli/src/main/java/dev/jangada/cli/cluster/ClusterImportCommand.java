package dev.jangada.cli.cluster;

import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.hosts.inventory.HostValue;
import dev.jangada.hosts.inventory.KubesprayInventory;
import dev.jangada.hosts.inventory.ansible.AnsibleVault;
import dev.jangada.kubespray.check.Finding;
import dev.jangada.kubespray.plan.AnsibleOnPath;
import dev.jangada.kubespray.plan.ClusterDirectory;
import dev.jangada.kubespray.plan.ImportedInventory;
import dev.jangada.kubespray.plan.PlanMessage;
import dev.jangada.kubespray.playbook.Passwords;
import dev.jangada.kubespray.release.KubesprayReleases;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.HostOverrides;
import dev.jangada.operations.install.ClusterInventory;
import dev.jangada.settings.table.Setting;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada cluster import}: writes an inventory of any age as Kubespray wants it today. */
@Command(name = "import")
final class ClusterImportCommand implements Runnable {

    private final Jangada jangada;

    @Parameters(index = "0", paramLabel = "FILE", descriptionKey = "cluster.import.file")
    private Path file;

    @Parameters(index = "1", arity = "0..1", paramLabel = "DIR", descriptionKey = "cluster.import.dir")
    private Path directory = Path.of("");

    @Option(names = "--release", paramLabel = "VERSION", descriptionKey = "cluster.import.release")
    @Nullable
    private String release;

    @Mixin
    private VaultOptions vaultOptions;

    @Mixin
    private FindingOptions ignored;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    ClusterImportCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public void run() {
        Terminal terminal = jangada.terminal();
        var settings = new EnumMap<Setting, String>(Setting.class);
        if (release != null) {
            settings.put(
                    Setting.KUBESPRAY_RELEASE, KubesprayReleases.of(release).toString());
        }
        Passwords passwords = vaultOptions.read(jangada).passwords();
        Optional.ofNullable(passwords.files().get(Passwords.Kind.VAULT))
                .ifPresent(path -> settings.put(
                        Setting.CLUSTER_VAULT_PASSWORD_FILE, path.normalize().toString()));
        AnsibleVault vault = passwords.vault();
        Cluster cluster = jangada.globals()
                .cluster()
                .withHosts(new HostOverrides(Optional.of(file), Map.of(), HostValue.NONE, vault));
        KubesprayInventory original = cluster.hosts().inventory().orElseThrow();
        var imported = new ImportedInventory(original, vault);
        Optional<List<Finding>> differences = ClusterInventory.toolchains(cluster, KubesprayOptions.progress(terminal))
                .installedPython()
                .or(() -> AnsibleOnPath.python(jangada.globals().user().environment()))
                .flatMap(python -> imported.compareWithAnsible(python, file, passwords));
        differences.ifPresent(findings -> FindingsText.refuseToWrite(terminal, ignored.apply(findings)));
        ClusterDirectory.create(directory, terminal.locale(), settings, imported.files(terminal.locale()));
        terminal.hint(
                imported.changes().isEmpty() ? PlanMessage.IMPORTED_UNCHANGED : PlanMessage.IMPORTED,
                directory.resolve(ClusterDirectory.INVENTORY));
        imported.changes().forEach(change -> terminal.paragraph("  " + change.in(terminal.locale())));
        terminal.out().flush();
        if (!terminal.isQuiet()) {
            if (differences.filter(findings -> !findings.isEmpty()).isEmpty()) {
                terminal.note(differences.isPresent() ? PlanMessage.ANSIBLE_AGREES : PlanMessage.ANSIBLE_NOT_ASKED);
            }
            terminal.note(ClusterMessage.NEXT, NextCommand.check(directory));
        }
    }
}
