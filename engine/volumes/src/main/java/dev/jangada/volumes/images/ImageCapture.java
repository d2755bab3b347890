package dev.jangada.volumes.images;

import dev.jangada.concurrent.Interruption;
import dev.jangada.filetree.Transfer;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.write.DirectoryWriter;
import dev.jangada.volumes.mount.Node;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeContent;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRecord;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import dev.jangada.volumes.store.VolumeWriter;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stores the images of one backup as a volume backup of the name {@link VolumeName#IMAGES}. Reads only the blobs that are new. */
public final class ImageCapture {

    /** kubeadm pulls a version of its own, which no Pod names. */
    private static final Pattern PAUSE = Pattern.compile("[^@]*/pause:[^/@]+");

    /** A blob that cannot be read must not keep those after it from being read. */
    private static final int MAX_FAILURES_OF_NODE = 3;

    private static final int MAX_EARLIER_BACKUPS = 50;
    /** Each image of a registry that hangs would cost up to two minutes. */
    private static final int MAX_TIMEOUTS_OF_REGISTRY = 2;

    private static final Pattern TIMEOUT = Pattern.compile("(?i)timeout|timed out|deadline exceeded");

    /**
     * What to store.
     *
     * @param objects opens the backup
     * @param others images that are needed although no object names them
     */
    public record Request(Supplier<ObjectSource> objects, List<String> others, ImageFilter filter) {}

    private record Key(String name, Descriptor root, String platform) {
        String withDigest() {
            return ImageName.withDigest(name, root);
        }
    }

    private final NodeHosts hosts;
    private final Transfer transfer;
    private final ImageFilter filter;
    private final Blobs blobs;
    private final ConcurrentSkipListMap<String, ImageUse> wanted = new ConcurrentSkipListMap<>();
    private final Map<Key, Set<String>> found = new ConcurrentHashMap<>();
    private final Set<String> used = ConcurrentHashMap.newKeySet();
    private final Set<Key> fromRegistries = ConcurrentHashMap.newKeySet();
    private final Map<String, Containerd> listed = new ConcurrentSkipListMap<>();
    private final Map<String, Problem> failedNodes = new ConcurrentSkipListMap<>();
    private final Map<String, Problem> failedDownloads = new HashMap<>();
    private final Set<String> beingRead = ConcurrentHashMap.newKeySet();
    private final Queue<Remark> warnings = new ConcurrentLinkedQueue<>();
    private final AtomicLong expectedBytes = new AtomicLong();
    private final AtomicLong readBytes = new AtomicLong();

    private ImageCapture(NodeHosts hosts, Transfer transfer, ImageFilter filter, Blobs blobs) {
        this.hosts = hosts;
        this.transfer = transfer;
        this.filter = filter;
        this.blobs = blobs;
    }

    /**
     * Reads the nodes, and finishes the writer. An image that cannot be read becomes a warning.
     *
     * @param catalog the volume backups of the cluster
     * @throws Problem if the objects cannot be read, or the repository cannot be written
     */
    public static VolumeRun.Stored run(
            Request request,
            NodeHosts hosts,
            VolumeStore store,
            VolumeCatalog catalog,
            VolumeWriter writer,
            Transfer transfer) {
        Instant started = store.clock().instant();
        var doubts = new ArrayList<Remark>();
        List<VolumeBackup> history = catalog.history(VolumeName.IMAGES).stream()
                .sorted(VolumeBackup.WRITING_ORDER)
                .toList();
        Optional<StoredImages> previous;
        try {
            previous = StoredImages.newest(store, history, problem -> doubts.add(Remark.of(problem)));
        } catch (Problem damaged) {
            if (damaged.exitCode() != ExitCode.CORRUPT) {
                throw damaged;
            }
            previous = Optional.empty();
        }
        var capture = new ImageCapture(hosts, transfer, request.filter(), new Blobs(writer.snapshot(), previous));
        capture.warnings.addAll(doubts);
        ImageList before = previous.map(StoredImages::list).orElse(ImageList.EMPTY);
        try (ObjectSource objects = request.objects().get()) {
            ImageUse.in(objects).forEach(capture::want);
            if (ImageUse.mayBeHidden(objects)) {
                before.images().forEach(image -> capture.want(image.name(), image.use()));
            }
        }
        request.others().stream()
                .flatMap(name -> ImageName.of(name).stream())
                .forEach(name -> capture.want(name, new ImageUse(false, true, List.of())));
        hosts.visit(hosts.all(), node -> Optional.of(node.name()), (_, nodes) -> capture.visit(nodes.getFirst()));
        capture.fillGaps(capture.incomplete());
        capture.fillGaps(capture.keep(before));
        capture.downloadUnknown();
        if (capture.hasGaps()) {
            var _ = StoredImages.each(store, history).limit(MAX_EARLIER_BACKUPS).allMatch(capture::hasGapsAfterTaking);
        }
        return capture.finish(writer, started, store.clock());
    }

    private void want(String name, ImageUse use) {
        used.add(name);
        if (filter.test(name)) {
            wanted.merge(name, use, ImageUse::and);
        }
    }

    private void visit(Node node) {
        Containerd containerd;
        try {
            hosts.requireHost(node.name());
            if (!node.isReady()) {
                throw new Problem(ExitCode.FAILED, ImageMessage.NODE_NOT_READY_FOR_IMAGES, node.name());
            }
            containerd = Containerd.open(hosts, node, transfer);
        } catch (Problem problem) {
            failedNodes.put(node.name(), unlessInterrupted(problem));
            return;
        }
        listed.put(node.name(), containerd);
        Stream.concat(
                        containerd.sandbox().stream(),
                        containerd.images().keySet().stream()
                                .filter(PAUSE.asMatchPredicate())
                                .flatMap(name -> ImageName.of(name).stream()))
                .filter(containerd.images()::containsKey)
                .forEach(name -> want(name, ImageUse.OF_NODES));
        List<Key> own = containerd.images().entrySet().stream()
                .filter(image -> wanted.containsKey(image.getKey()))
                .map(image -> new Key(image.getKey(), image.getValue(), node.platform()))
                .toList();
        own.forEach(key -> nodesOf(key).add(node.name()));
        own.stream()
                .filter(key -> containerd.images().containsKey(key.withDigest()))
                .forEach(fromRegistries::add);
        read(node.name(), own, beingRead);
    }

    private Set<String> nodesOf(Key key) {
        return found.computeIfAbsent(key, _ -> ConcurrentHashMap.newKeySet());
    }

    /** An image stays if its node did not answer, or if the kubelets have deleted it while a workload still names it. Returns those that it adds. */
    private List<Key> keep(ImageList before) {
        Set<Key> current = Set.copyOf(found.keySet());
        Set<String> onNodes =
                found.keySet().stream().filter(this::isComplete).map(Key::name).collect(Collectors.toSet());
        for (StoredImage image : before.images()) {
            List<String> silent =
                    image.nodes().stream().filter(failedNodes::containsKey).toList();
            if (!silent.isEmpty() && PAUSE.matcher(image.name()).matches()) {
                want(image.name(), image.use());
            }
            if (wanted.containsKey(image.name()) && (!silent.isEmpty() || !onNodes.contains(image.name()))) {
                var key = new Key(image.name(), image.root(), image.platform());
                nodesOf(key).addAll(onNodes.contains(image.name()) ? silent : image.nodes());
                if (!image.isLocal()) {
                    fromRegistries.add(key);
                }
            }
        }
        return found.keySet().stream().filter(key -> !current.contains(key)).toList();
    }

    /** Asks every node for the missing blobs, which it may have for another image, and then the registries. */
    private void fillGaps(List<Key> images) {
        listed.keySet().forEach(node -> read(node, images, new HashSet<>()));
        for (Key key : images) {
            if (isComplete(key)) {
                continue;
            }
            long bytes = needs(key).missing().stream()
                    .mapToLong(blob -> blob.size().orElse(0))
                    .sum();
            download(
                    key.name(), key.withDigest(), bytes, node -> node.platform().equals(key.platform()));
        }
    }

    /** No node has the image of a CronJob that has not run yet. */
    private void downloadUnknown() {
        Set<String> known = found.keySet().stream().map(Key::name).collect(Collectors.toSet());
        wanted.keySet().stream()
                .filter(name -> !known.contains(name))
                .forEach(name -> download(name, name, 0, _ -> true));
    }

    private boolean hasGaps() {
        return !list().gaps().isEmpty();
    }

    /** After a rollback, or a mistake in the settings, only an older backup may have an image. */
    private boolean hasGapsAfterTaking(StoredImages earlier) {
        ImageList missed = earlier.list().only(list().gaps().keySet()::contains);
        if (!missed.images().isEmpty()) {
            blobs.takeOver(earlier);
            var _ = keep(missed);
        }
        return hasGaps();
    }

    private void download(String name, String reference, long bytes, Predicate<Node> suits) {
        String registry = name.substring(0, name.indexOf('/') + 1);
        List<Problem> timeouts = failedDownloads.entrySet().stream()
                .filter(failed -> failed.getKey().startsWith(registry))
                .map(Map.Entry::getValue)
                .filter(failure -> TIMEOUT.matcher(Remark.of(failure).english()).find())
                .toList();
        if (timeouts.size() >= MAX_TIMEOUTS_OF_REGISTRY) {
            failedDownloads.put(name, timeouts.getFirst());
            return;
        }
        hosts.all().stream()
                .filter(node -> use(name).mayPull() && listed.containsKey(node.name()) && suits.test(node))
                // A node that has the image is known to reach its registry.
                .min(Comparator.comparing(
                        node -> !containerd(node.name()).images().containsKey(name)))
                .ifPresent(node -> {
                    try {
                        containerd(node.name()).withDownload(reference, bytes, root -> {
                            var key = new Key(name, root, node.platform());
                            var _ = nodesOf(key);
                            fromRegistries.add(key);
                            read(node.name(), List.of(key), new HashSet<>());
                        });
                    } catch (Problem problem) {
                        failedDownloads.put(name, unlessInterrupted(problem));
                    }
                });
    }

    /**
     * Reads what some images lack from one node: their indexes, then their manifests, then their layers.
     *
     * @param asked the blobs that are skipped; it gets those that the node is asked for
     */
    private void read(String node, List<Key> images, Set<String> asked) {
        for (int failures = 0; failures < MAX_FAILURES_OF_NODE; ) {
            var batch = new LinkedHashMap<String, Blobs.Needed>();
            images.stream()
                    .flatMap(key -> needs(key).missing().stream())
                    .filter(blob -> asked.add(blob.file()))
                    .forEach(blob -> batch.put(blob.file(), blob));
            if (batch.isEmpty()) {
                return;
            }
            expectedBytes.addAndGet(batch.values().stream()
                    .mapToLong(blob -> blob.size().orElse(0))
                    .sum());
            try {
                containerd(node).read(List.copyOf(batch.keySet()), (file, size, content) -> {
                    if (!blobs.add(Objects.requireNonNull(batch.remove(file)), size, content)) {
                        warnings.add(Remark.of(LocalizedMessage.of(ImageWarning.BLOB_DIFFERS, node, file)));
                    }
                    transfer.progress().report(readBytes.addAndGet(size), expectedBytes.get());
                });
            } catch (Problem problem) {
                failedNodes.put(node, unlessInterrupted(problem));
                asked.removeAll(batch.keySet());
                failures++;
            }
        }
    }

    private static Problem unlessInterrupted(Problem problem) {
        if (Interruption.caused(problem)) {
            throw problem;
        }
        return problem;
    }

    private Containerd containerd(String node) {
        return Objects.requireNonNull(listed.get(node));
    }

    private ImageUse use(String name) {
        return Objects.requireNonNull(wanted.get(name));
    }

    private Blobs.Needs needs(Key key) {
        return blobs.needs(key.root(), key.platform());
    }

    private boolean isComplete(Key key) {
        return needs(key).missing().isEmpty();
    }

    private List<Key> incomplete() {
        return found.keySet().stream().filter(key -> !isComplete(key)).toList();
    }

    private ImageList list() {
        List<StoredImage> images = found.keySet().stream()
                .filter(this::isComplete)
                .map(key -> {
                    List<String> files = needs(key).all().stream().distinct().toList();
                    return new StoredImage(
                            key.name(),
                            key.root(),
                            key.platform(),
                            !fromRegistries.contains(key),
                            List.copyOf(nodesOf(key)),
                            files,
                            bytes(files),
                            use(key.name()));
                })
                .toList();
        var gaps = new TreeMap<String, Remark>();
        wanted.keySet().forEach(name -> gaps.put(name, why(ImageMessage.ON_NO_NODE, name)));
        images.forEach(image -> gaps.remove(image.name()));
        incomplete().forEach(key -> gaps.put(key.name(), why(ImageMessage.LAYERS_MISSING, key.name())));
        return new ImageList(images, gaps);
    }

    private Remark why(ImageMessage cause, String name) {
        Optional<LocalizedMessage> nodes = failedNodes.values().stream()
                .findFirst()
                .map(first -> LocalizedMessage.of(ImageMessage.NODES_NOT_READ, failedNodes.size(), first));
        Optional<LocalizedMessage> registry = Optional.ofNullable(failedDownloads.get(name))
                .map(failure -> LocalizedMessage.of(ImageMessage.NOT_DOWNLOADED, failure));
        return Remark.of(Stream.of(
                        Optional.of(LocalizedMessage.of(cause)).filter(_ -> !listed.isEmpty() || nodes.isEmpty()),
                        nodes,
                        registry)
                .flatMap(Optional::stream)
                .reduce((one, next) -> LocalizedMessage.of(ImageMessage.TWO_REASONS, one, next))
                .orElseThrow());
    }

    private long bytes(Collection<String> files) {
        return files.stream().mapToLong(file -> blobs.get(file).size()).sum();
    }

    private VolumeRun.Stored finish(VolumeWriter writer, Instant started, Clock clock) {
        // An interruption can look like a failed download, and would leave a snapshot without a run record.
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("interrupted while storing images");
        }
        ImageList list = list();
        Set<String> files =
                list.images().stream().flatMap(image -> image.blobs().stream()).collect(Collectors.toSet());
        try (DirectoryWriter layout = writer.root().directory(VolumeContent.DATA, Layout.DIRECTORY);
                DirectoryWriter algorithms = layout.directory("blobs", Layout.DIRECTORY);
                DirectoryWriter sha256 = algorithms.directory("sha256", Layout.DIRECTORY)) {
            files.stream().map(blobs::get).forEach(sha256::entry);
            Layout.documents(list.images(), _ -> true, blobs::get)
                    .forEach((name, content) -> layout.file(name, Layout.FILE, content));
        }
        writer.root().file(ImageList.FILE, Layout.FILE, list.bytes());

        var remarks = new LinkedHashSet<Remark>();
        if (!list.gaps().isEmpty()) {
            remarks.add(Remark.of(LocalizedMessage.of(
                    ImageMessage.IMAGES_NOT_STORED,
                    list.gaps().size(),
                    NameList.of(list.gaps().keySet()),
                    list.gaps().firstEntry().getValue().localized())));
        }
        List<String> unmatched = filter.matchingNone(used);
        if (!unmatched.isEmpty()) {
            remarks.add(
                    Remark.of(LocalizedMessage.of(ImageMessage.PATTERNS_MATCH_NO_IMAGE, String.join(", ", unmatched))));
        }
        remarks.addAll(warnings);
        var summary = new VolumeSummary(
                VolumeName.IMAGES,
                VolumeMethod.IMAGES,
                Consistency.UNCHANGED,
                false,
                started,
                clock.instant(),
                list.stored(),
                bytes(files));
        return writer.finishImages(
                VolumeRecord.withoutClaim(summary, "", List.of(), List.copyOf(remarks)), list.wanted());
    }
}
