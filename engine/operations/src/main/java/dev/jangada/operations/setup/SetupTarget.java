package dev.jangada.operations.setup;

import dev.jangada.files.UserFolders;
import dev.jangada.operations.fleet.UserFleet;
import dev.jangada.repository.format.Id;
import dev.jangada.settings.Settings;
import dev.jangada.settings.SettingsFile;
import dev.jangada.settings.table.Setting;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The cluster that is set up, and its settings file.
 *
 * @param file need not exist
 * @param existing the settings in it; the defaults if it does not exist
 * @param values the kubeconfig and context, for settings that have none
 * @param kubeconfig the kubeconfig to read the cluster with; empty for that of the settings
 * @param kubeconfigCopy where that file is copied to, if the settings use a copy
 */
record SetupTarget(
        String name,
        Path file,
        boolean isInUserFleet,
        Settings existing,
        Map<Setting, String> values,
        Optional<Path> kubeconfig,
        Optional<Path> kubeconfigCopy) {

    private static final int MAX_NAME_LENGTH = 63;

    static boolean isInUserFleet(UserFolders folders, Path file) {
        return new UserFleet(folders)
                        .directory()
                        .toAbsolutePath()
                        .equals(Objects.requireNonNull(file.getParent()).getParent())
                && file.endsWith(SettingsFile.DEFAULT_NAME);
    }

    /** A name that a cluster of a fleet can have. */
    static String folderName(String text) {
        String name = text.replaceAll("[^A-Za-z0-9._-]+", "-");
        return name.substring(Math.max(0, name.length() - MAX_NAME_LENGTH)).replaceFirst("^[._-]+", "");
    }

    /** The place for a secret. It is not beside other settings files, which are often under version control. */
    Path secretFile(UserFolders folders, String kind) {
        return secretFile(folders, name, file, kind);
    }

    /** The same, for the cluster of a name and a settings file. */
    static Path secretFile(UserFolders folders, String name, Path file, String kind) {
        boolean isInUserFleet = isInUserFleet(folders, file);
        String place = isInUserFleet
                ? ""
                : "." + Id.of(file.toString().getBytes(StandardCharsets.UTF_8)).brief();
        return folders.config()
                .resolve("jangada")
                .resolve(name.replaceAll("[^\\w.@-]", "_") + place + "." + kind)
                .toAbsolutePath();
    }
}
