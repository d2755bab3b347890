package dev.jangada.etcd.storage.bolt;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;

/**
 * All buckets of a database, and the pages that they use.
 *
 * @param all the buckets in the order of their names
 * @param root the pages of the root bucket, which contains the others
 * @param usedPages all used pages, without the two meta pages and a saved freelist
 */
record Buckets(List<Bucket> all, PageTree root, PageBitmap usedPages) {

    /** Reads all buckets. Corrupt ones are reported to {@code faults} and skipped. */
    static Buckets of(BoltFile file, Faults faults) {
        var claims = new PageBitmap(file.meta().end());
        PageTree root = PageTree.walk(file, file.meta().root(), claims, faults);
        var found = new ArrayList<Bucket>();
        for (int i = 0; i < root.leaves().length && !faults.full(); i++) {
            Page page = Page.at(file, root.leaves()[i]);
            for (int element = 0; element < page.count(); element++) {
                Fault fault = page.elementFault(element);
                if (fault != null) {
                    faults.add(fault);
                    break;
                }
                add(file, page, element, claims, faults, found);
            }
        }
        return new Buckets(List.copyOf(found), root, claims);
    }

    private static void add(
            BoltFile file, Page page, int element, PageBitmap claims, Faults faults, List<Bucket> found) {
        long start = page.keyStart(element);
        long value = start + page.keyLength(element);
        int length = page.valueLength(element);
        if (!page.isBucket(element)) {
            faults.add(Fault.of(file.name(), page.id(), page.element(element), BoltMessage.NOT_A_BUCKET, element));
            return;
        }
        if (length < BoltFormat.HEADER) {
            faults.add(Fault.of(file.name(), page.id(), value, BoltMessage.BUCKET_SHORT, element, length));
            return;
        }
        MemorySegment bytes = file.bytes();
        byte[] name = bytes.asSlice(start, page.keyLength(element)).toArray(ValueLayout.JAVA_BYTE);
        long root = bytes.get(BoltFormat.U64, value);
        if (root != 0) {
            found.add(new Bucket(file, name, null, PageTree.walk(file, root, claims, faults)));
            return;
        }
        long image = value + BoltFormat.HEADER;
        Fault fault = Page.inlineFault(file, page.id(), image, length - BoltFormat.HEADER);
        if (fault != null) {
            faults.add(fault);
        } else {
            Page inline = Page.inline(file, page.id(), image, length - BoltFormat.HEADER);
            found.add(new Bucket(file, name, inline, PageTree.NONE));
        }
    }

    /** Returns a copy in which further pages can be marked. */
    Buckets copy() {
        return new Buckets(all, root, usedPages.copy());
    }
}
