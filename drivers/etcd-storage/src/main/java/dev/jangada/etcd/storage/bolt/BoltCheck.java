package dev.jangada.etcd.storage.bolt;

import java.util.ArrayList;
import java.util.List;

/**
 * The result of verifying a whole database: checksum, meta pages, every page, bucket and record, and the freelist.
 * Includes everything that {@code bbolt check} verifies, and that all data is inside its page. Time is limited by the
 * size of the file, and memory as in {@link BoltFile}, whatever the file contains.
 *
 * @param faults the faults in the order of their position; empty if the file is intact
 * @param complete false if the check stopped because there were too many faults
 * @param pages number of used pages
 * @param records number of records in all buckets
 */
public record BoltCheck(List<Fault> faults, boolean complete, long pages, long records) {

    /**
     * Verifies a database.
     *
     * @param record an additional check for the content of each record
     * @param limit the maximum number of reported faults
     */
    public static BoltCheck run(BoltFile file, RecordCheck record, int limit) {
        return run(file, record, limit, () -> {});
    }

    /**
     * Verifies a database, and runs other work while its SHA-256 is still being computed.
     *
     * @param record an additional check for the content of each record
     * @param limit the maximum number of reported faults
     * @param meanwhile runs if everything except the checksum is intact
     */
    public static BoltCheck run(BoltFile file, RecordCheck record, int limit, Runnable meanwhile) {
        var faults = new Faults.Collected(limit);
        return file.read(() -> {
            // The digest can only be computed by a single thread, so it runs in parallel to everything else.
            List<BoltCheck> both = Parts.map(2, part -> {
                if (part == 0) {
                    return trailer(file, faults);
                }
                BoltCheck check = content(file, record, faults);
                if (faults.found().isEmpty()) {
                    meanwhile.run();
                }
                return check;
            });
            BoltCheck content = both.get(1);
            return new BoltCheck(faults.found(), !faults.full(), content.pages, content.records);
        });
    }

    /** Verifies everything except the checksum. */
    public static BoltCheck structure(BoltFile file, RecordCheck record, int limit) {
        var faults = new Faults.Collected(limit);
        BoltCheck content = file.read(() -> content(file, record, faults));
        return new BoltCheck(faults.found(), !faults.full(), content.pages, content.records);
    }

    private static BoltCheck trailer(BoltFile file, Faults faults) {
        file.checkTrailer().ifPresent(faults::add);
        return new BoltCheck(List.of(), true, 0, 0);
    }

    private static BoltCheck content(BoltFile file, RecordCheck record, Faults faults) {
        for (int page = 0; page < 2; page++) {
            int wanted = page;
            if (file.metas().stream().noneMatch(meta -> meta.page() == wanted)) {
                faults.add(
                        Fault.of(file.name(), page, (long) page * file.meta().pageSize(), BoltMessage.BAD_META, page));
            }
        }
        Buckets buckets = file.knownStructure().map(Buckets::copy).orElseGet(() -> Buckets.of(file, faults));
        checkRoot(file, buckets.root(), faults);
        long records = 0;
        for (Bucket bucket : buckets.all()) {
            records += records(bucket, record, faults);
        }
        if (!faults.full()) {
            Freelist.check(file, buckets.usedPages(), faults);
        }
        return new BoltCheck(new ArrayList<>(), true, buckets.usedPages().count(), records);
    }

    private static void checkRoot(BoltFile file, PageTree root, Faults faults) {
        for (int i = 0; i < root.leaves().length; i++) {
            Page page = Page.at(file, root.leaves()[i]);
            boolean sound = true;
            for (int element = 0; element < page.count() && sound; element++) {
                // A corrupt element was reported when the buckets were read.
                sound = page.elementFault(element) == null;
            }
            if (sound) {
                checkRange(file, root, i, page, faults);
            }
        }
    }

    private static void checkRange(BoltFile file, PageTree tree, int leaf, Page page, Faults faults) {
        long upper = leaf + 1 < tree.leaves().length ? tree.parentElement(leaf + 1) : 0;
        Fault fault = PageTree.rangeFault(file, page, tree.parentElement(leaf), upper);
        if (fault != null) {
            faults.add(fault);
        }
    }

    private static long records(Bucket bucket, RecordCheck record, Faults faults) {
        return bucket
                .scan((from, to) -> {
                    long count = 0;
                    for (int leaf = from; leaf < to && !faults.full(); leaf++) {
                        count += records(bucket, leaf, record, faults);
                    }
                    return count;
                })
                .stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    private static int records(Bucket bucket, int leaf, RecordCheck record, Faults faults) {
        Page page = bucket.leaf(leaf);
        for (int element = 0; element < page.count(); element++) {
            Fault fault = page.elementFault(element);
            if (fault == null && page.isBucket(element)) {
                fault = Fault.of(
                        bucket.file().name(), page.id(), page.element(element), BoltMessage.BUCKET_IN_BUCKET, element);
            }
            if (fault != null) {
                faults.add(fault);
                return element;
            }
            record.check(bucket, page, element, faults);
        }
        if (!bucket.inline()) {
            var _ = bucket.file().checkedPages().mark(page.id());
            checkRange(bucket.file(), bucket.tree(), leaf, page, faults);
        }
        return page.count();
    }
}
