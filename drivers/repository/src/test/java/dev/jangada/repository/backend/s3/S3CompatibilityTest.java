package dev.jangada.repository.backend.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.CreateResult;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.backend.s3.BucketClient.Way;
import dev.jangada.repository.backend.s3.FakeStore.Refusal;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** What stores want that is not as Amazon's first region has it, and how they say so. */
@Tag("gate")
@Tag("storage")
class S3CompatibilityTest {

    private static final StaticCredentialsProvider CREDENTIALS =
            StaticCredentialsProvider.create(AwsBasicCredentials.create("me", "secret"));
    private static final Handle KEY = Handle.of(FileKind.KEY, "ab".repeat(32));
    private static final Payload CONTENT = Payload.of(new byte[] {1, 2, 3});

    private static S3Location location(URI endpoint) {
        return new S3Location(endpoint, "raft", "r", S3Location.DEFAULT_REGION, Optional.empty());
    }

    private static S3Backend connect(FakeStore store) {
        return new S3Backend(location(store.endpoint()), CREDENTIALS);
    }

    private static Function<HttpExchange, Optional<Refusal>> whereRegionIsNot(String region, Refusal refusal) {
        return request -> FakeStore.region(request).equals(region) ? Optional.empty() : Optional.of(refusal);
    }

    /** As Amazon says it for a HEAD, as MinIO and Garage say it in the text, and with the status for a server of another region. */
    @ParameterizedTest
    @CsvSource({
        "400,AuthorizationHeaderMalformed,eu-central-1,",
        "400,AuthorizationHeaderMalformed,,eu-central-1",
        "301,PermanentRedirect,eu-central-1,"
    })
    void theRegionIsTheOneThatTheFirstRefusalNames(int status, String code, String header, String text)
            throws IOException {
        var refusal = new Refusal(
                status, code, text == null ? "" : "<Region>" + text + "</Region>", Optional.ofNullable(header));
        try (var store = new FakeStore(whereRegionIsNot("eu-central-1", refusal));
                var backend = connect(store)) {
            assertThatThrownBy(() -> backend.size(Handle.CONFIG)).isInstanceOf(MissingFileException.class);
            int refused = store.refused();
            assertThat(refused).isBetween(1, 2);
            assertThat(backend.create(Handle.CONFIG, CONTENT)).isEqualTo(CreateResult.CREATED);
            backend.save(KEY, CONTENT);
            assertThat(backend.load(KEY)).isEqualTo(CONTENT.bytes());
            assertThat(backend.modificationTimes(FileKind.KEY)).containsOnlyKeys(KEY.name());
            assertThat(store.refused()).isEqualTo(refused);
        }
    }

    @Test
    void aRegionThatTheServerDoesNotNameIsAskedFor() throws IOException {
        var refusal = new Refusal(400, "AuthorizationHeaderMalformed");
        try (var store = new FakeStore(whereRegionIsNot("eu-central-1", refusal));
                var backend = connect(store)) {
            assertThatThrownBy(() -> backend.size(Handle.CONFIG))
                    .isInstanceOf(Problem.class)
                    .hasMessageContaining("does not accept requests for the region us-east-1")
                    .hasMessageContaining("repository.region")
                    .hasMessageContaining("AWS_REGION");
        }
    }

    /** The answer to a HEAD has no text, so it does not say whether the key, the clock or a right is wrong. */
    @ParameterizedTest
    @CsvSource({
        "SignatureDoesNotMatch,'',rejects the credentials (SignatureDoesNotMatch)",
        "RequestTimeTooSkewed,'',this machine's clock is wrong",
        "AccessDenied,<Message>U is not authorized to perform: s3:ListBucket on resource: x</Message>,"
                + "lack the permission s3:ListBucket for s3:http",
        "AccessDenied,'',lack the permission s3:GetObject"
    })
    void theReasonOfARefusalIsFound(String code, String more, String told) throws IOException {
        try (var store = new FakeStore(request -> Optional.of(new Refusal(403, code, more, Optional.empty())));
                var backend = connect(store)) {
            assertThatThrownBy(() -> backend.size(Handle.CONFIG))
                    .isInstanceOf(Problem.class)
                    .hasMessageContaining(told);
        }
    }

