package dev.jangada.restore.apply;

import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.cluster.CustomResourceDefinitions;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.target.RestoreTarget;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Waits until the server serves the kinds of restored CustomResourceDefinitions. That takes seconds, so the restore continues with other kinds
 * and only waits before the first object of the new one.
 */
final class NewKindWait {

    private final RestoreTarget target;
    private final Duration timeout;
    private final Set<String> definitions = new HashSet<>();
    private Optional<Instant> end = Optional.empty();

    /**
     * Waits for kinds of one target.
     *
     * @param timeout how long all new kinds together may take
     */
    NewKindWait(RestoreTarget target, Duration timeout) {
        this.target = target;
        this.timeout = timeout;
    }

    /** Adds a definition that is restored, by its name. */
    void addDefinition(String name) {
        definitions.add(name);
    }

    /**
     * Waits until a kind is served.
     *
     * @return whether it is
     * @throws dev.jangada.problem.Problem if the server does not answer
     */
    boolean await(ResourceKind kind) {
        if (target.kind(kind.groupKind()).isPresent()) {
            return true;
        }
        String definition = kind.resourceName();
        if (!definitions.contains(definition)) {
            return false;
        }
        Instant until = end.orElseGet(() -> Instant.now().plus(timeout));
        end = Optional.of(until);
        Backoff.Pauses pauses = RestoreTarget.POLLING.start();
        while (!target.discover(kind)) {
            if (Instant.now().isAfter(until) || !mayBeServed(definition)) {
                return false;
            }
            pauses.sleep();
        }
        return true;
    }

    /** Whether the definition exists and the server may establish it. */
    private boolean mayBeServed(String name) {
        return target.kind(RestoredKinds.CRD)
                .flatMap(definitions -> target.get(definitions, "", name))
                .filter(CustomResourceDefinitions::mayBeEstablished)
                .isPresent();
    }
}
