package dev.jangada.operations.setup.workstation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.format.StoredSettings;
import dev.jangada.backup.hosts.Workstation;
import dev.jangada.kube.cluster.PortableKubeconfig;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.Problem;
import dev.jangada.settings.ClusterSettings;
import dev.jangada.settings.SettingsEditor;
import dev.jangada.settings.SettingsFile;
import dev.jangada.settings.table.PathResolver;
import dev.jangada.settings.table.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Collects the settings for a backup, without anything that opens a repository or a host: a backup is copied to other repositories. */
public final class SettingsCapture {

    /** The keys whose files are stored. Of the kubeconfig, only the cluster's context is. */
    static final Set<Setting> STORED = Set.of(
            Setting.CLUSTER_KUBECONFIG,
            Setting.ETCD_CA_FILE,
            Setting.ETCD_CERT_FILE,
            Setting.ETCD_KEY_FILE,
            Setting.ETCD_PASSWORD_FILE,
            Setting.ETCD_ENCRYPTION_CONFIG_FILE,
            Setting.KUBESPRAY_MIRROR_CA_FILE,
            Setting.REPOSITORY_CA_FILE,
            Setting.COPIES_CA_FILE,
            Setting.NOTIFY_PING_URL_FILE,
            Setting.NOTIFY_RECORDER_PING_URL_FILE,
            Setting.NOTIFY_SLACK_URL_FILE,
            Setting.NOTIFY_TEAMS_URL_FILE,
            Setting.NOTIFY_WEBHOOK_URL_FILE,
            Setting.NOTIFY_CA_FILE,
            Setting.EMAIL_PASSWORD_FILE);

    private SettingsCapture() {}

    /** The settings and the inventory. A file that cannot be read is left out, and restoring the settings names it. */
    public static Workstation of(Cluster cluster) {
        Optional<Path> file = cluster.user().settings().path().filter(Files::isRegularFile);
        if (file.isEmpty()) {
            return Workstation.NONE;
        }
        SettingsEditor editor;
        try {
            editor = new SettingsEditor(SettingsFile.text(file.get()));
        } catch (Problem changedMeanwhile) {
            cluster.notices().warn(WorkstationMessage.NOT_STORED, changedMeanwhile);
            return Workstation.NONE;
        }
        var paths = new PathResolver(
                Objects.requireNonNull(file.get().toAbsolutePath().getParent()),
                cluster.user().folders().home());
        var files = new HashMap<String, byte[]>();
        var secrets = new HashSet<Path>();
        kubeconfig(cluster).ifPresent(content -> files.put(Setting.CLUSTER_KUBECONFIG.key(), content));
        for (SettingsEditor.Value value : editor.values()) {
            Setting setting = value.setting();
            if (STORED.contains(setting)) {
                if (setting != Setting.CLUSTER_KUBECONFIG) {
                    content(paths.resolve(value.text())).ifPresent(content -> files.put(value.name(), content));
                }
            } else if (setting.type().isSecretFile()) {
                secrets.add(paths.resolve(value.text()));

            } else if (setting.word().equals(Setting.REPOSITORY_PASSWORD_COMMAND.word())) {
                // Its arguments can be the passphrase itself.
                JsonNode program = value.section().path(setting.word()).path(0);
                value.section().putArray(setting.word()).add(program);
            }
        }
        return new Workstation(
                Optional.of(new StoredSettings(editor.text(), files)),
                cluster.settings().cluster().inventory(),
                secrets);
    }

    /** For a limited backup, which may be given to people who must not get the cluster's credentials. */
    public static Workstation secretsOnly(Cluster cluster) {
        return new Workstation(Optional.empty(), Optional.empty(), of(cluster).secrets());
    }

    /** Only a context that the settings name: the current one is a person's, and may belong to any cluster. */
    private static Optional<byte[]> kubeconfig(Cluster cluster) {
        ClusterSettings own = cluster.settings().cluster();
        if (own.kubeconfig().isEmpty() && own.context().isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(PortableKubeconfig.read(
                            own.kubeconfig(), own.context(), cluster.user().environment())
                    .bytes());
        } catch (IOException | Problem unreadable) {
            return Optional.empty();
        }
    }

    private static Optional<byte[]> content(Path file) {
        try {
            return Files.isRegularFile(file) && Files.size(file) <= StoredSettings.MAX_FILE_BYTES
                    ? Optional.of(Files.readAllBytes(file))
                    : Optional.empty();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }
}
