package dev.jangada.filetree;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.filetree.entry.TreePath;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("volumes")
final class ExcludedPathsTest {

    @ParameterizedTest
    @CsvSource({
        "cache, cache, true", "/cache/, cache/a/b, true", "cache, a/cache, false", "cache, cache2, false",
        "./a/b, a, false", "*.log, .log, true", "*.log, a/b.log, false", "**/*.log, b.log, true",
        "**/*.log, a/b.log/c, true", "**/a/b, a/a/b, true", "a/*/c, a/b/b/c, false", "ab*ba, aba, false",
        "a*b*c, acbc, true", "**/.*, ., false"
    })
    void matchesFromTheRoot(String pattern, String path, boolean isExcluded) {
        assertThat(ExcludedPaths.of(List.of(pattern)).covers(TreePath.ofLatin1(path)))
                .isEqualTo(isExcluded);
    }

    @ParameterizedTest
    @ValueSource(strings = {"../a", "a/./b", "a//b", "a/**", "a/**/b", "!a", "a?", "[ab]", "*.{a,b}", "a\\b", "a\nb"})
    void refusesWhatOtherToolsReadDifferently(String pattern) {
        assertThatThrownBy(() -> ExcludedPaths.of(List.of(pattern))).satisfies(hasProblem(TreeMessage.PATTERN_INVALID));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/", ".", "*", "**", "**/*", "*/*"})
    void refusesToExcludeEverything(String pattern) {
        assertThatThrownBy(() -> ExcludedPaths.of(List.of(pattern)))
                .satisfies(hasProblem(TreeMessage.PATTERN_EXCLUDES_ALL));
    }

    @Test
    void hasOneFormForEachPattern() {
        assertThat(ExcludedPaths.of(List.of("/a/", "./a", "**/b")).patterns()).containsExactly("a", "**/b");
    }
}
