package dev.jangada.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ObjectSink;
import dev.jangada.kube.model.ReadResult;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.operations.source.CommandHints;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.server.http.TrustingClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What clients ask for, and what they must not get. */
@Tag("gate")
@Tag("serve")
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SourceServerTest {

    private static final String TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json";
    private static final String AGGREGATED = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
    private static final byte[] NOTHING = {};

    private static final CommandHints HINTS = new CommandHints() {
        @Override
        public String command(String... words) {
            return String.join(" ", words);
        }

        @Override
        public String options(Selection selection) {
            return selection.names().isEmpty()
                    ? ""
                    : "--include-names " + selection.names().getFirst();
        }
    };

    /** Of the last kind, the third object cannot be read. */
    private final FakeSource source = new FakeSource("dump:test") {
        @Override
        public ReadResult readInOrder(ResourceKind kind, Selection selection, NamespacedName after, ObjectSink sink) {
            return super.readInOrder(kind, selection, after, kind.kind().equals("Secret") ? breaking(sink) : sink);
        }
    };

    private SourceServer server;
    private KubeClient client;

    private static ObjectSink breaking(ObjectSink sink) {
        return sink.through(object -> {
            if (object.name().equals("c")) {
                throw new Problem(
                        ExitCode.CORRUPT,
                        FileFailure.reason(new IOException("damaged")).message(),
                        "damaged");
            }
            return object;
        });
    }

    @BeforeAll
    void start() {
        for (String name : List.of("c", "a", "d", "b")) {
            source.add("""
                {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s","namespace":"shop","labels":{"n":"%s"}},
                 "data":{"k":"v"}}\
                """.formatted(name, name));
            source.add("""
                {"apiVersion":"v1","kind":"Secret","metadata":{"name":"%s","namespace":"shop"}}\
                """.formatted(name));
        }
        source.add("""
            {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web","namespace":"shop","generation":3},
             "spec":{"replicas":2,"template":{"spec":{"containers":[{"name":"web","image":"a"},{"name":"log","image":"b"}]}}}}\
            """);
        source.add("""
            {"apiVersion":"batch/v1beta1","kind":"CronJob","metadata":{"name":"night","namespace":"shop"},
             "spec":{"schedule":"0 4 * * *"}}\
            """);
        source.add("""
            {"apiVersion":"v1","kind":"Event","metadata":{"name":"e","namespace":"shop"},"message":"pulled",
             "involvedObject":{"kind":"Pod","name":"p"}}\
            """);
        source.add("""
            {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"boats.example.io"},
             "spec":{"group":"example.io","scope":"Namespaced","names":{"kind":"Boat","plural":"boats","singular":"boat"},
              "versions":[{"name":"v1","served":true,"storage":true,
               "schema":{"openAPIV3Schema":{"type":"object","properties":{"spec":{"type":"object","description":"of wood"}}}},
               "additionalPrinterColumns":[{"name":"Sails","type":"integer","jsonPath":".spec.sails"}]}]}}\
            """);
        source.add("""
            {"apiVersion":"example.io/v1","kind":"Boat","metadata":{"name":"jangada","namespace":"shop"},"spec":{"sails":1}}\
            """);
        server = SourceServer.start(List.of(new ServedSource(source, "shop")), 0, HINTS, Locale.ENGLISH);
        client = new KubeClient(server.kubeconfig());
    }

    @AfterAll
    void stop() {
        client.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/version", "/healthz", "/api/v1/secrets", "/openapi/v3", "/nothing"})
    void onlyWhoHasTheTokenIsAnswered(String path) {
        URI uri = URI.create(client.server() + path);
        for (String login : List.of("Bearer wrong", "Bearer ", "Basic " + client.token(), client.token())) {
            HttpResponse<String> answer = client.send(
                    HttpRequest.newBuilder(uri).header("Authorization", login).build());
            assertThat(answer.statusCode()).as(login).isEqualTo(401);
            assertThat(KubeClient.json(answer).path("reason").asText()).isEqualTo("Unauthorized");
        }
        assertThat(client.send(HttpRequest.newBuilder(uri).build()).statusCode())
                .isEqualTo(401);
    }

    @Test
    void aPageOfAnotherSiteIsNotAnswered() throws IOException {
        assertThat(raw("evil.example", "")).startsWith("HTTP/1.1 421 ");
        assertThat(raw("127.0.0.1:" + client.server().getPort(), "Origin: https://evil.example\r\n"))
                .startsWith("HTTP/1.1 403 ");
        assertThat(raw("localhost:" + client.server().getPort(), "")).startsWith("HTTP/1.1 200 ");
    }

    private String raw(String host, String header) throws IOException {
        try (Socket socket = TrustingClient.context(client.authority())
                .getSocketFactory()
                .createSocket("127.0.0.1", client.server().getPort())) {
            socket.getOutputStream()
                    .write(("GET " + client.server().getPath() + "/version HTTP/1.1\r\nHost: " + host + "\r\n" + header
                                    + "Connection: close\r\nAuthorization: Bearer " + client.token() + "\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void withoutTlsNothingIsAnswered() throws IOException {
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), client.server().getPort())) {
            socket.getOutputStream()
                    .write("GET /version HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1))
                    .doesNotContain("HTTP/1.1 200");
        } catch (IOException closed) {
            assertThat(closed).isNotInstanceOf(SSLException.class);
        }
    }

    @Test
    void pagesHaveEveryObjectOnceAndInOrder() {
        var names = new ArrayList<String>();
        String next = "";
        int pages = 0;
        do {
            JsonNode page = client.get("/api/v1/namespaces/shop/configmaps?limit=2&continue=" + next);
            page.path("items")
                    .forEach(item -> names.add(item.at("/metadata/name").asText()));
            next = page.at("/metadata/continue").asText();
            pages++;
        } while (!next.isEmpty());
        assertThat(names).containsExactly("a", "b", "c", "d");
        assertThat(pages).isEqualTo(2);
        assertThat(client.get("/api/v1/configmaps?labelSelector=n%20in%20(a,d)").path("items"))
                .hasSize(2);
        assertThat(client.get("/api/v1/configmaps?fieldSelector=metadata.name%3Da")
                        .path("items"))
                .hasSize(1);
        assertThat(client.get("/api/v1/namespaces/none/configmaps").path("items"))
                .isEmpty();
    }

    /** Who asks for pages gets what there is, and then the reason; who asks for all gets the reason. */
    @Test
    void whatCannotBeReadIsAnErrorAndNotAnEnd() {
        JsonNode half = client.get("/api/v1/secrets?limit=500");
        assertThat(half.path("items")).hasSize(2);
        String next = half.at("/metadata/continue").asText();
        for (String path : List.of("/api/v1/secrets", "/api/v1/secrets?limit=500&continue=" + next)) {
            HttpResponse<String> answer = client.send("GET", path, NOTHING);
            assertThat(answer.statusCode()).isEqualTo(500);
            assertThat(KubeClient.json(answer).path("message").asText()).contains("damaged");
        }
    }

    @Test
    void aTableHasTheColumnsOfKubectl() {
        JsonNode table = client.get("/apis/apps/v1/namespaces/shop/deployments", TABLE);
        assertThat(table.path("columnDefinitions")
                        .valueStream()
                        .map(each -> each.path("name").asText()))
                .startsWith("NAME", "READY", "UP-TO-DATE", "AVAILABLE", "AGE");
        assertThat(table.at("/rows/0/cells/1").asText()).isEqualTo("0/2");
        assertThat(table.at("/rows/0/object/metadata/namespace").asText()).isEqualTo("shop");
        assertThat(table.at("/rows/0/object").has("spec")).isFalse();
        assertThat(client.get("/apis/apps/v1/deployments?includeObject=Object", TABLE)
                        .at("/rows/0/object/spec/replicas")
                        .asInt())
                .isEqualTo(2);
        assertThat(client.get("/apis/example.io/v1/namespaces/shop/boats/jangada", TABLE)
                        .at("/rows/0/cells/1")
                        .asText())
                .isEqualTo("1");
        assertThat(client.get("/api/v1/configmaps", "application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io")
                        .at("/items/0")
                        .propertyStream()
                        .map(java.util.Map.Entry::getKey))
                .containsExactlyInAnyOrder("kind", "apiVersion", "metadata");
        assertThat(client.send("GET", "/api/v1/configmaps", NOTHING, "Accept", "application/cbor")
                        .statusCode())
                .isEqualTo(406);
    }

    @Test
    void bothDiscoveriesSayTheSame() {
        var aggregated = new TreeSet<String>();
        for (String root : List.of("/api", "/apis")) {
            for (JsonNode group : client.get(root, AGGREGATED).path("items")) {
                String name = group.at("/metadata/name").asText();
                for (JsonNode version : group.path("versions")) {
                    String place = name.isEmpty() ? "/api/" : "/apis/" + name + "/";
                    for (JsonNode resource : version.path("resources")) {
                        aggregated.add(place + version.path("version").asText() + " "
                                + resource.path("resource").asText() + resource.path("verbs")
                                + resource.path("scope").asText().equals("Namespaced"));
                    }
                }
            }
        }
        var plain = new TreeSet<String>();
        var places = new ArrayList<String>(List.of("/api/v1"));
        client.get("/apis")
                .path("groups")
                .forEach(group -> group.path("versions")
                        .forEach(version -> places.add(
                                "/apis/" + version.path("groupVersion").asText())));
        for (String place : places) {
            for (JsonNode resource : client.get(place).path("resources")) {
                if (!resource.path("name").asText().contains("/")) {
                    plain.add(place + " " + resource.path("name").asText() + resource.path("verbs")
                            + resource.path("namespaced").asBoolean());
                }
            }
        }
        assertThat(aggregated).isEqualTo(plain).hasSizeGreaterThan(60).anyMatch(each -> each.contains("boats"));
    }

    /** An informer is ready only after the bookmark, and comes back at once if the watch ends early. */
    @Test
    void aWatchBeginsWithWhatThereIsAndIsThenQuiet() {
        long begin = System.nanoTime();
        HttpResponse<String> answer = client.send(
                "GET",
                "/api/v1/namespaces/shop/configmaps?watch=true&sendInitialEvents=true&allowWatchBookmarks=true"
                        + "&resourceVersionMatch=NotOlderThan&timeoutSeconds=1",
                NOTHING);
        assertThat(System.nanoTime() - begin).isGreaterThan(900_000_000);
        List<String> events = answer.body().lines().toList();
        assertThat(events).hasSize(5);
        assertThat(events.getLast())
                .contains("\"BOOKMARK\"", "\"kind\":\"ConfigMap\"", "\"k8s.io/initial-events-end\":\"true\"");
        assertThat(client.send("GET", "/api/v1/configmaps?watch=1&resourceVersion=5&timeoutSeconds=1", NOTHING)
                        .body())
                .isEmpty();
    }

    /** A watch below the name of an object would tell of all others too. */
    @Test
    void aNameMeansOneObjectAlsoForAWatch() {
        JsonNode object = client.get("/api/v1/namespaces/shop/configmaps/a?watch=true&timeoutSeconds=1");
        assertThat(object.path("kind").asText()).isEqualTo("ConfigMap");
        assertThat(object.at("/metadata/name").asText()).isEqualTo("a");
    }

    @ParameterizedTest
    @CsvSource({
        "POST,/api/v1/namespaces/shop/configmaps",
        "PUT,/api/v1/namespaces/shop/configmaps/a",
        "PATCH,/api/v1/namespaces/shop/configmaps/a",
        "DELETE,/api/v1/namespaces/shop/configmaps/a",
        "DELETE,/api/v1/namespaces/shop/configmaps",
        "POST,/api/v1/namespaces/shop/pods/a/exec",
        "GET,/api/v1/namespaces/shop/pods/a/exec",
        "POST,/api/v1/namespaces/shop/pods/a/eviction",
        "PUT,/apis/apps/v1/namespaces/shop/deployments/web/scale",
        "PATCH,/apis/apps/v1/namespaces/shop/deployments/web/status?dryRun=All"
    })
    void everyWriteIsRefusedWithTheCommandThatRestores(String method, String path) {
        HttpResponse<String> answer = client.send(method, path, "{}".getBytes(StandardCharsets.UTF_8));
        assertThat(answer.statusCode()).isEqualTo(405);
        assertThat(KubeClient.json(answer).path("message").asText())
                .contains("dump:test")
                .contains("jangada restore --from dump:test");
    }

    @Test
    void aDryRunShowsWhatWouldBeAndChangesNothing() {
        String path = "/apis/apps/v1/namespaces/shop/deployments/web";
        JsonNode before = client.get(path);
        HttpResponse<String> answer = client.send(
                "PATCH",
                path + "?dryRun=All",
                "{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"log\",\"image\":\"c\"}]}}}}"
                        .getBytes(StandardCharsets.UTF_8),
                "Content-Type",
                "application/strategic-merge-patch+json");
        JsonNode merged = KubeClient.json(answer);
        assertThat(merged.at("/spec/template/spec/containers")
                        .valueStream()
                        .map(each -> each.path("image").asText()))
                .containsExactly("a", "c");
        assertThat(merged.at("/metadata/generation").asInt()).isEqualTo(4);
        assertThat(client.get(path)).isEqualTo(before);
        assertThat(client.send("PATCH", path + "?dryRun=All", NOTHING, "Content-Type", "application/apply-patch+yaml")
                        .body())
                .contains("--server-side");
    }

    @Test
    void reviewsAreReadInJsonAndInProtobuf() {
        String path = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
        for (String verb : List.of("list", "delete")) {
            byte[] json =
                    "{\"kind\":\"SelfSubjectAccessReview\",\"apiVersion\":\"authorization.k8s.io/v1\",\"spec\":{\"resourceAttributes\":{\"verb\":\"%s\"}}}"
                            .formatted(verb)
                            .getBytes(StandardCharsets.UTF_8);
            for (byte[] body : List.of(json, protobuf(verb))) {
                HttpResponse<String> answer = client.send("POST", path, body);
                assertThat(answer.statusCode()).isEqualTo(201);
                assertThat(KubeClient.json(answer).at("/status/allowed").asBoolean())
                        .isEqualTo(verb.equals("list"));
            }
        }
    }

    /** The review as client-go sends it. The numbers are those of k8s.io/api/authorization/v1/generated.proto. */
    private static byte[] protobuf(String verb) {
        byte[] type = joined(field(1, text("authorization.k8s.io/v1")), field(2, text("SelfSubjectAccessReview")));
        byte[] review = field(2, field(1, field(2, text(verb))));
        return joined(text("k8s\0"), field(1, type), field(2, review));
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] field(int number, byte[] value) {
        return joined(new byte[] {(byte) (number << 3 | 2), (byte) value.length}, value);
    }

    private static byte[] joined(byte[]... parts) {
        var all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    /** kubectl describe asks for batch/v1, and k9s for events.k8s.io. */
    @Test
    void oldObjectsAreServedAtTodaysVersions() {
        JsonNode job = client.get("/apis/batch/v1/namespaces/shop/cronjobs/night");
        assertThat(job.path("apiVersion").asText()).isEqualTo("batch/v1");
        JsonNode event = client.get("/apis/events.k8s.io/v1/namespaces/shop/events/e");
        assertThat(event.path("note").asText()).isEqualTo("pulled");
        assertThat(event.at("/regarding/name").asText()).isEqualTo("p");
        assertThat(client.get("/api/v1/namespaces/shop/events/e")
                        .path("message")
                        .asText())
                .isEqualTo("pulled");
    }

    @Test
    void schemasExplainBuiltinAndCustomKinds() {
        JsonNode paths = client.get("/openapi/v3").path("paths");
        assertThat(paths.propertyStream().map(java.util.Map.Entry::getKey).collect(Collectors.toSet()))
                .contains("api/v1", "apis/apps/v1", "apis/example.io/v1");
        JsonNode apps = client.get(paths.at("/apis~1apps~1v1/serverRelativeURL").asText());
        JsonNode schemas = apps.at("/components/schemas");
        assertThat(schemas.has("io.k8s.api.apps.v1.Deployment")).isTrue();
        // Everything that is referred to is there.
        for (String reference : apps.toString().split("\"#/components/schemas/")) {
            String name = reference.substring(0, Math.max(0, reference.indexOf('"')));
            assertThat(reference.startsWith("{") || schemas.has(name)).as(name).isTrue();
        }
        assertThat(client.get("/openapi/v3/apis/example.io/v1")
                        .at("/components/schemas/io.example.v1.Boat/properties/spec/description")
                        .asText())
                .isEqualTo("of wood");
    }

    @Test
    void whatKubernetesCallsNotFoundIsCalledSo() {
        assertThat(client.send("GET", "/apis/apps/v1/namespaces/shop/deployments/none", NOTHING)
                        .body())
                .contains("deployments.apps \\\"none\\\" not found", "\"reason\":\"NotFound\"");
        assertThat(client.send("GET", "/apis/none/v1/things", NOTHING).statusCode())
                .isEqualTo(404);
        assertThat(client.send("GET", "/api/v1/pods?labelSelector=a%3D%3D%3Db", NOTHING)
                        .statusCode())
                .isEqualTo(400);
        assertThat(client.send("GET", "/api/v1/pods?continue=x", NOTHING).statusCode())
                .isEqualTo(400);
    }

    @Test
    void aPortThatIsInUseIsOneSentence() {
        int port = client.server().getPort();
        assertThatThrownBy(() -> SourceServer.start(List.of(), port, HINTS, Locale.ENGLISH))
                .isInstanceOf(Problem.class)
                .hasMessageContaining(Integer.toString(port))
                .hasMessageContaining(": Address already in use. ")
                .hasMessageNotContaining("Socket")
                .hasMessageContaining("--port");
    }

    @Test
    void aGapIsToldAndNotTakenForNothing() {
        var partial = new FakeSource("dump:partial");
        var why = new Problem(
                ExitCode.FAILED, FileFailure.reason(new IOException("no right")).message(), "no right");
        partial.gap(new dev.jangada.kube.model.Gap("secrets", why)).without(new GroupKind("", "Pod"));
        try (SourceServer other =
                        SourceServer.start(List.of(new ServedSource(partial, "default")), 0, HINTS, Locale.ENGLISH);
                KubeClient asking = new KubeClient(other.kubeconfig())) {
            HttpResponse<String> secrets = asking.send("GET", "/api/v1/secrets", NOTHING);
            assertThat(secrets.statusCode()).isEqualTo(500);
            assertThat(secrets.body()).contains("no right");
            HttpResponse<String> pods = asking.send("GET", "/api/v1/pods", NOTHING);
            assertThat(pods.statusCode()).isEqualTo(200);
            assertThat(pods.headers().firstValue("Warning"))
                    .hasValueSatisfying(
                            text -> assertThat(text).startsWith("299 - \"dump:partial does not contain pods"));
            assertThat(asking.send("GET", "/api/v1/configmaps", NOTHING)
                            .headers()
                            .firstValue("Warning"))
                    .isEmpty();
        }
    }

    /** They take turns, because each list needs memory; and who reads slowly holds up none of them. */
    @Test
    void fiftyClientsListAtOnceWhileOneReadsSlowly() throws Exception {
        int large = 400;
        var reading = new AtomicInteger();
        var most = new AtomicInteger();
        var busy = new FakeSource("dump:busy") {
            @Override
            public ReadResult readInOrder(
                    ResourceKind kind, Selection selection, NamespacedName after, ObjectSink sink) {
                most.accumulateAndGet(reading.incrementAndGet(), Math::max);
                try {
                    return super.readInOrder(kind, selection, after, sink);
                } finally {
                    reading.decrementAndGet();
                }
            }
        };
        for (int i = 0; i < large; i++) {
            busy.add("""
                {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"n%d","namespace":"shop"},"data":{"k":"%s"}}\
                """.formatted(i, "x".repeat(50_000)));
            busy.add("""
                {"apiVersion":"v1","kind":"Secret","metadata":{"name":"n%d","namespace":"shop"}}\
                """.formatted(i));
        }
        try (SourceServer other =
                        SourceServer.start(List.of(new ServedSource(busy, "default")), 0, HINTS, Locale.ENGLISH);
                KubeClient slow = new KubeClient(other.kubeconfig());
                InputStream slowly = slow.open("/api/v1/configmaps");
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            long read = slowly.readNBytes(1_000).length;
            var lists = new ArrayList<Future<Integer>>();
            for (int i = 0; i < 50; i++) {
                lists.add(threads.submit(() -> {
                    try (KubeClient one = new KubeClient(other.kubeconfig())) {
                        return one.get("/api/v1/secrets").path("items").size();
                    }
                }));
            }
            for (Future<Integer> list : lists) {
                assertThat(list.get()).isEqualTo(large);
            }
            assertThat(reading).as("the slow one").hasValue(1);
            assertThat(most.get()).isBetween(2, 16);
            read += slowly.transferTo(OutputStream.nullOutputStream());
            assertThat(read).isGreaterThan(large * 50_000L);
        }
    }

    /** kubectl remembers for hours which kinds it found at an address. */
    @Test
    void everySourceHasAnAddressAndAContextOfItsOwn() {
        FakeSource today = new FakeSource("dump:today").add("""
            {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"today","namespace":"shop"}}\
            """);
        List<ServedSource> both = List.of(new ServedSource(source, "shop"), new ServedSource(today, "default"));
        try (SourceServer two = SourceServer.start(both, 0, HINTS, Locale.ENGLISH)) {
            JsonNode kubeconfig = two.kubeconfig();
            assertThat(kubeconfig.path("current-context").asText()).isEqualTo("dump:test");
            var addresses = new TreeSet<String>();
            var counts = new ArrayList<Integer>();
            for (JsonNode cluster : kubeconfig.path("clusters")) {
                ObjectNode one = kubeconfig.deepCopy();
                one.putArray("clusters").add(cluster);
                addresses.add(cluster.at("/cluster/server").asText());
                try (KubeClient asking = new KubeClient(one)) {
                    counts.add(asking.get("/api/v1/configmaps").path("items").size());
                }
            }
            assertThat(addresses).hasSize(2);
            assertThat(counts).containsExactly(4, 1);
        }
    }

    @Test
    void warningsKeepTheirAccents() {
        FakeSource old = new FakeSource("dump:antigo").without(new GroupKind("", "Pod"));
        Locale portuguese = Locale.forLanguageTag("pt-BR");
        try (SourceServer other = SourceServer.start(List.of(new ServedSource(old, "default")), 0, HINTS, portuguese);
                KubeClient asking = new KubeClient(other.kubeconfig())) {
            String sent = asking.send("GET", "/api/v1/pods", NOTHING)
                    .headers()
                    .firstValue("Warning")
                    .orElse("");
            // Java's client takes the bytes of a header for ISO 8859-1. Those of Go take them for UTF-8.
            assertThat(new String(sent.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8))
                    .contains("não");
        }
    }
}
