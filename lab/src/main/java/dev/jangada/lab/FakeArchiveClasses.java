package dev.jangada.lab;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A stand-in for the archive storage classes of Amazon S3, before a real S3 server that has none. Sources: the S3 API reference for GetObject,
 * HeadObject and ListObjectsV2, and "Working with archived objects".
 */
public final class FakeArchiveClasses implements AutoCloseable {

    private static final Pattern LISTED =
            Pattern.compile("(<Contents>.*?<Key>([^<]*)</Key>.*?<StorageClass>)[^<]*", Pattern.DOTALL);

    /** Whether an object can be read. */
    public enum Access {
        /** A GET fails with 403 InvalidObjectState. A HEAD succeeds. */
        ARCHIVED,
        /** It has a temporary copy. Its class stays, and responses have {@code x-amz-restore}. */
        RESTORED,
        /** At once, whatever its class is named, as on Google Cloud Storage. */
        READABLE
    }

    private record State(String storageClass, Access access) {}

    private final Map<String, State> states = new ConcurrentHashMap<>();
    private final AtomicInteger refused = new AtomicInteger();
    private final S3Proxy proxy;

    public FakeArchiveClasses(S3Gateway gateway) {
        this.proxy = new S3Proxy(gateway, this::answer);
    }

    public String endpoint() {
        return proxy.endpoint();
    }

    /** Does what a lifecycle rule does. The keys are without the bucket. */
    public void transition(Collection<String> keys, String storageClass, Access access) {
        keys.forEach(key -> states.put(key, new State(storageClass, access)));
    }

    /** Moves all objects back to the class STANDARD. */
    public void reset() {
        states.clear();
    }

    /** How many reads of archived objects there were since the last call. */
    public int takeRefused() {
        return refused.getAndSet(0);
    }

    private void answer(S3Proxy.Call call) throws IOException {
        String key = call.exchange().getRequestURI().getPath().replaceFirst("^/[^/]*/?", "");
        String method = call.exchange().getRequestMethod();
        if (method.equals("PUT") || method.equals("DELETE")) {
            states.remove(key);
        }
        State state = states.get(key);
        if (state != null && state.access() == Access.ARCHIVED && method.equals("GET")) {
            refused.incrementAndGet();
            call.refuse(403, "InvalidObjectState");
            return;
        }
        if (state != null) {
            var headers = call.exchange().getResponseHeaders();
            headers.set("x-amz-storage-class", state.storageClass());
            if (state.access() == Access.RESTORED) {
                headers.set(
                        "x-amz-restore", "ongoing-request=\"false\", expiry-date=\"Fri, 21 Dec 2040 00:00:00 GMT\"");
            }
        }
        HttpResponse<byte[]> response = call.forward();
        call.respond(response, key.isEmpty() ? withClasses(response.body()) : response.body());
    }

    private byte[] withClasses(byte[] listing) {
        return LISTED.matcher(new String(listing, StandardCharsets.UTF_8))
                .replaceAll(object -> {
                    State state = states.get(object.group(2));
                    return Matcher.quoteReplacement(
                            state == null ? object.group() : object.group(1) + state.storageClass());
                })
                .getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        proxy.close();
    }
}
