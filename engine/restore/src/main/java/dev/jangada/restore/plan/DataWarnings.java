package dev.jangada.restore.plan;

import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.source.SourceObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/** Adds to the entry of a PVC what is wrong with the data that the PVC will have. Thread-safe. */
final class DataWarnings {
    private final DataRules data;
    private final SourceObjects objects;
    private final Map<ObjectKey, Reason> besideSurvivors = new ConcurrentSkipListMap<>();

    DataWarnings(DataRules data, SourceObjects objects) {
        this.data = data;
        this.objects = objects;
    }

    /** The entry of an object of the source, with the warnings if the object is a PVC. */
    PlanEntry addTo(KubeObject source, PlanEntry entry) {
        Optional<Consequence> warning = data.ofClaim(source).warning();
        if (warning.isEmpty() && !entry.writesData()) {
            return entry;
        }
        var consequences = new ArrayList<>(entry.consequences());
        Optional<ObjectKey> survivor = survivorBeside(entry);
        survivor.ifPresent(other -> besideSurvivors.put(
                entry.target(),
                Reason.of(RestoreMessage.DATA_BESIDE_SURVIVOR, entry.target().path(), other.name())));
        if (survivor.isPresent() || getsBadFiles(entry)) {
            consequences.add(new Consequence(ConsequenceType.VOLUME_DATA_BAD, entry.target(), ""));
        }
        if (data.ofClaim(source).hasLostItsData()) {
            // That the data is gone says more than that the new volume is empty.
            consequences.removeIf(other -> other.type() == ConsequenceType.VOLUME_EMPTY);
        }
        warning.ifPresent(consequences::add);
        return entry.toBuilder().consequences(consequences).build();
    }

    private boolean getsBadFiles(PlanEntry pvc) {
        return pvc.writesData()
                && data.backups().filter(stored -> stored.isBad(pvc.source())).isPresent();
    }

    /** A PVC that keeps the current log or data of a database whose other part gets backed-up files. */
    private Optional<ObjectKey> survivorBeside(PlanEntry pvc) {
        return data.backups().filter(_ -> pvc.has(PlannedData.Use.NEW_VOLUME) && pvc.writesData()).stream()
                .flatMap(stored -> stored.restOfServer(pvc.source()).stream())
                .flatMap(other -> objects.get(other).stream())
                .filter(data::keepsItsFiles)
                .map(KubeObject::key)
                .findFirst();
    }

    /** The notes for the plan's header. */
    List<Reason> notes() {
        return List.copyOf(besideSurvivors.values());
    }
}
