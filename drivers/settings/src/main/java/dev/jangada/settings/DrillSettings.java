package dev.jangada.settings;

import dev.jangada.settings.table.Cadence;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Where and how often drills run.
 *
 * @param enabled whether scheduled runs drill; the other values also apply to the command
 * @param every how often they do
 * @param host the host to run on; empty for a control plane node that Jangada chooses
 * @param local whether drills run on this machine instead
 * @param etcdBinary the etcd program on this machine; empty to find one
 * @param apiServerBinary the same for kube-apiserver
 * @param check the user's program with its arguments; empty for none
 * @param workloads whether drills also start the data of workloads, in the running cluster
 * @param timeout the limit for a drill, including that program; the workloads have the same time again
 */
public record DrillSettings(
        boolean enabled,
        Cadence every,
        Optional<String> host,
        boolean local,
        Optional<Path> etcdBinary,
        Optional<Path> apiServerBinary,
        List<String> check,
        boolean workloads,
        Duration timeout) {

    public DrillSettings {
        check = List.copyOf(check);
    }

    /** The time between scheduled drills; empty if none are scheduled. */
    public Optional<Duration> interval() {
        return every.every().filter(_ -> enabled);
    }
}
