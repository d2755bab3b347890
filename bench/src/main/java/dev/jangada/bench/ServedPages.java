package dev.jangada.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** The web pages of {@code jangada serve} and a browser that is signed in. */
final class ServedPages implements AutoCloseable {

    /** The mark of a page that says that another one is still being read. */
    private static final String LATE = "data-live";

    /** The processor time of a second in which nothing is asked. */
    private static final Duration REST = Duration.ofMillis(50);

    private final Process server;
    private final String address;
    private final HttpClient browser =
            HttpClient.newBuilder().cookieHandler(new CookieManager()).build();

    private ServedPages(Process server, String link) {
        this.server = server;
        this.address = link.substring(0, link.indexOf("/sign-in"));
    }

    static ServedPages start(RepositoryCommands commands) throws IOException {
        var builder = new ProcessBuilder(
                commands.command("serve", "--cluster", RepositoryCommands.CLUSTER, "--kubeconfig", "/nonexistent"));
        builder.environment().putAll(commands.environment());
        return start(builder);
    }

    static ServedPages start(ProcessBuilder serve) throws IOException {
        Process server = serve.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        // Not closed: the server writes on.
        BufferedReader out = server.inputReader();
        String link = out.readLine();
        if (link == null) {
            throw new IOException("jangada serve has ended");
        }
        var pages = new ServedPages(server, link);
        var _ = pages.ask(link);
        return pages;
    }

    /** Asks for a page until it is there; gives the seconds from the first request to the last answer. */
    double seconds(String path) throws IOException {
        long begin = System.nanoTime();
        while (ask(address + path).contains(LATE)) {
            Thread.onSpinWait();
        }
        return (System.nanoTime() - begin) / 1e9;
    }

    /** The same with the memory of the server afterwards. */
    Run open(String path) throws IOException {
        var took = Duration.ofNanos((long) (seconds(path) * 1e9));
        Run.Memory memory = Run.Memory.of(server.pid());
        return new Run(took, memory.peak(), memory.anonymous(), "");
    }

    private String ask(String url) throws IOException {
        try {
            var answer = browser.send(HttpRequest.newBuilder(URI.create(url)).build(), BodyHandlers.ofString());
            if (answer.statusCode() != 200) {
                throw new IOException(answer.statusCode() + " for " + url);
            }
            return answer.body();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Waits until the server does nothing any more: what it has read, it also prepares for the next search. */
    void awaitRest() {
        Duration before = Duration.ZERO;
        for (Duration now = processorTime(); now.minus(before).compareTo(REST) > 0; now = processorTime()) {
            before = now;
            try {
                Thread.sleep(Duration.ofSeconds(1));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted", e);
            }
        }
    }

    private Duration processorTime() {
        return server.info().totalCpuDuration().orElseThrow();
    }

    /** The memory that the server has had, as a table shows it. */
    String memory() {
        return Run.memory(server.pid());
    }

    @Override
    public void close() {
        browser.close();
        server.destroy();
        server.onExit().join();
    }
}
