package dev.jangada.operations.move;

import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.transform.MappingType;
import dev.jangada.restore.data.ClaimTemplates;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * Gives the claim templates of StatefulSets the storage classes that their volumes have after a move within a cluster, or after going back.
 * Otherwise, a chart could be upgraded with neither the old class nor the new one.
 */
record MovedTemplates(Sides sides, MoveJournal journal) {

    /** Can be repeated, even after the classes were swapped with each other. */
    void forward() {
        Map<String, String> classes = sides.request().mappings().of(MappingType.STORAGE_CLASS);
        change(set -> journal.formerClasses(set.key()).isPresent()
                ? (_, now) -> now
                : (_, old) -> classes.getOrDefault(old, old));
    }

    void back() {
        if (!journal.hasReplaced()) {
            return;
        }
        change(set -> (template, now) ->
                journal.formerClasses(set.key()).orElse(Map.of()).getOrDefault(template, now));
    }

    private void change(Function<KubeObject, BinaryOperator<String>> classes) {
        try (LiveSource live = sides.openTarget()) {
            var templates = new ClaimTemplates(live);
            finish(templates);
            for (KubeObject workload : sides.application(live).workloads()) {
                ClaimTemplates.withClasses(workload, classes.apply(workload)).ifPresent(changed -> {
                    if (templates.isAdmitted(changed)) {
                        journal.beginReplacing(workload, changed);
                        finish(templates);
                    } else {
                        sides.target()
                                .notices()
                                .warn(
                                        MoveWarning.MOVE_TEMPLATES_STAY,
                                        workload.key().path());
                    }
                });
            }
        }
    }

    private void finish(ClaimTemplates templates) {
        journal.replacing().ifPresent(set -> {
            templates.replace(set);
            journal.endReplacing();
        });
    }
}
