package dev.jangada.tls;

import dev.jangada.files.UserText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.util.encoders.DecoderException;

/**
 * Reads certificates and private keys in PEM, in every format that kubeconfigs and etcd support: PKCS #8 (RFC 5208),
 * PKCS #1 for RSA (RFC 8017) and SEC 1 for elliptic curves (RFC 5915).
 */
public final class Pem {

    /** Lines commented out by users; no line of PEM begins like this. */
    private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t]*[#;].*$");

    /** Blocks are parsed one by one, so that a damaged or unsupported one does not hide the others. */
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);

    private Pem() {}

    /**
     * All certificates in order; keys and commented-out certificates are skipped.
     *
     * @throws GeneralSecurityException if there is none, or one is not valid
     */
    public static List<X509Certificate> certificates(byte[] pem) throws GeneralSecurityException {
        String blocks = blocks(pem)
                .filter(block -> block.group(1).equals("CERTIFICATE"))
                .map(MatchResult::group)
                .collect(Collectors.joining("\n"));
        var in = new ByteArrayInputStream(blocks.getBytes(StandardCharsets.US_ASCII));
        List<X509Certificate> certificates = CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                .map(X509Certificate.class::cast)
                .toList();
        if (certificates.isEmpty()) {
            throw new GeneralSecurityException("there is no certificate; expected PEM in UTF-8");
        }
        return certificates;
    }

    /** All readable certificates. The lists of operating systems contain some that Java cannot read. */
    static List<X509Certificate> readableCertificates(byte[] pem) {
        var found = new ArrayList<X509Certificate>();
        for (MatchResult block : blocks(pem).toList()) {
            try {
                found.addAll(certificates(block.group().getBytes(StandardCharsets.US_ASCII)));
            } catch (GeneralSecurityException passedOver) {
                // It is not a certificate, or Java does not support it.
            }
        }
        return found;
    }

    /**
     * The private key.
     *
     * @throws GeneralSecurityException if there is none, it is encrypted, or its type is not supported
     */
    public static PrivateKey key(byte[] pem) throws GeneralSecurityException {
        MatchResult block = blocks(pem)
                .filter(each -> each.group(1).matches("(RSA |EC |ENCRYPTED )?PRIVATE KEY"))
                .findFirst()
                .orElseThrow(() -> new GeneralSecurityException("there is no private key; expected PEM in UTF-8"));
        if (block.group(1).startsWith("ENCRYPTED") || block.group(2).contains("Proc-Type:")) {
            throw new GeneralSecurityException("the private key is encrypted; decrypt it with openssl pkey");
        }
        // The parser accepts no indentation.
        try (var parser = new PEMParser(new StringReader(block.group().replaceAll("(?m)^[ \\t]+", "")))) {
            Object key = parser.readObject();
            return new JcaPEMKeyConverter()
                    .setAlgorithmMapping(X9ObjectIdentifiers.id_ecPublicKey, "EC")
                    .getPrivateKey(key instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : (PrivateKeyInfo) key);
        } catch (IOException | DecoderException e) {
            throw new GeneralSecurityException("the private key is damaged, or is neither RSA nor EC nor Ed25519", e);
        }
    }

    private static Stream<MatchResult> blocks(byte[] pem) {
        try (InputStream in = UserText.inUtf8(new ByteArrayInputStream(pem))) {
            String text = new String(in.readAllBytes(), StandardCharsets.US_ASCII);
            return BLOCK.matcher(COMMENT.matcher(text).replaceAll("")).results();
        } catch (IOException notText) {
            return Stream.empty();
        }
    }
}
