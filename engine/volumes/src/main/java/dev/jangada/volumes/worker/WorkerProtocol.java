package dev.jangada.volumes.worker;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.Converter;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.StoredTree;
import dev.jangada.filetree.capture.Amendment;
import dev.jangada.filetree.capture.PreviousCapture;
import dev.jangada.filetree.restore.RestoredTree;
import dev.jangada.filetree.restore.TreeRestore;
import dev.jangada.filetree.restore.WrittenTree;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Nature;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.Tree;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.volumes.mover.CaptureTask;
import dev.jangada.volumes.mover.RestoreTask;
import dev.jangada.volumes.mover.VolumeLocation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The lines of JSON between the coordinator and a worker. The coordinator sends one request at a time, first {@link Request.Open}. The
 * worker answers each with any number of {@link Reply.Progress} lines, and then one other reply. After {@link Reply.Failed}, it ends.
 */
public final class WorkerProtocol {
    /** Both sides must have the same. Raise it when a request or reply changes: a worker refuses any other. */
    public static final int VERSION = 3;

    /** The first argument of the launcher that starts a worker. */
    public static final String LAUNCHER_OPTION = "--volume-worker";

    /** The largest line is the node of a block device, which lists all its pieces: about 17 MB for each TB. */
    private static final int MAX_LINE_BYTES = 128 << 20;

    /** What the coordinator sends. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    @JsonSubTypes({
        @JsonSubTypes.Type(Request.Open.class),
        @JsonSubTypes.Type(Request.Capture.class),
        @JsonSubTypes.Type(Request.Restore.class)
    })
    public sealed interface Request {
        /** @param holder the host name in the worker's locks */
        record Open(int version, String node, String holder, WorkerStorage storage) implements Request {}

        /** @param previous null for a first backup */
        record Capture(
                VolumeLocation location,
                String name,
                @Nullable Node previous,
                String fingerprint,
                @Nullable Amendment amendment,
                long bytesPerSecond)
                implements Request {
            public static Capture of(CaptureTask task, long bytesPerSecond) {
                return new Capture(
                        task.location(),
                        task.name(),
                        task.previous().map(last -> last.tree().root()).orElse(null),
                        task.previous().map(PreviousCapture::fingerprint).orElse(""),
                        task.amendment().orElse(null),
                        bytesPerSecond);
            }

            CaptureTask in(Repository repository) {
                return new CaptureTask(
                        location,
                        name,
                        Optional.ofNullable(previous)
                                .map(root -> new PreviousCapture(new StoredTree(repository, root), fingerprint)),
                        Optional.ofNullable(amendment));
            }
        }

