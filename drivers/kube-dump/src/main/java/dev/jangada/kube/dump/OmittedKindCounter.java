package dev.jangada.kube.dump;

import dev.jangada.kube.model.Capture;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.sanitize.Sanitizer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the objects of kinds that a dump of the basic kinds leaves out, so that users notice while the cluster still
 * exists.
 */
final class OmittedKindCounter {

    private OmittedKindCounter() {}

    /**
     * Counts the objects.
     *
     * @param written the kinds in the dump
     * @return kinds with at least one object, in the order of a dump, without unreadable ones
     */
    static List<DumpResult.OmittedKind> count(ObjectSource source, List<ResourceKind> written, DumpOptions options) {
        List<GroupKind> there = written.stream().map(ResourceKind::groupKind).toList();
        List<ResourceKind> others = DumpKinds.of(source, options.withAllKinds()).stream()
                .filter(kind -> !there.contains(kind.groupKind()))
                .toList();
        // For an approximate number, it does not matter whether an object's controller exists.
        var sanitizer = new Sanitizer(options.sanitize(), _ -> true);
        Map<GroupKind, AtomicLong> counts = new ConcurrentHashMap<>();
        Capture capture = Capture.run(source, others, options.selection(), options.parallelism(), kind -> {
            AtomicLong count = counts.computeIfAbsent(kind.groupKind(), _ -> new AtomicLong());
            return (Counting) object -> {
                if (sanitizer.apply(object) instanceof Sanitizer.Kept) {
                    count.incrementAndGet();
                }
            };
        });
        return capture.results().stream()
                .map(reading -> new DumpResult.OmittedKind(
                        reading.kind(),
                        Optional.ofNullable(counts.get(reading.kind().groupKind()))
                                .map(AtomicLong::get)
                                .orElse(0L)))
                .filter(other -> other.objects() > 0)
                .toList();
    }

    /** Only counts the objects. */
    @FunctionalInterface
    private interface Counting extends Capture.KindSink {
        @Override
        void accept(KubeObject object);
    }
}
