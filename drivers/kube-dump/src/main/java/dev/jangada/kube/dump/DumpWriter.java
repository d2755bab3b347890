package dev.jangada.kube.dump;

import dev.jangada.kube.model.Capture;
import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.PartialObjects;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Writes dump directories: three files with objects, {@code dump.json} and {@code .gitignore}.
 *
 * <p>Several kinds are read in parallel into temporary files, which are then joined. Memory holds only a small entry
 * for each object. Two dumps of the same objects have identical files. The directory gets its final name when it is
 * complete and synced to disk.
 */
public final class DumpWriter {

    private static final int NAMED = 5;
    private static final String IGNORE_ALL = "# A dump can contain Secrets in plain text.\n*\n";

    private final String tool;
    private final Clock clock;

    /**
     * Creates a writer.
     *
     * @param tool the name and version of this program, for {@code dump.json}
     * @param clock provides the creation time of dumps
     */
    public DumpWriter(String tool, Clock clock) {
        this.tool = tool;
        this.clock = clock;
    }

    /**
     * Writes a dump.
     *
     * <p>A kind that cannot be read completely is left out and listed in {@link DumpResult#gaps}; the dump is then
     * incomplete. Incomplete objects are written, but listed too. If an existing dump is replaced by an incomplete or
     * empty one, it is kept beside it.
     *
     * @param source where the objects come from
     * @param directory the dump directory, whose parent must exist
     * @throws Problem if no kind is selected ({@link ExitCode#USAGE}), the directory exists ({@link ExitCode#REFUSED})
     *     or cannot be written, or nothing at all could be read; nothing is left behind then
     * @throws java.util.concurrent.CancellationException if the thread is interrupted; nothing is left behind then
     */
    public DumpResult write(ObjectSource source, Path directory, DumpOptions options) {
        List<ResourceKind> kinds = DumpKinds.of(source, options);
        if (kinds.isEmpty()) {
            throw new Problem(ExitCode.USAGE, DumpMessage.NO_KIND_SELECTED);
        }
        try (StagedDump staging = StagedDump.create(directory, options.force())) {
            try {
                // First, so that it also covers what a killed process leaves.
                writeFile(staging, DumpFiles.GITIGNORE, IGNORE_ALL.getBytes(StandardCharsets.US_ASCII));
            } catch (IOException e) {
                throw DumpWriteFailure.of(e, directory);
            }
            var spools = new ConcurrentHashMap<GroupKind, KindSpool>();
            Capture capture = capture(source, kinds, options, staging, spools);
            if (capture.results().isEmpty() && !capture.complete()) {
                throw nothing(capture.gaps());
            }
            List<DumpResult.OmittedKind> others = OmittedKindCounter.count(source, kinds, options);
            var written = new ArrayList<DumpResult.DumpedKind>();
            var gaps = new ArrayList<>(capture.gaps());
            long bytes;
            Map<Sanitizer.Reason, Long> leftOut;
            try {
                bytes = join(kinds, spools, new DumpedOwners(source, options, spools), staging, written);
                leftOut = leftOut(spools);
                gaps.addAll(partial(written));
                writeFile(
                        staging,
                        DumpFiles.MANIFEST,
                        manifest(source, options, written, others, leftOut, gaps)
                                .toJson());
            } catch (IOException e) {
                throw DumpWriteFailure.of(e, directory);
            }
            boolean empty = written.stream().allMatch(kind -> kind.objects() == 0);
            Optional<Path> keptAside = staging.publish(options.force(), empty || !gaps.isEmpty());
            return new DumpResult(directory, written, others, leftOut, gaps, remarks(kinds, spools), bytes, keptAside);
        }
    }

    private static Capture capture(
            ObjectSource source,
            List<ResourceKind> kinds,
            DumpOptions options,
            StagedDump staging,
            Map<GroupKind, KindSpool> spools) {
        try {
            return Capture.run(source, kinds, DumpKinds.selection(kinds, options), options.parallelism(), kind -> {
                Path file = staging.directory().resolve("spool-" + kind.resourceName());
                var spool = new KindSpool(source, kind, staging.target(), file, options);
                spools.put(kind.groupKind(), spool);
                return spool;
            });
        } catch (Capture.WriteFailure e) {
            throw e.problem();
        } finally {
            closeAll(spools.values(), staging.target());
        }
    }

