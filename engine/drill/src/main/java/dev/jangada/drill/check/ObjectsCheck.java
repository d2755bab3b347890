package dev.jangada.drill.check;

import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.format.BackedUpKind;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.concurrent.Workers;
import dev.jangada.drill.controlplane.DrillControlPlane;
import dev.jangada.drill.report.Check;
import dev.jangada.drill.report.CheckResult;
import dev.jangada.drill.report.DrillReport;
import dev.jangada.etcd.storage.mvcc.KeyState;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.storage.KeyLayout;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.problem.LocalizedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads the object of every key in a snapshot through the API server, and compares it with the backup. */
public final class ObjectsCheck {

    /** More would only raise the API server's memory: a drill has little CPU. */
    private static final int PARALLEL_KINDS = 2;

    private static final int PROGRESS_INTERVAL_OBJECTS = 500;

    private final DrillControlPlane plane;
    private final KeyState keys;
    private final List<KeyRange> ranges;
    private final ObjectSource backup;
    private final Set<GroupKind> fromApi;

    /**
     * Prepares the check.
     *
     * @param keys the keys at the revision that the control plane was restored to
     * @param backup the objects in the backup, at that revision
     */
    public ObjectsCheck(DrillControlPlane plane, KeyState keys, ObjectSource backup, BackupManifest manifest) {
        this.plane = plane;
        this.keys = keys;
        this.ranges = KeyRange.all(keys, KeyLayout.withPrefix(prefix()));
        this.backup = backup;
        this.fromApi = manifest.kinds().stream()
                .filter(kind -> kind.origins().contains(BackedUpKind.Origin.API))
                .map(kind -> kind.kind().groupKind())
                .collect(Collectors.toSet());
    }

    private String prefix() {
        return plane.node().value("etcd-prefix").orElse(KeyLayout.DEFAULT_PREFIX);
    }

    /** Whether a KMS plugin has encrypted any value, so that the API server may not start or get ready without it. */
    public boolean needsKms() {
        return IntStream.range(0, keys.size()).mapToObj(keys::get).anyMatch(KeyRange::needsKms);
    }

    /**
     * Reads all resources with the API server that runs now.
     *
     * @param progress receives the number of keys that are done, and the total
     */
    public List<KindResult> read(BiConsumer<Long, Long> progress) {
        long total = ranges.stream().mapToLong(KeyRange::size).sum();
        var done = new AtomicLong();
        Runnable counter = () -> {
            if (done.incrementAndGet() % PROGRESS_INTERVAL_OBJECTS == 0) {
                synchronized (done) {
                    progress.accept(done.get(), total);
                }
            }
        };
        var results = new ArrayList<KindResult>();
        Consumer<KindResult> collector = results::add;
        Workers.inOrder(
                ranges,
                PARALLEL_KINDS,
                range -> {
                    Optional<ResourceKind> kind = kindOf(range.resource());
                    boolean isFromApi = kind.filter(found -> fromApi.contains(found.groupKind()))
                            .isPresent();
                    return new KindCheck(range, backup, kind, isFromApi, counter).run(new Requests(plane));
                },
                collector);
        progress.accept(total, total);
        return results;
    }

    private Optional<ResourceKind> kindOf(KeyLayout.Resource resource) {
        boolean isGroupKnown = resource.builtin() || !resource.group().isEmpty();
        return backup.kinds().all().stream()
                .filter(kind -> kind.plural().equals(resource.plural()))
                .filter(kind -> isGroupKnown
                        ? kind.groupKind().group().equals(resource.group())
                        : kind.group().matches("[^.]*|.*\\.k8s\\.io"))
                .findFirst();
    }

    /** The totals for a report. */
    public DrillReport.Counts counts(List<KindResult> kinds) {
        return new DrillReport.Counts(
                keys.size(),
                sum(kinds, KindResult::returned),
                sum(kinds, KindResult::equal),
                sum(kinds, KindResult::decrypted));
    }

    /** The statements for a report. */
    public List<CheckResult> results(List<KindResult> kinds) {
        if (kinds.isEmpty()) {
            return List.of(CheckResult.failed(Check.KEYS, CheckMessage.NO_OBJECTS, prefix()));
        }
        var results = new ArrayList<CheckResult>();
        kinds.forEach(kind -> addFindings(kind, results));
        addKindsWithoutKeys(results);
        DrillReport.Counts counts = counts(kinds);
        long others = counts.keys() - sum(kinds, KindResult::keys);
        if (sum(kinds, kind -> kind.unreadable().count() + kind.undecryptable().count()) == 0) {
            results.add(CheckResult.passed(Check.KEYS, CheckMessage.KEYS_RETURNED, counts.objects(), others));
        }
        if (counts.equal() > 0
                && results.stream()
                        .noneMatch(result ->
                                result.check() == Check.OBJECTS && result.state() == DrillRecord.State.FAILED)) {
            results.add(CheckResult.passed(Check.OBJECTS, CheckMessage.OBJECTS_EQUAL, counts.equal()));
        }
        if (counts.decrypted() > 0 && sum(kinds, kind -> kind.undecryptable().count()) == 0) {
            results.add(CheckResult.passed(Check.ENCRYPTION, CheckMessage.DECRYPTED, counts.decrypted()));
        }
        addUnchecked(results, kinds, kind -> kind.isServed() ? 0 : kind.keys(), Check.KEYS, CheckMessage.NOT_SERVED);
        addUnchecked(results, kinds, KindResult::needWebhook, Check.KEYS, CheckMessage.NEEDS_WEBHOOK);
        addUnchecked(results, kinds, KindResult::untried, Check.KEYS, CheckMessage.NOT_REQUESTED);
        addUnchecked(results, kinds, KindResult::uncompared, Check.OBJECTS, CheckMessage.NOT_COMPARED);
        addUnchecked(results, kinds, KindResult::kms, Check.ENCRYPTION, CheckMessage.NEEDS_KMS);
        return results;
    }

