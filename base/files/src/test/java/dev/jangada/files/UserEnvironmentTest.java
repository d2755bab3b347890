package dev.jangada.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("base")
class UserEnvironmentTest {

    private static Map<String, String> ofChild(Map<String, String> own) {
        var variables = new HashMap<>(own);
        UserEnvironment.prepareForChild(variables);
        return variables;
    }

    @Test
    void aProgramGetsTheUsersLocaleAndNoPassphrase() {
        assertThat(ofChild(
                        Map.of("LC_ALL", "C.UTF-8", "JANGADA_LC_ALL", "pt_BR", "JANGADA_PASSWORD", "caju", "A", "b")))
                .isEqualTo(Map.of("LC_ALL", "pt_BR", "A", "b"));
        assertThat(ofChild(Map.of("LC_ALL", "C.UTF-8", "JANGADA_LC_ALL", ""))).isEmpty();
        assertThat(ofChild(Map.of("LC_ALL", "C"))).isEqualTo(Map.of("LC_ALL", "C"));
    }
}
