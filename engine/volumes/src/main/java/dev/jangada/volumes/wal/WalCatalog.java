package dev.jangada.volumes.wal;

import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.read.SnapshotTree;
import dev.jangada.volumes.store.Tags;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The stored log of a cluster's databases, as it was listed at one time. */
public final class WalCatalog {

    /** Of two parts with the same beginning, a snapshot comes first. */
    private static final Comparator<WalPart> PART_ORDER = Comparator.comparingLong(
                    (WalPart part) -> part.span().from())
            .thenComparing(WalPart.Recent.class::isInstance)
            .thenComparingLong(part -> part.span().to())
            .thenComparing(part -> part.span().until());

    /**
     * The records of one recent file, wherever they are now.
     *
     * @param bytes throws a {@link Problem} if they are damaged or gone
     */
    record Piece(WalSpan span, Supplier<byte[]> bytes) {}

    private final RecentWal recent;
    private final Map<String, WalStream> streams = new TreeMap<>();
    private final Map<String, List<WalPart>> parts = new HashMap<>();
    private final Set<String> damagedFiles = new HashSet<>();
    private @Nullable OpenDamage damage;

    private WalCatalog(RecentWal recent) {
        this.recent = recent;
    }

    /** Lists the recent files and the snapshots of the volume repository. Loads no index. */
    public static WalCatalog read(Repository outer, String cluster) {
        var catalog = new WalCatalog(new RecentWal(outer, cluster));
        // In this order, a recent file that is deleted meanwhile is in a listed snapshot.
        List<RecentWal.Name> names = catalog.recent.among(outer.recent().list());
        outer.nested()
                .ifPresent(volumes -> volumes.snapshots().all((_, _) -> {}).forEach(catalog::add));
        names.stream()
                .sorted(Comparator.comparingLong(RecentWal.Name::storedBytes))
                .forEach(catalog::add);
        catalog.parts.values().forEach(list -> list.sort(PART_ORDER));
        return catalog;
    }

    private void add(Id id, Snapshot snapshot) {
        WalStream.of(snapshot.tags())
                .filter(_ -> snapshot.host().equals(cluster()))
                .ifPresent(stream -> new Tags(snapshot.tags())
                        .find("span")
                        .flatMap(WalSpan::parse)
                        .ifPresent(span -> {
                            streams.put(stream.id(), stream);
                            add(stream.id(), new WalPart.Folded(id, snapshot.tree(), span));
                        }));
    }

    private void add(RecentWal.Name name) {
        if (!streams.containsKey(name.stream())) {
            recent.read(name).ifPresent(content -> streams.put(name.stream(), content.stream()));
        }
        add(name.stream(), new WalPart.Recent(name));
    }

    private void add(String stream, WalPart part) {
        parts.computeIfAbsent(stream, _ -> new ArrayList<>()).add(part);
    }

    /** Takes some recent files for damaged too. */
    public synchronized WalCatalog without(Set<String> recentFiles) {
        damagedFiles.addAll(recentFiles);
        return this;
    }

    Repository repository() {
        return recent.repository();
    }

    String cluster() {
        return recent.cluster();
    }

    RecentWal recent() {
        return recent;
    }

    /** All streams, those that began last first. A promotion can begin one at the same moment as its parent. */
    public List<WalStream> streams() {
        return streams.values().stream()
                .sorted(Comparator.comparing(WalStream::began)
                        .thenComparingLong(WalStream::start)
                        .reversed())
                .toList();
    }

    public Optional<WalStream> stream(String id) {
        return Optional.ofNullable(streams.get(id));
    }

    /** The parts of a stream, by their first LSN. They can overlap, and some may be missing. */
    public List<WalPart> parts(WalStream stream) {
        return parts.getOrDefault(stream.id(), List.of());
    }

    /** The same without those that a check has found damaged. */
    synchronized List<WalPart> intactParts(WalStream stream) {
        if (damage == null) {
            damage = OpenDamage.read(repository()).only(LossKind.WAL::equals);
        }
        OpenDamage known = damage;
        return parts(stream).stream()
                .filter(part -> switch (part) {
                    case WalPart.Folded folded -> !known.has(LossKind.WAL, folded.id());
                    case WalPart.Recent(RecentWal.Name name) -> !damagedFiles.contains(name.text());
                })
                .toList();
    }

    /** The newest span of a stream. */
    public WalSpan last(WalStream stream) {
        return parts(stream).stream()
                .map(WalPart::span)
                .max(Comparator.comparingLong(WalSpan::to).thenComparing(WalSpan::until))
                .orElseThrow();
    }

    /** The pieces of a part, in order. For a snapshot, that loads the index. */
    List<Piece> pieces(WalStream stream, WalPart part) {
        return switch (part) {
            case WalPart.Recent(RecentWal.Name name) ->
                List.of(new Piece(
                        name.span(),
                        () -> recent.read(name)
                                .orElseThrow(() -> missing(stream, name.span().from()))
                                .bytes()));
            case WalPart.Folded folded -> pieces(volumes().treeWithReadAhead(folded.tree()));
        };
    }

    Repository volumes() {
        return repository().nested().orElseThrow();
    }

    static List<Piece> pieces(SnapshotTree snapshot) {
        return snapshot.list("/").stream()
                .flatMap(file ->
                        WalSpan.parse(file.name()).map(span -> new Piece(span, () -> read(snapshot, file))).stream())
                .sorted(Comparator.comparingLong(piece -> piece.span().from()))
                .toList();
    }

    private static byte[] read(SnapshotTree snapshot, Node file) {
        try (InputStream in = snapshot.read(file)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Problem missing(WalStream stream, long position) {
        return new Problem(
                ExitCode.CORRUPT,
                WalMessage.WAL_MISSING,
                stream.volume().toString(),
                "%X/%X".formatted(position >>> Integer.SIZE, position & 0xFFFF_FFFFL),
                repository().location());
    }
}
