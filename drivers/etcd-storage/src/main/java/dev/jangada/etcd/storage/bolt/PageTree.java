package dev.jangada.etcd.storage.bolt;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The pages of one bucket, with its leaf pages in the order of their keys. They are found by walking over the branch
 * pages level by level. Every header is verified and every page marked, so cycles and pages that are used twice are
 * detected. Takes 16 bytes of heap a leaf page.
 */
final class PageTree {

    /** Pages of a level that one thread processes at a time. */
    private static final int PART = 1024;

    /** A tree without pages. */
    static final PageTree NONE = new PageTree(new long[0], new long[0], 0);

    private final long[] leaves;
    private final long[] parentElement;
    private final long branches;

    private PageTree(long[] leaves, long[] lower, long branches) {
        this.leaves = leaves;
        this.parentElement = lower;
        this.branches = branches;
    }

    /** Returns the numbers of the leaf pages. */
    long[] leaves() {
        return leaves;
    }

    /** Returns the position of the branch element that refers to leaf {@code i}; 0 if there is no branch page. */
    long parentElement(int i) {
        return parentElement[i];
    }

    long branches() {
        return branches;
    }

    /**
     * Reads a tree.
     *
     * @param faults receives faults; corrupt pages are skipped
     */
    static PageTree walk(BoltFile file, long root, PageBitmap claims, Faults faults) {
        var level = new Level(1);
        level.add(root, 0);
        if (isInside(file, root) && !claims.mark(root)) {
            faults.add(Fault.of(file.name(), root, root * file.meta().pageSize(), BoltMessage.PAGE_TWICE, root));
            return NONE;
        }
        long branches = 0;
        for (int depth = 0; !level.settled(); depth++) {
            if (depth == BoltFormat.DEEPEST) {
                faults.add(Fault.of(file.name(), root, root * file.meta().pageSize(), BoltMessage.TREE_TOO_DEEP));
                return new PageTree(new long[0], new long[0], branches);
            }
            Level parents = level;
            List<Level> parts = Parts.map((parents.size + PART - 1) / PART, part -> {
                var children = new Level(PART);
                int end = Math.min(parents.size, (part + 1) * PART);
                for (int i = part * PART; i < end && !faults.full(); i++) {
                    expand(file, parents, i, claims, faults, children);
                }
                return children;
            });
            level = Level.joined(parts);
            branches += level.branches;
        }
        for (int i = 0; i < level.size; i++) {
            level.ids[i] = ~level.ids[i];
        }
        return new PageTree(Arrays.copyOf(level.ids, level.size), Arrays.copyOf(level.lower, level.size), branches);
    }

    private static boolean isInside(BoltFile file, long id) {
        return id >= 2 && id < file.meta().end();
    }

    /**
     * Adds a leaf, or the children of a branch, to the next level. Children are marked first, so that a level never has
     * more pages than the file.
     */
    private static void expand(BoltFile file, Level level, int i, PageBitmap claims, Faults faults, Level next) {
        long id = level.ids[i];
        if (id < 0) {
            next.add(id, level.lower[i]);
            return;
        }
        Fault fault = Page.fault(file, id);
        if (fault != null) {
            faults.add(fault);
            return;
        }
        Page page = Page.at(file, id);
        long twice = claims.mark(id + 1, page.overflow());
        if (twice >= 0) {
            faults.add(Fault.of(file.name(), id, page.start(), BoltMessage.PAGE_TWICE, twice));
            return;
        }
        if (page.leaf()) {
            next.add(~id, level.lower[i]);
            return;
        }
        next.branches++;
        for (int child = 0; child < page.count(); child++) {
            fault = page.elementFault(child);
            if (fault != null) {
                faults.add(fault);
                return;
            }
            addChild(file, page, child, claims, faults, next);
        }
        fault = rangeFault(file, page, level.lower[i], i + 1 < level.size ? level.lower[i + 1] : 0);
        if (fault != null) {
            faults.add(fault);
        }
    }

    private static void addChild(BoltFile file, Page page, int child, PageBitmap claims, Faults faults, Level next) {
        long id = page.child(child);
        long element = page.element(child);
        Fault outside = isInside(file, id) ? null : Page.fault(file, id);
        if (outside != null) {
            faults.add(new Fault(outside.file(), -1, element, outside.why()));
        } else if (claims.mark(id)) {
            next.add(id, element);
        } else {
            faults.add(Fault.of(file.name(), id, id * file.meta().pageSize(), BoltMessage.PAGE_TWICE, id));
        }
    }

    /**
     * Checks that the keys of a page are within the range given by its branch page.
     *
     * @param lower the branch element that refers to this page; its key is the lower limit; 0 for none
     * @param upper the branch element that refers to the next page; 0 for none
     */
    static @Nullable Fault rangeFault(BoltFile file, Page page, long lower, long upper) {
        if (page.count() == 0) {
            return null;
        }
        if (lower != 0 && compare(file, page, 0, lower) < 0) {
            return Fault.of(file.name(), page.id(), page.keyStart(0), BoltMessage.KEY_BELOW_BRANCH);
        }
        int last = page.count() - 1;
        if (upper != 0 && compare(file, page, last, upper) >= 0) {
            return Fault.of(file.name(), page.id(), page.keyStart(last), BoltMessage.KEY_ABOVE_BRANCH);
        }
        return null;
    }

    private static int compare(BoltFile file, Page page, int i, long branchElement) {
        var bytes = file.view();
        long key = branchElement + Integer.toUnsignedLong(bytes.getInt(branchElement));
        int length = bytes.getInt(branchElement + 4);
        return Lexicographic.compare(bytes, page.keyStart(i), page.keyLength(i), key, length);
    }

    /** The pages of one level. Leaves are marked by inverted bits. */
    private static final class Level {

        private long[] ids;
        private long[] lower;
        private int size;
        private long branches;

        Level(int capacity) {
            this.ids = new long[capacity];
            this.lower = new long[capacity];
        }

        void add(long id, long lowerElement) {
            if (size == ids.length) {
                ids = Arrays.copyOf(ids, size * 2 + 1);
                lower = Arrays.copyOf(lower, size * 2 + 1);
            }
            ids[size] = id;
            lower[size++] = lowerElement;
        }

        boolean settled() {
            for (int i = 0; i < size; i++) {
                if (ids[i] >= 0) {
                    return false;
                }
            }
            return true;
        }

        static Level joined(List<Level> parts) {
            var all = new Level(parts.stream().mapToInt(part -> part.size).sum());
            for (Level part : parts) {
                System.arraycopy(part.ids, 0, all.ids, all.size, part.size);
                System.arraycopy(part.lower, 0, all.lower, all.size, part.size);
                all.size += part.size;
                all.branches += part.branches;
            }
            return all;
        }
    }
}
