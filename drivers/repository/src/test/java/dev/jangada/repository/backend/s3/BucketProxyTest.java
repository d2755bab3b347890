package dev.jangada.repository.backend.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.Problem;
import java.net.URI;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;

@Tag("gate")
@Tag("storage")
final class BucketProxyTest {

    private static final URI SERVER = URI.create("https://s3.corp.test");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://s3.corp.test | HTTPS_PROXY=http://a:1                        | http://a:1
            https://s3.corp.test | https_proxy=a:1 http_proxy=b:2                | http://a:1
            https://s3.corp.test | HTTP_PROXY=http://b                           | http://b:80
            https://s3.corp.test | HTTPS_PROXY=socks5://a:1 HTTP_PROXY=b:2       | http://b:2
            http://s3.corp.test  | HTTPS_PROXY=a:1 HTTP_PROXY=b:2                | http://b:2
            http://s3.corp.test  | HTTPS_PROXY=a:1                               | direct
            https://s3.corp.test | HTTP_PROXY=b:2 NO_PROXY=localhost,.corp.test  | direct
            https://s3.corp.test | HTTPS_PROXY=a:1 no_proxy=corp.test            | direct
            https://s3.corp.test | HTTPS_PROXY=a:1 NO_PROXY=orp.test             | http://a:1
            https://192.0.2.7    | HTTPS_PROXY=a:1 NO_PROXY=192.0.2.0/24         | direct
            https://127.0.0.1    | HTTPS_PROXY=a:1                               | direct
            """)
    void choosesTheProxy(URI server, String variables, String expected) {
        Map<String, String> environment = Stream.of(variables.split(" "))
                .map(each -> each.split("="))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        ProxyConfiguration chosen = BucketProxy.configuration(server, environment);
        assertThat(chosen.host() == null ? "direct" : chosen.scheme() + "://" + chosen.host() + ":" + chosen.port())
                .isEqualTo(expected);
    }

    @Test
    void credentialsAreDecodedAndNeverShown() {
        Map<String, String> environment = Map.of("HTTPS_PROXY", "http://ana:caju%40+1@a:1");
        ProxyConfiguration chosen = BucketProxy.configuration(SERVER, environment);
        assertThat(chosen.username()).isEqualTo("ana");
        assertThat(chosen.password()).isEqualTo("caju@+1");
        assertThat(BucketProxy.of(SERVER, environment).toString()).doesNotContain("caju");
        assertThatThrownBy(() -> BucketProxy.of(SERVER, Map.of("HTTPS_PROXY", "http://ana:caju doce@a:1")))
                .isInstanceOf(Problem.class)
                .hasNoCause()
                .hasMessageNotContaining("caju");
    }
}
