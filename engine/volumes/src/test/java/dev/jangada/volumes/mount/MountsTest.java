package dev.jangada.volumes.mount;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("volumes")
class MountsTest {

    private static final String NODE = """
            8:1 / /
            8:17 / /mnt/my\\040disk
            8:33 /@data /srv
            -
            """;

    @ParameterizedTest
    @CsvSource({
        "/opt/pv/a, 8:1 /opt/pv/a /data, true",
        "/opt/pv/a, 8:1 /opt/pv/a/sub /data, true",
        "/opt/pv/a, 8:1 /opt/pv/ab /data, false",
        "/opt/pv/a, 8:17 /opt/pv/a /data, false",
        "/opt/pv/a, 8:1 / /host, false",
        "/srv/a, 8:33 /@data/a /data, true",
        "/mnt/my disk, 8:17 / /data, true",
        "/mnt/my disk, 8:17 / /host/mnt/my\\040disk, false"
    })
    void aDirectoryIsInUseIfAContainerHasMountedIt(String directory, String ofContainer, boolean isInUse) {
        assertThat(Mounts.parse(NODE + ofContainer).isMountedElsewhere(directory))
                .isEqualTo(isInUse);
    }
}
