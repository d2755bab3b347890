package dev.jangada.operations.recover.installation;

import dev.jangada.backup.export.NewFile;
import dev.jangada.files.AtomicFile;
import dev.jangada.files.PrivateFiles;
import dev.jangada.hosts.FileType;
import dev.jangada.hosts.HostFile;
import dev.jangada.hosts.HostPath;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.restore.SavedFiles;
import dev.jangada.volumes.images.ImageImport;
import dev.jangada.volumes.images.StoredImage;
import dev.jangada.volumes.images.StoredImages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** What the container runtime of a new host needs if the registries are gone or private: the images of the control plane, mirrors and CAs. */
final class RuntimeFiles {

    /** The directory with an archive for each image, and a list for each host. */
    static final String IMAGES = "images";

    static final String REGISTRIES = "/etc/containerd/certs.d";
    static final String CONFIGURATION = "/etc/containerd/config.toml";

    private RuntimeFiles() {}

    /** The files with mirrors and CAs. */
    static List<HostFile> registries(SavedFiles saved) {
        return saved.tree(REGISTRIES).stream()
                .filter(file -> file.type() == FileType.FILE && HostPath.isSafe(file.path()))
                .toList();
    }

    /**
     * Writes what {@code install.sh} imports.
     *
     * @throws Problem if the images cannot be read
     */
    static void writeImages(Path directory, StoredImages stored, NewHosts hosts) throws IOException {
        PrivateFiles.createDirectories(directory);
        Map<String, List<StoredImage>> former = ImageImport.former(stored.list());
        for (Host host : hosts.hosts()) {
            var lines = new StringBuilder();
            for (StoredImage image : former.getOrDefault(hosts.nodeName(host), List.of())) {
                if (image.use().isForInstallation()) {
                    String archive = stored.list().images().indexOf(image) + ".tar";
                    if (Files.notExists(directory.resolve(archive))) {
                        NewFile.write(
                                directory.resolve(archive),
                                out -> stored.archive(List.of(image), _ -> true, out, _ -> {}));
                    }
                    lines.append(archive)
                            .append(' ')
                            .append(image.name())
                            .append(' ')
                            .append(stored.platform(image))
                            .append('\n');
                }
            }
            AtomicFile.create(
                    directory.resolve(host.name() + ".txt"), lines.toString().getBytes(StandardCharsets.UTF_8));
        }
    }
}
