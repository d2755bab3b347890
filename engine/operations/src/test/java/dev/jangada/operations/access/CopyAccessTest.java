package dev.jangada.operations.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.Problem;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.backend.s3.S3Location;
import dev.jangada.settings.CopySettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which credentials and options each location gets. No server is contacted. */
@Tag("gate")
@Tag("repository")
class CopyAccessTest {
    private static final String SETTINGS = """
        repository:
          url: s3:https://one.example.org/backups
          passwordFile: first
          credentialsFile: first.env
          region: north
          caFile: one.pem
          protectFor: 30d
        copies:
          - {name: far, url: 's3:https://two.example.org/backups', credentialsFile: far.env, passwordFile: far}
          - {name: careless, url: 's3:https://three.example.org/backups'}
          - {name: disk, url: disk}
        """;

    @TempDir
    Path folder;

    private RepositoryOpener opener(Map<String, String> environment) throws IOException {
        Path file = Files.writeString(folder.resolve("jangada.yaml"), SETTINGS);
        return new RepositoryOpener(new FakeUser().setup(environment, Optional.of(file)), RepositoryOverrides.NONE);
    }

    private static S3Location bucket(RepositoryOpener opener) {
        return ((RepositoryLocation.Bucket) opener.location()).location();
    }

    private static RepositoryOpener copy(RepositoryOpener first, String name) {
        return first.forCopy(first.findCopy(name).orElseThrow());
    }

    @Test
    void aCopyGetsNothingOfTheFirstRepositoryOrItsVariables() throws IOException {
        RepositoryOpener first =
                opener(Map.of("AWS_REGION", "south", "AWS_CA_BUNDLE", "/ca.pem", "JANGADA_PASSWORD", "x"));

        S3Location far = bucket(copy(first, "far"));

        assertThat(bucket(first).credentialsFile()).contains(folder.resolve("first.env"));
        assertThat(far.credentialsFile()).contains(folder.resolve("far.env"));
        assertThat(far.region()).isEqualTo(S3Location.DEFAULT_REGION);
        assertThat(far.caFile()).isEmpty();
        assertThat(copy(first, "far").settings().protectFor()).isEmpty();
        assertThat(copy(first, "far").passphrase()).isEqualTo(new PassphraseSource.FromFile(folder.resolve("far")));
        assertThat(copy(first, "disk").passphrase()).isEqualTo(first.passphrase());
        assertThatThrownBy(copy(first, "careless")::location)
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo("copy-needs-credentials"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"far", "s3:two.example.org/backups/"})
    void aCopyIsFoundByItsNameOrLocation(String named) throws IOException {
        RepositoryOpener opener = opener(Map.of("JANGADA_REPOSITORY", named));

        assertThat(opener.copy()).map(CopySettings::name).contains("far");
        assertThat(bucket(opener).credentialsFile()).contains(folder.resolve("far.env"));
        assertThat(opener.passphrase()).isEqualTo(new PassphraseSource.FromFile(folder.resolve("far")));
    }

    @ParameterizedTest
    @CsvSource({
        "s3:one.example.org/backups, true, true",
        "s3:one.example.org/other, true, false",
        "s3:one.example.org:8443/backups, false, false",
        "s3:http://one.example.org/backups, false, false",
        "s3:four.example.org/backups, false, false"
    })
    void anotherLocationGetsTheCredentialsOnlyOnTheSameServerAndIsNotLocked(
            String url, boolean hasCredentials, boolean isLocked) throws IOException {
        RepositoryOpener opener = opener(Map.of("JANGADA_REPOSITORY", url));

        assertThat(bucket(opener).credentialsFile().isPresent()).isEqualTo(hasCredentials);
        assertThat(opener.settings().protectFor().isPresent()).isEqualTo(isLocked);
    }
}
