package dev.jangada.operations.access;

import dev.jangada.files.UserFolders;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;

/**
 * Everything by which Jangada finds a user's cluster and repository where the caller passes nothing, and reaches that user.
 *
 * @param environment the environment variables
 * @param settings {@code jangada.yaml}
 * @param notices receives warnings
 * @param prompt asks for passphrases
 * @param surroundings the clock, the storage and the way to hosts
 */
public record UserSetup(
        Map<String, String> environment,
        UserSettings settings,
        Notices notices,
        UserPrompt prompt,
        Surroundings surroundings) {

    /** A user of this machine, with its real surroundings. */
    public UserSetup(Map<String, String> environment, UserSettings settings, Notices notices, UserPrompt prompt) {
        this(environment, settings, notices, prompt, Surroundings.REAL);
    }

    /** The clock from which all operations take the time. */
    public Clock clock() {
        return surroundings.clock();
    }

    /** The folders for configuration, state and caches. */
    public UserFolders folders() {
        return new UserFolders(environment);
    }

    /** Whether this process runs in a Pod. The kubelet sets this variable in every container. */
    boolean isInPod() {
        return variable("KUBERNETES_SERVICE_HOST").isPresent();
    }

    /** The value of an environment variable; an empty one counts as not set. */
    public Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }

    /** The file that an environment variable names. */
    Optional<Path> fileVariable(String name) {
        return variable(name).map(Path::of);
    }
}
