package dev.jangada.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("setup")
class VolumeSettingsTest {

    @TempDir
    Path folder;

    private ParsedSettings read(String text) throws IOException {
        return SettingsFile.read(Files.writeString(folder.resolve("jangada.yaml"), text), folder);
    }

    @ParameterizedTest
    @ValueSource(strings = {"volumes:", "volumes: true", "volumes: True", "volumes: {}", "volumes:\n  select: all"})
    void theSectionEnablesVolumesWithoutHooks(String text) throws IOException {
        VolumeSettings volumes = read(text).settings().volumes();

        assertThat(volumes.enabled()).isTrue();
        assertThat(volumes.hooks()).isFalse();
        assertThat(volumes.onlyAnnotated()).isFalse();
        assertThat(volumes.snapshots()).isTrue();
        assertThat(volumes.bandwidth()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true                                  | true  | true  | true
            {pause: true, databaseCommands: true} | true  | true  | true
            {pause: false}                        | false | false | true
            {pause: never, pauseTogether: true}   | false | false | true
            {pauseTogether: false}                | true  | false | true
            {databaseCommands: false}             | true  | true  | false
            """)
    void databasesAreProtectedUnlessThatIsSwitchedOff(
            String section, boolean pauses, boolean together, boolean commands) throws IOException {
        VolumeSettings volumes = read("volumes: " + section).settings().volumes();

        assertThat(volumes.maxPause().isPresent()).isEqualTo(pauses);
        assertThat(volumes.pauseTogether()).isEqualTo(together);
        assertThat(volumes.databaseCommands()).isEqualTo(commands);
    }

    @ParameterizedTest
    @CsvSource({"true, true", "{images: auto}, true", "{images: true}, false", "{images: false},"})
    void theImagesOfTheClustersOwnRegistriesAreStoredByDefault(String section, @Nullable Boolean onlyOfCluster)
            throws IOException {
        assertThat(read("volumes: " + section).settings().volumes().images().map(VolumeSettings.Images::onlyOfCluster))
                .isEqualTo(Optional.ofNullable(onlyOfCluster));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster:", "volumes: false"})
    void volumesAreDisabledOtherwise(String text) throws IOException {
        VolumeSettings volumes = read(text).settings().volumes();

        assertThat(volumes.enabled()).isFalse();
        assertThat(volumes.isUndecided()).isEqualTo(!text.startsWith("volumes"));
        assertThat(Settings.DEFAULT.volumes().enabled()).isFalse();
    }

    @Test
    void jobsAreUsedOnlyOnRequestAndHaveDefaults() throws IOException {
        assertThat(read("volumes: {jobs: {parallel: 2}}").settings().volumes().jobs())
                .isEmpty();
        assertThat(read("volumes: {transport: jobs}").settings().volumes().jobs())
                .contains(new VolumeJobSettings(Optional.empty(), "kube-system", Optional.empty(), 10, 768));
        assertThat(read("volumes: {transport: jobs, jobs: {memory: 2Gi}}")
                        .settings()
                        .volumes()
                        .jobs())
                .map(VolumeJobSettings::memoryMebibytes)
                .contains(2048L);
    }

    @ParameterizedTest
    @CsvSource({"500kB,500000", "50MB,50000000", "50 MB/s,50000000", "10Mi,10485760", "1GiB,1073741824"})
    void bandwidthIsInBytesPerSecond(String text, long bytes) throws IOException {
        assertThat(read("volumes:\n  bandwidth: " + text).settings().volumes().bandwidth())
                .hasValue(bytes);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "volumes: 1.5",
                "volumes: {excludeClaims: [cache]}",
                "volumes: {excludeClaims: a/b/c}",
                "volumes:\n  bandwidth: 50",
                "volumes:\n  bandwidth: 50Mb"
            })
    void ambiguousValuesAreMistakes(String text) throws IOException {
        assertThat(read(text).mistakes()).hasSize(1);
    }

    @Test
    void pathsAndStorageClassesAreListsOrSingleValues() throws IOException {
        VolumeSettings volumes =
                read("volumes: {excludePaths: [/cache/, '**/*.tmp', 'logs/a b*.gz '], excludeStorageClasses: 'nfs-*'}")
                        .settings()
                        .volumes();

        assertThat(volumes.excludePaths()).containsExactly("/cache/", "**/*.tmp", "logs/a b*.gz");
        assertThat(volumes.excludeStorageClasses()).containsExactly("nfs-*");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*", "**", "/", ".", "**/*", "*/", "../a", "a/./b", "a//b", "a/**", "a/**/b", "!a", "a?", "[ab]", "a\\b"
            })
    void anInvalidPathPatternIsAMistakeWithItsLine(String pattern) throws IOException {
        assertThat(read("volumes:\n  excludePaths:\n  - cache\n  - '" + pattern + "'")
                        .mistakes())
                .singleElement()
                .asString()
                .contains("line 4", "root of the volume");
    }

    @Test
    void aWrongChoiceListsTheValues() throws IOException {
        assertThat(read("volumes: {hooks: sometimes}").mistakes().toString()).contains("true, false");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            applications: [{name: a, every: 1h}]                         | PT30M
            applications: [{name: a, every: 1h}, {name: b, every: 45m}]  | PT15M
            applications: [{name: a, every: 7m}]                         | PT5M
            applicationLimits: {minInterval: 20m}                        | PT10M
            applications: [{name: a, every: 1d}, {name: b, every: 7d}]   |
            applications: [{name: a, retention: {keepDaily: 7}}]         |
            """)
    void theTimerStartsAsOftenAsTheIntervalsOfApplicationsNeed(String keys, @Nullable Duration interval)
            throws IOException {
        assertThat(read("volumes: true\n" + keys).settings().timerInterval()).isEqualTo(Optional.ofNullable(interval));
    }

    @ParameterizedTest
    @CsvSource({"7d, 1d, true", "never, 30d, true", "7d, 7d, false", "always, 1d, false", "6h, 1d, false"})
    void anIntervalThatIsShorterThanThatOfAllVolumesGetsItsOwnRuns(String ofAll, String own, boolean hasOwnRuns)
            throws IOException {
        Settings settings = read("{volumes: {every: %s}, applications: [{name: a, every: %s}]}".formatted(ofAll, own))
                .settings();

        assertThat(settings.timerInterval().isPresent()).isEqualTo(hasOwnRuns);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {volumes: true, applications: [{name: a, every: 1m}]}        | applications.every must be 5m or more
            {volumes: true, applicationLimits: {minInterval: 2d}}        | has a minimum above its maximum
            {volumes: true, applicationLimits: {maxRetention: 7d}}       | has a minimum above its maximum
            {applications: [{name: a, every: 1h}]}                       | volumes
            {retention: {namespaces: [shop]}}                            | applications.namespaces
            """)
    void aMistakeInTheRulesOfApplicationsIsNamed(String text, String message) {
        assertThatThrownBy(() -> read(text).settings()).hasMessageContaining(message);
    }
}
