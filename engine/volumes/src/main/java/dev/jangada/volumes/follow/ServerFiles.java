package dev.jangada.volumes.follow;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.hosts.HostScript;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.ExecSession;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.database.DatabaseContainer;
import dev.jangada.volumes.database.DatabaseServer;
import dev.jangada.volumes.database.Postgresql;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.wal.ControlFile;
import dev.jangada.volumes.wal.Timelines;
import dev.jangada.volumes.wal.WalDirectory;
import dev.jangada.volumes.wal.WalStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.Supplier;

/** The files of a running PostgreSQL server, through a shell that stays in its container. For one thread. */
public final class ServerFiles implements AutoCloseable {

    /** A shell with the script. Its methods throw a {@link Problem} if it has ended, or does not answer in time. */
    public interface Shell extends AutoCloseable {

        /** Sends a line, and returns the stream with the answer. */
        InputStream ask(String line);

        /** The error for a stream that has ended. */
        Problem ended();

        @Override
        void close();
    }

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_LIST_BYTES = 1 << 20;
    private static final int NAME_BYTES = 24;

    private final String name;
    private final byte[] mark;
    private final Shell shell;

    /**
     * @param name of the server, for messages
     * @param start runs a command line
     */
    public ServerFiles(String name, String dataDirectory, Function<List<String>, Shell> start) {
        String text = UUID.randomUUID().toString();
        this.name = name;
        this.mark = text.getBytes(StandardCharsets.US_ASCII);
        this.shell = start.apply(
                List.of("sh", "-c", HostScript.text(ServerFiles.class, "read.sh"), "jangada-wal", dataDirectory, text));
    }

    /**
     * Starts the shell in the Pod that runs a server.
     *
     * @param dataDirectory in the PVC
     * @return empty if no container runs on it
     * @throws Problem if the API server refuses that
     */
    public static Optional<ServerFiles> inPod(LiveSource cluster, VolumeName volume, String dataDirectory) {
        record Place(Container container, String path, boolean isServer) {}
        var places = new ArrayList<Place>();
        for (ObjectNode pod : Pods.using(new VolumeApi(cluster), volume.namespace(), volume.name())) {
            new Postgresql()
                    .containers(pod)
                    .filter(container -> Pods.mayWrite(pod, container, volume.name())
                            && Pods.status(pod, container)
                                    .filter(status -> status.path("state").has("running"))
                                    .isPresent())
                    .forEach(container -> {
                        var found = new Container(
                                volume.namespace(),
                                VolumeApi.name(pod),
                                container.path("name").asText());
                        new DatabaseContainer(new Postgresql(), KubeObject.of(pod), found)
                                .pathOf(new DatabaseContainer.ClaimPath(volume.name(), dataDirectory))
                                .ifPresent(path ->
                                        places.add(new Place(found, path, DatabaseServer.isStartedBy(container))));
                    });
        }
        return places.stream()
                .min(Comparator.comparing(place -> !place.isServer()))
                .map(place -> new ServerFiles(
                        place.container().podName(),
                        place.path(),
                        command -> new ExecShell(
                                PodExec.of(cluster).start(place.container(), command, "sh", true), place.container())));
    }

    private record ExecShell(ExecSession session, Container container) implements Shell {

        @Override
        public InputStream ask(String line) {
            byte[] bytes = (line + "\n").getBytes(StandardCharsets.US_ASCII);
            session.expireIn(ANSWER_TIMEOUT);
            session.send(bytes, bytes.length);
            return session;
        }

        @Override
        public Problem ended() {
            return new Problem(
                    ExitCode.FAILED,
                    FollowMessage.SHELL_ENDED,
                    container.podName(),
                    session.await().errors());
        }

        @Override
        public void close() {
            try (session) {
                // A runtime may keep the input of a command open when its connection closes.
                var _ = ask("exit");
            } catch (Problem | CancellationException ended) {
                // Then it has ended with its container, or with its input.
            }
        }
    }

