package dev.jangada.server.browser;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A page in a browser, used as a person would: by what can be read on it. */
public final class Tab {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int PHONE = 600;
    private static final int HEIGHT = 900;

    /** What axe calls a rule that people have to look at themselves is not reported. */
    private static final String AXE = """
        axe.run(document, {resultTypes: ['violations']}).then(found => found.violations
            .flatMap(rule => rule.nodes.map(node => rule.id + ': ' + node.html + ' ' + node.failureSummary)))\
        """;

    private final Chromium browser;
    private final String session;
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<String> complaints = new CopyOnWriteArrayList<>();

    Tab(Chromium browser, String session) {
        this.browser = browser;
        this.session = session;
        browser.listen(session, this::happened);
        for (String domain : List.of("Runtime", "Log", "Network")) {
            send(domain + ".enable", Json.object());
        }
    }

    private void happened(JsonNode event) {
        JsonNode about = event.path("params");
        switch (event.path("method").asText()) {
            case "Network.requestWillBeSent" ->
                requests.add(about.at("/request/url").asText());
            case "Runtime.exceptionThrown" ->
                complaints.add(about.path("exceptionDetails").toString());
            case "Log.entryAdded" -> complaints.add(about.at("/entry/text").asText());
            default -> {
                // Of no interest.
            }
        }
    }

    private JsonNode send(String method, ObjectNode parameters) {
        return browser.send(session, method, parameters);
    }

    /** Lets this window download files into a directory. */
    public void saveDownloadsIn(Path directory) {
        String context = send("Target.getTargetInfo", Json.object())
                .at("/targetInfo/browserContextId")
                .asText();
        browser.send(
                "",
                "Browser.setDownloadBehavior",
                Json.object()
                        .put("behavior", "allow")
                        .put("browserContextId", context)
                        .put("downloadPath", directory.toString()));
    }

    /** Opens an address, and waits until the page is there. */
    public void open(String address) {
        loading(() -> send("Page.navigate", Json.object().put("url", address)));
    }

    /** Does something that leads to another page, and waits until that is there. */
    public void loading(Runnable action) {
        // Events of loading are no measure: that of the page before may come late.
        run("document.isLeft = true");
        action.run();
        Wait.until(TIMEOUT, this::isOnNextPage, () -> new IllegalStateException("no other page; this is " + text()));
    }

    private boolean isOnNextPage() {
        try {
            return run("document.isLeft !== true && document.readyState === 'complete'")
                    .asBoolean();
        } catch (IllegalStateException e) {
            // Between two pages there is none that could answer.
            return false;
        }
    }

    /** Runs a script in the page. */
    public JsonNode run(String script) {
        JsonNode result = send(
                "Runtime.evaluate",
                Json.object()
                        .put("expression", script)
                        .put("returnByValue", true)
                        .put("awaitPromise", true));
        if (result.has("exceptionDetails")) {
            throw new IllegalStateException(result.path("exceptionDetails").toString());
        }
        return result.at("/result/value");
    }

    /** What a person can read on the page. */
    public String text() {
        return run("document.body?.innerText ?? ''").asText();
    }

    /** The main heading. */
    public String heading() {
        return run("document.querySelector('h1')?.innerText ?? ''").asText().strip();
    }

    /** Waits until the page shows a text. */
    public void await(String text) {
        Wait.until(
                TIMEOUT, () -> text().contains(text), () -> new IllegalStateException(text + " is not in " + text()));
    }

    /** Waits until nothing on the page is still being read. */
    public void awaitFinished() {
        Wait.until(
                TIMEOUT,
                () -> run("document.body !== null && document.querySelector('[data-live]') === null")
                        .asBoolean(),
                () -> new IllegalStateException("still being read: " + text()));
    }

    /** Clicks a link or a button by its words, and waits for the next page. */
    public void click(String words) {
        // What the page is about comes before the navigation, which may have the same words.
        String found =
                "[...document.querySelectorAll('main a, main button'), ...document.querySelectorAll('a, button')]"
                        + ".find(each => each.innerText.trim() === "
                        + Json.object().textNode(words) + ")";
        if (run(found + " === undefined").asBoolean()) {
            throw new AssertionError("no link or button " + words + " in " + text());
        }
        loading(() -> run(found + ".click()"));
    }

    /** Presses keys one after the other. */
    public void press(String... keys) {
        for (String key : keys) {
            ObjectNode pressed =
                    Json.object().put("type", "keyDown").put("key", key).put("code", key);
            switch (key) {
                case "Tab" -> pressed.put("windowsVirtualKeyCode", 9);
                case "Enter" -> pressed.put("windowsVirtualKeyCode", 13).put("text", "\r");
                default -> throw new IllegalArgumentException(key);
            }
            send("Input.dispatchKeyEvent", pressed);
            send("Input.dispatchKeyEvent", pressed.deepCopy().put("type", "keyUp"));
        }
    }

    /**
     * Changes how the page is looked at.
     *
     * @param width of the window in pixels
     */
    public void look(int width, boolean isDark) {
        send(
                "Emulation.setDeviceMetricsOverride",
                Json.object()
                        .put("width", width)
                        .put("height", HEIGHT)
                        .put("deviceScaleFactor", 1)
                        .put("mobile", width < PHONE));
        ObjectNode media = Json.object();
        media.putArray("features")
                .addObject()
                .put("name", "prefers-color-scheme")
                .put("value", isDark ? "dark" : "light");
        send("Emulation.setEmulatedMedia", media);
    }

    /** What axe finds wrong with the page for people who cannot see or hear or move as others do. */
    public List<String> barriers() throws IOException {
        if (!run("typeof axe === 'object'").asBoolean()) {
            run(Files.readString(Parts.path("axe-core")) + ";0");
        }
        // Colours that are still changing after a switch of the theme are not those that a user reads.
        run(
                "new Promise(requestAnimationFrame).then(() => document.getAnimations().filter(one => one instanceof CSSTransition).forEach(one => one.finish()))");
        JsonNode found = run(AXE);
        return found.valueStream().map(JsonNode::asText).toList();
    }

    /** Whether the page is wider than the window, so that a person has to scroll sideways. */
    public boolean isTooWide() {
        return run("document.documentElement.scrollWidth > document.documentElement.clientWidth")
                .asBoolean();
    }

    /** Saves a picture of the whole page, if the tests run with {@code -Djangada.pictures}: no test reads it, and it costs CPU time. */
    public void picture(Path file) throws IOException {
        if (!Boolean.getBoolean("jangada.pictures")) {
            return;
        }
        String data = send(
                        "Page.captureScreenshot",
                        Json.object().put("format", "png").put("captureBeyondViewport", true))
                .path("data")
                .asText();
        Files.createDirectories(file.getParent());
        Files.write(file, Base64.getDecoder().decode(data));
    }

    /** The addresses of everything that was asked for. */
    public List<String> requests() {
        return List.copyOf(requests);
    }

    /** Errors of scripts, and what the browser refused. */
    public List<String> complaints() {
        return List.copyOf(complaints);
    }
}
