package dev.jangada.operations.restore;

import dev.jangada.filetree.StoredTree;
import dev.jangada.operations.source.SourceWarning;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.check.StoredPacks;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlannedData;
import dev.jangada.volumes.restore.NodeVolumes;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/** Finds missing packs while the Pods still run. A write that fails halfway would leave them stopped, on a mix of old and new files. */
final class MissingPacks {

    private MissingPacks() {}

    /**
     * Checks the data with which a plan overwrites volumes.
     *
     * @param resume the arguments of {@code jangada restore resume}
     * @throws Problem if some of it is not in the repository
     */
    static void requireNone(Plan plan, Repository repository, String resume) {
        var overwritten = new ArrayList<PlanEntry>();
        plan.entries((entry, _) -> {
            if (entry.writesData() && entry.has(PlannedData.Use.OVERWRITE)) {
                overwritten.add(entry);
            }
        });
        if (overwritten.isEmpty()) {
            return;
        }
        var store = new VolumeStore(repository);
        VolumeCatalog catalog = store.catalog(Optional.empty());
        StoredPacks packs = repository.nested().orElseThrow().storedPacks();
        for (PlanEntry entry : overwritten) {
            PlannedData data = entry.data().orElseThrow();
            VolumeBackup backup = NodeVolumes.require(catalog, data.files().orElseThrow());
            NodeVolumes.requireLog(store, backup, data.files().orElseThrow(), packs);
            StoredTree files = store.content(backup).files();
            var lost = new LongAdder();
            (data.paths().isEmpty() ? List.of("") : data.paths())
                    .stream()
                            .filter(path -> files.find(path).isPresent())
                            .forEach(path -> files.walk(path, (_, file) -> lost.add(packs.haveContent(file) ? 0 : 1)));
            if (lost.sum() > 0) {
                throw new Problem(
                        ExitCode.REFUSED,
                        SourceWarning.VOLUME_PACKS_MISSING,
                        entry.target().path(),
                        lost.sum(),
                        repository.location(),
                        resume);
            }
        }
    }
}
