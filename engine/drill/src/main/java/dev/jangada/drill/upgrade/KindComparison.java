package dev.jangada.drill.upgrade;

import dev.jangada.drill.check.KindResult;
import dev.jangada.drill.check.Sample;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Severity;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares what the current and the next API server do with the objects of a kind. */
final class KindComparison {

    private final Differences found;
    private final Supplier<List<KindResult>> readKeys;
    private @Nullable List<KindResult> keys;

    /** The keys of the snapshot are read only if a list fails, to name the objects that the next server cannot decode. */
    KindComparison(Differences found, Supplier<List<KindResult>> readKeys) {
        this.found = found;
        this.readKeys = readKeys;
    }

    /** Reports the differences; {@code next} is empty if no version of the kind is served. */
    void compare(KindScan current, Optional<KindScan> next) {
        String resource = current.kind().resourceName();
        if (current.failure().isPresent()) {
            found.skip(
                    UpgradeMessage.UNREADABLE_BEFORE,
                    resource,
                    current.failure().get().getMessage());
        } else if (next.isEmpty()) {
            if (current.objects().count() > 0) {
                found.add(Difference.of(Severity.ERROR, resource, UpgradeMessage.NOT_SERVED, resource)
                        .affecting(current.objects()));
            }
        } else if (next.get().failure().isPresent()) {
            unreadable(resource, next.get().failure().get());
        } else {
            validation(resource, current, next.get());
        }
    }

    /** A failed list alone does not block an upgrade: the server must also refuse an object by name. */
    private void unreadable(String resource, ApiStatusException failure) {
        if (keys == null) {
            keys = readKeys.get();
        }
        keys.stream()
                .filter(kind -> kind.resource().equals(resource))
                .flatMap(kind -> Stream.of(kind.unreadable(), kind.undecryptable()))
                .filter(Sample::isPresent)
                .findFirst()
                .ifPresentOrElse(
                        objects -> found.add(new Difference(
                                Severity.ERROR,
                                LocalizedMessage.of(UpgradeMessage.NOT_DECODED, resource, objects.reason()),
                                resource,
                                objects.names(),
                                objects.count())),
                        () -> found.skip(UpgradeMessage.LIST_FAILED, resource, failure.getMessage()));
    }

    private void validation(String resource, KindScan current, KindScan next) {
        var refused = new TreeMap<NamespacedName, String>(next.refused());
        refused.keySet().removeAll(current.refused().keySet());
        refused.keySet().removeAll(current.unanswered());
        if (!refused.isEmpty()) {
            var objects = new Affected();
            refused.keySet().forEach(objects::add);
            found.add(Difference.of(
                            Severity.WARNING,
                            resource,
                            UpgradeMessage.NOT_VALID,
                            resource,
                            refused.firstEntry().getValue())
                    .affecting(objects));
        }
        var warnings = new TreeMap<NamespacedName, List<String>>();
        next.warnings().forEach((name, texts) -> {
            List<String> known = current.warnings().getOrDefault(name, List.of());
            List<String> added =
                    texts.stream().filter(text -> !known.contains(text)).toList();
            if (!added.isEmpty() && !current.unanswered().contains(name)) {
                warnings.put(name, added);
            }
        });
        if (!warnings.isEmpty()) {
            var objects = new Affected();
            warnings.keySet().forEach(objects::add);
            found.add(Difference.of(
                            Severity.NOTE,
                            resource,
                            UpgradeMessage.NEW_WARNING,
                            resource,
                            warnings.firstEntry().getValue().getFirst())
                    .affecting(objects));
        }
        long skipped = next.objects().count() - KindScan.MAX_UPDATES;
        if (skipped > 0) {
            found.skip(UpgradeMessage.NOT_VALIDATED, resource, skipped, KindScan.MAX_UPDATES);
        }
        var unanswered = new HashSet<>(next.unanswered());
        unanswered.addAll(current.unanswered());
        if (!unanswered.isEmpty()) {
            found.skip(UpgradeMessage.VALIDATION_FAILED, resource, unanswered.size());
        }
    }
}