    /** The time on its node, in whole seconds. */
    Instant time() {
        String seconds = text("time", Long.SIZE).strip();
        if (!seconds.matches("\\d{1,11}")) {
            throw new Problem(ExitCode.FAILED, FollowMessage.SHELL_ENDED, name, "date");
        }
        return Instant.ofEpochSecond(Long.parseLong(seconds));
    }

    /** @throws Problem if it is missing, or of an unknown version */
    ControlFile control() {
        Supplier<Optional<ControlFile>> read = () -> ControlFile.parse(ask("control", WalDirectory.PAGE_BYTES));
        // The server may be writing it.
        return read.get().or(read).orElseThrow(() -> new Problem(ExitCode.FAILED, FollowMessage.UNKNOWN_SERVER, name));
    }

    /** The IDs of the streams that the last restore has ended. */
    List<String> endedStreams() {
        return text("file " + WalStream.ENDED_FILE, MAX_LIST_BYTES).lines().toList();
    }

    Timelines timelines(int current) {
        return Timelines.of(
                current, current > 1 ? text("file pg_wal/" + Timelines.historyName(current), MAX_LIST_BYTES) : "");
    }

    /** Its log, for one poll. */
    WalDirectory log(ControlFile control) {
        int segmentBytes = control.segmentBytes();
        var recycled = new HashMap<Long, Optional<String>>();
        return new WalDirectory() {
            @Override
            public int segmentBytes() {
                return segmentBytes;
            }

            @Override
            public byte[] read(long position, int pages) {
                long start = position - position % segmentBytes;
                Function<String, byte[]> from = segment -> ask(
                        "pages " + segment + " " + (position - start) / PAGE_BYTES + " " + pages, pages * PAGE_BYTES);
                byte[] bytes = from.apply(WalDirectory.segmentName(position, segmentBytes));
                return bytes.length > 0 || start + segmentBytes > control.redo()
                        ? bytes
                        : recycled.computeIfAbsent(start, ServerFiles.this::recycled)
                                .map(from)
                                .orElse(bytes);
            }
        };
    }

    /**
     * The new name of a segment. A checkpoint recycles a segment at once, even if it has just ended, but its pages stay until the server
     * gets to that name.
     */
    private Optional<String> recycled(long start) {
        ByteBuffer heads = ByteBuffer.wrap(ask("heads", MAX_LIST_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
        var byTimeline = new TreeMap<Integer, String>();
        while (heads.remaining() >= NAME_BYTES + 2 * Long.BYTES) {
            byte[] file = new byte[NAME_BYTES];
            int timeline = (int) (heads.get(file).getLong() >>> Integer.SIZE);
            String text = new String(file, StandardCharsets.US_ASCII);
            if (heads.getLong() == start && text.matches("[0-9A-F]+")) {
                byTimeline.put(timeline, text.substring(Long.BYTES));
            }
        }
        return byTimeline.reversed().values().stream().findFirst();
    }

    private String text(String request, int maxBytes) {
        return new String(ask(request, maxBytes), StandardCharsets.ISO_8859_1);
    }

    private byte[] ask(String request, int maxBytes) {
        InputStream in = shell.ask(request);
        byte[] answer = new byte[maxBytes + mark.length];
        int length = 0;
        try {
            while (length < mark.length || !Arrays.equals(answer, length - mark.length, length, mark, 0, mark.length)) {
                if (length == answer.length) {
                    throw new Problem(ExitCode.FAILED, FollowMessage.UNKNOWN_SERVER, name);
                }
                int count = in.read(answer, length, answer.length - length);
                if (count < 0) {
                    throw shell.ended();
                }
                length += count;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Arrays.copyOf(answer, length - mark.length);
    }

    String name() {
        return name;
    }

    @Override
    public void close() {
        shell.close();
    }
}
