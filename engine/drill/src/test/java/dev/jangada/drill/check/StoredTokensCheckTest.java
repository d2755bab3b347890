package dev.jangada.drill.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.drill.controlplane.FakeSavedFiles;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("drills")
final class StoredTokensCheckTest {

    private final Authority authority = Authority.create("kubernetes");
    private final Identity inBackup = authority.client("in-backup");
    private final Identity other = authority.client("other");

    /** Each token is {@code ORIGIN CREATED [LAST_USED]}, with days in 2026. The backup is from December 20. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            valid 01-01                    | stored-tokens-valid
            other 12-19                    | stored-tokens-invalid
            valid 01-01, other 12-19       | stored-tokens-invalid
            other 01-01 12-19, valid 02-01 | stored-tokens-invalid
            other 01-01                    | stored-tokens-old
            other 01-01 03-01, valid 02-01 | stored-tokens-valid stored-tokens-old
            other 12-18, valid 12-19       | stored-tokens-valid stored-tokens-old
            copied 12-19                   | no-stored-tokens
            garbage 12-19                  | no-stored-tokens
            """)
    void onlyARecentTokenOfAnotherKeyIsAFinding(String tokens, String codes) throws GeneralSecurityException {
        var check = new StoredTokensCheck(List.of(inBackup.certificate().getPublicKey()), _ -> Optional.of("here"));
        for (String token : tokens.split(", ", -1)) {
            check.read(secret(token.split(" ", -1)));
        }

        assertThat(check.results(Instant.parse("2026-12-20T12:00:00Z")))
                .extracting(result -> result.message().code())
                .containsExactly(codes.split(" ", -1));
    }

    @Test
    void usesNoKeysUnlessAllAreKnown() {
        var files =
                new FakeSavedFiles().file("/sa.pub", inBackup.publicKeyPem()).file("/sa.key", other.keyPem());
        String flag = "--service-account-key-file=";

        assertThat(CertificatesCheck.allTokenKeys(List.of(files.node(flag + "/sa.pub"))))
                .hasSize(1);
        assertThat(CertificatesCheck.allTokenKeys(List.of(files.node(flag + "/sa.pub", flag + "/sa.key"))))
                .isEmpty();
    }

    private KubeObject secret(String[] words) throws GeneralSecurityException {
        ObjectNode claims = Json.object()
                .put("kubernetes.io/serviceaccount/service-account.name", "app")
                .put("kubernetes.io/serviceaccount/service-account.uid", words[0].equals("copied") ? "there" : "here");
        String signed = encoded(Json.bytes(Json.object().put("alg", "ES256"))) + "." + encoded(Json.bytes(claims));
        Signature signer = Signature.getInstance("SHA256withECDSAinP1363Format");
        signer.initSign((words[0].equals("valid") ? inBackup : other).key());
        signer.update(signed.getBytes(StandardCharsets.US_ASCII));
        String token = words[0].equals("garbage") ? "not.a.token" : signed + "." + encoded(signer.sign());

        ObjectNode secret = Json.object()
                .put("apiVersion", "v1")
                .put("kind", "Secret")
                .put("type", "kubernetes.io/service-account-token");
        secret.putObject("metadata").put("name", "token").put("creationTimestamp", "2026-" + words[1] + "T00:00:00Z");
        if (words.length > 2) {
            secret.withObject("/metadata/labels").put("kubernetes.io/legacy-token-last-used", "2026-" + words[2]);
        }
        secret.putObject("data")
                .put("token", Base64.getEncoder().encodeToString(token.getBytes(StandardCharsets.US_ASCII)));
        return KubeObject.of(secret);
    }

    private static String encoded(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
