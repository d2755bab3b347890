package dev.jangada.server.pages;

import dev.jangada.server.http.Response;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** The body of a response that a browser saves, and never shows. Its headers wait for the first byte, so that an error can still be a page. */
final class DownloadStream extends OutputStream {

    private final Response response;
    private final String name;
    private boolean hasBegun;

    DownloadStream(Response response, String name) {
        this.response = response;
        this.name = name;
    }

    boolean hasBegun() {
        return hasBegun;
    }

    private OutputStream body() throws IOException {
        if (!hasBegun) {
            hasBegun = true;
            String encoded = URLEncoder.encode(name, StandardCharsets.UTF_8)
                    .replace("+", "%20")
                    .replace("*", "%2A");
            response.header("Content-Type", "application/octet-stream")
                    .header("Content-Disposition", "attachment; filename*=UTF-8''" + encoded)
                    .header("Content-Security-Policy", "default-src 'none'; sandbox allow-downloads");
        }
        return response.body();
    }

    @Override
    public void write(int value) throws IOException {
        body().write(value);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        body().write(bytes, offset, length);
    }

    @Override
    public void flush() throws IOException {
        body().flush();
    }
}
