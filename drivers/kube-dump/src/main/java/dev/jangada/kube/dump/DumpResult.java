package dev.jangada.kube.dump;

import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.PartialObjects;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.problem.LocalizedMessage;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of writing a dump.
 *
 * @param kinds the covered kinds in order, including those without objects
 * @param omittedKinds kinds that have objects in the source but are not in the dump, because only the basic kinds
 *     were requested
 * @param leftOut number of objects left out, by reason
 * @param gaps kinds that could not be read or have incomplete objects; if there are any, the dump is incomplete
 * @param remarks objects to review after conversion to a current version, and those that could not be converted
 * @param bytes the total size of the three files
 * @param keptAside the replaced dump, if it was kept because the new one is incomplete or empty, or because deleting
 *     failed
 */
public record DumpResult(
        Path directory,
        List<DumpedKind> kinds,
        List<OmittedKind> omittedKinds,
        Map<Sanitizer.Reason, Long> leftOut,
        List<Gap> gaps,
        List<Remark> remarks,
        long bytes,
        Optional<Path> keptAside) {

    public DumpResult {
        kinds = List.copyOf(kinds);
        omittedKinds = List.copyOf(omittedKinds);
        leftOut = Map.copyOf(leftOut);
        gaps = List.copyOf(gaps);
        remarks = List.copyOf(remarks);
    }

    /**
     * A kind that is not in the dump although it has objects.
     *
     * @param kind the kind with the source's preferred version
     * @param objects number of objects that would have been written, at least 1
     */
    public record OmittedKind(ResourceKind kind, long objects) {}

    /** A remark about one object. */
    public record Remark(ObjectKey object, LocalizedMessage note) {}

    /**
     * Statistics of one kind in a dump.
     *
     * @param kind the kind with the version that was read
     * @param objects number of written objects
     * @param bytes their total size in bytes
     * @param revisions the revisions at which the objects were read, if the source has them; several if they are from
     *     different times
     * @param spansRevisions whether the revision changed while the kind was read
     * @param partial the incomplete objects, which contain fields of a newer version
     */
    public record DumpedKind(
            ResourceKind kind,
            long objects,
            long bytes,
            List<String> revisions,
            boolean spansRevisions,
            PartialObjects partial) {

        public DumpedKind {
            revisions = List.copyOf(revisions);
        }
    }

    /** Returns the total number of written objects. */
    public long objects() {
        return kinds.stream().mapToLong(DumpedKind::objects).sum();
    }

    /** Whether everything requested was read completely. */
    public boolean complete() {
        return gaps.isEmpty();
    }
}