    private void addFindings(KindResult kind, List<CheckResult> results) {
        if (kind.unreadable().isPresent()) {
            results.add(finding(Check.KEYS, CheckMessage.UNREADABLE, kind.resource(), kind.unreadable()));
        }
        if (kind.undecryptable().isPresent()) {
            results.add(notDecrypted(kind.resource(), kind.undecryptable()));
        }
        if (kind.different().isPresent()) {
            results.add(difference(kind.resource(), kind.different()));
        }
    }

    /** Without the flag, the server's error is about invalid data and does not mention encryption. */
    private CheckResult notDecrypted(String resource, Sample sample) {
        if (plane.node().value("encryption-provider-config").isPresent()) {
            return finding(Check.ENCRYPTION, CheckMessage.NOT_DECRYPTED, resource, sample);
        }
        String scheme = ranges.stream()
                .filter(range -> range.resource().name().equals(resource))
                .flatMap(range -> IntStream.range(range.from(), range.to()).mapToObj(keys::get))
                .flatMap(key -> EncryptionConfiguration.scheme(key.valueBytes()).stream())
                .findFirst()
                .orElseThrow();
        return CheckResult.failed(
                Check.ENCRYPTION,
                CheckMessage.NO_ENCRYPTION_FLAG,
                sample.count(),
                resource,
                sample.listed(),
                scheme,
                plane.node().name());
    }

    private static CheckResult finding(Check check, CheckMessage message, String resource, Sample sample) {
        return CheckResult.failed(check, message, sample.count(), resource, sample.listed(), sample.reason());
    }

    private static CheckResult difference(String resource, Sample sample) {
        LocalizedMessage first = switch (sample.reason()) {
            case KindCheck.ONLY_IN_BACKUP -> LocalizedMessage.of(CheckMessage.NOT_IN_SNAPSHOT);
            case KindCheck.NOT_IN_BACKUP -> LocalizedMessage.of(CheckMessage.ONLY_IN_SNAPSHOT);
            default -> LocalizedMessage.of(CheckMessage.FIELD_DIFFERS, sample.reason());
        };
        return CheckResult.failed(
                Check.OBJECTS, CheckMessage.OBJECTS_DIFFER, sample.count(), resource, sample.listed(), first);
    }

    /** Objects from aggregated APIs or from a separate etcd for Events have no keys. All others must have one. */
    private void addKindsWithoutKeys(List<CheckResult> results) {
        Set<ResourceKind> withKeys = ranges.stream()
                .flatMap(range -> kindOf(range.resource()).stream())
                .collect(Collectors.toSet());
        var elsewhere = new ArrayList<String>();
        for (ResourceKind kind : backup.kinds().all()) {
            if (withKeys.contains(kind)) {
                continue;
            }
            var found = new AtomicReference<>(Sample.NONE);
            var _ = backup.read(
                    kind,
                    Selection.ALL,
                    object -> found.updateAndGet(
                            sample -> sample.with(NamespacedName.of(object), KindCheck.ONLY_IN_BACKUP)));
            Sample objects = Objects.requireNonNull(found.get());
            if (objects.isPresent() && fromApi.contains(kind.groupKind())) {
                elsewhere.add(kind.resourceName());
            } else if (objects.isPresent()) {
                results.add(difference(kind.resourceName(), objects));
            }
        }
        if (!elsewhere.isEmpty()) {
            results.add(
                    CheckResult.notChecked(Check.OBJECTS, CheckMessage.STORED_ELSEWHERE, String.join(", ", elsewhere)));
        }
    }

    private static void addUnchecked(
            List<CheckResult> results,
            List<KindResult> kinds,
            ToLongFunction<KindResult> count,
            Check check,
            CheckMessage message) {
        String names = kinds.stream()
                .filter(kind -> count.applyAsLong(kind) > 0)
                .map(KindResult::resource)
                .collect(Collectors.joining(", "));
        if (!names.isEmpty()) {
            results.add(CheckResult.notChecked(check, message, sum(kinds, count), names));
        }
    }

    private static long sum(List<KindResult> kinds, ToLongFunction<KindResult> count) {
        return kinds.stream().mapToLong(count).sum();
    }
}
