package dev.jangada.volumes.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.UserText;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.VolumeApi;
import java.util.stream.Stream;

/** The paths that a PVC excludes now: those of the settings, and those of its annotation. */
public final class PathExclusions {
    public static final String ANNOTATION = "jangada.dev/exclude-paths";

    private PathExclusions() {}

    /**
     * The patterns for a PVC.
     *
     * @throws Problem if the annotation is not valid
     */
    public static ExcludedPaths of(ExcludedPaths settings, JsonNode claim) {
        Stream<String> annotated = Stream.of(
                        VolumeApi.annotation(claim, ANNOTATION).split("[,\\n]", -1))
                .map(UserText::trimmed)
                .filter(pattern -> !pattern.isEmpty());
        try {
            return ExcludedPaths.of(
                    Stream.concat(settings.patterns().stream(), annotated).toList());
        } catch (Problem invalid) {
            throw new Problem(invalid, ExitCode.FAILED, PlanMessage.PATHS_ANNOTATION_INVALID, invalid);
        }
    }
}
