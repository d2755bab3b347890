package dev.jangada.repository;

import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.LockPeriod;
import dev.jangada.repository.versions.Renewal;
import dev.jangada.repository.versions.VersionedBucket;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The object locks of an open repository and its nested one. */
public final class ObjectLocks {

    private final Repository repository;
    private final Backend direct;
    private final Optional<LockPeriod> period;

    ObjectLocks(Repository repository, Backend direct, Optional<LockPeriod> period) {
        this.repository = repository;
        this.direct = direct;
        this.period = period;
    }

    /** Returns how long files are locked; empty if they are not. */
    public Optional<LockPeriod> period() {
        return period;
    }

    /**
     * Returns the {@link Repository#bucket}.
     *
     * @throws Problem if it is none, or has no object lock
     */
    public VersionedBucket require() {
        VersionedBucket.requireObjectLock(direct);
        return repository.bucket().orElseThrow();
    }

    /**
     * Sets and extends the locks. Needs a {@link #period}.
     *
     * @param last the result of the last renewal, which saves requests
     * @throws Problem if a file cannot be locked
     */
    public Renewal renew(Optional<Renewal> last) {
        boolean hasLosses = Stream.concat(
                        Stream.of(repository.record()), repository.nestedRepository().record().stream())
                .anyMatch(part -> !part.losses().isEmpty());
        VersionedBucket outer = require();
        List<VersionedBucket> inner;
        // A directory that one listing shows as empty would stay without locks.
        try (var _ = repository.listingTwice()) {
            inner = Stream.concat(
                            repository.nested().flatMap(Repository::bucket).stream(), formerNestedBucket().stream())
                    .toList();
        }
        return outer.renew(inner, last, hasLosses);
    }

    /** Returns the versions in the directory that the nested repository had before it got its own key; empty if it has none, or is not in a bucket. */
    public Optional<VersionedBucket> formerNestedBucket() {
        return repository
                .bucket()
                .flatMap(_ -> repository.nestedRepository().former())
                .flatMap(Repository::bucket);
    }
}
