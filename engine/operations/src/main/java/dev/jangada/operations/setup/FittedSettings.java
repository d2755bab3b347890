package dev.jangada.operations.setup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.operations.setup.workstation.SavedSettings;
import dev.jangada.settings.SettingsEditor;
import dev.jangada.settings.SettingsFile;
import dev.jangada.settings.messages.Mistake;
import dev.jangada.settings.table.Setting;
import dev.jangada.settings.table.ValueType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings of a backup, fitted to this machine. An intruder may have written them, so they keep no path outside their own directory
 * except to SSH keys, and run or contact nothing new unless the user trusts them.
 *
 * @param text the new {@code jangada.yaml}
 * @param suspect the lines that run programs or send backups elsewhere, for the user to check
 * @param off the keys that became comments, without the copies
 * @param copies the locations of the copies that became comments
 * @param formerRepository the repository of the settings, if it is not the one that was opened
 * @param secrets the files that the user must put back, relative to the settings
 */
record FittedSettings(
        String text,
        List<String> suspect,
        List<String> off,
        List<String> copies,
        Optional<String> formerRepository,
        List<String> secrets) {

    /** The directory of the restored files, beside the settings. */
    static final String FILES = "files";

    static final String PASSPHRASE = FILES + "/passphrase";
    static final String KUBECONFIG = "kubeconfig";

    /** How the storage is addressed and protected. It applies only if the same storage was opened. */
    private static final List<Setting> OF_STORAGE =
            List.of(Setting.REPOSITORY_REGION, Setting.REPOSITORY_BUCKET_LOOKUP, Setting.REPOSITORY_PROTECT_FOR);

    /**
     * Fits the settings.
     *
     * @param opened the keys with which the repository was opened
     * @param context the name of the context in the restored kubeconfig
     * @param isTrusted whether the {@link #suspect} lines stay in effect
     */
    static FittedSettings of(
            SavedSettings saved, Map<Setting, String> opened, String context, Path home, boolean isTrusted) {
        SettingsEditor editor = saved.editor();
        var fitting = new Fitting(editor, home, isTrusted);
        fitting.off.addAll(editor.removeUnknown());
        Optional<String> former = fitting.repository(opened);
        saved.redirect(editor, FILES);
        var restored = new HashSet<>(saved.files().keySet());
        if (saved.hasInventory()) {
            restored.add(Setting.CLUSTER_INVENTORY.key());
        }
        fitting.localEtcd();
        editor.values().stream()
                .filter(value -> !restored.contains(value.name()))
                .forEach(fitting::value);
        editor.section(Setting.CLUSTER)
                .put(Setting.CLUSTER_KUBECONFIG.word(), KUBECONFIG)
                .put(Setting.CLUSTER_CONTEXT.word(), context);
        ObjectNode repository = editor.section(Setting.REPOSITORY);
        opened.forEach((setting, value) -> repository.put(setting.word(), value));
        repository.put(Setting.REPOSITORY_PASSWORD_FILE.word(), PASSPHRASE);
        fitting.dependents();

        // In a second pass, so that the comments have the fitted paths.
        var last = new SettingsEditor(editor.text());
        var copies = new ArrayList<String>();
        if (!isTrusted) {
            last.content().path(Setting.COPIES.key()).forEach(copy -> copies.add(url(copy)));
            last.content().remove(Setting.COPIES.key());
        }
        return new FittedSettings(last.text(), fitting.suspect, fitting.off, copies, former, fitting.secrets);
    }

    private static String url(JsonNode repository) {
        return repository.path(Setting.REPOSITORY_URL.word()).asText();
    }

    private static final class Fitting {
        final List<String> suspect = new ArrayList<>();
        final List<String> off = new ArrayList<>();
        final List<String> secrets = new ArrayList<>();
        private final SettingsEditor editor;
        private final Path home;
        private final boolean isTrusted;

        Fitting(SettingsEditor editor, Path home, boolean isTrusted) {
            this.editor = editor;
            this.home = home;
            this.isTrusted = isTrusted;
        }

        /** Makes the opened location the repository, and returns the former one if that is another. */
        Optional<String> repository(Map<Setting, String> opened) {
            String url = Objects.requireNonNull(opened.get(Setting.REPOSITORY_URL));
            ObjectNode content = editor.content();
            ObjectNode own = editor.section(Setting.REPOSITORY);
            String former = url(own);
            boolean isFirst = isSame(former, url);
            own.retain(Stream.concat(OF_STORAGE.stream().filter(_ -> isFirst), Stream.of(Setting.REPOSITORY_CACHE))
                    .map(Setting::word)
                    .toList());
            if (isFirst) {
                return Optional.empty();
            }
            Optional<JsonNode> copy = content.path(Setting.COPIES.key())
                    .valueStream()
                    .filter(item -> isSame(url(item), url))
                    .findFirst();
            String retention = Setting.RETENTION.key();
            if (copy.isPresent() && content.get(Setting.COPIES.key()) instanceof ArrayNode copies) {
                OF_STORAGE.stream()
                        .map(Setting::word)
                        .filter(copy.get()::has)
                        .forEach(word -> own.set(word, copy.get().get(word)));
                // A copy may keep its backups for longer than the first repository did.
                if (copy.get().get(retention) instanceof ObjectNode rules) {
                    ObjectNode inherited = editor.section(Setting.RETENTION);
                    String changes = Setting.RETENTION_KEEP_CHANGES.word();
                    if (rules.size() > (rules.has(changes) ? 1 : 0)) {
                        inherited.retain(changes);
                    }
                    inherited.setAll(rules);
                }
                copies.removeIf(copy.get()::equals);
                if (copies.isEmpty()) {
                    content.remove(Setting.COPIES.key());
                }
            } else if (content.remove(retention) != null) {
                // This may be such a copy at another path.
                off.add(retention);
            }
            return Optional.of(former).filter(known -> !known.isEmpty());
        }

        private static boolean isSame(String one, String other) {
            return one.replaceFirst("/+$", "").equals(other.replaceFirst("/+$", ""));
        }

        /** Settings of a control plane node reach etcd on loopback. From here, the hosts lead to it. */
        void localEtcd() {
            JsonNode content = editor.content();
            if (content.has(Setting.HOSTS.key())
                    || content.at("/cluster/inventory").isTextual()) {
                List<SettingsEditor.Value> etcd = editor.values().stream()
                        .filter(value -> value.setting().section().equals(Setting.ETCD.key()))
                        .toList();
                if (etcd.stream()
                        .anyMatch(value -> value.setting() == Setting.ETCD_ENDPOINTS
                                && value.text().matches("(https?://)?(127\\.|localhost|\\[::1]).*"))) {
                    etcd.stream()
                            .filter(value -> value.setting() != Setting.ETCD_ENCRYPTION_CONFIG_FILE
                                    && value.setting() != Setting.ETCD_COMPARE_HASHES)
                            .forEach(this::switchOff);
                }
            }
        }

        void value(SettingsEditor.Value value) {
            Setting setting = value.setting();
            if (setting == Setting.COPIES_PASSWORD_FILE || setting == Setting.COPIES_PASSWORD_COMMAND) {
                // The passphrase of the repository applies then, and that of a recovery sheet opens the copies too.
                value.remove();
            } else if (setting == Setting.COPIES_URL) {
                suspect.add(value.name() + ": " + value.text());
            } else if (SavedSettings.isProgram(setting)) {
                suspect.add(value.name() + ": " + value.text());
                if (!isTrusted) {
                    switchOff(value);
                }
            } else if (setting == Setting.HOSTS_KEY_FILE || setting == Setting.COPIES_SSH_KEY) {
                sshKey(value);
            } else if (setting == Setting.CLUSTER_VAULT_PASSWORD_FILE || setting == Setting.COPIES_CREDENTIALS_FILE) {
                String file = FILES + "/" + value.name().replaceAll("[^\\w.-]", "_");
                value.set(file);
                if (isTrusted || setting == Setting.CLUSTER_VAULT_PASSWORD_FILE) {
                    secrets.add(file);
                }
            } else if (setting != Setting.CLUSTER_KUBECONFIG && isPath(value)) {
                switchOff(value);
            }
        }

        private static boolean isPath(SettingsEditor.Value value) {
            ValueType type = value.setting().type();
            return type == ValueType.PATH
                    || type.isSecretFile()
                    || (type == ValueType.PATH_OR_NONE && !value.text().equals("none"));
        }

        /** A key of the same name in {@code ~/.ssh}, or else the keys that {@code ssh} would use. */
        private void sshKey(SettingsEditor.Value value) {
            String name = value.text().replaceFirst("(?s).*/", "");
            if (name.matches("\\w[\\w.@-]*")
                    && Files.isRegularFile(home.resolve(".ssh").resolve(name))) {
                value.set("~/.ssh/" + name);
            } else {
                value.remove();
            }
        }

        /** Switches off what is invalid, such as a certificate whose key is not restored. */
        void dependents() {
            for (int before = -1; before < off.size(); ) {
                before = off.size();
                Set<String> invalid =
                        SettingsFile.parse(SettingsFile.DEFAULT_NAME, editor.text(), home).mistakes().stream()
                                .map(Mistake::key)
                                .collect(Collectors.toSet());
                editor.values().stream()
                        .filter(value -> invalid.contains(value.setting().key())
                                && !value.setting().isInList())
                        .forEach(this::switchOff);
            }
        }

        private void switchOff(SettingsEditor.Value value) {
            value.remove();
            off.add(value.name());
        }
    }
}
