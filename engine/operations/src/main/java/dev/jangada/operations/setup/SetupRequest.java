package dev.jangada.operations.setup;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * What a user has passed to the setup. Paths are absolute.
 *
 * @param file the settings file that the user names; it need not exist
 * @param name the name of the cluster
 * @param repository a directory or an S3 URL
 * @param caFile the CA of the S3 server
 * @param hostKeys fingerprints by the name or address of a host
 * @param sshUser the login on the nodes that are added
 * @param sshKey the private key for them
 * @param notifyUrlFile a file with the URL of a webhook or monitor
 * @param copy the location of a copy to add
 * @param image the container image for Jobs, which then move the volume data
 * @param isNewCluster confirms that the running cluster replaces the one in the backups
 * @param wantsNewSheet whether to write a recovery sheet although the last one still opens everything
 */
public record SetupRequest(
        Optional<Path> file,
        Optional<String> name,
        Optional<Path> kubeconfig,
        Optional<String> context,
        Optional<String> repository,
        Optional<Path> passwordFile,
        Optional<Path> caFile,
        Optional<Path> inventory,
        Map<String, String> hostKeys,
        Optional<String> sshUser,
        Optional<Path> sshKey,
        Optional<Path> notifyUrlFile,
        Optional<String> copy,
        Optional<String> image,
        boolean isNewCluster,
        boolean wantsNewSheet,
        Timer timer) {

    /** This request for a cluster whose settings have been restored with it. */
    SetupRequest forRestored(String cluster) {
        return new SetupRequest(
                file,
                Optional.of(cluster),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                hostKeys,
                sshUser,
                sshKey,
                notifyUrlFile,
                copy,
                image,
                isNewCluster,
                wantsNewSheet,
                timer);
    }

    /** This request for the cluster of a name. */
    public SetupRequest withName(String cluster) {
        return new SetupRequest(
                file,
                Optional.of(cluster),
                kubeconfig,
                context,
                repository,
                passwordFile,
                caFile,
                inventory,
                hostKeys,
                sshUser,
                sshKey,
                notifyUrlFile,
                copy,
                image,
                isNewCluster,
                wantsNewSheet,
                timer);
    }

    /** Whether systemd units will be installed. */
    public enum Timer {
        SYSTEMD,
        NO_SYSTEMD,
        NOT_WANTED
    }
}
