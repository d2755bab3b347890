package dev.jangada.cli.serve;

import dev.jangada.lab.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

/** The web pages of {@code jangada serve}, in this process, and a person who is signed in. */
public final class RunningPages implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Pattern LINK = Pattern.compile("(http://[^/]+)/\\S+");
    private static final Pattern FORM_KEY = Pattern.compile("name=\"key\" value=\"([^\"]+)\"");

    private final ServeProcess process;
    private final String address;
    private final HttpClient client = HttpClient.newBuilder()
            .cookieHandler(new CookieManager())
            .version(HttpClient.Version.HTTP_1_1)
            .build();

    /**
     * Starts them.
     *
     * @param environment tells whose state they show
     * @param options the options of {@code jangada serve}
     */
    public RunningPages(Map<String, String> environment, String... options) {
        this.process = new ServeProcess(environment, LINK, options);
        this.address = process.found().group(1);
        var _ = text(process.found().group());
    }

    /** Looks at a page until a person can read all of this on it. */
    public void await(String path, String... texts) {
        Wait.until(
                TIMEOUT,
                () -> List.of(texts).stream().allMatch(read(path)::contains),
                () -> new IllegalStateException(String.join(", ", texts) + " is not in " + read(path)));
    }

    /** What a person can read on a page now. */
    public String read(String path) {
        return text(address + path);
    }

    /** The value of the chosen radio button of a page. */
    public String chosen(String path) {
        return html(address + path).replaceFirst("(?s).*?type=\"radio\"[^>]* value=\"([^\"]*)\" checked.*", "$1");
    }

    /** The markup of a page, as soon as all its parts are known. */
    public String markup(String path) {
        var page = new AtomicReference<>("");
        Wait.until(
                TIMEOUT,
                () -> !page.updateAndGet(_ -> html(address + path)).contains("data-live"),
                () -> new IllegalStateException("not finished: " + page.get()));
        return Objects.requireNonNull(page.get());
    }

    /**
     * Waits until a page has a form, and sends it.
     *
     * @param path where the form goes
     * @param fields URL-encoded
     * @return the path to which the server redirects
     */
    public String submit(String page, String path, String fields) {
        Wait.until(
                TIMEOUT,
                () -> FORM_KEY.matcher(html(address + page)).find(),
                () -> new IllegalStateException("no form in " + read(page)));
        String key = FORM_KEY.matcher(html(address + page))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        HttpResponse<String> response = send(HttpRequest.newBuilder(URI.create(address + path))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString("key=" + key + "&" + fields)));
        return URI.create(response.headers()
                        .firstValue("Location")
                        .orElseThrow(() -> new IllegalStateException(response.body())))
                .getPath();
    }

    private String text(String page) {
        return html(page).replaceAll("<[^>]+>", " ").replaceAll("\\s+", " ");
    }

    private String html(String page) {
        return send(HttpRequest.newBuilder(URI.create(page))).body();
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return client.send(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        var _ = process.end();
        client.close();
    }
}
