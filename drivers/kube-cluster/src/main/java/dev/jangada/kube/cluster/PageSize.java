package dev.jangada.kube.cluster;

import dev.jangada.kube.model.ResourceKind;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The number of objects to request at a time. It follows the size of the objects, so that a page has about {@link #TARGET} bytes, which limits the
 * memory that the server needs for a request. A server that streams its responses is asked for everything after the first page at once,
 * unless that fails.
 */
final class PageSize {

    static final int TARGET = 4 << 20;

    private static final Pattern MINOR = Pattern.compile("^v1\\.(\\d{1,4})");
    private static final int FIRST_STREAMING_MINOR = 34;

    private static final int FIRST = 200;
    /** The largest first page if only some objects are wanted, as in kubectl. */
    private static final int FIRST_OF_FEW = 500;

    private static final int LEAST = 10;
    private static final int MOST = 5_000;

    /** How much a page may be larger than the one before, because later objects may be larger. */
    private static final int GROWTH = 8;

    /** Requests all remaining objects. */
    static final int NO_LIMIT = 0;

    private int size = FIRST;
    private boolean first = true;
    private boolean restAtOnce;

    private PageSize(boolean restAtOnce) {
        this.restAtOnce = restAtOnce;
    }

    /**
     * The page size for a kind. Since 1.34 the API server encodes a list object by object
     * (StreamingCollectionEncodingToJSON) and keeps snapshots of its cache that later pages are served from
     * (ListFromCacheSnapshot), so that a long response costs it no more than a short one.
     *
     * <p>Events are not in that cache: the server would read all remaining ones from etcd at once, and hold them in memory.
     *
     * @param kubernetes the server's version, {@code v1.36.1} say
     */
    static PageSize of(Optional<String> kubernetes, ResourceKind kind) {
        return new PageSize(isStreamed(kubernetes, kind));
    }

    /** Whether the server needs little memory for a long page. */
    static boolean isStreamed(Optional<String> kubernetes, ResourceKind kind) {
        return !kind.plural().equals("events")
                && kubernetes
                        .map(MINOR::matcher)
                        .filter(Matcher::find)
                        .map(version -> Integer.parseInt(version.group(1)) >= FIRST_STREAMING_MINOR)
                        .orElse(false);
    }

    /**
     * The number of objects to ask for, or {@link #NO_LIMIT}.
     *
     * @param wanted how many objects are wanted at most
     */
    int size(long wanted) {
        if (first && wanted != Long.MAX_VALUE) {
            size = (int) Math.min(FIRST_OF_FEW, wanted);
        }
        return restAtOnce && !first && wanted == Long.MAX_VALUE ? NO_LIMIT : size;
    }

    /** Adapts to a page that has arrived. */
    void arrived(long objects, long bytes) {
        first = false;
        if (objects > 0) {
            long fitting = TARGET * objects / Math.max(bytes, 1);
            size = Math.clamp(fitting, LEAST, Math.clamp((long) GROWTH * size, LEAST, MOST));
        }
    }

    /** Adapts to a page that broke off: the next one is smaller. */
    void broken() {
        restAtOnce = false;
        size = Math.max(LEAST, size / 2);
    }
}
