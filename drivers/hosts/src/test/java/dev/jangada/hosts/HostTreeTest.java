package dev.jangada.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a host that somebody else controls could answer. */
@Tag("gate")
@Tag("hosts")
class HostTreeTest {

    private static final String ROOT = "/etc/kubernetes";

    private static String entry(String type, String below, String target) {
        return String.join("\0", type, "644", "5", "root", "0", "root", "0", "1700000000.5000000000", target, below)
                + "\0";
    }

    private static HostTree tree(String... entries) {
        String listing = entry("d", "", "") + String.join("", entries);
        return HostTree.of(ROOT, FileListing.read(ROOT, listing.getBytes(UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "../outside",
                "a/../../outside",
                "..",
                ".",
                "/absolute",
                "a//b",
                "absent/file",
                "new\nline",
                "\u202Etxt"
            })
    void aNameThatLeadsOutIsLeftOut(String name) {
        HostTree tree = tree(entry("f", name, ""));
        assertThat(tree.files()).hasSize(1);
        assertThat(tree.refused()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "ssl,                        true",
        "./ssl/../ssl,               true",
        "/etc/kubernetes/ssl,        true",
        "../kubernetes/ssl,          true",
        "/etc/kubernetes-other/ssl,  false",
        "../../root/.ssh,            false",
        "/,                          false",
        "ssl/../../..,               false",
    })
    void aLinkStaysInside(String target, boolean isInside) {
        HostTree tree = tree(entry("l", "pki", target));
        assertThat(tree.files()).hasSize(isInside ? 2 : 1);
        assertThat(tree.refused()).hasSize(isInside ? 0 : 1);
    }

    /** Written back, the second file would go through the link. */
    @Test
    void nothingIsBelowALinkOrTwice() {
        HostTree tree = tree(entry("l", "a", "."), entry("f", "a/b", ""), entry("f", "c", ""), entry("l", "c", "a"));
        assertThat(tree.files()).extracting(HostFile::name).containsExactly("kubernetes", "a", "c");
        assertThat(tree.refused()).hasSize(2);
    }

    /** Of several directories, each may lead to the others, and nothing else of the host comes with them. */
    @Test
    void severalTreesStayAmongThemselves() {
        List<HostFile> listing = FileListing.read(
                "/",
                (entry("d", "etc", "")
                                + entry("d", "usr", "")
                                + entry("d", "etc/kubernetes", "")
                                + entry("l", "etc/kubernetes/pki", "ssl")
                                + entry("l", "etc/kubernetes/certs", "/etc/ssl/etcd")
                                + entry("l", "etc/kubernetes/passwords", "/etc/shadow")
                                + entry("f", "etc/shadow", "")
                                + entry("l", "etc/ssl/etcd", ".")
                                + entry("l", "etc/masked.service", "/dev/null"))
                        .getBytes(UTF_8));
        HostTree tree = HostTree.of(
                Set.of("/etc", "/usr"), List.of("/etc/kubernetes", "/etc/ssl/etcd", "/etc/masked.service"), listing);
        assertThat(tree.files())
                .extracting(HostFile::path)
                .containsExactly(
                        "/etc",
                        "/etc/kubernetes",
                        "/etc/kubernetes/pki",
                        "/etc/kubernetes/certs",
                        "/etc/masked.service");
        assertThat(tree.refused()).hasSize(3);
        assertThat(tree.followed("/etc/kubernetes/pki/ca.key")).isEqualTo("/etc/kubernetes/ssl/ca.key");
    }

    @Test
    void aNameThatIsNoTextIsLeftOut() {
        byte[] listing = (entry("d", "", "") + entry("f", "caf?", "")).getBytes(UTF_8);
        for (int i = 0; i < listing.length; i++) {
            listing[i] = listing[i] == '?' ? (byte) 0xE9 : listing[i];
        }
        assertThat(HostTree.of(ROOT, FileListing.read(ROOT, listing)).refused()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"f", "f\0", "f\0x\0005\0root\0000\0root\0000\0001\0\0a\0", "no listing at all"})
    void anotherAnswerIsNoListing(String answer) {
        assertThatThrownBy(() -> FileListing.read(ROOT, answer.getBytes(UTF_8)))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
