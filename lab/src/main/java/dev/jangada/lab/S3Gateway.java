package dev.jangada.lab;

import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A real S3 server on loopback (versitygw, or SeaweedFS) over a folder: buckets can keep versions and lock objects. Addresses name the
 * bucket in the path. Its folder is deleted when it is closed; it ends with this JVM.
 */
public final class S3Gateway implements AutoCloseable {

    /** The only region. */
    public static final String REGION = "us-east-1";

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int ATTEMPTS = 5;
    private static final int HOST_NUMBER = 250;
    private static final String ACCESS_KEY = "lab-access";
    private static final String SECRET_KEY = "lab-secret";

    private final Path folder;
    private final Optional<Authority> authority;
    private final boolean isSeaweed;
    private final Place place;
    private final HttpClient http;
    private int port;
    private Part part;

    /** @param entry the words that run a program where it has that address */
    private record Place(String address, Supplier<List<String>> entry) {}

    private S3Gateway(Path folder, boolean tls, boolean isSeaweed, Place place) {
        this.place = place;
        this.isSeaweed = isSeaweed;
        this.folder = folder;
        this.authority = tls ? Optional.of(Authority.create("s3-lab")) : Optional.empty();
        var builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        authority.ifPresent(signer -> builder.sslContext(signer.context()));
        this.http = builder.build();
        this.port = Ports.free();
        prepare();
        this.part = launch();
    }

    /** Starts a server without TLS. */
    public static S3Gateway start() {
        return start(false, false);
    }

    /** Starts SeaweedFS without TLS, which takes several seconds. It differs in many details, and has no {@link #data} to look at. */
    public static S3Gateway startSeaweed() {
        return start(false, true);
    }

    /** Starts a server whose certificate is signed by an authority of its own. */
    public static S3Gateway startWithTls() {
        return start(true, false);
    }

    /** Starts a server with TLS at the address of a host, where the other hosts reach it too. Its data stays on this machine. */
    public static S3Gateway startAt(SystemdHost host) {
        return start(true, false, new Place(host.address(), host::inItsNetwork));
    }

    /** Starts a server with TLS that has an address and a link of its own in a network. */
    public static S3Gateway startIn(HostNetwork network) {
        String address = network.address(HOST_NUMBER);
        return start(true, false, new Place(address, () -> network.connect(address)));
    }

    private static S3Gateway start(boolean tls, boolean isSeaweed) {
        return start(tls, isSeaweed, new Place("127.0.0.1", List::of));
    }

    private static S3Gateway start(boolean tls, boolean isSeaweed, Place place) {
        Path folder = Run.newFolder("s3-");
        try {
            var gateway = new S3Gateway(folder, tls, isSeaweed, place);
            gateway.awaitReady();
            return gateway;
        } catch (RuntimeException e) {
            Run.close(folder);
            throw e;
        }
    }

