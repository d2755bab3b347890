package dev.jangada.restore.plan;

import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.consequence.Handling;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Collects for the header of a plan why the user will not get all that was asked for, and why the restore must not begin. Thread-safe. */
final class UnmetRequests {
    private final RestoreOptions options;
    private final List<Reason> named = new ArrayList<>();
    /** The first of each type. */
    private final Map<ConsequenceType, Consequence> refused = new EnumMap<>(ConsequenceType.class);

    private long heldBack;
    private long unusable;

    UnmetRequests(RestoreOptions options) {
        this.options = options;
    }

    /** Looks at the entry of an object that is not deleted. */
    synchronized void add(PlanEntry entry) {
        // A user who asks for a stopped restore expects that nothing runs.
        if (entry.isHeldBack() && !options.has(RestoreFlag.STOPPED)) {
            heldBack++;
        }
        if (entry.consequences().stream().anyMatch(consequence -> isUnusable(entry, consequence.type()))) {
            unusable++;
        }
        if (options.holdsBack()) {
            entry.consequences().stream()
                    .filter(consequence -> consequence.type().handling() == Handling.REFUSE)
                    .forEach(consequence -> refused.putIfAbsent(consequence.type(), consequence));
        }
        if (!entry.action().writes() && isNamed(entry)) {
            if (entry.data().flatMap(PlannedData::files).isPresent()) {
                named.add(
                        Reason.of(RestoreMessage.NAMED_PVC_KEPT, entry.target().toString()));
            } else if (entry.hasReason(RestoreMessage.DIFFERS)) {
                named.add(Reason.of(
                        RestoreMessage.NAMED_OBJECT_DIFFERS, entry.target().toString()));
            }
        }
    }

    private boolean isUnusable(PlanEntry entry, ConsequenceType type) {
        return type.handling() == Handling.INCOMPLETE
                || (type.handling() == Handling.STOP
                        && type.category() == ConsequenceType.Category.DATA_LOSS
                        && entry.action().writes()
                        && options.holdsBack());
    }

    private boolean isNamed(PlanEntry entry) {
        return options.release().isEmpty()
                && options.selection().names().stream()
                        .anyMatch(name ->
                                name.isLiteral() && name.matches(entry.source().name()));
    }

    /**
     * The notes for the header.
     *
     * @param unrestored the PVCs that do not get their backed-up data
     */
    synchronized List<Reason> notes(List<ObjectKey> unrestored) {
        var notes = new ArrayList<>(named);
        notes.sort(Comparator.comparing(note -> note.arguments().getFirst()));
        long unnamed = unrestored.stream()
                .filter(pvc -> !named.contains(Reason.of(RestoreMessage.NAMED_PVC_KEPT, pvc.toString())))
                .count();
        if (unnamed > 0) {
            notes.add(Reason.of(RestoreMessage.PVCS_KEPT, Long.toString(unnamed)));
        }
        if (unusable > 0) {
            notes.add(Reason.of(RestoreMessage.OBJECTS_UNUSABLE, Long.toString(unusable)));
        }
        if (heldBack > 0) {
            notes.add(Reason.of(RestoreMessage.OBJECTS_HELD_BACK, Long.toString(heldBack)));
        }
        return notes;
    }

    synchronized List<Reason> obstacles() {
        return refusals(refused.values().stream());
    }

    /** An obstacle for the first consequence of each type that keeps a restore from beginning. */
    static List<Reason> refusals(Stream<Consequence> consequences) {
        var types = EnumSet.noneOf(ConsequenceType.class);
        return consequences
                .filter(consequence ->
                        consequence.type().handling() == Handling.REFUSE && types.add(consequence.type()))
                .map(danger -> Reason.quoting(
                        RestoreMessage.KNOWN_DANGER,
                        locale ->
                                List.of(danger.sentence(locale), danger.object().toString())))
                .toList();
    }
}
