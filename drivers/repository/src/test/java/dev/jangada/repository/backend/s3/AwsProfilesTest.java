package dev.jangada.repository.backend.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.core.exception.SdkClientException;

/** Where credentials come from. Every address that may be asked for them is a stand-in on this machine. */
@Tag("gate")
@Tag("storage")
class AwsProfilesTest {

    private static final String FILE = "[default]\naws_access_key_id = AKIAEXAMPLE\naws_secret_access_key = abc\n";

    @TempDir
    private Path folder;

    private final Map<String, Optional<String>> before = new TreeMap<>();
    private final List<String> asked = Collections.synchronizedList(new ArrayList<>());
    private HttpServer fakeAmazon;

    @BeforeEach
    void start() throws IOException {
        fakeAmazon = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        fakeAmazon.createContext("/", exchange -> {
            try (exchange) {
                String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                asked.add(exchange.getRequestURI() + " " + body);
                byte[] answer = answer(exchange.getRequestURI().getPath(), body).getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, answer.length);
                exchange.getResponseBody().write(answer);
            }
        });
        fakeAmazon.start();
        String address = "http://127.0.0.1:" + fakeAmazon.getAddress().getPort();
        set("aws.ec2MetadataServiceEndpoint", address);
        set("aws.endpointUrlSts", address);
        set("aws.sharedCredentialsFile", folder.resolve("credentials").toString());
        set("aws.configFile", folder.resolve("config").toString());
        // Whatever should look for another server than the one above finds none.
        set("https.proxyHost", "127.0.0.1");
        set("https.proxyPort", "1");
    }

    @AfterEach
    void stop() {
        fakeAmazon.stop(0);
        before.forEach((name, value) ->
                value.ifPresentOrElse(text -> System.setProperty(name, text), () -> System.clearProperty(name)));
    }

    private void set(String name, String value) {
        before.putIfAbsent(name, Optional.ofNullable(System.getProperty(name)));
        System.setProperty(name, value);
    }

    private static String answer(String path, String body) {
        if (path.startsWith("/latest")) {
            return path.endsWith("/") || path.endsWith("token")
                    ? "role"
                    : "{\"Code\":\"Success\",\"AccessKeyId\":\"OF-THE-MACHINE\",\"SecretAccessKey\":\"x\",\"Token\":\"y\","
                            + "\"Expiration\":\"2099-01-01T00:00:00Z\"}";
        }
        String action = body.contains("WithWebIdentity") ? "AssumeRoleWithWebIdentity" : "AssumeRole";
        return "<%1$sResponse><%1$sResult><Credentials><AccessKeyId>OF-THE-ROLE</AccessKeyId>".formatted(action)
                + "<SecretAccessKey>x</SecretAccessKey><SessionToken>y</SessionToken>"
                + "<Expiration>2099-01-01T00:00:00Z</Expiration></Credentials>"
                + "<AssumedRoleUser><Arn>arn:aws:sts::1:assumed-role/r/s</Arn><AssumedRoleId>a:s</AssumedRoleId>"
                + "</AssumedRoleUser></%1$sResult></%1$sResponse>".formatted(action);
    }

    private static AwsCredentials at(String endpoint) {
        var location = new S3Location(URI.create(endpoint), "raft", "", S3Location.DEFAULT_REGION, Optional.empty());
        return AwsProfiles.read().credentials(location).resolveCredentials();
    }

    private static AwsCredentials atPrivateServer() {
        return at("https://s3.example.org");
    }

    @Test
    void filesAreReadAsPeopleSaveThem() throws IOException {
        for (byte[] bytes : List.of(
                FILE.getBytes(StandardCharsets.UTF_8),
                ("\uFEFF" + FILE).getBytes(StandardCharsets.UTF_8),
                ("\uFEFF" + FILE).getBytes(StandardCharsets.UTF_16LE),
                FILE.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8),
                FILE.replace("aws", "  aws").getBytes(StandardCharsets.UTF_8),
                ("  # mine\n " + FILE.replace("aws", "\taws")).getBytes(StandardCharsets.UTF_8),
                ("[other]\n  s3 =\n    addressing_style = path\n  region = x\n" + FILE)
                        .getBytes(StandardCharsets.UTF_8))) {
            Files.write(folder.resolve("credentials"), bytes);
            AwsCredentials credentials = atPrivateServer();
            assertThat(credentials.accessKeyId()).isEqualTo("AKIAEXAMPLE");
            assertThat(credentials.secretAccessKey()).isEqualTo("abc");
            // The SDK looks for the files again when it creates a client.
            AwsProfiles profiles = AwsProfiles.read();
            var location = new S3Location(
                    URI.create("http://127.0.0.1:" + fakeAmazon.getAddress().getPort()),
                    "raft",
                    "",
                    S3Location.DEFAULT_REGION,
                    Optional.empty());
            S3Backend.connect(location, profiles.credentials(location), profiles.file(), 1)
                    .close();
        }
    }

    @Test
    void aLineThatIsNoneIsNamedWithoutWhatIsInIt() throws IOException {
        Path file =
                Files.writeString(folder.resolve("credentials"), "[default]\naws_access_key_id = A\nwJalrXUtnFEMI\n");
        assertThatThrownBy(AwsProfiles::read)
                .isInstanceOf(Problem.class)
                .hasMessageStartingWith("Line 3 of " + file)
                .hasMessageNotContaining("wJalrXUtnFEMI")
                .hasNoCause();
    }

    @Test
    void aTokenOfAWebIdentityIsExchanged() throws IOException {
        set("aws.roleArn", "arn:aws:iam::1:role/backup");
        set(
                "aws.webIdentityTokenFile",
                Files.writeString(folder.resolve("token"), "eyJ").toString());
        assertThat(atPrivateServer().accessKeyId()).isEqualTo("OF-THE-ROLE");
        assertThat(asked).singleElement().asString().contains("AssumeRoleWithWebIdentity", "eyJ");
    }

    @Test
    void aCredentialsFileReplacesAllOtherCredentials() throws IOException {
        set("aws.accessKeyId", "OF-THE-PROCESS");
        set("aws.secretAccessKey", "x");
        Files.writeString(folder.resolve("credentials"), FILE.replace("default", "offsite"));
        Path file = folder.resolve("copy.env");
        var location = new S3Location(
                URI.create("http://127.0.0.1:1"),
                "raft",
                "",
                S3Location.DEFAULT_REGION,
                BucketLookup.AUTO,
                Optional.empty(),
                Optional.of(file));

        Files.writeString(file, "AWS_ACCESS_KEY_ID=OF-THE-COPY\nAWS_SECRET_ACCESS_KEY=y\n");
        assertThat(AwsProfiles.read().credentials(location).resolveCredentials().accessKeyId())
                .isEqualTo("OF-THE-COPY");

        Files.writeString(file, "AWS_PROFILE=offsite\n");
        assertThat(AwsProfiles.read().credentials(location).resolveCredentials().accessKeyId())
                .isEqualTo("AKIAEXAMPLE");

        Files.writeString(file, "AWS_ACCESS_KEY_ID=OF-THE-COPY\n");
        assertThatThrownBy(() -> AwsProfiles.read().credentials(location))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo("credentials-file-lacks"));
    }

    @Test
    void aProfileCanNameARole() throws IOException {
        Files.writeString(folder.resolve("credentials"), FILE.replace("default", "person"));
        Files.writeString(
                folder.resolve("config"),
                "[default]\nrole_arn = arn:aws:iam::1:role/backup\nsource_profile = person\n");
        assertThat(atPrivateServer().accessKeyId()).isEqualTo("OF-THE-ROLE");
        assertThat(asked).singleElement().asString().contains("Action=AssumeRole&");
    }

    @Test
    void theMachineIsAskedOnlyForABucketOfAmazon() {
        assertThatThrownBy(AwsProfilesTest::atPrivateServer)
                .isInstanceOf(SdkClientException.class)
                .hasMessageContaining("Unable to load credentials");
        assertThat(asked).isEmpty();
        assertThat(at("https://s3.eu-central-1.amazonaws.com").accessKeyId()).isEqualTo("OF-THE-MACHINE");
    }
}