    private void prepare() {
        try {
            Files.createDirectories(data());
            Files.createDirectories(folder.resolve("versions"));
            if (authority.isPresent()) {
                Identity server = authority.get().server("versitygw", address(), "localhost");
                Files.writeString(folder.resolve("server.crt"), server.certificatePem());
                Files.writeString(folder.resolve("server.key"), server.keyPem());
                Files.writeString(caFile(), authority.get().self().certificatePem());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Part launchSeaweed() {
        var command = new ArrayList<>(List.of(
                "env",
                "AWS_ACCESS_KEY_ID=" + ACCESS_KEY,
                "AWS_SECRET_ACCESS_KEY=" + SECRET_KEY,
                Parts.path("weed").toString(),
                "server",
                "-dir=" + data(),
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.volumeSizeLimitMB=64",
                "-volume.max=200",
                "-s3",
                "-s3.port=" + port,
                "-s3.port.grpc=" + Ports.free(),
                "-s3.port.iceberg=0"));
        for (String service : List.of("master", "volume", "filer")) {
            command.add("-" + service + ".port=" + Ports.free());
            command.add("-" + service + ".port.grpc=" + Ports.free());
        }
        return Part.run(folder, "weed", command, false);
    }

    private Part launch() {
        if (isSeaweed) {
            return launchSeaweed();
        }
        var command = new ArrayList<>(List.of(
                "env",
                "ROOT_ACCESS_KEY=" + ACCESS_KEY,
                "ROOT_SECRET_KEY=" + SECRET_KEY,
                Parts.path("versitygw").toString(),
                "--port=" + address() + ":" + port,
                "--region=" + REGION,
                "--keep-alive",
                "--quiet"));
        if (authority.isPresent()) {
            command.add("--cert=" + folder.resolve("server.crt"));
            command.add("--key=" + folder.resolve("server.key"));
        }
        if (Files.isDirectory(folder.resolve("users"))) {
            command.add("--iam-dir=" + folder.resolve("users"));
        }
        command.addAll(List.of("posix", "--versioning-dir=" + folder.resolve("versions"), data().toString()));
        command.addAll(0, place.entry().get());
        return Part.run(folder, "versitygw", command, false);
    }

    private void awaitReady() {
        for (int attempt = 1; ; attempt++) {
            // Only this server's buckets are in its folder: another lab's may have been given the port just before.
            Wait.until(
                    TIMEOUT,
                    () -> !part.alive() || answersWith("/", 200),
                    () -> part.failure("does not serve in a minute"));
            if (part.alive()) {
                return;
            }
            if (attempt == ATTEMPTS || !part.lostItsPort()) {
                throw part.failure("has ended");
            }
            port = Ports.free();
            part = launch();
        }
    }

    private boolean answersWith(String path, int status) {
        try {
            return send("GET", path, Map.of(), new byte[0]).statusCode() == status;
        } catch (LabException notYet) {
            return false;
        }
    }

    /** {@code http://127.0.0.1:PORT} or {@code https://127.0.0.1:PORT}, unless it was started in a network. */
    public String endpoint() {
        return (authority.isPresent() ? "https" : "http") + "://" + address() + ":" + port;
    }

    private String address() {
        return place.address();
    }

    /** The access key of a user who may do everything. */
    public String accessKey() {
        return ACCESS_KEY;
    }

    /** That user's secret key. */
    public String secretKey() {
        return SECRET_KEY;
    }

    /** The authority's certificate as a PEM file; only with TLS. */
    public Path caFile() {
        if (authority.isEmpty()) {
            throw new LabException("this S3 server was started without TLS");
        }
        return folder.resolve("ca.crt");
    }

    /** Where buckets are folders and objects files; versions that are not the newest are elsewhere. */
    public Path data() {
        return folder.resolve("data");
    }

    /** Makes a bucket that keeps only the newest version of an object. */
    public void createBucket(String bucket) {
        expect(200, send("PUT", "/" + bucket, Map.of(), new byte[0]));
    }

    /** Makes a bucket that keeps every version, and whose objects can be locked. */
    public void createLockableBucket(String bucket) {
        expect(200, send("PUT", "/" + bucket, Map.of("x-amz-bucket-object-lock-enabled", "true"), new byte[0]));
    }

    /** Restarts versitygw with a second user, who may do only what a bucket's policy allows that principal. */
    public void addUser(String accessKey, String secretKey) {
        try {
            Files.createDirectories(folder.resolve("users"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        restart();
        String account = "<Account><Access>%s</Access><Secret>%s</Secret><Role>user</Role></Account>"
                .formatted(accessKey, secretKey);
        expect(201, send("PATCH", "/create-user", Map.of(), account.getBytes(StandardCharsets.UTF_8)));
    }

    /** Lists the names of the objects below a prefix that needs no escaping but for its slashes. */
    public List<String> objects(String bucket, String prefix) {
        var names = new ArrayList<String>();
        String token = "";
        do {
            String query = (token.isEmpty()
                            ? ""
                            : "continuation-token=" + URLEncoder.encode(token, StandardCharsets.UTF_8) + "&")
                    + "list-type=2&prefix=" + prefix.replace("/", "%2F");
            HttpResponse<byte[]> page = send("GET", "/" + bucket + "?" + query, Map.of(), new byte[0]);
            expect(200, page);
            String xml = new String(page.body(), StandardCharsets.UTF_8);
            Pattern.compile("<Key>([^<]*[^</])</Key>")
                    .matcher(xml)
                    .results()
                    .forEach(found -> names.add(found.group(1)));
            Matcher next = Pattern.compile("<NextContinuationToken>([^<]+)<").matcher(xml);
            token = next.find() ? next.group(1) : "";
        } while (!token.isEmpty());
        return names;
    }

    /** Deletes an object, which leaves a marker in a bucket with versions. */
    public void delete(String bucket, String name) {
        expect(204, send("DELETE", "/" + bucket + "/" + name, Map.of(), new byte[0]));
    }

    /** Stores or replaces an object. */
    public void put(String bucket, String name, byte[] content) {
        expect(200, send("PUT", "/" + bucket + "/" + name, Map.of(), content));
    }

    private static void expect(int status, HttpResponse<byte[]> answer) {
        if (answer.statusCode() != status) {
            throw new LabException("the S3 server answers " + answer.statusCode() + ": "
                    + new String(answer.body(), java.nio.charset.StandardCharsets.UTF_8));
        }
    }

    /**
     * Sends any request, signed.
     *
     * @param path path and query; the query's names in alphabetical order, each with {@code =}
     * @param headers more headers, their names in lower case
     * @throws LabException if the server does not answer
     */
    public HttpResponse<byte[]> send(String method, String path, Map<String, String> headers, byte[] body) {
        try {
            return http.send(
                    SignedRequest.of(method, URI.create(endpoint() + path), headers, body, ACCESS_KEY, SECRET_KEY),
                    HttpResponse.BodyHandlers.ofByteArray());
        } catch (IOException e) {
            throw new LabException("the S3 server does not answer " + method + " " + path, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LabException("interrupted while asking the S3 server", e);
        }
    }

    /** Kills the server; connections break at once. */
    public void kill() {
        part.kill();
    }

    /** Starts the server again at the same address on the same data, and waits until it is ready. */
    public void restart() {
        part.kill();
        part = launch();
        Wait.until(
                TIMEOUT,
                () -> !part.alive() || answersWith("/", 200),
                () -> part.failure("does not serve in a minute"));
        if (!part.alive()) {
            throw part.failure("has ended");
        }
    }

    /** Ends the server and deletes the folder. */
    @Override
    public void close() {
        part.kill();
        http.close();
        Run.close(folder);
    }
}
