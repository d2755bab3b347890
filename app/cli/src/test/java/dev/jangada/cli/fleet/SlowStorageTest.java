package dev.jangada.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.fleet.Fleet;
import dev.jangada.operations.fleet.FleetReader;
import dev.jangada.operations.fleet.MemberStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How long an overview waits for S3. The server is a stand-in that reports every document as missing, after the seconds in its path. */
@Tag("nightly")
@Tag("storage")
class SlowStorageTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The last cluster is asked shortly before the first times out, and responds after that, but within its own time limit. */
    @ParameterizedTest
    @CsvSource({"0, status-missing", "60, status-late"})
    void onlyAServerThatHasAnsweredIsWaitedForAgain(int secondDelay, String expected, @TempDir Path folder)
            throws IOException {
        withClusters(
                folder,
                secondDelay,
                (reader, members) -> assertThat(codes(reader.read(withLateLast(members, TIMEOUT.minusSeconds(2)))))
                        .containsExactly("status-late", expected, expected));
    }

    @Test
    void aReadThatStillHangsDoesNotShortenTheNextOverview(@TempDir Path folder) throws IOException {
        withClusters(folder, 4, (reader, members) -> {
            assertThat(codes(reader.read(members.subList(0, 1)))).containsExactly("status-late");
            assertThat(codes(reader.read(withLateLast(members, Duration.ofSeconds(1)))))
                    .containsExactly("status-late", "status-missing", "status-missing");
        });
    }

    private static List<String> codes(List<MemberStatus> rows) {
        return rows.stream()
                .map(row -> row.findings().getFirst().sentence().code())
                .toList();
    }

    private static void withClusters(Path folder, int secondDelay, BiConsumer<FleetReader, List<FleetMember>> test)
            throws IOException {
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        HttpServer server = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", SlowStorageTest::respond);
        server.setExecutor(threads);
        server.start();
        System.setProperty("aws.accessKeyId", "test");
        System.setProperty("aws.secretAccessKey", "test");
        try (var reader = new FleetReader(Map.of("HOME", folder.toString()), TIMEOUT, Clock.systemUTC())) {
            var fleet = new TestFleet(folder);
            String bucket = "s3:http://127.0.0.1:" + server.getAddress().getPort() + "/backups/";
            fleet.settings("a", bucket + 60, "");
            fleet.settings("b", bucket + secondDelay, "");
            fleet.settings("c", bucket + 6, "");
            test.accept(reader, Fleet.in(fleet.directory()).members());
        } finally {
            System.clearProperty("aws.accessKeyId");
            System.clearProperty("aws.secretAccessKey");
            threads.shutdownNow();
            server.stop(0);
        }
    }

    /** Delays the last cluster, as thousands before it would. */
    private static List<FleetMember> withLateLast(List<FleetMember> members, Duration delay) {
        return new AbstractList<>() {
            @Override
            public FleetMember get(int index) {
                sleep(index == size() - 1 ? delay : Duration.ZERO);
                return members.get(index);
            }

            @Override
            public int size() {
                return members.size();
            }
        };
    }

    private static void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            sleep(Duration.ofSeconds(
                    Long.parseLong(exchange.getRequestURI().getPath().split("/", -1)[2])));
            byte[] body = "<Error><Code>NoSuchKey</Code></Error>".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(404, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static void sleep(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
