package dev.jangada.volumes.images;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.tar.TarWriter;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeContent;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An open backup of images. Jobs can write to the volume repository, so it is opened only if a run record in the outer repository has the ID
 * of its tree, which covers every name and byte.
 */
public final class StoredImages {

    private final VolumeBackup backup;
    private final VolumeContent content;
    private final ImageList list;
    private final Map<String, Node> files = new HashMap<>();
    private final Map<String, StoredImage> byDigest = new HashMap<>();

    private StoredImages(VolumeBackup backup, VolumeContent content) {
        this.backup = backup;
        this.content = content;
        this.list = ImageList.read(content.tree().read(ImageList.FILE));
        content.tree().list(VolumeContent.DATA + "/" + Layout.BLOBS).forEach(file -> files.put(file.name(), file));
        list.images().forEach(image -> byDigest.put(image.root().digest() + image.platform(), image));
    }

    /**
     * Opens the last of some backups of images that a run record confirms.
     *
     * @param warn receives a warning about a later one
     * @throws Problem if it cannot be read
     */
    public static Optional<StoredImages> newest(
            VolumeStore store, List<VolumeBackup> candidates, Consumer<Problem> warn) {
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        VolumeBackup last = candidates.getLast();
        Optional<VolumeBackup> confirmed = confirmed(store, candidates).findFirst();
        if (!confirmed.equals(Optional.of(last))) {
            warn.accept(new Problem(
                    ExitCode.DONE, ImageWarning.IMAGES_UNCONFIRMED, last.id().brief(), last.time()));
        }
        return confirmed.map(backup -> new StoredImages(backup, store.content(backup)));
    }

    /** Opens the confirmed ones one by one, from the last to the first. Those that cannot be read are skipped. */
    static Stream<StoredImages> each(VolumeStore store, List<VolumeBackup> candidates) {
        return confirmed(store, candidates).flatMap(backup -> {
            try {
                return Stream.of(new StoredImages(backup, store.content(backup)));
            } catch (Problem problem) {
                if (problem.exitCode() != ExitCode.CORRUPT) {
                    throw problem;
                }
                return Stream.empty();
            }
        });
    }

    private static Stream<VolumeBackup> confirmed(VolumeStore store, List<VolumeBackup> candidates) {
        if (candidates.isEmpty()) {
            return Stream.empty();
        }
        List<VolumeRuns.Entry> runs =
                store.runs().withVanished(candidates.getLast().origin().cluster());
        return candidates.reversed().stream().filter(backup -> runs.stream().anyMatch(run -> run.confirms(backup)));
    }

    public VolumeBackup backup() {
        return backup;
    }

    public ImageList list() {
        return list;
    }

    /** Whether a container's image is among them, under its tag or its digest. */
    public boolean has(String reference) {
        return ImageName.of(reference)
                .filter(name ->
                        list.images().stream().anyMatch(image -> image.names().contains(name)))
                .isPresent();
    }

    Map<String, Node> files() {
        return files;
    }

    Optional<StoredImage> find(Descriptor root, String platform) {
        return Optional.ofNullable(byDigest.get(root.digest() + platform));
    }

    InputStream read(Node file) {
        return content.tree().read(file);
    }

    /** The size of the blobs of some images. */
    public long bytes(List<StoredImage> images) {
        return blobs(images).mapToLong(Node::size).sum();
    }

    private Stream<Node> blobs(List<StoredImage> images) {
        return images.stream()
                .flatMap(image -> image.blobs().stream())
                .distinct()
                .map(this::blob);
    }

    private Node blob(String name) {
        return Objects.requireNonNull(files.get(name), name);
    }

    /**
     * Writes some images as a tar archive of an OCI layout, which is also a Docker archive.
     *
     * @param isNamed the names that the archive may have
     * @param progress receives the size of each blob that is written
     * @throws Problem if the repository cannot be read
     */
    public void archive(List<StoredImage> images, Predicate<String> isNamed, OutputStream out, LongConsumer progress)
            throws IOException {
        var tar = new TarWriter(out);
        SortedMap<String, byte[]> documents = Layout.documents(images, isNamed, this::blob);
        documents.put("manifest.json", dockerManifest(images, isNamed));
        for (Map.Entry<String, byte[]> document : documents.entrySet()) {
            add(tar, document.getKey(), document.getValue().length, stream -> stream.write(document.getValue()));
        }
        Optional<RepositoryLock> lock = content.repository().lockForReading();
        try {
            for (Node file : blobs(images).toList()) {
                add(
                        tar,
                        Layout.BLOBS + "/" + file.name(),
                        file.size(),
                        stream -> content.tree().copy(file, stream));
                progress.accept(file.size());
            }
        } finally {
            lock.ifPresent(RepositoryLock::close);
        }
        tar.finish();
    }

    /** As {@code docker save} writes it. Older tools find an image with Docker's media types only there. */
    private byte[] dockerManifest(List<StoredImage> images, Predicate<String> isNamed) throws IOException {
        ArrayNode all = Json.mapper().createArrayNode();
        var taken = new HashSet<String>();
        for (StoredImage image : images) {
            JsonNode manifest = manifest(image);
            ObjectNode entry = all.addObject().put("Config", path(manifest.path("config")));
            Stream.of(image.name())
                    .filter(name -> !name.contains("@"))
                    .filter(isNamed.and(taken::add))
                    .forEach(entry.putArray("RepoTags")::add);
            manifest.path("layers").valueStream().map(StoredImages::path).forEach(entry.putArray("Layers")::add);
        }
        return Json.bytes(all);
    }

    /** The blobs of an image begin with its indexes, which its manifest follows. */
    private JsonNode manifest(StoredImage image) throws IOException {
        for (String file : image.blobs()) {
            JsonNode json = document(file);
            if (json.path("manifests").isEmpty()) {
                return json;
            }
        }
        throw new Problem(ExitCode.CORRUPT, ImageMessage.IMAGE_LIST_UNREADABLE);
    }

    /**
     * What {@code ctr images import --platform} needs for an image.
     *
     * @throws Problem if the repository cannot be read
     */
    public String platform(StoredImage image) {
        try {
            return Layout.platform(image, this::document);
        } catch (IOException e) {
            throw new Problem(e, ExitCode.CORRUPT, ImageMessage.IMAGE_LIST_UNREADABLE);
        }
    }

    private JsonNode document(String file) throws IOException {
        try (InputStream content = read(blob(file))) {
            return Json.mapper().readTree(content);
        }
    }

    private static String path(JsonNode descriptor) {
        return "blobs/" + descriptor.path("digest").asText().replace(':', '/');
    }

    private static void add(TarWriter tar, String path, long size, TarWriter.Content data) throws IOException {
        TreePath name = TreePath.of(path);
        tar.addFile(
                Entry.stored(name, Node.file(name.nodeName(), Layout.FILE, size, List.of())),
                new long[] {0, size},
                data);
    }
}
