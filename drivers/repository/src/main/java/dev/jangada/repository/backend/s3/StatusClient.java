package dev.jangada.repository.backend.s3;

import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Loads status documents from one S3 server without the SDK's client, which takes 4.1 s of processor time for 1,000 of them instead of 1.4 s.
 * It handles only the plain case. For every other response the caller uses an {@link S3Backend}, which adapts to the server and explains
 * errors. Thread-safe.
 */
public final class StatusClient {
    private static final int TIMEOUT_MILLIS = 15_000;
    private static final String EMPTY_BODY_HASH = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
    private static final Pattern NEEDS_NO_ESCAPING = Pattern.compile("(/[\\w~-][\\w.~-]*)+");
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    static {
        // The JDK keeps only five idle connections to a server.
        System.getProperties().putIfAbsent("http.maxConnections", "64");
    }

    private final AwsCredentialsProvider credentials;
    private final Optional<SSLSocketFactory> tls;
    private final boolean isUsable;
    private volatile @Nullable DerivedKey derivedKey;

    /** Creates a client for the server, region and CA certificates of a location. */
    public StatusClient(S3Location server) {
        this.credentials = AwsProfiles.read().credentials(server);
        this.tls = server.endpoint().getScheme().equals("https") ? Optional.of(tls(server)) : Optional.empty();
        this.isUsable = server.lookup() != BucketLookup.DNS
                && !BucketProxy.isSetForJava()
                && BucketProxy.of(server.endpoint(), System.getenv()).isEmpty();
    }

    private static SSLSocketFactory tls(S3Location server) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {S3Backend.trust(server)}, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has TLS", e);
        }
    }

    /**
     * Tries to load a file.
     *
     * @return empty if the caller must ask an {@link S3Backend}
     * @throws MissingFileException if the server says that the file does not exist
     */
    public Optional<byte[]> tryToLoad(S3Location location, Handle handle) {
        String path = "/" + location.bucket() + "/" + location.key(handle.path());
        if (!isUsable || !NEEDS_NO_ESCAPING.matcher(path).matches()) {
            return Optional.empty();
        }
        try {
            URL url = URI.create(location.endpoint() + path).toURL();
            var request = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
            if (request instanceof HttpsURLConnection secure) {
                tls.ifPresent(secure::setSSLSocketFactory);
            }
            request.setInstanceFollowRedirects(false);
            request.setConnectTimeout(TIMEOUT_MILLIS);
            request.setReadTimeout(TIMEOUT_MILLIS);
            sign(request, location.region(), credentials.resolveCredentials());
            int status = request.getResponseCode();
            try (InputStream in =
                    status == HttpURLConnection.HTTP_OK ? request.getInputStream() : request.getErrorStream()) {
                byte[] body = in == null ? new byte[0] : in.readNBytes(FileKind.MAX_STATUS_BYTES);
                if (status == HttpURLConnection.HTTP_NOT_FOUND
                        && new String(body, StandardCharsets.UTF_8).contains("<Code>NoSuchKey<")) {
                    throw new MissingFileException(handle, new NoSuchFileException(path));
                }
                return Optional.of(body)
                        .filter(_ ->
                                status == HttpURLConnection.HTTP_OK && body.length == request.getContentLengthLong());
            }
        } catch (IOException
                | GeneralSecurityException
                | SdkException
                | IllegalArgumentException explainedByTheBackend) {
            return Optional.empty();
        }
    }

    /** Source: the S3 API reference, "Authenticating Requests: Using the Authorization Header (AWS Signature Version 4)". */
    private void sign(HttpURLConnection request, String region, AwsCredentials user) throws GeneralSecurityException {
        URL url = request.getURL();
        String time = TIMESTAMP.format(Instant.now());
        var headers = new TreeMap<>(Map.of("x-amz-content-sha256", EMPTY_BODY_HASH, "x-amz-date", time));
        if (user instanceof AwsSessionCredentials session) {
            headers.put("x-amz-security-token", session.sessionToken());
        }
        headers.forEach(request::setRequestProperty);
        headers.put("host", url.getPort() == url.getDefaultPort() ? url.getHost() : url.getAuthority());
        String names = String.join(";", headers.keySet());
        var canonical = new StringBuilder("GET\n" + url.getPath() + "\n\n");
        headers.forEach((name, value) ->
                canonical.append(name).append(':').append(value).append('\n'));
        canonical.append('\n').append(names).append('\n').append(EMPTY_BODY_HASH);
        List<String> scope = List.of(time.substring(0, 8), region, "s3", "aws4_request");
        String signed =
                String.join("\n", "AWS4-HMAC-SHA256", time, String.join("/", scope), sha256(canonical.toString()));
        byte[] mac = hmac(keyFor(user.secretAccessKey(), scope), signed);
        request.setRequestProperty(
                "Authorization",
                "AWS4-HMAC-SHA256 Credential=" + user.accessKeyId() + "/" + String.join("/", scope) + ", SignedHeaders="
                        + names + ", Signature=" + HexFormat.of().formatHex(mac));
    }

    private byte[] keyFor(String secret, List<String> scope) throws GeneralSecurityException {
        DerivedKey known = derivedKey;
        if (known == null || !known.secret.equals(secret) || !known.scope.equals(scope)) {
            known = new DerivedKey(secret, scope);
            derivedKey = known;
        }
        return known.key;
    }

    /** The key for the requests of one day. Not a record, which would print the secret. */
    private static final class DerivedKey {
        private final String secret;
        private final List<String> scope;
        private final byte[] key;

        DerivedKey(String secret, List<String> scope) throws GeneralSecurityException {
            this.secret = secret;
            this.scope = scope;
            byte[] derived = ("AWS4" + secret).getBytes(StandardCharsets.UTF_8);
            for (String part : scope) {
                derived = hmac(derived, part);
            }
            this.key = derived;
        }
    }

    private static String sha256(String text) throws GeneralSecurityException {
        return HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac hmac = Mac.getInstance("HmacSHA256");
        hmac.init(new SecretKeySpec(key, hmac.getAlgorithm()));
        return hmac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    }
}
