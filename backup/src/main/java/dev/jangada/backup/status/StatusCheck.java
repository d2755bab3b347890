package dev.jangada.backup.status;

import dev.jangada.backup.schedule.Headroom.Certificate;
import dev.jangada.backup.status.StatusProbes.ApiProbe;
import dev.jangada.backup.status.StatusProbes.EtcdProbe;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Checks API server, etcd, hosts and backups at the same time. */
final class StatusCheck {

    /** The least time for the hosts; etcd may have to wait for them, and then has the rest. A longer limit extends all three. */
    private static final Duration HOSTS_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration HOSTS_AND_ETCD_TIMEOUT = Duration.ofSeconds(13);
    private static final Duration ETCD_TIMEOUT = Duration.ofSeconds(4);

    private final StatusRequest order;
    private final Instant now;
    private final Consumer<ClusterStatus> known;
    private final TimeLimit time;
    private final ReentrantLock one = new ReentrantLock();
    // Not closed, because that would wait for requests that hang.
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /**
     * A check.
     *
     * @param known as in {@link ClusterStatus#of}
     */
    StatusCheck(StatusRequest order, Instant now, Consumer<ClusterStatus> known) {
        this.order = order;
        this.now = now;
        this.known = known;
        this.time = new TimeLimit(order.asked());
    }

