package dev.jangada.volumes.jobs;

import dev.jangada.concurrent.Interruption;
import dev.jangada.concurrent.Workers;
import dev.jangada.filetree.BandwidthLimit;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.Leftovers;
import dev.jangada.volumes.mount.NodeTransport;
import dev.jangada.volumes.mount.TemporaryObjects;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.mover.Mover;
import dev.jangada.volumes.mover.Streams;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The Jobs of one backup or restore, one for each node. If more nodes are needed than Jobs may exist, the one that has been idle longest is
 * deleted first. Closing deletes the rest. Thread-safe.
 */
public final class NodeJobs implements NodeTransport {
    private final VolumeApi api;
    private final JobOptions options;
    private final Optional<DirectAccess> direct;
    private final Path stateFolder;
    private final Consumer<Problem> warnings;
    private final Map<String, JobHost> hosts = new ConcurrentHashMap<>();

    /** The hosts that may have a Job, with the number of their users; the one that was used last comes last. */
    private final Map<JobHost, Integer> started = new LinkedHashMap<>(16, 0.75f, true);

    /** Those whose Job is being deleted. They still count against the limit. */
    private final Set<JobHost> ending = new HashSet<>();

    private final Streams streams = new Streams();
    private @Nullable TemporaryObjects temporary;
    private int nodeCount;
    private volatile Optional<Problem> fallback = Optional.empty();

    /**
     * Makes no request yet.
     *
     * @param direct empty to stream all data through this process
     * @param stateFolder for the journal of the Jobs
     */
    public NodeJobs(
            VolumeApi api,
            JobOptions options,
            Optional<DirectAccess> direct,
            Path stateFolder,
            Consumer<Problem> warnings) {
        this.api = api;
        this.options = options;
        this.direct = direct;
        this.stateFolder = stateFolder;
        this.warnings = warnings;
    }

    @Override
    public ConnectedHost connect(String node) {
        TemporaryObjects objects = temporary();
        return hosts.computeIfAbsent(
                node, _ -> new JobHost(node, this, new NodeJob(objects, options, node), direct, warnings));
    }

    private synchronized TemporaryObjects temporary() {
        if (temporary == null) {
            var _ = Leftovers.remove(api, stateFolder, VolumeApi.in(options.namespace()), warnings);
            temporary = new TemporaryObjects(api, stateFolder, warnings);
        }
        return temporary;
    }

    @Override
    public int parallel() {
        return options.parallel();
    }

    /** Reports that data is streamed although it should not be. */
    public void fallBack(Problem reason) {
        fallback = Optional.of(reason);
        warnings.accept(reason);
    }

    @Override
    public Optional<Problem> fallback() {
        return fallback;
    }

    /** The bytes per second for one worker, so that all together keep a limit. */
    synchronized long share(BandwidthLimit limit) {
        if (limit.bytesPerSecond() > 0 && nodeCount == 0) {
            api.list(VolumeApi.NODE, Selection.ALL, _ -> nodeCount++);
        }
        return Math.ceilDiv(limit.bytesPerSecond(), Math.clamp(nodeCount, 1, options.parallel()));
    }

    /** The mover that passes the data of a node through this process. */
    Mover streaming(JobHost host) {
        return streams.limit(Mover.through(host));
    }

    static CancellationException interrupted() {
        Thread.currentThread().interrupt();
        return new CancellationException("interrupted while waiting for a Job");
    }

    /** Does work during which the Job of a host is not deleted. */
    <T> T use(JobHost host, Supplier<T> work) {
        for (Optional<JobHost> idle = enter(host); idle.isPresent(); idle = enter(host)) {
            end(idle.get());
        }
        try {
            return work.get();
        } finally {
            leave(host);
        }
    }

    /** @return a host whose Job the caller must end first; empty if the caller has become a user */
    private synchronized Optional<JobHost> enter(JobHost host) {
        while (ending.contains(host) || (!started.containsKey(host) && started.size() >= options.parallel())) {
            Optional<JobHost> idle = started.entrySet().stream()
                    .filter(entry -> entry.getValue() == 0 && !ending.contains(entry.getKey()))
                    .map(Map.Entry::getKey)
                    .findFirst();
            if (idle.isPresent() && !ending.contains(host)) {
                ending.add(idle.get());
                return idle;
            }
            try {
                wait();
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }
        started.merge(host, 1, Integer::sum);
        return Optional.empty();
    }

    private synchronized void leave(JobHost host) {
        started.merge(host, -1, Integer::sum);
        notifyAll();
    }

    private void end(JobHost host) {
        try {
            host.endJob();
        } finally {
            synchronized (this) {
                started.remove(host);
                ending.remove(host);
                notifyAll();
            }
        }
    }

    @Override
    public void release(String node) {
        Optional.ofNullable(hosts.get(node)).filter(this::beginEnding).ifPresent(this::end);
    }

    private synchronized boolean beginEnding(JobHost host) {
        return started.getOrDefault(host, -1) == 0 && ending.add(host);
    }

    /** Also in an interrupted thread, because a privileged Pod should not outlive its work. */
    @Override
    public void close() {
        Interruption.postponedFor(() -> {
            try {
                Workers.forEach(List.copyOf(hosts.keySet()), options.parallel(), this::release);
            } finally {
                synchronized (this) {
                    Optional.ofNullable(temporary).ifPresent(TemporaryObjects::close);
                }
            }
        });
    }
}
