package dev.jangada.operations.setup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.Shell;
import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.kube.cluster.storage.ClusterStorage;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.Provenance;
import dev.jangada.kube.model.Selection;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.jobs.JobNodes;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.lock.ProcessIdentity;
import dev.jangada.settings.RepositorySettings;
import dev.jangada.settings.Settings;
import dev.jangada.settings.VolumeSettings;
import dev.jangada.volumes.exec.WorkloadName;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumeApi;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of a recovery sheet: one page from which a person brings back a cluster after everything else is lost.
 *
 * @param cluster has the settings that the setup writes
 * @param server what the API server says about itself
 * @param installer kubeadm or Kubespray, if one of them is recognized
 * @param registries the workloads that are container registries
 * @param classesOnHosts the StorageClasses whose volumes are lost with the hosts, and that a recovery does not fill
 */
record RecoverySheet(
        Cluster cluster,
        SetupTarget target,
        Provenance server,
        Optional<String> installer,
        List<String> registries,
        List<String> classesOnHosts,
        Locale locale) {

    /** The width of a printed line. A command is never broken, because a path may follow the break. */
    private static final int WIDTH = 78;

    /** The setup lists all hosts when it restores the settings. */
    private static final int MAX_HOSTS = 9;

    private static final String RESCUED = "~/rescued";

    /** The images of Distribution, Harbor, GitLab's registry, zot, Quay, Nexus and Artifactory. */
    private static final Pattern REGISTRY_IMAGE = Pattern.compile(
            "(docker-|harbor-|gitlab-container-)?registry(-photon)?|distribution|zot(-.*)?|quay(-rhel\\d+)?|nexus3|artifactory-(pro|jcr)");

    /**
     * A repository that the sheet opens.
     *
     * @param key the ID of the sheet's key in it
     */
    record Place(RepositorySettings settings, Id key) {
        String url() {
            return settings.url().orElseThrow();
        }

        /** The options that lead to it on another machine. */
        String options() {
            return "-r " + word(url())
                    + settings.caFile()
                            .map(file -> " --repository-ca-file " + word(String.valueOf(file.getFileName())))
                            .orElse("");
        }
    }

    /** The workloads of a cluster that are container registries, as {@code NAMESPACE/NAME.KIND}. */
    static List<String> registriesIn(VolumeApi api) {
        var found = new ConcurrentSkipListSet<String>();
        var _ = api.listIfAllowed(PodTemplates.POD, Selection.ALL, object -> {
            JsonNode pod = object.tree();
            if (Pods.containers(pod).map(Pods::imageName).anyMatch(REGISTRY_IMAGE.asMatchPredicate())) {
                found.add(object.namespace() + "/" + WorkloadName.ofController(pod));
            }
        });
        return List.copyOf(found);
    }

    static List<String> classesOnHostsIn(VolumeApi api) {
        var found = new ConcurrentSkipListSet<String>();
        var _ = api.listIfAllowed(VolumeApi.PV.groupKind(), Selection.ALL, volume -> {
            if (ClusterStorage.hasVolume(volume.tree())) {
                found.add(volume.tree().at("/spec/storageClassName").asText(""));
            }
        });
        found.remove("");
        return List.copyOf(found);
    }

    String text(String passphrase, List<Place> places) {
        var page = new StringBuilder();
        prose(
                page,
                "",
                SetupMessage.SHEET_TITLE,
                target.name(),
                LocalDate.now(cluster.clock()).toString());
        page.append("=".repeat(WIDTH)).append('\n');
        prose(page, "", SetupMessage.SHEET_WARNING);
        page.append("\n    ").append(passphrase).append("\n\n");
        prose(page, "", SetupMessage.SHEET_LOCATIONS);
        places.forEach(place -> page.append("  %s  (%s)\n"
                .formatted(
                        place.url(),
                        (RepositoryLocation.parse(place.url()) instanceof RepositoryLocation.Directory
                                        ? SetupMessage.SHEET_ON_MACHINE.in(
                                                        locale,
                                                        ProcessIdentity.self().host()) + "; "
                                        : "")
                                + SetupMessage.SHEET_KEY.in(locale, place.key().brief()))));
        page.append('\n');
        keep(page, places);
        page.append('\n');
        steps(page, places);
        return page.toString();
    }

    private void keep(StringBuilder page, List<Place> places) {
        Settings settings = cluster.settings();
        prose(page, "", SetupMessage.SHEET_KEEP);
        prose(page, "- ", SetupMessage.SHEET_KEEP_PACKAGE, cluster.version());
        if (settings.volumes().jobs().isPresent()) {
            prose(page, "- ", SetupMessage.SHEET_KEEP_IMAGE, JobNodes.image(cluster));
        }
        if (!registries.isEmpty()
                && !settings.volumes()
                        .images()
                        .equals(Optional.of(new VolumeSettings.Images(false, List.of(), List.of())))) {
            prose(page, "- ", SetupMessage.SHEET_KEEP_REGISTRY, String.join(", ", registries));
        }
        for (Place place : places) {
            List<String> variables = SetupCopies.variables(place.url());
            if (!variables.isEmpty()) {
                prose(page, "- ", SetupMessage.SHEET_KEEP_CREDENTIALS, place.url(), String.join(", ", variables));
            } else if (place.url().startsWith("rclone:")) {
                prose(page, "- ", SetupMessage.SHEET_KEEP_RCLONE, place.url());
            }
        }
        List<Host> hosts = hosts();
        if (!hosts.isEmpty() || places.stream().anyMatch(place -> place.url().startsWith("sftp:"))) {
            prose(page, "- ", SetupMessage.SHEET_KEEP_SSH);
        }
        String files = Stream.of(
                        hosts.stream().map(Host::keyFile),
                        places.stream()
                                .flatMap(place -> Stream.of(
                                        place.settings().sshKey(),
                                        place.settings().caFile())),
                        Stream.of(settings.cluster().vaultPasswordFile()))
                .flatMap(paths -> paths.flatMap(Optional::stream))
                .map(Path::toString)
                .distinct()
                .collect(Collectors.joining(", "));
        if (!files.isEmpty()) {
            prose(page, "- ", SetupMessage.SHEET_KEEP_FILES, files);
        }
    }

    private void steps(StringBuilder page, List<Place> places) {
        List<Host> hosts = hosts();
        prose(page, "", SetupMessage.SHEET_STEPS);
        String version = server.kubernetesVersion().orElse("?");
        String address = server.server().orElse("?");
        boolean isKubespray = installer.equals(Optional.of("Kubespray"));
        String release = cluster.settings()
                .kubespray()
                .release()
                .filter(_ -> isKubespray)
                .map(known -> " " + known)
                .orElse("");
        // Only host files show how a cluster was installed.
        boolean isInstalledFromBackup = installer.isPresent() && !hosts.isEmpty();
        if (isInstalledFromBackup) {
            prose(page, "1. ", SetupMessage.SHEET_STEP_PREPARE, version, isKubespray ? 1 : 0, release, address);
        } else {
            prose(
                    page,
                    "1. ",
                    SetupMessage.SHEET_STEP_INSTALL,
                    version,
                    installer.isPresent() ? 1 : 0,
                    installer.orElse("?") + release,
                    address);
        }
        hosts.stream()
                .sorted(Comparator.comparing(host -> host.roles().equals(Set.of(HostRole.WORKER))))
                .limit(MAX_HOSTS)
                .forEach(host -> command(
                        page,
                        host + ": "
                                + host.roles().stream()
                                        .sorted()
                                        .map(HostRole::word)
                                        .collect(Collectors.joining(", "))));
        if (hosts.size() > MAX_HOSTS) {
            prose(page, "     ", SetupMessage.SHEET_MORE_HOSTS, hosts.size() - MAX_HOSTS);
        }
        prose(page, "2. ", SetupMessage.SHEET_STEP_SETUP, places.size());
        places.forEach(place -> command(page, "jangada setup " + place.options()));
        if (!hosts.isEmpty()) {
            prose(page, "   ", SetupMessage.SHEET_STEP_ADDRESSES);
        }
        List<Place> buckets =
                places.stream().filter(place -> place.url().startsWith("s3:")).toList();
        if (!buckets.isEmpty()) {
            prose(page, "   ", SetupMessage.SHEET_STEP_RESCUE);
            buckets.forEach(
                    place -> command(page, "jangada repository rescue " + place.options() + " --to " + RESCUED));
            command(page, "jangada setup -r " + RESCUED);
        }
        if (hosts.isEmpty()) {
            prose(page, "3. ", SetupMessage.SHEET_STEP_RESTORE);
            return;
        }
        int step = 3;
        if (isInstalledFromBackup) {
            prose(page, step++ + ". ", SetupMessage.SHEET_STEP_INSTALLER);
        }
        prose(page, step++ + ". ", SetupMessage.SHEET_STEP_RECOVER);
        command(page, "jangada recover run --from backup:latest");
        if (!classesOnHosts.isEmpty()) {
            prose(page, "   ", SetupMessage.SHEET_STEP_STORAGE);
            command(
                    page,
                    "jangada volumes restore --lost --from backup:latest --storage-class "
                            + word(String.join(",", classesOnHosts)));
        }
        prose(page, step + ". ", SetupMessage.SHEET_STEP_PROTECT);
        command(page, "jangada setup");
    }

    private List<Host> hosts() {
        return cluster.hosts().find().map(ClusterHosts::hosts).orElse(List.of());
    }

    private static String word(String text) {
        return Shell.word(text);
    }

    private static void command(StringBuilder page, String line) {
        page.append("     ").append(line).append('\n');
    }

    /** Adds a paragraph, whose further lines are indented as far as its marker is long. */
    private void prose(StringBuilder page, String marker, SetupMessage message, Object... arguments) {
        var line = new StringBuilder(marker);
        for (String word : message.in(locale, arguments).split(" ", -1)) {
            if (line.length() > marker.length() && line.length() + word.length() > WIDTH) {
                page.append(line.toString().stripTrailing()).append('\n');
                line = new StringBuilder(" ".repeat(marker.length()));
            }
            line.append(word).append(' ');
        }
        page.append(line.toString().stripTrailing()).append('\n');
    }
}
