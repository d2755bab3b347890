package dev.jangada.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** {@code jangada serve} without a command, in this process, and a client that asks it once and shows what it answers. */
final class RunningServe implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Pattern KUBECONFIG = Pattern.compile("export KUBECONFIG=(.+)\n");

    private final ServeProcess process;
    private final Path kubeconfig;

    private RunningServe(Map<String, String> environment, String... words) {
        this.process = new ServeProcess(environment, KUBECONFIG, words);
        this.kubeconfig = Path.of(process.found().group(1));
    }

    /** Starts it with the options and sources of a command line; {@code folder} takes its state. */
    static RunningServe start(Path folder, Map<String, String> environment, String... words) {
        var all = new HashMap<>(environment);
        all.put("XDG_STATE_HOME", folder.resolve("state").toString());
        all.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        return new RunningServe(all, words);
    }

    Path kubeconfig() {
        return kubeconfig;
    }

    /** What it wrote to standard error. */
    String err() {
        return process.err();
    }

    /** A value of the kubeconfig. */
    String setting(String name) throws IOException {
        Matcher found = Pattern.compile("\\b" + name + ": \"?([^\\s\"]+)").matcher(Files.readString(kubeconfig));
        assertThat(found.find()).as(name).isTrue();
        return found.group(1);
    }

    /** Asks for a path, once. */
    HttpResponse<String> get(String path) throws IOException, InterruptedException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry(
                "server",
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(
                                Base64.getDecoder().decode(setting("certificate-authority-data")))));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        try (HttpClient client = HttpClient.newBuilder()
                .sslContext(tls)
                .version(HttpClient.Version.HTTP_1_1)
                .build()) {
            return client.send(
                    HttpRequest.newBuilder(URI.create(setting("server") + path))
                            .header("Authorization", "Bearer " + setting("token"))
                            .timeout(TIMEOUT)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    /** Ends it as Ctrl-C does; gives its exit code. */
    int end() {
        return process.end();
    }

    @Override
    public void close() {
        end();
    }
}