        /** @param earlier what the volume has from an earlier restore, if that may be trusted */
        record Restore(
                VolumeLocation location,
                Node root,
                List<String> paths,
                TreeRestore.Existing existing,
                ExcludedPaths neverDeleted,
                @Nullable Earlier earlier)
                implements Request {
            public static Restore of(RestoreTask task) {
                return new Restore(
                        task.location(),
                        task.tree().root(),
                        task.paths(),
                        task.existing(),
                        task.neverDeleted(),
                        task.earlier()
                                .map(written -> new Earlier(
                                        written.tree().root(),
                                        written.newestChange().toString()))
                                .orElse(null));
            }

            RestoreTask in(Repository repository) {
                return new RestoreTask(
                        location,
                        new StoredTree(repository, root),
                        paths,
                        existing,
                        neverDeleted,
                        Optional.ofNullable(earlier)
                                .map(written -> new WrittenTree(
                                        new StoredTree(repository, written.root()),
                                        Instant.parse(written.newestChange()))));
            }
        }
    }

    /** What the worker sends. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    @JsonSubTypes({
        @JsonSubTypes.Type(Reply.Opened.class),
        @JsonSubTypes.Type(Reply.Progress.class),
        @JsonSubTypes.Type(Reply.Captured.class),
        @JsonSubTypes.Type(Reply.Restored.class),
        @JsonSubTypes.Type(Reply.Failed.class)
    })
    public sealed interface Reply {
        record Opened(int version) implements Reply {}

        record Progress(long doneBytes, long totalBytes) implements Reply {}

        /** @param indexFiles those that the capture has saved, so that the coordinator need not list all */
        record Captured(CaptureTask.Result result, List<Id> indexFiles) implements Reply {}

        record Restored(RestoredTree tree) implements Reply {}

        record Failed(ExitCode exitCode, Remark reason) implements Reply {
            /** The texts come from a node, so they lose their control characters. */
            public Problem problem() {
                UnaryOperator<String> safe = text -> text.replaceAll("[\\p{Cc}\\p{Cf}]", " ");
                return new Problem(
                        exitCode,
                        new Remark(
                                safe.apply(reason.code()),
                                safe.apply(reason.english()),
                                safe.apply(reason.portuguese()),
                                nature()));
            }

            /** Only the code is sent. A capture writes to no other disk than that of the repository. */
            private Nature nature() {
                return Stream.of(RepositoryMessage.values())
                        .filter(known -> known.code().equals(reason.code()))
                        .map(RepositoryMessage::nature)
                        .findFirst()
                        .orElse(Nature.LASTING);
            }
        }
    }

    /** A {@link WrittenTree} without its repository. */
    record Earlier(Node root, String newestChange) {}

    /** A {@link Remark} as workers of all releases send it. */
    record SentRemark(String code, String english, String portuguese) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    @JsonSubTypes({@JsonSubTypes.Type(Amendment.Paused.class), @JsonSubTypes.Type(Amendment.Reread.class)})
    private interface AmendmentTypes {}

    /** Maps only the components of records, and not their other methods. */
    private static final JsonMapper MAPPER = JsonMapper.builder(Json.factory().copy())
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            .addMixIn(Amendment.class, AmendmentTypes.class)
            .addModule(new SimpleModule()
                    .addSerializer(
                            Remark.class,
                            new StdDelegatingSerializer(converter(
                                    Remark.class,
                                    SentRemark.class,
                                    remark -> new SentRemark(remark.code(), remark.english(), remark.portuguese()))))
                    .addDeserializer(
                            Remark.class,
                            new StdDelegatingDeserializer<>(converter(
                                    SentRemark.class,
                                    Remark.class,
                                    sent -> new Remark(sent.code(), sent.english(), sent.portuguese()))))
                    .addSerializer(
                            Node.class,
                            new StdDelegatingSerializer(
                                    converter(Node.class, byte[].class, node -> new Tree(List.of(node)).bytes())))
                    .addDeserializer(
                            Node.class,
                            new StdDelegatingDeserializer<>(converter(byte[].class, Node.class, WorkerProtocol::node)))
                    .addSerializer(
                            ExcludedPaths.class,
                            new StdDelegatingSerializer(
                                    converter(ExcludedPaths.class, List.class, ExcludedPaths::patterns)))
                    .addDeserializer(
                            ExcludedPaths.class,
                            new StdDelegatingDeserializer<>(converter(
                                    String[].class,
                                    ExcludedPaths.class,
                                    patterns -> ExcludedPaths.of(List.of(patterns))))))
            .build();

    private WorkerProtocol() {}

    private static <I, O> Converter<I, O> converter(Class<I> from, Class<O> to, Function<I, O> convert) {
        return new Converter<>() {
            @Override
            public O convert(I value) {
                return convert.apply(value);
            }

            @Override
            public JavaType getInputType(TypeFactory types) {
                return types.constructType(from);
            }

            @Override
            public JavaType getOutputType(TypeFactory types) {
                return types.constructType(to);
            }
        };
    }

    private static Node node(byte[] tree) {
        try {
            return Tree.parse(tree).nodes().getFirst();
        } catch (MalformedException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** A request or a reply, with its line break. */
    public static byte[] line(Object message) {
        try {
            return (MAPPER.writeValueAsString(message) + "\n").getBytes(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Reads the next request or reply.
     *
     * @param input buffered
     * @return empty at the end of the input
     * @throws IOException if reading fails, or the line is something else
     */
    public static <T> Optional<T> read(InputStream input, Class<T> type) throws IOException {
        var line = new ByteArrayOutputStream();
        for (int next = input.read(); next != '\n'; next = input.read()) {
            if (next < 0) {
                return Optional.empty();
            }
            if (line.size() == MAX_LINE_BYTES) {
                throw new IOException("the line is too long");
            }
            line.write(next);
        }
        return Optional.of(MAPPER.readValue(line.toByteArray(), type));
    }
}
