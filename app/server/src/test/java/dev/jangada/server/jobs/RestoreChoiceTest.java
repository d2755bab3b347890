package dev.jangada.server.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.source.FakeSource;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.VolumePolicy;
import dev.jangada.server.jobs.RestoreChoice.Extent;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A form without a choice must not mean the whole cluster. */
@Tag("gate")
@Tag("web-ui")
class RestoreChoiceTest {

    private static RestoreChoice choice(List<String> namespaces, String kinds, String names, String labels) {
        return new RestoreChoice(
                "backup:0123abcd", namespaces, kinds, names, labels, "", Extent.PRUNE, false, false, "", false);
    }

    @Test
    void aCopyCanGetNewVolumes() {
        var copy = new RestoreChoice(
                "backup:0123abcd", List.of("shop"), "", "", "", "", Extent.CREATE, false, true, "copy", false);
        var source = new FakeSource("dump:test");
        assertThat(copy.with(Extent.REVERT, true).options(source, "").volumes()).isEqualTo(VolumePolicy.PROVISION);
        assertThat(choice(List.of("shop"), "", "", "").options(source, "").volumes())
                .isEqualTo(VolumePolicy.REATTACH);
    }

    @Test
    void aSystemNamespaceIsRestoredIfItIsNamed() {
        var source = new FakeSource("dump:test");
        assertThat(choice(List.of("kube-system"), "", "", "")
                        .options(source, "")
                        .has(RestoreFlag.SYSTEM_NAMESPACES))
                .isTrue();
        assertThat(choice(List.of(), "", "web", "").options(source, "").has(RestoreFlag.SYSTEM_NAMESPACES))
                .isFalse();
    }

    @Test
    void onlyWhatNamesSomethingNarrowsARestoreDown() {
        assertThat(choice(List.of(), " ", ", ,", "").isNarrow()).isFalse();
        assertThat(choice(List.of("shop"), "", "", "").isNarrow()).isTrue();
        assertThat(choice(List.of(), "deploy,", "", "").isNarrow()).isTrue();
        assertThat(choice(List.of(), "", "web*", "").isNarrow()).isTrue();
        assertThat(choice(List.of(), "", "", "app=web").isNarrow()).isTrue();
    }
}
