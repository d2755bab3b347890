package dev.jangada.server.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.files.AtomicFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("web-ui")
class GrantsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            view                        | prod   | view
            prod=Admin                  | prod   | admin
            prod=admin                  | prod-2 | none
            prod=admin                  | Prod   | none
            a.b=admin                   | axb    | none
            monitor , test-* = restore  | test-1 | restore
            monitor , test-* = restore  | prod   | monitor
            admin,prod=monitor          | prod   | admin
            """)
    void theHighestMatchingRoleApplies(String text, String cluster, String role) {
        Grants grants = Grants.parse(text).orElseThrow();
        assertThat(grants.roleIn(cluster).map(Role::word).orElse("none")).isEqualTo(role);
        assertThat(Grants.parse(grants.toString())).hasValue(grants);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "prod", "=admin", "prod=", "view,", "a,b=view", "a:b=view", "a b=view", "admin=prod"})
    void mistakesGrantNothing(String text) {
        assertThat(Grants.parse(text)).isEmpty();
    }

    @Test
    void groupsAndUsersShareAFile(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("users");
        AtomicFile.replace(
                file, "# groups\r\n  @acme:*:view\r\n@acme:ops:*:prod=admin\r\n".getBytes(StandardCharsets.UTF_16));
        assertThat(UserFile.of(file).hasUsers()).isFalse();
        assertThat(UserFile.putGroup(file, "acme", Grants.everywhere(Role.MONITOR)))
                .isTrue();
        assertThat(UserFile.put(file, "@acme", "jangada-no-mar", Grants.everywhere(Role.RESTORE)))
                .isFalse();
        assertThat(Files.readAllLines(file)).startsWith("# groups", "@acme:ops:*:prod=admin", "@acme:*:monitor");
        assertThat(UserFile.of(file).grantsOf(List.of("acme", "acme:ops", "other")))
                .hasToString("prod=admin,monitor");
    }
}
