package dev.jangada.volumes.images;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("images")
final class ImageNameTest {

    private static final String DIGEST = "@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

    @ParameterizedTest
    @CsvSource({
        "nginx, docker.io/library/nginx:latest",
        "nginx:1.27, docker.io/library/nginx:1.27",
        "bitnami/redis:7, docker.io/bitnami/redis:7",
        "docker.io/nginx, docker.io/library/nginx:latest",
        "index.docker.io/minio/minio, docker.io/minio/minio:latest",
        "localhost/jangada:1.1.0, localhost/jangada:1.1.0",
        "localhost:5000/app, localhost:5000/app:latest",
        "registry:5000/a/b/c:v1, registry:5000/a/b/c:v1",
        "[fd00::1]:5000/app:1, [fd00::1]:5000/app:1",
        "registry:2, docker.io/library/registry:2",
        "quay.io/cilium/cilium:v1" + DIGEST + ", quay.io/cilium/cilium" + DIGEST,
        "--user=x,",
        "'a b',",
        "nginx@sha256:12,",
        "'',",
    })
    void aReferenceBecomesTheNameInContainerd(String reference, @Nullable String name) {
        assertThat(ImageName.of(reference)).isEqualTo(Optional.ofNullable(name));
    }

    @ParameterizedTest
    @CsvSource({
        "nginx, docker.io/library/nginx:1, true",
        "nginx:1, docker.io/library/nginx:1, true",
        "nginx, quay.io/nginx:1, false",
        "nginx:2, docker.io/library/nginx:1, false",
        "bitnami/*, docker.io/bitnami/redis:7, true",
        "docker.io/*, docker.io/library/nginx:1, true",
        "localhost:5000/app, localhost:5000/app" + DIGEST + ", true",
        "localhost, localhost:5000/app:1, false",
    })
    void patternsMatchNamesAsUsersWriteThem(String pattern, String name, boolean matches) {
        assertThat(ImageFilter.of(List.of(pattern), List.of()).test(name)).isEqualTo(matches);
        assertThat(ImageFilter.of(List.of(), List.of(pattern)).test(name)).isEqualTo(!matches);
    }
}
