package dev.jangada.volumes.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Membership;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("volume-restore")
final class UnfitCopiesTest {

    /** Reads {@code POD:PRODUCT:MINUTE:FLAGS@GROUP}. */
    private static UnfitCopies.Part part(String text) {
        String[] fields = (text + ":").split(":", -1);
        String flags = fields[3];
        Instant started = Instant.ofEpochSecond(60 * Long.parseLong(fields[2]));
        var membership = new Membership(
                flags.replaceFirst("[^@]*@?", ""),
                false,
                flags.contains("idle"),
                Optional.of(Instant.ofEpochSecond(600)).filter(_ -> flags.contains("together")));
        return new UnfitCopies.Part(
                new VolumeSummary(
                        new VolumeName("shop", fields[0]),
                        VolumeMethod.FILES,
                        flags.contains("unchanged") ? Consistency.UNCHANGED : Consistency.PAUSED,
                        false,
                        started,
                        started.plusSeconds(flags.contains("idle") ? 300 : 30),
                        1,
                        1,
                        Duration.ZERO,
                        Optional.of(fields[1]).filter(product -> !product.isEmpty()),
                        false,
                        membership),
                new Origin(
                        "cais",
                        Optional.empty(),
                        Optional.of(Instant.EPOCH).filter(_ -> flags.contains("other-run")),
                        Optional.empty(),
                        "test"),
                Optional.of(fields[1]).filter(product -> !product.isEmpty()),
                fields[0],
                fields[0].equals("standby"),
                flags.contains("client"),
                flags.contains("wal"));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            db:PostgreSQL:1 standby:PostgreSQL:2,                                     STANDBY_AHEAD
            db:PostgreSQL:1 standby:PostgreSQL:1,                                     STANDBY_AHEAD
            db:PostgreSQL:2 standby:PostgreSQL:1,                                     STANDBY_BEHIND
            db:PostgreSQL:1:together standby:PostgreSQL:2:together web::0:together,
            db:PostgreSQL:1:unchanged standby:PostgreSQL:2:unchanged,
            db:PostgreSQL:1:unchanged standby:PostgreSQL:2:unchanged+other-run,       STANDBY_AHEAD
            db:MongoDB:1 standby:PostgreSQL:2,
            db:PostgreSQL:2 web::1,                                                   FILES_BEHIND
            db:PostgreSQL:2 web:SQLite:1:unchanged,                                   FILES_BEHIND
            db:PostgreSQL:2 web:PostgreSQL:1:client,                                  FILES_BEHIND
            db:PostgreSQL:1 web::2,
            db:PostgreSQL:1:together web::2,                                          FILES_BEHIND
            db:PostgreSQL:2 web::1:idle,
            db:PostgreSQL:2 web::1:idle+other-run,                                    FILES_BEHIND
            db:PostgreSQL:9 web::1:idle,                                              FILES_BEHIND
            db:Redis/Valkey:1 standby:Redis/Valkey:2,
            db:PostgreSQL:2 db::1,
            db:PostgreSQL:1 db:PostgreSQL:1:wal,
            db:PostgreSQL:1 db:PostgreSQL:1:wal+other-run,                            SERVER_VOLUMES_APART
            db:PostgreSQL:1 db:PostgreSQL:1:other-run,
            db:PostgreSQL:1 db:PostgreSQL:1:client+other-run,
            db:PostgreSQL:1 two:PostgreSQL:2:wal+other-run,
            db:Prometheus:2 web::1,
            db-0:etcd:1 db-1:etcd:2,                                                  MEMBERS_APART
            one-0:etcd:1 two-0:etcd:2,
            db:PostgreSQL:2 web::1:@files,                                            FILES_BEHIND
            db:PostgreSQL:1:@a web::2:@a other:MongoDB:3,
            db:PostgreSQL:1 standby:PostgreSQL:2:@a,                                  STANDBY_AHEAD
            db-0:etcd:1 db-1:etcd:2:@a,                                               MEMBERS_APART
            """)
    void warnings(String volumes, @Nullable VolumeRestoreWarning expected) {
        assertThat(UnfitCopies.of(
                        Stream.of(volumes.split(" ")).map(UnfitCopiesTest::part).toList()))
                .map(UnfitCopies.Finding::warning)
                .containsExactlyElementsOf(Stream.ofNullable(expected).toList());
    }
}