    /** Alibaba's and Tencent's stores want the bucket before the host's name. */
    @ParameterizedTest
    @CsvSource({"SecondLevelDomainForbidden", "PathStyleDomainForbidden"})
    void theBucketGoesBeforeTheHostWhereThePathIsRefused(String code) throws IOException {
        var ways = new ArrayList<Way>();
        try (var store = new FakeStore(
                        request -> ways.size() > 1 ? Optional.empty() : Optional.of(new Refusal(403, code)));
                // The name of such a host would be looked for on the network.
                var client = new BucketClient(location(store.endpoint()), way -> {
                    ways.add(way);
                    return S3Client.builder()
                            .endpointOverride(store.endpoint())
                            .region(Region.of(way.region()))
                            .forcePathStyle(true)
                            .credentialsProvider(CREDENTIALS)
                            .build();
                })) {
            assertThat(client.call(s3 -> s3.listObjectsV2(request -> request.bucket("raft")))
                            .contents())
                    .isEmpty();
        }
        assertThat(ways).extracting(Way::inPath).containsExactly(true, false);
    }

    @Test
    void whoeverChoosesTheWayKeepsIt() throws IOException {
        try (var store = new FakeStore(request -> Optional.of(new Refusal(403, "SecondLevelDomainForbidden")));
                var backend = new S3Backend(
                        new S3Location(
                                store.endpoint(),
                                "raft",
                                "r",
                                "us-east-1",
                                BucketLookup.PATH,
                                Optional.empty(),
                                Optional.empty()),
                        CREDENTIALS)) {
            assertThatThrownBy(() -> backend.load(Handle.CONFIG)).isInstanceOf(Problem.class);
            assertThat(store.refused()).isEqualTo(1);
        }
    }

    /** Not all that do not know the condition say 501. */
    @ParameterizedTest
    @CsvSource({"400,InvalidArgument", "501,NotImplemented", "405,MethodNotAllowed"})
    void aStoreWithoutConditionalPutsGetsAnotherOne(int status, String code) throws IOException {
        try (var store = new FakeStore(request -> request.getRequestHeaders().containsKey("If-None-Match")
                        ? Optional.of(new Refusal(status, code))
                        : Optional.empty());
                var backend = connect(store)) {
            assertThat(backend.create(Handle.CONFIG, CONTENT)).isEqualTo(CreateResult.CREATED_NOT_ATOMICALLY);
            assertThat(backend.create(Handle.CONFIG, CONTENT)).isEqualTo(CreateResult.EXISTED);
        }
    }

    @Test
    void whatAServerCannotDoIsNotTriedAgain() throws IOException {
        try (var store = new FakeStore(request -> Optional.of(new Refusal(501, "NotImplemented")));
                var backend = connect(store)) {
            assertThatThrownBy(() -> backend.save(KEY, CONTENT))
                    .isInstanceOf(Problem.class)
                    .hasMessageContaining("rejected s3:PutObject (501 NotImplemented)");
        }
    }

    @Test
    void amazonsHostsSayTheirRegion() {
        for (String[] host : List.of(
                new String[] {"s3.eu-central-1.amazonaws.com", "eu-central-1", "s3.sa-east-1.amazonaws.com"},
                new String[] {"s3-eu-west-1.amazonaws.com", "eu-west-1", "s3.sa-east-1.amazonaws.com"},
                new String[] {
                    "s3.dualstack.us-west-2.amazonaws.com", "us-west-2", "s3.dualstack.sa-east-1.amazonaws.com"
                },
                new String[] {"s3.cn-north-1.amazonaws.com.cn", "cn-north-1", "s3.sa-east-1.amazonaws.com.cn"},
                new String[] {"s3.amazonaws.com", null, "s3.sa-east-1.amazonaws.com"},
                new String[] {"s3.eu-central-1.wasabisys.com", null, "s3.eu-central-1.wasabisys.com"})) {
            URI endpoint = URI.create("https://" + host[0]);
            assertThat(AmazonHost.region(endpoint)).isEqualTo(Optional.ofNullable(host[1]));
            assertThat(AmazonHost.in("sa-east-1", endpoint)).isEqualTo(URI.create("https://" + host[2]));
            assertThat(AmazonHost.isAmazon(endpoint)).isEqualTo(host[0].contains("amazonaws"));
        }
    }
}
