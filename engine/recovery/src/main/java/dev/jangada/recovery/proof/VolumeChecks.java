package dev.jangada.recovery.proof;

import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.volumes.ImportedImages;
import dev.jangada.recovery.volumes.RecoveredData;
import dev.jangada.recovery.volumes.VolumeAction;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Says whether the Pods of a recovered cluster have their data. */
public final class VolumeChecks {

    private VolumeChecks() {}

    /** One result for the restored volumes, one for those that are empty, and one for those of which nothing is known. */
    public static List<Check> of(RecoveredData data) {
        var checks = new ArrayList<Check>();
        int restored = data.volumes(VolumeAction.RESTORE).size();
        if (restored > 0) {
            checks.add(Check.ok(Check.Subject.VOLUMES, ProofMessage.VOLUMES_RESTORED, restored));
        }
        List<String> empty = names(data, VolumeAction.SKIP, VolumeAction.NO_BACKUP);
        if (!empty.isEmpty()) {
            checks.add(
                    Check.failed(Check.Subject.VOLUMES, ProofMessage.VOLUMES_EMPTY, empty.size(), NameList.of(empty)));
        }
        List<String> unknown = names(data, VolumeAction.UNCHECKED, VolumeAction.OTHER_STORAGE);
        if (!unknown.isEmpty()) {
            checks.add(Check.unknown(
                    Check.Subject.VOLUMES, ProofMessage.VOLUMES_UNCHECKED, unknown.size(), NameList.of(unknown)));
        }
        return checks;
    }

    /** Whether a missing image matters is shown by the check of the workloads. */
    public static List<Check> of(ImportedImages images) {
        var checks = new ArrayList<Check>();
        if (images.count() > 0 || images.failures().isEmpty()) {
            checks.add(Check.ok(
                    Check.Subject.IMAGES,
                    ProofMessage.IMAGES_IMPORTED,
                    images.count(),
                    images.alwaysPulling().size(),
                    NameList.of(images.alwaysPulling()),
                    images.command()));
        }
        images.failures().stream()
                .findFirst()
                .ifPresent(first -> checks.add(Check.unknown(
                        Check.Subject.IMAGES,
                        ProofMessage.IMAGES_NOT_IMPORTED,
                        images.failures().size(),
                        first,
                        images.command())));
        return checks;
    }

    /** The result if the backup's volumes cannot be listed. */
    public static Check unknown(Problem reason) {
        return Check.unknown(Check.Subject.VOLUMES, ProofMessage.VOLUMES_UNKNOWN, reason);
    }

    private static List<String> names(RecoveredData data, VolumeAction... actions) {
        return Stream.of(actions)
                .flatMap(action -> data.volumes(action).stream())
                .map(RecoveredData.Volume::pvc)
                .toList();
    }
}
