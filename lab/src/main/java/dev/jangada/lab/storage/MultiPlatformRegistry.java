package dev.jangada.lab.storage;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.LabException;
import dev.jangada.lab.LabHost;
import dev.jangada.lab.Parts;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;

/**
 * A real registry on {@code node1} that all nodes pull from, with images as public registries have them: an index of two platforms, and
 * compressed layers, of which the first is shared.
 *
 * @param name the host name in its images, which the nodes resolve as they do a mirror
 * @param folder for the files of the images
 */
public record MultiPlatformRegistry(VolumeLab lab, String name, int port, Path folder) {

    /** The login of a private registry. */
    public static final String LOGIN = "lab:caju";

    private static final String HASHED_LOGIN = "lab:$2b$04$abcdefghijklmnopqrstuuy7lckUrifQLDGIWavYleESmCjKylBta";
    private static final String TYPE = "application/vnd.oci.image.";

    /** Lets a containerd read {@code /etc/containerd/certs.d}, which it ignores by default. */
    public static String readMirrors(LabHost host) {
        return host.shell("""
                grep -q config_path /etc/containerd/config.toml && exit
                printf '[plugins."io.containerd.cri.v1.images".registry]\\nconfig_path = "/etc/containerd/certs.d"\\n' >>/etc/containerd/config.toml
                systemctl restart containerd
                """);
    }

    /** Starts it, and makes it known to all nodes. */
    public MultiPlatformRegistry start(boolean isPrivate) {
        SystemdHost host = lab.cluster().host("node1");
        host.write("/etc/htpasswd", HASHED_LOGIN + "\n");
        host.write("/etc/" + name + ".yaml", """
                version: 0.1
                log: {accesslog: {disabled: true}, level: error}
                storage: {filesystem: {rootdirectory: %s}}
                http: {addr: ":%d"}
                %s
                """.formatted(
                        data(), port, isPrivate ? "auth: {htpasswd: {realm: lab, path: /etc/htpasswd}}" : ""));
        lab.startService(host, name, "docker-registry", "serve", "/etc/" + name + ".yaml");
        lab.cluster().onEachNode(node -> {
            node.write("/etc/containerd/certs.d/" + name + "/hosts.toml", "server = \"http://" + address() + "\"\n");
            return readMirrors(node);
        });
        return this;
    }

    /** Where this machine reaches it. */
    public String address() {
        return lab.cluster().host("node1").address() + ":" + port;
    }

    private String data() {
        return VolumeLab.LOCAL_PATH + "/" + name;
    }

    /** Deletes all images. */
    public void wipe() {
        var _ = lab.cluster().host("node1").shell("rm -r " + data() + "/docker");
    }

    /**
     * A pushed image.
     *
     * @param digest that of its index
     * @param layer the digest of its own layer
     */
    public record Image(String repository, String digest, String layer) {
        public String byTag() {
            return repository + ":1";
        }

        public String byDigest() {
            return repository + "@" + digest;
        }
    }

    /** Pushes {@link VolumeLab#SHELL_IMAGE} with the tag 1, and with a further layer of random bytes. */
    public Image push(String repository, int bytes) throws IOException {
        var _ = CommandResult.of(
                        List.of(
                                "sh",
                                "-ec",
                                """
                cd "$0"
                [ -e layer.tar ] || { tar -xf "$1" layer.tar; gzip -nk layer.tar; }
                head -c "$2" /dev/urandom >random
                tar -cf own.tar random
                gzip -1nkf own.tar
                """,
                                Files.createDirectories(folder).toString(),
                                Parts.path("shell-image").toString(),
                                Integer.toString(bytes)),
                        new byte[0])
                .orFail();
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            Wait.until(
                    Duration.ofMinutes(2), () -> answers(http), () -> new LabException(address() + " does not answer"));
            String base = blob(http, repository, "layer.v1.tar+gzip", file("layer.tar.gz"));
            String own = blob(http, repository, "layer.v1.tar+gzip", file("own.tar.gz"));
            var platforms = new StringJoiner(",");
            for (String architecture : List.of("amd64", "arm64")) {
                String config = blob(http, repository, "config.v1+json", bytes("""
                        {"architecture": "%s", "os": "linux", "rootfs": {"type": "layers", "diff_ids": ["%s", "%s"]},
                         "config": {"Env": ["PATH=/bin"], "Cmd": ["sh", "-c", "trap exit TERM; sleep 2147483647 & wait"]}}
                        """.formatted(
                                architecture, digest(file("layer.tar")), digest(file("own.tar")))));
                byte[] manifest =
                        document("manifest", "\"config\": {%s}, \"layers\": [{%s}, {%s}]".formatted(config, base, own));
                put(http, repository + "/manifests/" + digest(manifest), "manifest.v1+json", manifest);
                platforms.add("{%s, \"platform\": {\"os\": \"linux\", \"architecture\": \"%s\"}}"
                        .formatted(descriptor("manifest.v1+json", manifest), architecture));
            }
            byte[] index = document("index", "\"manifests\": [" + platforms + "]");
            put(http, repository + "/manifests/1", "index.v1+json", index);
            return new Image(name + "/" + repository, digest(index), digest(file("own.tar.gz")));
        }
    }

    private boolean answers(HttpClient http) {
        try {
            return send(http, HttpRequest.newBuilder(uri(""))).statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        }
    }

    private String blob(HttpClient http, String repository, String type, byte[] content) throws IOException {
        String upload = send(
                        http,
                        HttpRequest.newBuilder(uri(repository + "/blobs/uploads/"))
                                .POST(HttpRequest.BodyPublishers.noBody()))
                .headers()
                .firstValue("Location")
                .orElseThrow();
        put(http, upload + "&digest=" + digest(content), "", content);
        return descriptor(type, content);
    }

    private void put(HttpClient http, String path, String type, byte[] content) throws IOException {
        var _ = send(
                http,
                HttpRequest.newBuilder(uri(path))
                        .header("Content-Type", type.isEmpty() ? "application/octet-stream" : TYPE + type)
                        .PUT(HttpRequest.BodyPublishers.ofByteArray(content)));
    }

    private URI uri(String path) {
        return URI.create("http://" + address() + "/v2/").resolve(path);
    }

    private static HttpResponse<String> send(HttpClient http, HttpRequest.Builder request) throws IOException {
        try {
            HttpResponse<String> response = http.send(
                    request.header(
                                    "Authorization",
                                    "Basic " + Base64.getEncoder().encodeToString(bytes(LOGIN)))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() >= 300) {
                throw new IOException(response.statusCode() + " " + response.body());
            }
            return response;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    private static byte[] document(String type, String fields) {
        return bytes("{\"schemaVersion\": 2, \"mediaType\": \"%s%s.v1+json\", %s}".formatted(TYPE, type, fields));
    }

    private static String descriptor(String type, byte[] content) {
        return "\"mediaType\": \"%s%s\", \"digest\": \"%s\", \"size\": %d"
                .formatted(TYPE, type, digest(content), content.length);
    }

    private byte[] file(String file) throws IOException {
        return Files.readAllBytes(folder.resolve(file));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String digest(byte[] content) {
        try {
            return "sha256:"
                    + HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
