package dev.jangada.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("base")
class UserFoldersTest {

    @Test
    void areThoseOfHome() {
        var folders = new UserFolders(Map.of("HOME", "/x"));
        assertThat(folders.home()).isEqualTo(Path.of("/x"));
        assertThat(folders.state()).isEqualTo(Path.of("/x/.local/state"));
        assertThat(folders.cache()).isEqualTo(Path.of("/x/.cache"));
        assertThat(folders.config()).isEqualTo(Path.of("/x/.config"));
        assertThat(folders.data()).isEqualTo(Path.of("/x/.local/share"));
    }

    @Test
    void variablesNameOthersUnlessTheyAreRelative() {
        var folders = new UserFolders(Map.of("HOME", "/x", "XDG_STATE_HOME", "/state", "XDG_CACHE_HOME", "cache"));
        assertThat(folders.state()).isEqualTo(Path.of("/state"));
        assertThat(folders.cache()).isEqualTo(Path.of("/x/.cache"));
    }

    @Test
    void withoutHomeTheSystemKnowsTheUser() {
        assertThat(new UserFolders(Map.of()).home()).isEqualTo(Path.of(System.getProperty("user.home")));
    }

    @Test
    void aUserWithoutANameAndAHomeHasTheRoot() {
        String known = System.getProperty("user.home");
        try {
            System.setProperty("user.home", "?");
            assertThat(new UserFolders(Map.of()).state()).isEqualTo(Path.of("/.local/state"));
        } finally {
            System.setProperty("user.home", known);
        }
    }
}
