package dev.jangada.operations.model;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The episodes of {@link ModelTest} in random order, for years. */
@Tag("nightly")
@Tag("retention")
@Tag("long")
class FiftyYearsTest extends SimulatedLives {

    private static final int YEARS = 50;
    private static final Duration YEAR = Duration.ofDays(366);

    /** Each seed lives for two years. {@code -Djangada.model.lives=1} runs only the one of {@code -Djangada.seed}. */
    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void theGuaranteesHoldForFiftyYears() {
        long first = newSeed();
        liveAll(
                Integer.getInteger("jangada.model.lives", YEARS / 2),
                number -> live(first + number, first + number, life -> {
                    var deck = new ArrayDeque<Episode>();
                    while (life.age().compareTo(YEAR.multipliedBy(2)) < 0) {
                        if (deck.isEmpty()) {
                            deck.addAll(shuffled(life.random));
                        }
                        life.choices.periodDays =
                                life.oneIn(4) ? life.random.nextInt(1, 4) : Simulation.LONG_PERIOD_DAYS;
                        deck.remove().play(life);
                    }
                }));
    }
}