    ClusterStatus run() {
        try (var probe = new HostsProbe(threads, time)) {
            Future<ApiProbe> api = inTime(() -> StatusProbes.probeApi(order), ApiProbe::late)
                    .thenApply(seen -> report(seen, part(seen.status(), Optional.empty(), seen.certificates())));
            Future<Optional<BackupStatus>> backups = inTime(
                            () -> StatusProbes.probeBackups(order, now),
                            late -> Optional.of(BackupStatus.unreadable(late, now)))
                    .thenApply(seen -> report(seen, part(Optional.empty(), seen)));
            CompletableFuture<Optional<HostsStatus>> hosts = order.hosts()
                    .map(opener -> probe.ask(opener, order.scaled(HOSTS_TIMEOUT), this::reportSome)
                            .thenApply(Optional::of))
                    .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()))
                    .thenApply(seen -> report(seen, part(seen, Optional.empty())));
            Future<EtcdProbe> etcd = (order.etcd().isPresent()
                            ? inTime(() -> StatusProbes.probeEtcd(order), EtcdProbe::late)
                            : order.hosts().isPresent()
                                    ? etcd(probe, hosts, HostFacts::clusterEtcd)
                                    : CompletableFuture.completedFuture(EtcdProbe.NONE))
                    .thenApply(seen -> report(seen, part(Optional.empty(), seen.status(), seen.certificates())));
            Future<EtcdProbe> events = order.hosts().isPresent()
                    ? etcd(probe, hosts, HostFacts::eventsEtcd)
                    : CompletableFuture.completedFuture(EtcdProbe.NONE);
            return status(result(api), result(etcd), result(events), result(hosts), result(backups));
        } finally {
            threads.shutdownNow();
        }
    }

    /**
     * Asks etcd through the first hosts that answer. If it has fewer members than there are hosts for it, it is asked again through all of
     * them: the first one may run a cluster of its own.
     */
    private CompletableFuture<EtcdProbe> etcd(
            HostsProbe probe,
            CompletableFuture<Optional<HostsStatus>> hosts,
            Function<HostFacts, Optional<EtcdInstallation>> which) {
        long begin = System.nanoTime();
        Function<HostsStatus, CompletableFuture<EtcdProbe>> through = some -> {
            Duration left = timeLeft(begin);
            return inTime(left, () -> StatusProbes.probeEtcd(left, probe, some, which), EtcdProbe::unknown);
        };
        return probe.withEtcd()
                .thenCompose(some -> through.apply(some).thenCompose(seen -> {
                    boolean isWhole = seen.status()
                            .filter(etcd -> etcd.voters() >= Math.max(1, probe.etcdHosts()))
                            .isPresent();
                    return isWhole
                            ? CompletableFuture.completedFuture(seen)
                            : hosts.thenCompose(all -> all.filter(known -> answering(known) > answering(some))
                                    .map(through)
                                    .orElseGet(() -> CompletableFuture.completedFuture(seen)));
                }));
    }

    private static long answering(HostsStatus hosts) {
        return hosts.hosts().stream().filter(host -> host.facts().isPresent()).count();
    }

    private Duration timeLeft(long begin) {
        Duration taken =
                Duration.ofNanos(System.nanoTime() - begin).minus(order.asked().get());
        Duration rest = order.scaled(HOSTS_AND_ETCD_TIMEOUT).minus(taken);
        Duration least = order.scaled(ETCD_TIMEOUT);
        return rest.compareTo(least) < 0 ? least : rest;
    }

    private <T> CompletableFuture<T> inTime(Supplier<T> look, Function<Problem, T> late) {
        return inTime(order.limit(), look, late);
    }

    private <T> CompletableFuture<T> inTime(Duration limit, Supplier<T> look, Function<Problem, T> late) {
        return time.within(
                limit,
                CompletableFuture.supplyAsync(look, threads),
                () -> late.apply(new Problem(ExitCode.FAILED, StatusMessage.NOT_IN_TIME, limit.toSeconds())));
    }

    private <T> T report(T seen, ClusterStatus part) {
        one.lock();
        try {
            known.accept(part);
        } finally {
            one.unlock();
        }
        return seen;
    }

    /** Reports the hosts that have answered while others are awaited, without findings: those compare all hosts. */
    private void reportSome(Supplier<HostsStatus> hosts) {
        one.lock();
        try {
            HostsStatus some = hosts.get();
            if (some.isPartial()) {
                known.accept(part(Optional.of(some), Optional.empty()));
            }
        } finally {
            one.unlock();
        }
    }

    private ClusterStatus part(Optional<ApiStatus> api, Optional<EtcdStatus> etcd, List<Certificate> certificates) {
        return new ClusterStatus(
                order.cluster(),
                now,
                api,
                etcd,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                certificates,
                List.of());
    }

    private ClusterStatus part(Optional<HostsStatus> hosts, Optional<BackupStatus> backups) {
        List<StatusFinding> findings = hosts.filter(known -> !known.isPartial())
                .map(known -> HostFindings.of(known, now))
                .orElse(List.of());
        return new ClusterStatus(
                order.cluster(),
                now,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                hosts,
                backups,
                List.of(),
                findings);
    }

    private ClusterStatus status(
            ApiProbe api,
            EtcdProbe etcd,
            EtcdProbe events,
            Optional<HostsStatus> hosts,
            Optional<BackupStatus> backups) {
        var certificates = new ArrayList<Certificate>(api.certificates());
        certificates.addAll(etcd.certificates());
        var findings = new StatusEvaluator(order, now);
        api.status().ifPresent(seen -> findings.api(seen, etcd.status(), hosts));
        etcd.status().ifPresent(findings::etcd);
        etcd.unusable().ifPresent(findings::etcdUnusable);
        etcd.notAsked().ifPresent(findings::etcdUnknown);
        events.status().ifPresent(findings::eventsEtcd);
        // If no host answers, it is not even known whether there is an etcd for events.
        events.notAsked()
                .filter(_ -> hosts.filter(StatusCheck::hasEventsEtcd).isPresent())
                .ifPresent(findings::eventsEtcdUnknown);
        hosts.ifPresent(known -> findings.hosts(known, etcd.status()));
        certificates.forEach(findings::certificate);
        if (order.maxAge().isPositive()) {
            backups.ifPresentOrElse(findings::backups, findings::noRepository);
            api.status().ifPresent(seen -> backups.ifPresent(stored -> findings.sameCluster(seen, stored)));
        }
        StatusProbes.RunProbe runs = StatusProbes.probeRuns(order);
        findings.runs(runs);
        runs.last().ifPresent(run -> backups.ifPresent(there -> findings.lastMade(run, there)));
        return new ClusterStatus(
                order.cluster(),
                now,
                api.status(),
                etcd.status(),
                events.status(),
                hosts,
                backups,
                certificates,
                findings.worstFirst());
    }

    private static boolean hasEventsEtcd(HostsStatus hosts) {
        return hosts.hosts().stream()
                .anyMatch(host -> host.facts().flatMap(HostFacts::eventsEtcd).isPresent());
    }

    private static <T> T result(Future<T> future) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while looking at the cluster");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException thrown) {
                throw thrown;
            }
            throw new IllegalStateException(e.getCause());
        }
    }
}
