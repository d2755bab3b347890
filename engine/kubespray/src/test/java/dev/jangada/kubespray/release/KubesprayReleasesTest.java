package dev.jangada.kubespray.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.Problem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("installation")
class KubesprayReleasesTest {

    @ParameterizedTest
    @CsvSource({"2.31.0,2.31.0", "v2.28.0,2.28.0", "2.28,2.28.1", "2.24,2.24.3"})
    void aMinorReleaseIsItsNewestPatch(String text, String release) {
        assertThat(KubesprayReleases.of(text)).hasToString(release);
    }

    @Test
    void anUnknownReleaseIsAProblemThatNamesTheKnownOnes() {
        assertThatThrownBy(() -> KubesprayReleases.of("2.99"))
                .isInstanceOf(Problem.class)
                .hasMessageContaining(KubesprayReleases.newest().toString());
    }

    @ParameterizedTest
    @CsvSource({"2.32,1.36.4", "2.40.1,1.36.4", "2.30.7,1.34.3"})
    void aReleaseWithoutATagInTheTableHasNoCommit(String text, String kubernetes) {
        assertThat(KubesprayReleases.of(text).isKnown()).isFalse();
        assertThat(KubesprayReleases.of(text).kubernetes()).hasToString(kubernetes);
    }

    @Test
    void eachReleaseInstallsItsDefaultWithAnEtcd() {
        assertThat(KubesprayReleases.all()).isNotEmpty().allSatisfy(release -> {
            assertThat(release.kubernetesVersions()).anyMatch(range -> range.contains(release.kubernetes()));
            assertThat(release.etcdFor(release.kubernetes())).isPresent();
            assertThat(release.commit()).matches("[0-9a-f]{40}");
        });
    }

    @Test
    void versionsAreComparedByNumbers() {
        VersionNumber ten = VersionNumber.of("1.35.10").orElseThrow();
        assertThat(ten.isAtLeast(VersionNumber.of("1.35.9").orElseThrow())).isTrue();
        assertThat(ten.isAtLeast(VersionNumber.of("1.36").orElseThrow())).isFalse();
        assertThat(VersionNumber.of("1.35.x")).isEmpty();
    }
}