    /** An interrupted capture does not close its sinks. */
    private static void closeAll(Iterable<KindSpool> spools, Path target) {
        for (KindSpool spool : spools) {
            try {
                spool.close();
            } catch (IOException e) {
                throw DumpWriteFailure.of(e, target);
            }
        }
    }

    private static Problem nothing(List<Gap> gaps) {
        Problem first = gaps.getFirst().problem();
        return new Problem(first, first.exitCode(), DumpMessage.NOTHING_READ, first);
    }

    /** Writes the three files and returns their total size. */
    private static long join(
            List<ResourceKind> kinds,
            Map<GroupKind, KindSpool> spools,
            Sanitizer.Owners owners,
            StagedDump staging,
            List<DumpResult.DumpedKind> written)
            throws IOException {
        long bytes = 0;
        for (String name : DumpFiles.DATA) {
            try (FileChannel file = StagedDump.newChannel(staging.directory().resolve(name))) {
                for (ResourceKind kind : kinds) {
                    KindSpool spool = spools.get(kind.groupKind());
                    if (name.equals(DumpFiles.of(kind.groupKind())) && spool != null) {
                        spool.appendTo(file, owners).ifPresent(written::add);
                    }
                }
                file.force(true);
                bytes += file.size();
            }
        }
        return bytes;
    }

    /** Returns gaps for kinds with incomplete objects. */
    private static List<Gap> partial(List<DumpResult.DumpedKind> written) {
        return written.stream()
                .filter(kind -> kind.partial().count() > 0)
                .map(kind -> new Gap(
                        kind.kind().resourceName(),
                        new Problem(
                                ExitCode.INCOMPLETE,
                                DumpMessage.PARTIAL_OBJECTS,
                                kind.partial().count(),
                                kind.partial().named().keySet().stream()
                                        .limit(NAMED)
                                        .map(name -> name.namespace().isEmpty()
                                                ? name.name()
                                                : name.namespace() + "/" + name.name())
                                        .collect(Collectors.joining(", ")),
                                kind.partial().causes().stream().limit(NAMED).collect(Collectors.joining(", ")),
                                PartialObjects.isOfOtherServers(kind.partial().causes()) ? 1 : 0)))
                .toList();
    }

    private static List<DumpResult.Remark> remarks(List<ResourceKind> kinds, Map<GroupKind, KindSpool> spools) {
        return kinds.stream()
                .flatMap(kind -> Optional.ofNullable(spools.get(kind.groupKind())).stream())
                .flatMap(spool -> spool.remarks().stream())
                .toList();
    }

    private static Map<Sanitizer.Reason, Long> leftOut(Map<GroupKind, KindSpool> spools) {
        var counts = new EnumMap<Sanitizer.Reason, Long>(Sanitizer.Reason.class);
        for (KindSpool spool : spools.values()) {
            spool.leftOut().forEach((reason, count) -> counts.merge(reason, count, Long::sum));
        }
        return counts;
    }

    private DumpManifest manifest(
            ObjectSource source,
            DumpOptions options,
            List<DumpResult.DumpedKind> written,
            List<DumpResult.OmittedKind> others,
            Map<Sanitizer.Reason, Long> leftOut,
            List<Gap> gaps) {
        var reasons = new TreeMap<String, Long>();
        leftOut.forEach((reason, count) ->
                reasons.put(reason.name().toLowerCase(Locale.ROOT).replace('_', '-'), count));
        Selection selection = SelectionIntersection.of(source.coverage().selection(), options.selection());
        SanitizeOptions scrub = source.coverage().sanitized().and(options.sanitize());
        if (!scrub.systemNamespaces()) {
            selection = SelectionIntersection.of(
                    selection, Selection.ALL.withNamespaces(List.of(), DumpDescription.SYSTEM_NAMESPACES));
        }
        return new DumpManifest(
                tool,
                clock.instant(),
                source.provenance(),
                scrub,
                selection,
                written,
                others,
                reasons,
                gaps,
                source.coverage().excerpt(),
                source.coverage().limits());
    }

    private static void writeFile(StagedDump staging, String name, byte[] content) throws IOException {
        try (FileChannel file = StagedDump.newChannel(staging.directory().resolve(name))) {
            var rest = ByteBuffer.wrap(content);
            while (rest.hasRemaining()) {
                file.write(rest);
            }
            file.force(true);
        }
    }
}
