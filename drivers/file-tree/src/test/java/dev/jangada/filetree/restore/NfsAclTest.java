package dev.jangada.filetree.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.repository.format.ExtendedAttribute;
import java.util.HexFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("volumes")
final class NfsAclTest {
    /** What Linux's client shows for a directory with the mode 755. */
    private static final String PLAIN = "00000003"
            + "0000000000000000001601e7000000064f574e4552400000"
            + "0000000000000000001200a10000000647524f5550400000"
            + "0000000000000000001200a10000000945564552594f4e4540000000";

    @Test
    void onlyAnAclWithoutNamesAndInheritanceRepeatsTheMode() {
        assertThat(repeatsMode(PLAIN)).isTrue();
        assertThat(repeatsMode(PLAIN.replace("47524f555040", "313030303030")))
                .as("user 100000")
                .isFalse();
        assertThat(repeatsMode(PLAIN.replace("00000000001601e7", "00000003001601e7")))
                .as("inherited")
                .isFalse();
        assertThat(repeatsMode(PLAIN.substring(0, PLAIN.length() - 8)))
                .as("truncated")
                .isFalse();
        assertThat(repeatsMode(PLAIN.replace("00000009", "ffffffff")))
                .as("invalid length")
                .isFalse();
    }

    private static boolean repeatsMode(String hex) {
        return NfsAcl.repeatsMode(
                ExtendedAttribute.of("system.nfs4_acl", HexFormat.of().parseHex(hex)));
    }
}
