package dev.jangada.cli.restore;

import dev.jangada.cli.common.ListItemConverter;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.plan.ReplacementPlanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code volumes restore} gives PVCs new volumes. */
final class ReplacementOptions {

    private static final List<String> ONLY_WITH_THESE =
            List.of("--storage-class", "--to-storage-class", "--no-secrets");
    private static final List<String> NOT_WITH_THESE = List.of(
            "--workload",
            "--release",
            "--all",
            "--path",
            "--to-dir",
            "--source-pvc",
            "--no-undo",
            "--missing",
            "--deleted-since",
            "--beside");

    @Option(names = "--lost", descriptionKey = "volumes.restore.lost")
    private boolean isLost;

    @Option(names = "--new-cluster", descriptionKey = "volumes.restore.new-cluster")
    private boolean isNewCluster;

    @Option(
            names = "--storage-class",
            paramLabel = "NAME",
            split = ",",
            converter = ListItemConverter.class,
            descriptionKey = "volumes.restore.storage-class")
    private List<String> storageClasses = new ArrayList<>();

    @Option(names = "--to-storage-class", paramLabel = "NAME", descriptionKey = "volumes.restore.to-storage-class")
    @Nullable
    private String newClass;

    @Option(names = "--no-secrets", descriptionKey = "volumes.restore.no-secrets")
    private boolean noSecrets;

    /**
     * Whether the user wants new volumes.
     *
     * @throws Problem if the options contradict each other
     */
    boolean areChosen(Predicate<String> isGiven) {
        boolean areChosen = isLost || isNewCluster;
        Stream.concat(
                        (areChosen ? NOT_WITH_THESE : ONLY_WITH_THESE).stream(),
                        Stream.of("--new-cluster").filter(_ -> isLost))
                .filter(isGiven)
                .findFirst()
                .ifPresent(option -> {
                    throw areChosen
                            ? new Problem(
                                    ExitCode.USAGE,
                                    RestoreCommandMessage.RESTORE_NOT_WITH_NEW_VOLUMES,
                                    option,
                                    isLost ? "--lost" : "--new-cluster")
                            : new Problem(ExitCode.USAGE, RestoreCommandMessage.RESTORE_ONLY_WITH_NEW_VOLUMES, option);
                });
        return areChosen;
    }

    /** Empty lists select all. */
    ReplacementPlanner.Request request(List<String> namespaces, List<String> pvcs, boolean isForced) {
        Selection selection = Selection.ALL
                .withNamespaces(namespaces.stream().map(Glob::of).toList(), List.of())
                .withNames(pvcs.stream().map(Glob::of).toList(), List.of());
        return new ReplacementPlanner.Request(
                isNewCluster, selection, storageClasses, Optional.ofNullable(newClass), !noSecrets, isForced);
    }
}
