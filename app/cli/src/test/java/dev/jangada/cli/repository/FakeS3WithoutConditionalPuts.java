package dev.jangada.cli.repository;

import dev.jangada.lab.S3Gateway;
import dev.jangada.lab.S3Proxy;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.concurrent.atomic.AtomicInteger;

/** Stands before a real S3 server, and does not know conditional puts: answers them with 501, and passes on everything else. */
final class FakeS3WithoutConditionalPuts implements AutoCloseable {

    private final AtomicInteger refused = new AtomicInteger();
    private final S3Proxy proxy;

    private FakeS3WithoutConditionalPuts(S3Gateway gateway) {
        this.proxy = new S3Proxy(gateway, this::answer);
    }

    static FakeS3WithoutConditionalPuts before(S3Gateway gateway) {
        return new FakeS3WithoutConditionalPuts(gateway);
    }

    String endpoint() {
        return proxy.endpoint();
    }

    /** How many conditional puts there were. */
    int refused() {
        return refused.get();
    }

    private void answer(S3Proxy.Call call) throws IOException {
        if (call.exchange().getRequestHeaders().containsKey("If-None-Match")) {
            refused.incrementAndGet();
            call.refuse(501, "NotImplemented");
            return;
        }
        HttpResponse<byte[]> response = call.forward();
        call.respond(response, response.body());
    }

    @Override
    public void close() {
        proxy.close();
    }
}
