package dev.jangada.volumes.store;

import dev.jangada.backup.format.NumberTag;
import dev.jangada.backup.holds.Hold;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a volume backup stores about the earlier backups of its volume, because retention removes them.
 *
 * @param sequence its position in the order of writing, from 1; zero for a backup of a version that stored none
 * @param firstSeen since when the volume is known to exist
 * @param replaced when the PVC was last found with a new UID
 * @param turnovers in how many backups in a row most files had new names
 * @param holds the open holds of the volume
 */
public record Lineage(
        long sequence, Optional<Instant> firstSeen, Optional<Instant> replaced, int turnovers, List<Hold> holds) {

    /** A volume without a history. */
    public static final Lineage NONE = new Lineage(0, Optional.empty(), Optional.empty(), 0, List.of());

    /** A PVC that exists for a shorter time is not expected to have lasting data. */
    public static final Duration SHORT_LIFE = Duration.ofDays(7);

    private static final String FIRST_SEEN = "first-seen";
    private static final String REPLACED = "replaced";
    private static final String TURNOVERS = "turnovers";

    public Lineage {
        holds = List.copyOf(holds);
    }

    static Lineage of(List<String> all) {
        var tags = new Tags(all);
        try {
            return new Lineage(
                    NumberTag.sequence(all),
                    tags.find(FIRST_SEEN).map(Instant::parse),
                    tags.find(REPLACED).map(Instant::parse),
                    tags.find(TURNOVERS).map(Integer::parseInt).orElse(0),
                    Hold.among(all));
        } catch (DateTimeException | NumberFormatException editedWithRestic) {
            return NONE;
        }
    }

    /** The tags that store it. */
    public List<String> tags() {
        var tags = new ArrayList<>(List.of(NumberTag.SEQUENCE.of(sequence)));
        firstSeen.ifPresent(time -> tags.add(Tags.tag(FIRST_SEEN, time)));
        replaced.ifPresent(time -> tags.add(Tags.tag(REPLACED, time)));
        if (turnovers > 0) {
            tags.add(Tags.tag(TURNOVERS, turnovers));
        }
        holds.forEach(hold -> tags.add(hold.tag()));
        return tags;
    }
}
