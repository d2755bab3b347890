package dev.jangada.operations.status;

import dev.jangada.backup.format.AgeLimit;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.status.Interrupted;
import dev.jangada.backup.status.Setup;
import dev.jangada.backup.status.StatusRequest;
import dev.jangada.backup.status.StatusRequest.BackupsReader;
import dev.jangada.backup.status.StatusRequest.HostsOpener;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.operations.Cluster;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Builds a {@link StatusRequest}. A part that is not named is not checked. */
final class StatusRequestBuilder {
    private final Cluster cluster;
    private final String name;
    private final Duration timeout;
    private Optional<Supplier<StatusRequest.Api>> api = Optional.empty();
    private Optional<EtcdAccess> etcd = Optional.empty();
    private Optional<HostsOpener> hosts = Optional.empty();
    private Optional<BackupsReader> backups = Optional.empty();
    private Optional<RunStatusFile> runs = Optional.empty();
    private Optional<AgeLimit> maxAge = Optional.empty();
    private Optional<AgeLimit> verifiedMaxAge = Optional.empty();
    private Setup setup = Setup.NONE;
    private Supplier<List<Interrupted>> restores = List::of;
    private Optional<StatusRequest.RecoveryLookup> recoveries = Optional.empty();

    StatusRequestBuilder(Cluster cluster, String name, Duration timeout) {
        this.cluster = cluster;
        this.name = name;
        this.timeout = timeout;
    }

    StatusRequestBuilder api(Supplier<StatusRequest.Api> connect) {
        api = Optional.of(connect);
        return this;
    }

    StatusRequestBuilder etcd(EtcdAccess access) {
        etcd = Optional.of(access);
        return this;
    }

    StatusRequestBuilder hosts(HostsOpener opener) {
        hosts = Optional.of(opener);
        return this;
    }

    /**
     * Checks the backups and the scheduled runs.
     *
     * @param reader empty if no repository is configured, which the status reports
     */
    StatusRequestBuilder protection(Optional<BackupsReader> reader, Clock clock) {
        var expected = new ExpectedProtection(cluster, name, clock);
        backups = reader.map(expected::reader);
        runs = Optional.of(RunStatusFile.in(cluster.stateFolder(), name));
        maxAge = Optional.of(expected.maxAge());
        verifiedMaxAge = expected.verifiedMaxAge();
        setup = expected.setup();
        return this;
    }

    /** Looks for restores and recoveries that have not ended. */
    StatusRequestBuilder unfinished(Supplier<List<Interrupted>> interrupted, StatusRequest.RecoveryLookup lookup) {
        restores = interrupted;
        recoveries = Optional.of(lookup);
        return this;
    }

    StatusRequest build() {
        return new StatusRequest(
                name,
                api,
                etcd,
                backups,
                runs,
                maxAge,
                verifiedMaxAge,
                hosts,
                timeout,
                cluster.user().prompt()::asked,
                this::suggestion,
                restores,
                recoveries,
                setup);
    }

    /** Only scheduled runs report to the overview of a fleet, so after a manual backup the cluster would stay critical there. */
    private String suggestion(String... words) {
        return cluster.member().isPresent() && List.of(words).equals(List.of("jangada", "backup", "create"))
                ? cluster.settings().timerInterval().isPresent()
                        ? cluster.hints().command("jangada", "schedule", "run", "--backup")
                        : cluster.hints().command("jangada", "schedule", "run")
                : cluster.hints().command(words);
    }
}
