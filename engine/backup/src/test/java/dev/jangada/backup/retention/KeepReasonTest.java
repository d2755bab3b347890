package dev.jangada.backup.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.backup.format.Pin;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.holds.HoldReason;
import dev.jangada.problem.ResticDuration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("retention")
class KeepReasonTest {
    private static final Locale PORTUGUESE = Locale.of("pt", "BR");

    private static List<KeepReason> reasons() {
        var reasons = new ArrayList<KeepReason>();
        for (RetentionPeriod period : RetentionPeriod.values()) {
            reasons.add(new KeepReason.Counted(period, false));
            reasons.add(new KeepReason.Within(period, ResticDuration.parse("7d"), false));
        }
        reasons.add(new KeepReason.Tagged(Set.of("a")));
        reasons.add(new KeepReason.Pinned(new Pin(Optional.empty(), true)));
        reasons.add(
                new KeepReason.InUse(new SourceUse.Operation(SourceUse.Type.RESTORE, "1").name(), Optional.empty()));
        reasons.add(new KeepReason.Held(new Hold(Hold.ETCD, HoldReason.UNREAD, Instant.EPOCH, Optional.empty())));
        reasons.add(new KeepReason.LastStart(List.of("shop/db.pod")));
        reasons.addAll(List.of(KeepReason.Safety.values()));
        reasons.addAll(List.of(KeepReason.Volume.values()));
        return reasons;
    }

    @Test
    void everyReasonHasItsOwnWordsInBothLanguages() {
        assertThat(reasons().stream().<Class<?>>map(KeepReason::getClass).distinct())
                .containsExactlyInAnyOrder(KeepReason.class.getPermittedSubclasses());
        for (Locale locale : List.of(Locale.ENGLISH, PORTUGUESE)) {
            assertThat(reasons().stream().map(reason -> reason.in(locale)))
                    .doesNotHaveDuplicates()
                    .allSatisfy(words -> assertThat(words).isNotBlank().doesNotContain("{"));
        }
        assertThat(reasons().stream().filter(reason -> reason.in(PORTUGUESE).equals(reason.in(Locale.ENGLISH))))
                .extracting(KeepReason::code)
                .containsExactly("tag");
    }

    @Test
    void theCodesInJsonStayTheSame() {
        assertThat(String.join(" ", reasons().stream().map(KeepReason::code).toList()))
                .isEqualTo("last within hourly within-hourly daily within-daily weekly within-weekly"
                        + " monthly within-monthly yearly within-yearly tag pinned in-use held last-start"
                        + " no-rules newest-verified newest-complete newest misdated with-volumes just-created created-last"
                        + " doubtful-clock arrival last-moment base-of-changes not-selected"
                        + " with-backup restored earlier-data for-next-backup newest-complete-volume newest-volume"
                        + " last-consistent stores-hold before-held undo dump");
    }
}
