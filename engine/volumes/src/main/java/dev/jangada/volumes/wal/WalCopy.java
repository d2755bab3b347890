package dev.jangada.volumes.wal;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.RecentFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.VolumeName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/** Brings the log of a cluster's databases to a second repository. */
public final class WalCopy {

    private WalCopy() {}

    /**
     * Adds what the target lacks, except what is older than all that it has of a volume: its own retention has removed that.
     *
     * @param snapshots copies snapshots of the volume repository
     * @return the recent files that are damaged
     */
    public static List<Problem> run(
            Repository source, Repository target, String cluster, Consumer<List<Id>> snapshots) {
        WalCatalog before = WalCatalog.read(source, cluster);
        if (before.streams().isEmpty()) {
            return List.of();
        }
        WalCatalog there = WalCatalog.read(target, cluster);
        var oldest = new HashMap<VolumeName, Instant>();
        there.streams()
                .forEach(stream -> there.parts(stream).stream()
                        .filter(WalPart.Folded.class::isInstance)
                        .forEach(part -> oldest.merge(
                                stream.volume(),
                                part.span().until(),
                                (one, other) -> one.isBefore(other) ? one : other)));
        BiPredicate<WalStream, WalSpan> isWanted =
                (stream, span) -> !span.until().isBefore(oldest.getOrDefault(stream.volume(), Instant.MIN));

        // The recent files come first, because the recorder deletes them. Where they would pile up, their log waits
        // until it is folded.
        RecentFiles copies = target.recent();
        Set<String> unread = ConcurrentHashMap.newKeySet();
        if (copies.checkSupport().or(copies::checkDeletePermission).isEmpty()) {
            var recent = new RecentWal(target, cluster);
            Set<String> existing = copies.list().keySet();
            for (WalStream stream : before.streams()) {
                Workers.forEach(
                        new WalFold(before)
                                .unfolded(stream)
                                .filter(name -> isWanted.test(stream, name.span()) && !existing.contains(name.text()))
                                .toList(),
                        copies.backend().connections(),
                        name -> before.recent()
                                .read(name)
                                .ifPresentOrElse(
                                        content -> recent.save(stream, name.span(), content.bytes()),
                                        () -> unread.add(name.text())));
            }
        }

        WalCatalog after = WalCatalog.read(source, cluster);
        var wanted = new ArrayList<Id>();
        var damaged = new ArrayList<Problem>();
        for (WalStream stream : after.streams()) {
            for (WalPart part : after.parts(stream)) {
                if (part instanceof WalPart.Folded folded && isWanted.test(stream, folded.span())) {
                    wanted.add(folded.id());
                }
            }
            new WalFold(after)
                    .unfolded(stream)
                    .filter(name -> unread.contains(name.text()))
                    .forEach(name ->
                            damaged.add(after.missing(stream, name.span().from())));
        }
        if (!wanted.isEmpty()) {
            snapshots.accept(wanted);
        }
        new WalFold(WalCatalog.read(target, cluster)).deleteFolded();
        return damaged;
    }
}
