package dev.jangada.recovery.proof;

import dev.jangada.recovery.proof.Leases.Renewal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects what shows that a recovery worked, while its steps run. Thread-safe. */
public final class Evidence {

    private @Nullable EqualData data;
    private @Nullable Renewal renewal;
    private int listedMembers;
    private List<Check> checks = List.of();

    /** Adds the comparison of all members. */
    public synchronized void add(EqualData found) {
        data = found;
    }

    /** Adds the renewed leases. */
    public synchronized void add(Renewal found) {
        renewal = found;
    }

    /** Sets the number of entries in etcd's member list. */
    public synchronized void setListedMembers(int count) {
        listedMembers = count;
    }

    /** The number of entries in etcd's member list, whether they run or not. */
    public synchronized int listedMembers() {
        return listedMembers;
    }

    /** Adds the checks of the cluster. */
    public synchronized void add(List<Check> found) {
        checks = Stream.concat(checks.stream(), found.stream()).toList();
    }

    /** The checks of the cluster; none if the plan has no such step. */
    public synchronized List<Check> checks() {
        return checks;
    }

    /** The comparison of all members. */
    public synchronized Optional<EqualData> data() {
        return Optional.ofNullable(data);
    }

    /** The renewed leases. */
    public synchronized Optional<Renewal> renewal() {
        return Optional.ofNullable(renewal);
    }
}
