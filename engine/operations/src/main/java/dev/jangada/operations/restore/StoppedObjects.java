package dev.jangada.operations.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.AtomicFile;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.dump.convert.VersionConverter;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.transform.WorkloadSuspension;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.source.DesiredState;
import dev.jangada.restore.source.SourceObjects;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The objects that a stopped restore leaves for {@code jangada restore start}, in files with one JSON document per line. */
final class StoppedObjects {
    private StoppedObjects() {}

    /**
     * Saves the objects that a plan holds back until the start, so that the start needs neither the source nor its passphrase.
     *
     * @throws Problem if the source cannot be read, or the file cannot be written
     */
    static void saveHeldBack(Plan plan, RestoreFolder folder, ObjectSource source) {
        RestoreOptions options = plan.header().options();
        if (!(options.stopsWorkloads() || plan.header().hasNote(RestoreMessage.OBJECTS_HELD_BACK))
                || Files.exists(folder.heldBackObjects())) {
            return;
        }
        var objects = new SourceObjects(source, options);
        var desiredState =
                new DesiredState(options, objects, new VersionConverter(), RestoreTransform.of(options, source));
        write(
                folder,
                folder.heldBackObjects(),
                out -> plan.entries((entry, _) -> {
                    if (entry.isLeftForStart()) {
                        objects.get(entry.source()).ifPresent(object -> {
                            if (desiredState.of(object, entry.kind(), entry.consequences())
                                    instanceof DesiredState.Ready ready) {
                                out.accept(ready.desired().tree());
                            }
                        });
                    }
                }));
    }

    /**
     * Writes the source of a start: the workloads that are still stopped, as they are now but started, and the objects that are still held
     * back. Changes that users have made to stopped workloads are kept that way.
     *
     * @param done the restore that has stopped them
     * @param start the folder of the start
     * @param force whether to start what is held back because of a known danger
     * @return the number of objects that stay held back
     */
    static long writeStarted(RestoreFolder done, RestoreFolder start, ObjectSource cluster, boolean force) {
        var unsafe = new HashSet<ObjectKey>();
        var untriedImages = new HashMap<ObjectKey, String>();
        var workloads = new HashMap<ResourceKind, Set<ObjectKey>>();
        var heldBack = new HashMap<ObjectKey, PlanEntry>();
        Plan.open(done.plan()).entries((entry, _) -> {
            if (entry.isHeldBack() && !force) {
                unsafe.add(entry.target());
            }
            entry.consequences().stream()
                    .filter(consequence -> consequence.type() == ConsequenceType.NEWER_TEMPLATE && !force)
                    .forEach(consequence -> untriedImages.put(entry.target(), consequence.detail()));
            if (entry.isLeftForStart()) {
                heldBack.put(entry.target(), entry);
            } else if (WorkloadSuspension.canStop(entry.kind().groupKind()) && entry.action() != Action.DELETE) {
                workloads.computeIfAbsent(entry.kind(), _ -> new HashSet<>()).add(entry.target());
            }
        });
        var remaining = new LongAdder();
        write(start, start.objectsToStart(), file -> {
            BiConsumer<ObjectKey, JsonNode> out = (key, object) -> {
                if (unsafe.contains(key) || PodTemplates.images(object).equals(untriedImages.get(key))) {
                    remaining.increment();
                } else {
                    file.accept(object);
                }
            };
            workloads.forEach((kind, keys) -> resume(cluster, kind, keys, out));
            if (!heldBack.isEmpty()) {
                readHeldBack(done, object -> {
                    PlanEntry entry = heldBack.get(object.key());
                    if (entry != null && isUntouched(cluster, entry)) {
                        out.accept(object.key(), object.tree());
                    }
                });
            }
        });
        return remaining.sum();
    }

    private static void resume(
            ObjectSource cluster, ResourceKind kind, Set<ObjectKey> keys, BiConsumer<ObjectKey, JsonNode> out) {
        List<Glob> namespaces =
                keys.stream().map(ObjectKey::namespace).distinct().map(Glob::of).toList();
        var _ = cluster.read(kind, Selection.ALL.withNamespaces(namespaces, List.of()), live -> {
            ObjectNode tree = live.tree();
            if (keys.contains(live.key()) && WorkloadSuspension.isStopped(kind.groupKind(), tree)) {
                WorkloadSuspension.resume(tree);
                out.accept(live.key(), tree);
            }
        });
    }

    /** Whether an object is still missing, or still as the plan has seen it. */
    private static boolean isUntouched(ObjectSource cluster, PlanEntry entry) {
        return cluster.get(entry.kind(), entry.namespace(), entry.name())
                .map(KubeObject::resourceVersion)
                .equals(entry.live().map(PlanEntry.Live::resourceVersion));
    }

    private static void readHeldBack(RestoreFolder done, Consumer<KubeObject> consumer) {
        try (Stream<String> lines = Files.lines(done.heldBackObjects())) {
            lines.forEach(line -> consumer.accept(KubeObject.of(line.getBytes(StandardCharsets.UTF_8))));
        } catch (IOException e) {
            throw new Problem(
                    e,
                    ExitCode.FAILED,
                    ApplyMessage.HELD_BACK_UNREADABLE,
                    done.heldBackObjects(),
                    FileFailure.reason(e));
        }
    }

    private static void write(RestoreFolder folder, Path file, Consumer<Consumer<JsonNode>> objects) {
        try (AtomicFile atomic = AtomicFile.of(file)) {
            objects.accept(tree -> {
                try {
                    atomic.write((tree + "\n").getBytes(StandardCharsets.UTF_8));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            atomic.replace();
        } catch (IOException | UncheckedIOException e) {
            throw JournalFolder.cannotWrite(folder.path(), e);
        }
    }
}
