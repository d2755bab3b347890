package dev.jangada.backup.status;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.read.BackupSource;
import dev.jangada.backup.schedule.Headroom.Certificate;
import dev.jangada.backup.status.StatusProbes.ApiProbe;
import dev.jangada.backup.status.StatusProbes.EtcdProbe;
import dev.jangada.backup.status.StatusProbes.RecoveryProbe;
import dev.jangada.backup.status.StatusRequest.Api;
import dev.jangada.backup.status.StatusRequest.BackupsReader;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks API server, etcd, hosts and backups at the same time. */
final class StatusCheck {

    /** The least time for the hosts; checks that wait for others have the rest of the second. A longer limit extends all three. */
    private static final Duration HOSTS_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration TOTAL_TIMEOUT = Duration.ofSeconds(13);
    private static final Duration MIN_FOLLOW_UP_TIMEOUT = Duration.ofSeconds(4);

    private static final Duration API_WITHOUT_QUORUM_TIMEOUT = Duration.ofSeconds(5);

    /** The additional time for the repository. Deriving its key takes long on a busy machine, which says nothing about the backups. */
    private static final Duration REPOSITORY_TIMEOUT = Duration.ofMinutes(1);

    private final StatusRequest order;
    private final Instant now;
    private final Consumer<ClusterStatus> known;
    private final TimeLimit time;
    private final long begin = System.nanoTime();

    /** The connection to the API server, which stays open for the comparison with the newest backup. */
    private final CompletableFuture<Api> cluster = new CompletableFuture<>();

    /** The repository, which stays open for the same comparison, until {@link #isOver}. */
    private final CompletableFuture<Repository> repository = new CompletableFuture<>();

    private final CompletableFuture<@Nullable Void> isOver = new CompletableFuture<>();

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

