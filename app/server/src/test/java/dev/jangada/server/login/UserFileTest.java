package dev.jangada.server.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.files.AtomicFile;
import dev.jangada.files.PrivateFiles;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("web-ui")
class UserFileTest {

    /** Source: Apache HTTP Server, "Password Formats": {@code htpasswd -nbB myName myPassword}. */
    private static final String HTPASSWD = "myName:$2y$05$c4WoMPo3SXsafkva.HHa6uXQZWr7oboPiC2bT/r7q1BB8I2s0BRqC";

    private static final String CLIENT = "192.0.2.7";

    @TempDir
    private Path folder;

    private Instant now = Instant.parse("2026-12-18T12:00:00Z");
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);

    private Path file(String text) throws IOException {
        Path file = folder.resolve("users");
        AtomicFile.replace(file, text.getBytes(StandardCharsets.UTF_8));
        // Both versions may be written within a tick of the file system's clock.
        Files.setLastModifiedTime(file, FileTime.from(now));
        now = now.plusSeconds(1);
        return file;
    }

    @Test
    void usersOfHtpasswdMayMonitorAndOthersMayMore() throws IOException {
        Path file = file("# from nginx\n\n" + HTPASSWD + "\n");
        assertThat(UserFile.put(file, "ana", "jangada-no-mar", Grants.everywhere(Role.ADMIN)))
                .isFalse();
        UserFile users = UserFile.of(file);
        assertThat(users.find("myName").orElseThrow().role()).isEqualTo(Role.MONITOR);
        assertThat(users.find("ana").orElseThrow().role()).isEqualTo(Role.ADMIN);
        assertThat(users.find("")).isEmpty();
        assertThat(Files.readString(file)).startsWith("# from nginx\n\n" + HTPASSWD + "\nana:$2y$");
        assertThat(PrivateFiles.isOpenToOthers(file)).isFalse();
        var signIn = new PasswordSignIn(users, clock);
        assertThat(signIn.check("myName", "myPassword", CLIENT).user()).isPresent();
        assertThat(signIn.check("myName", "mypassword", CLIENT).user()).isEmpty();
        assertThat(signIn.check("ana", "jangada-no-mar", CLIENT).user()).isPresent();
        assertThat(signIn.check("rui", "jangada-no-mar", CLIENT).user()).isEmpty();
    }

    @Test
    void aChangedFileCountsAtOnceEvenWithTheSameTime() throws IOException {
        Path file = file(HTPASSWD + ":restore\n");
        UserFile users = UserFile.of(file);
        assertThat(users.find("myName").orElseThrow().role()).isEqualTo(Role.RESTORE);
        FileTime time = Files.getLastModifiedTime(file);
        Files.setLastModifiedTime(file("other" + HTPASSWD + "\n"), time);
        assertThat(users.find("myName")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"mode, USERS_OPEN", "typo, BAD_ROLE", "deleted, USERS_MISSING", "directory, USERS_UNREADABLE"})
    void aFileThatCannotBeUsedAdmitsNobodyAndIsReportedOnce(String fault, LoginMessage reason) throws IOException {
        String lines = HTPASSWD + ":admin\n@ops:*:admin\n";
        Path file = file(lines);
        UserFile users = UserFile.of(file);
        var reported = new ArrayList<Problem>();
        var recoveries = new AtomicInteger();
        users.failures().reportTo(reported::add, recoveries::incrementAndGet);
        switch (fault) {
            case "mode" -> Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
            case "typo" -> file(lines + "@shop:*:veiw\n");
            case "deleted" -> Files.delete(file);
            default -> {
                Files.delete(file);
                Files.createDirectory(file);
            }
        }
        assertThat(users.isUsable()).isFalse();
        assertThat(users.find("myName")).isEmpty();
        assertThat(users.grantsOf(List.of("ops"))).isEqualTo(Grants.NONE);
        assertThat(reported).singleElement().matches(problem -> problem.is(reason));

        Files.deleteIfExists(file);
        var _ = file(lines);
        assertThat(users.find("myName")).isPresent();
        assertThat(users.isUsable()).isTrue();
        assertThat(recoveries).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''|has no users",
                "ana:secret|line 1: expected NAME:HASH:ROLE",
                "ana:$apr1$x$y|line 1: expected NAME:HASH:ROLE",
                "ana:$2y$31$c4WoMPo3SXsafkva.HHa6uXQZWr7oboPiC2bT/r7q1BB8I2s0BRqC|line 1: expected",
                "ana:$2y$05$c4WoMPo3SXsafkva.HHa6uXQZWr7oboPiC2bT/r7q1BB8I2s0BRqC:root|unknown role \"root\""
            })
    void whatIsNoUserIsNamedWithoutItsPassword(String text, String sentence) throws IOException {
        Path file = file(text);
        assertThatThrownBy(() -> UserFile.of(file))
                .isInstanceOf(Problem.class)
                .hasMessageContaining(sentence)
                .hasMessageNotContaining("secret");
    }

    @Test
    void filesThatOthersCanReadAndUnusableNamesAndPasswordsAreRefused() throws IOException {
        Path file = file(HTPASSWD);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThatThrownBy(() -> UserFile.of(file)).hasMessageContaining("chmod 600");
        Path other = folder.resolve("others");
        assertThatThrownBy(() -> UserFile.of(other)).hasMessageContaining("jangada serve add-user");
        assertThatThrownBy(() -> UserFile.put(other, "a:b", "jangada-no-mar", Grants.everywhere(Role.VIEW)))
                .hasMessageContaining("Invalid user name");
        assertThatThrownBy(() -> UserFile.put(other, "ana", "short", Grants.everywhere(Role.VIEW)))
                .hasMessageContaining("8 to 72 bytes");
        assertThat(other).doesNotExist();
    }

    @Test
    void whoIsWrongTooOftenWaitsAndOthersDoNot() throws IOException {
        var signIn = new PasswordSignIn(UserFile.of(file(HTPASSWD + "\n" + HTPASSWD.replace("myName", "ana"))), clock);
        for (int i = 0; i < SignInLimit.MOST; i++) {
            assertThat(signIn.check("myName", "guess" + i, CLIENT).pause()).isEmpty();
        }
        assertThat(signIn.check("myName", "myPassword", CLIENT))
                .isEqualTo(new PasswordSignIn.Attempt(
                        java.util.Optional.empty(),
                        java.util.Optional.of(SignInLimit.WITHIN),
                        java.util.Optional.empty()));
        assertThat(signIn.check("ana", "myPassword", CLIENT).user())
                .as("a colleague behind the same VPN")
                .isPresent();
        assertThat(signIn.check("myName", "myPassword", "192.0.2.8").user()).isPresent();
        now = now.plus(Duration.ofMinutes(16));
        assertThat(signIn.check("myName", "myPassword", CLIENT).user()).isPresent();
    }

    /** One password tried with many names. */
    @Test
    void anAddressThatIsWrongForManyUsersWaitsForAll() {
        var limit = new SignInLimit(clock);
        for (int i = 0; i < SignInLimit.MOST_OF_ALL; i++) {
            assertThat(limit.pause("2001:db8:0:0:0:0:0:7", "ana")).isEmpty();
            limit.fail("2001:db8:0:0:0:0:0:" + i, "user" + i);
        }
        assertThat(limit.pause("2001:db8:0:0:0:0:0:7", "ana")).hasValue(SignInLimit.WITHIN);
        assertThat(limit.pause(CLIENT, "ana")).isEmpty();
    }

    @Test
    void aProgramSignsInWithEachRequestUntilItsPasswordChanges() throws IOException {
        UserFile users = UserFile.of(file(HTPASSWD));
        var signIn = new PasswordSignIn(users, clock);
        String header =
                "Basic " + Base64.getEncoder().encodeToString("myName:myPassword".getBytes(StandardCharsets.UTF_8));
        for (int i = 0; i < 3; i++) {
            assertThat(signIn.checkBasic(header, CLIENT).user()).isPresent();
        }
        for (String wrong : new String[] {"", "Basic", "Basic %", "Bearer x", "Basic bXlOYW1lOg=="}) {
            assertThat(signIn.checkBasic(wrong, CLIENT).user()).as(wrong).isEmpty();
        }
        var _ = file(HTPASSWD.replace("05$c4", "05$d4"));
        assertThat(signIn.checkBasic(header, CLIENT).user()).isEmpty();
    }
}
