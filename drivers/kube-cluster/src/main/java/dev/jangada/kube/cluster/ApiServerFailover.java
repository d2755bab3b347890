package dev.jangada.kube.cluster;

import dev.jangada.kube.cluster.client.ClientMessage;
import dev.jangada.kube.cluster.client.Environment;
import dev.jangada.kube.cluster.client.Kubeconfig;
import dev.jangada.kube.cluster.client.ServerAddress;
import dev.jangada.kube.cluster.client.Timeouts;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Connects to the API server of a kubeconfig or, if that one is down, to the API server on a control plane node. Kubespray's kubeconfig names
 * the first node only. Credentials go to another server only after its certificate was verified with the CA of the kubeconfig.
 */
final class ApiServerFailover {

    private static final int DEFAULT_PORT = 6443;

    /** Failures of one server or of the route to it. Other servers would repeat any other failure, such as rejected credentials. */
    private static final Set<Message> SERVER_FAILURES = Set.of(
            ClientMessage.CONNECTION_REFUSED,
            ClientMessage.TIMED_OUT,
            ClientMessage.UNREACHABLE,
            ClientMessage.UNKNOWN_HOST,
            ClientMessage.TLS_FAILED,
            ClientMessage.REFUSED_BY_SERVER,
            ClientMessage.SERVER_CERTIFICATE_EXPIRED);

    private final KubeconfigContext access;
    private final Environment environment;
    private final Timeouts timeouts;
    private final Kubeconfig kubeconfig;
    private final CompletableFuture<LiveSource> winner = new CompletableFuture<>();

    ApiServerFailover(KubeconfigContext access, Environment environment, Timeouts timeouts) {
        this.access = access;
        this.environment = environment;
        this.timeouts = timeouts;
        this.kubeconfig = Kubeconfig.load(access.kubeconfig(), access.context(), environment);
    }

    /** As {@link LiveCluster#openAny}. */
    LiveSource open(List<String> addresses, Duration headStart, Consumer<Problem> waiting) {
        URI configured = ServerAddress.of(kubeconfig);
        List<URI> others = kubeconfig.verifiesWithOwnCa() ? others(configured, addresses) : List.of();
        Supplier<LiveSource> first =
                () -> LiveCluster.open(access, kubeconfig, Optional.empty(), environment, timeouts, waiting);
        if (others.isEmpty()) {
            return first.get();
        }
        // Not closed, because that would wait for connections that hang.
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            CompletableFuture<?> primary = attempt(first, threads);
            // A credential plugin may be waiting for a login, which other attempts would ask for again.
            await(primary, kubeconfig.hasCredentialPlugin() ? Duration.ofDays(1) : headStart);
            if (!winner.isDone() && (!primary.isDone() || isServerFailure(primary.exceptionNow()))) {
                var attempts = new ArrayList<CompletableFuture<?>>();
                others.forEach(server -> attempts.add(attempt(() -> openAt(server, waiting), threads)));
                await(
                        CompletableFuture.anyOf(
                                winner, CompletableFuture.allOf(attempts.toArray(CompletableFuture[]::new))),
                        headStart.multipliedBy(2));
                await(CompletableFuture.anyOf(winner, primary), Duration.ofDays(1));
            }
            if (!winner.cancel(false)) {
                return winner.resultNow();
            }
            throw primary.exceptionNow() instanceof RuntimeException failure
                    ? failure
                    : new IllegalStateException(primary.exceptionNow());
        } catch (CancellationException interrupted) {
            if (!winner.cancel(false)) {
                winner.resultNow().close();
            }
            throw interrupted;
        } finally {
            threads.shutdownNow();
        }
    }

    /** As {@link LiveCluster#openOnNode}. */
    Optional<LiveSource> openOnNode(List<String> addresses) {
        URI configured = ServerAddress.of(kubeconfig);
        if (addresses.stream().anyMatch(address -> isAt(configured, address))) {
            return Optional.of(LiveCluster.open(access, kubeconfig, Optional.empty(), environment, timeouts, _ -> {}));
        }
        List<URI> servers = kubeconfig.verifiesWithOwnCa() ? others(configured, addresses) : List.of();
        for (URI server : servers) {
            try {
                return Optional.of(openAt(server, _ -> {}));
            } catch (Problem problem) {
                if (!isServerFailure(problem) || server.equals(servers.getLast())) {
                    throw problem;
                }
            }
        }
        return Optional.empty();
    }

    /** Connects to one server with the credentials and the CA of the kubeconfig. */
    LiveSource openAt(URI server, Consumer<Problem> waiting) {
        Optional<String> replaced = Optional.of(ServerAddress.of(kubeconfig).toString());
        // Attempts that lose have nothing to tell the user.
        Consumer<Problem> ifChosen = why -> {
            if (winner.state() == Future.State.SUCCESS) {
                waiting.accept(why);
            }
        };
        try {
            return LiveCluster.open(access, kubeconfig.at(server, ""), replaced, environment, timeouts, ifChosen);
        } catch (Problem problem) {
            if (!problem.is(ClientMessage.BAD_SERVER_CERTIFICATE)) {
                throw problem;
            }
            // The SSH address of a node need not be in its certificate. kubeadm puts this name into that of every API
            // server.
            return LiveCluster.open(
                    access, kubeconfig.at(server, "kubernetes"), replaced, environment, timeouts, ifChosen);
        }
    }

    private CompletableFuture<?> attempt(Supplier<LiveSource> open, ExecutorService threads) {
        return CompletableFuture.supplyAsync(open, threads).thenAccept(source -> {
            if (!winner.complete(source)) {
                source.close();
            }
        });
    }

    private static boolean isServerFailure(Throwable failure) {
        return failure instanceof Problem problem && SERVER_FAILURES.contains(problem.message());
    }

    /** If the kubeconfig names no node, its port may be that of a load balancer, so the default port is tried too. */
    private static List<URI> others(URI configured, List<String> addresses) {
        boolean namesNode = addresses.stream().anyMatch(address -> isAt(configured, address));
        return addresses.stream()
                .flatMap(address -> Stream.of(configured.getPort(), namesNode ? 0 : DEFAULT_PORT)
                        .filter(port -> port > 0)
                        .flatMap(port -> server(address, port).stream()))
                .filter(server -> !server.equals(configured))
                .distinct()
                .toList();
    }

    private static boolean isAt(URI server, String address) {
        return server(address, server.getPort()).equals(Optional.of(server));
    }

    private static Optional<URI> server(String address, int port) {
        try {
            return Optional.of(new URI("https", null, address, port, null, null, null));
        } catch (URISyntaxException sshAlias) {
            return Optional.empty();
        }
    }

    private static void await(CompletableFuture<?> future, Duration limit) {
        try {
            future.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException outcome) {
            // The caller reads the outcome from the futures.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while connecting to an API server");
        }
    }
}
