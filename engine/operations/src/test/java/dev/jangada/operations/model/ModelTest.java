package dev.jangada.operations.model;

import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the guarantees after each step of simulated lives. See docs/design/model-test.md. */
@Tag("gate")
@Tag("retention")
@Tag("long")
class ModelTest extends SimulatedLives {
    /** Two lives share the episodes, so that each is played once. */
    @Test
    void theGuaranteesHoldInEveryEpisode() {
        List<Episode> episodes = shuffled(new Random(FIRST_SEED));
        int half = episodes.size() / 2;
        liveAll(
                2,
                number -> live(
                        FIRST_SEED + number,
                        FIRST_SEED,
                        life -> (number == 0 ? episodes.subList(0, half) : episodes.subList(half, episodes.size()))
                                .stream().takeWhile(_ -> !hasFailed).forEach(episode -> episode.play(life))));
    }

    @Test
    void theGuaranteesHoldWhenTheRepositoryMoves() {
        liveAll(
                1,
                _ -> live(
                        FIRST_SEED,
                        FIRST_SEED,
                        life -> new MoveEpisodes(life).all().forEach(episode -> episode.play(life))));
    }

    @Test
    void theGuaranteesHoldInRareEpisodes() {
        List<Episode> episodes = RareEpisodes.all();
        liveAll(episodes.size(), number -> live(FIRST_SEED, FIRST_SEED, episodes.get(number)::play));
    }

    @Test
    void theGuaranteesHoldForADatabaseWithADump() {
        liveAll(1, _ -> live(FIRST_SEED, FIRST_SEED, DumpedDatabase::play));
    }

    @Test
    @Tag("release")
    void theGuaranteesHoldForTheLogOfADatabase() {
        liveAll(1, _ -> live(FIRST_SEED, FIRST_SEED, FollowedDatabase::play));
    }

    @Test
    void theGuaranteesHoldForImages() {
        String names = System.getProperty("jangada.model.episodes", "BROKEN_SSH|DAMAGED_FILE|COPIES|MIGRATION");
        List<Episode> episodes = Stream.concat(
                        Episode.all().stream().filter(episode -> episode.name().matches(names)),
                        Stream.of(new Episode("COLLECTED_IMAGE", KeptImages::outliveNodesAndExpire)))
                .toList();
        liveAll(
                episodes.size(),
                number -> live(FIRST_SEED, FIRST_SEED, life -> KeptImages.play(life, episodes.get(number))));
    }

    @Test
    void theGuaranteesHoldForARestoredVolume() {
        liveAll(1, _ -> live(FIRST_SEED, FIRST_SEED, RestoredVolume::play));
    }

    @Test
    void theGuaranteesHoldForAnUnfinishedRestore() {
        liveAll(1, _ -> live(FIRST_SEED, FIRST_SEED, UnfinishedRestore::play));
    }

    @Test
    void theGuaranteesHoldForAWorkloadThatIsOnlyRestored() {
        liveAll(1, _ -> live(FIRST_SEED, FIRST_SEED, Episode::restoredWorkload));
    }

    /** A sample of the stories of a copy in the settings. */
    @Test
    void theGuaranteesHoldInACopy() {
        liveWithCopy(
                FIRST_SEED,
                List.of(
                        List.of("COPY_KEEPS_LESS", "SET_BACK_IN_A_POD"),
                        List.of("HEALED_FROM_COPY", "APPEND_ONLY_COPY")));
    }

    @Test
    @Tag("release")
    void theGuaranteesHoldInEachStoryOfACopy() {
        liveWithCopy(
                newSeed(),
                List.of(
                        List.of("COPY_KEEPS_LESS", "COPY_VANISHES", "SET_BACK_IN_A_POD", "APPEND_ONLY_COPY"),
                        List.of(
                                "COPY_KEEPS_MORE",
                                "HEALED_FROM_COPY",
                                "HOLD_IN_NEW_REPOSITORY",
                                "FAILED_WORKLOAD_IN_COPY")));
    }

    /** With this seed, an emptied volume keeps the record of a run whose other volumes have expired. */
    @Test
    @Tag("release")
    void momentsThatACopyPutsBackGetTheirVolumesToo() {
        liveWithCopy(556_615_551, List.of(List.of("COPY_KEEPS_LESS", "COPY_VANISHES", "SET_BACK_IN_A_POD")));
    }

    private void liveWithCopy(long seed, List<List<String>> lives) {
        liveAll(
                lives.size(),
                number -> live(seed + number, seed, life -> {
                    var stories = new CopyEpisodes(life, CopyModel.switchOn(life));
                    lives.get(number).forEach(name -> stories.named(name).play(life));
                }));
    }

    /** The episodes of the first repository, with a copy. {@code -Djangada.model.episodes=REGEX} selects some. */
    @Test
    @Tag("release")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void theGuaranteesHoldInACopyInEachEpisode() {
        List<Episode> episodes = Episode.all().stream()
                .filter(episode -> episode.name().matches(System.getProperty("jangada.model.episodes", ".*")))
                .toList();
        long seed = newSeed();
        liveAll(
                episodes.size(),
                number -> live(31 * seed + episodes.get(number).name().hashCode(), seed, life -> {
                    CopyModel.switchOn(life);
                    life.nights(2);
                    episodes.get(number).play(life);
                }));
    }

    /** {@code -Djangada.model.episodes=REGEX} selects some, which gives the shortest history of a failure. */
    @Test
    @Tag("release")
    void theGuaranteesHoldInEachEpisodeAlone() {
        List<Episode> episodes = Episode.all().stream()
                .filter(episode -> episode.name().matches(System.getProperty("jangada.model.episodes", ".*")))
                .toList();
        long seed = newSeed();
        liveAll(
                episodes.size(),
                number -> live(31 * seed + episodes.get(number).name().hashCode(), seed, episodes.get(number)::play));
    }
}
