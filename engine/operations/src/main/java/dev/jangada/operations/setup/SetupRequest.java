package dev.jangada.operations.setup;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * What a user has passed to the setup. Paths are absolute.
 *
 * @param file the settings file that the user names; it need not exist
 * @param name the name of the cluster
 */
public record SetupRequest(
        Optional<Path> file,
        Optional<String> name,
        Access access,
        Storage storage,
        Ssh ssh,
        Additions additions,
        Timer timer) {

    /** How the cluster and its hosts are found. */
    public record Access(Optional<Path> kubeconfig, Optional<String> context, Optional<Path> inventory) {
        /** The user has named none of them. */
        public static final Access DEFAULT = new Access(Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * The first repository.
     *
     * @param repository a directory or a URL
     * @param caFile the CA of its server
     */
    public record Storage(Optional<String> repository, Optional<Path> passwordFile, Optional<Path> caFile) {
        /** The user has named none of them. */
        public static final Storage DEFAULT = new Storage(Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * The login on the nodes that are added.
     *
     * @param hostKeys fingerprints by the name or address of a host
     */
    public record Ssh(Map<String, String> hostKeys, Optional<String> user, Optional<Path> key) {}

    /**
     * What the setup adds only if the user asks for it.
     *
     * @param notifyUrlFile a file with the URL of a webhook or monitor
     * @param copy the location of a copy
     * @param image the container image for Jobs, which then move the volume data
     * @param isNewCluster confirms that the running cluster replaces the one in the backups
     * @param wantsNewSheet whether to write a recovery sheet although the last one still opens everything
     */
    public record Additions(
            Optional<Path> notifyUrlFile,
            Optional<String> copy,
            Optional<String> image,
            boolean isNewCluster,
            boolean wantsNewSheet) {
        public static final Additions NONE =
                new Additions(Optional.empty(), Optional.empty(), Optional.empty(), false, false);
    }

    /** This request for a cluster whose settings have been restored with it, and now say where it and its repository are. */
    SetupRequest forRestored(String cluster) {
        return new SetupRequest(file, Optional.of(cluster), Access.DEFAULT, Storage.DEFAULT, ssh, additions, timer);
    }

    /** This request for the cluster of a name. */
    public SetupRequest withName(String cluster) {
        return new SetupRequest(file, Optional.of(cluster), access, storage, ssh, additions, timer);
    }

    /** Whether systemd units will be installed. */
    public enum Timer {
        SYSTEMD,
        NO_SYSTEMD,
        NOT_WANTED
    }
}
