package dev.jangada.server.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import com.sun.net.httpserver.SimpleFileServer.OutputLevel;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.server.browser.Chromium;
import dev.jangada.server.browser.Tab;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The site of the manual, built as CONTRIBUTING.md says, in a real browser. With {@code -Djangada.pictures}, its pictures are in {@code target/manual}. */
@Tag("release")
@Tag("manual")
@Standalone
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
class ManualSiteTest {

    private static final Path SITE = Path.of(System.getProperty("jangada.root"), "site");
    private static final Path PICTURES = Path.of("target", "manual");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int DESK = 1280;
    private static final int PHONE = 390;

    private HttpServer server;
    private Chromium browser;
    private String address;

    @SuppressWarnings("NullAway.Init") // the method below fills the fields in
    ManualSiteTest() {}

    @BeforeAll
    void start(@TempDir Path folder) throws IOException, InterruptedException {
        Process build = new ProcessBuilder(
                        Parts.withUserEnvironment(),
                        "sh",
                        "-c",
                        Parts.installed("npm", "npm") + " ci --prefer-offline --no-audit --no-fund && npm run build")
                .directory(SITE.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(build.waitFor()).as(said).isZero();
        server = SimpleFileServer.createFileServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                SITE.resolve("target/site").toAbsolutePath(),
                OutputLevel.NONE);
        server.start();
        address = "http://127.0.0.1:" + server.getAddress().getPort();
        browser = Chromium.start(folder.resolve("profile"));
    }

    @AfterAll
    void stop() {
        browser.close();
        server.stop(0);
    }

    @Test
    void everyoneCanReadIt() {
        look("/", DESK, PHONE);
        look("/pt-BR/commands/restore.html", PHONE);
    }

    @Tag("nightly")
    @ParameterizedTest
    @ValueSource(strings = {"/recover.html", "/settings.html", "/pt-BR/commands/restore.html"})
    void everyoneCanReadLongPages(String page) {
        look(page, DESK, PHONE);
    }

    private void look(String page, int... widths) {
        Tab tab = browser.open();
        tab.open(address + page);
        try {
            // Colours do not depend on the width.
            for (int width : widths) {
                boolean isDark = width == PHONE;
                tab.look(width, isDark);
                String picture = page.replaceAll("\\W", "") + "-" + width + (isDark ? "-dark" : "");
                tab.picture(PICTURES.resolve(picture + ".png"));
                assertThat(tab.barriers()).as(picture).isEmpty();
                assertThat(tab.isTooWide()).as(picture).isFalse();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertThat(tab.complaints()).isEmpty();
        assertThat(tab.requests()).allMatch(request -> request.startsWith(address) || request.startsWith("data:"));
    }

    @Test
    void aSearchAndTheMenuOfLanguagesLeadToPages() {
        Tab tab = browser.open();
        tab.look(DESK, false);
        tab.open(address + "/backup.html");
        tab.run("[...document.querySelectorAll('a')].find(each => each.innerText === 'Português (Brasil)'"
                + " || each.textContent.trim() === 'Português (Brasil)').click()");
        tab.await("Nesta página");
        assertThat(tab.run("location.pathname").asText()).isEqualTo("/pt-BR/backup.html");

        tab.run("document.querySelector('.DocSearch-Button').click()");
        tab.await("fechar");
        tab.run("const field = document.querySelector('.search-input'); field.value = 'quorum';"
                + " field.dispatchEvent(new Event('input', {bubbles: true}))");
        String first = "document.querySelector('.results a')";
        Wait.until(
                TIMEOUT,
                () -> tab.run(first + " !== null").asBoolean(),
                () -> new IllegalStateException("nothing is found"));
        tab.run(first + ".click()");
        Wait.until(
                TIMEOUT,
                () -> !tab.run("location.pathname").asText().equals("/pt-BR/backup.html"),
                () -> new IllegalStateException("the first result leads nowhere"));
        // The address changes before the new page is shown.
        Wait.until(
                TIMEOUT,
                () -> tab.text().toLowerCase(Locale.ROOT).contains("quórum"),
                () -> new IllegalStateException("the first result is about something else: " + tab.text()));
    }
}