    <T> T run(BiFunction<ClusterStatus, ClusterStatus.Connections, T> whileConnected) {
        try (var probe = new HostsProbe(threads, time)) {
            CompletableFuture<ApiProbe> askedApi =
                    inTime(() -> StatusProbes.probeApi(order, cluster::complete), ApiProbe::late);
            CompletableFuture<ApiProbe> api = askedApi.thenApply(
                    seen -> report(seen, part(seen.status(), Optional.empty(), seen.certificates())));
            CompletableFuture<Optional<BackupStatus>> backups = order.backups()
                    .map(this::backups)
                    .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()))
                    .thenApply(seen -> report(seen, part(Optional.empty(), seen)));
            CompletableFuture<Optional<HostsStatus>> hosts = order.hosts()
                    .map(opener -> probe.ask(opener, order.scaled(HOSTS_TIMEOUT), this::reportSome)
                            .thenApply(Optional::of))
                    .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()))
                    .thenApply(seen -> report(seen, part(seen, Optional.empty())));
            CompletableFuture<EtcdProbe> etcd = (order.etcd().isPresent()
                            ? inTime(() -> StatusProbes.probeEtcd(order), EtcdProbe::unknown)
                            : order.hosts().isPresent()
                                    ? etcd(probe, hosts, HostFacts::clusterEtcd)
                                    : CompletableFuture.completedFuture(EtcdProbe.NONE))
                    .thenApply(seen -> report(seen, part(Optional.empty(), seen.status(), seen.certificates())));
            var _ = etcd.thenAccept(seen -> limitWithoutQuorum(askedApi, seen));
            Future<EtcdProbe> events = order.hosts().isPresent()
                    ? etcd(probe, hosts, HostFacts::eventsEtcd)
                    : CompletableFuture.completedFuture(EtcdProbe.NONE);
            Future<RecoveryProbe> recovery = hosts.thenCompose(seen -> inTime(
                    timeLeft(),
                    () -> StatusProbes.probeRecovery(order, probe.controlPlane(seen.orElse(HostsStatus.NONE))),
                    RecoveryProbe::failed));
            Future<Optional<MissingObjects>> missing =
                    api.thenCompose(seen -> backups.thenCompose(stored -> compare(seen, stored)));
            Future<List<String>> claims = api.thenCompose(this::claimsLeftOut);
            var _ = result(api.thenCompose(seen -> fetchOperations(seen, backups)));
            ClusterStatus status = status(
                    result(api),
                    result(etcd),
                    result(events),
                    result(hosts),
                    result(backups),
                    result(missing),
                    result(claims),
                    result(recovery));
            return whileConnected.apply(
                    status,
                    new ClusterStatus.Connections(
                            probe.connections(status.controlPlane().hosts()),
                            Optional.ofNullable(repository.getNow(null))));
        } finally {
            isOver.complete(null);
            var _ = cluster.thenAccept(api -> api.source().close());
            threads.shutdownNow();
        }
    }

    /** An API server holds its requests while etcd has no quorum, so waiting for it would only delay the diagnosis. */
    private void limitWithoutQuorum(CompletableFuture<ApiProbe> api, EtcdProbe etcd) {
        Duration limit = order.scaled(API_WITHOUT_QUORUM_TIMEOUT);
        boolean hasNoLeader = etcd.status().filter(seen -> seen.running() == 0).stream()
                .flatMap(seen -> seen.members().stream())
                .flatMap(member -> member.status().stream())
                .anyMatch(member -> member.leader() == 0);
        if (hasNoLeader && limit.compareTo(order.limit()) < 0) {
            var _ = time.within(limit.minus(taken()), api, () -> ApiProbe.late(late(limit)));
        }
    }

    /** Reads the state of the backups, and keeps the repository open until the check is over. */
    private CompletableFuture<Optional<BackupStatus>> backups(BackupsReader reader) {
        var status = new CompletableFuture<Optional<BackupStatus>>();
        threads.execute(() -> {
            try {
                reader.read(open -> {
                    repository.complete(open);
                    status.complete(Optional.of(BackupStatus.of(open, order.cluster(), now, reader)));
                    isOver.join();
                });
            } catch (Problem unreadable) {
                status.complete(Optional.of(BackupStatus.unreadable(unreadable, now)));
            } catch (RuntimeException | Error bug) {
                status.completeExceptionally(bug);
            }
        });
        Duration limit = REPOSITORY_TIMEOUT.plus(order.limit());
        return time.within(limit, status, () -> Optional.of(BackupStatus.unreadable(late(limit), now)));
    }

    /** Returns whether that has worked. Other findings report an API server or a repository that fails. */
    private CompletableFuture<Boolean> fetchOperations(ApiProbe api, CompletableFuture<?> backups) {
        if (api.status().filter(seen -> seen.down().isEmpty()).isEmpty()
                || order.backups().isEmpty()
                || !cluster.isDone()) {
            return CompletableFuture.completedFuture(false);
        }
        return inTime(
                timeLeft(),
                () -> {
                    try {
                        cluster.join()
                                .fetchOperations()
                                .accept(() -> backups.thenApply(_ -> Optional.ofNullable(repository.getNow(null)))
                                        .join());
                        return true;
                    } catch (Problem unreadable) {
                        return false;
                    }
                },
                _ -> false);
    }

    /** The PVCs that no volume backup is set up for. If their exclusions cannot be read in time, all count. */
    private CompletableFuture<List<String>> claimsLeftOut(ApiProbe api) {
        List<String> all = api.status().flatMap(ApiStatus::claims).orElse(Set.of()).stream()
                .sorted()
                .toList();
        Optional<Supplier<List<String>>> wanted =
                all.isEmpty() ? Optional.empty() : cluster.join().claimsLeftOut();
        return wanted.map(list -> inTime(
                        timeLeft(),
                        () -> {
                            try {
                                return list.get();
                            } catch (Problem unreadable) {
                                return all;
                            }
                        },
                        _ -> all))
                .orElseGet(() -> CompletableFuture.completedFuture(List.of()));
    }

    /** Looks for what the newest backup has and the cluster has not, if both can be read and are of the same cluster. */
    private CompletableFuture<Optional<MissingObjects>> compare(ApiProbe api, Optional<BackupStatus> backups) {
        boolean isComparable = api.status()
                .filter(seen -> seen.down().isEmpty()
                        && backups.filter(stored -> StatusEvaluator.isOtherCluster(seen, stored))
                                .isEmpty())
                .isPresent();
        Optional<Backup> backup =
                backups.flatMap(stored -> stored.newest().latest()).filter(_ -> isComparable);
        if (backup.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        var check = new MissingObjectsCheck(backup.get(), backups.flatMap(BackupStatus::recorder));
        return inTime(
                        timeLeft(),
                        () -> {
                            try (BackupSource stored = new Backups(repository.join()).open(backup.get())) {
                                return check.run(repository.join(), stored, cluster.join(), backups.orElseThrow());
                            } catch (Problem unreadable) {
                                return check.stopped(unreadable);
                            }
                        },
                        check::stopped)
                .thenApply(Optional::of);
    }

    /**
     * Asks etcd through the first hosts that answer. If it has fewer members than there are hosts for it, it is asked again through all of
     * them: the first one may run a cluster of its own.
     */
    private CompletableFuture<EtcdProbe> etcd(
            HostsProbe probe,
            CompletableFuture<Optional<HostsStatus>> hosts,
            Function<HostFacts, Optional<EtcdInstallation>> which) {
        Function<HostsStatus, CompletableFuture<EtcdProbe>> through = some -> {
            Duration left = timeLeft();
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

    private Duration taken() {
        return Duration.ofNanos(System.nanoTime() - begin).minus(order.asked().get());
    }

    private Duration timeLeft() {
        Duration rest = order.scaled(TOTAL_TIMEOUT).minus(taken());
        Duration least = order.scaled(MIN_FOLLOW_UP_TIMEOUT);
        return rest.compareTo(least) < 0 ? least : rest;
    }

    private <T> CompletableFuture<T> inTime(Supplier<T> look, Function<Problem, T> late) {
        return inTime(order.limit(), look, late);
    }

    private <T> CompletableFuture<T> inTime(Duration limit, Supplier<T> look, Function<Problem, T> late) {
        return time.within(limit, CompletableFuture.supplyAsync(look, threads), () -> late.apply(late(limit)));
    }

    private static Problem late(Duration limit) {
        return new Problem(ExitCode.FAILED, StatusMessage.NOT_IN_TIME, limit.toSeconds());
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
                Optional.empty(),
                List.of(),
                findings);
    }

    private ClusterStatus status(
            ApiProbe api,
            EtcdProbe etcd,
            EtcdProbe events,
            Optional<HostsStatus> hosts,
            Optional<BackupStatus> backups,
            Optional<MissingObjects> missing,
            List<String> claims,
            RecoveryProbe recovery) {
        var certificates = new ArrayList<Certificate>(api.certificates());
        certificates.addAll(etcd.certificates());
        var findings = new StatusEvaluator(order, now);
        findings.recovery(recovery);
        api.status().ifPresent(seen -> findings.api(seen, etcd.status(), hosts));
        etcd.status()
                .ifPresent(seen ->
                        findings.etcd(seen, hosts.orElse(HostsStatus.NONE).hosts()));
        etcd.unusable().ifPresent(findings::etcdUnusable);
        etcd.notAsked().ifPresent(findings::etcdUnknown);
        events.status().ifPresent(findings::eventsEtcd);
        // If no host answers, it is not even known whether there is an etcd for events.
        events.notAsked()
                .filter(_ -> hosts.filter(StatusCheck::hasEventsEtcd).isPresent())
                .ifPresent(findings::eventsEtcdUnknown);
        hosts.ifPresent(known -> findings.hosts(known, etcd.status()));
        certificates.forEach(findings::certificate);
        if (order.maxAge().isPresent()) {
            backups.ifPresentOrElse(findings::backups, findings::noRepository);
            api.status().ifPresent(seen -> backups.ifPresent(stored -> findings.sameCluster(seen, stored)));
            backups.ifPresent(stored -> findings.claims(claims, stored));
        }
        Optional<String> clusterUid = api.status()
                .flatMap(ApiStatus::clusterUid)
                .or(() -> backups.flatMap(stored -> stored.listed().clusterUid()));
        findings.restores(order.restores(), clusterUid, api.status().flatMap(ApiStatus::server));
        missing.ifPresent(findings::missing);
        StatusProbes.RunProbe runs = StatusProbes.probeRuns(order);
        findings.runs(runs, backups.flatMap(stored -> stored.layers().run()));
        findings.timer();
        findings.notifications();
        findings.hooks(clusterUid);
        runs.last().ifPresent(run -> backups.ifPresent(there -> findings.lastMade(run, there)));
        var copies = new CopyEvaluator(order, backups, now);
        findings.copies(copies);
        var status = new ClusterStatus(
                order.cluster(),
                now,
                api.status(),
                etcd.status(),
                events.status(),
                hosts,
                backups,
                missing,
                certificates,
                findings.worstFirst());
        return status.judged(
                status.findings(),
                new ProtectionEvaluator(order, status, runs, copies).table(),
                CheckedTypes.of(order, status),
                order.maxAge());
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
