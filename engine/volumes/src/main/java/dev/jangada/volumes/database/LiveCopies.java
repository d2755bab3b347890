package dev.jangada.volumes.database;

import dev.jangada.files.UserText;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.OnOff;
import dev.jangada.volumes.exec.AnnotatedPod;
import dev.jangada.volumes.mount.VolumeApi;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What users can do about live copies of a database: accept them, or add a dump command. */
public final class LiveCopies {
    /** On a PVC or its Pod, says that the user accepts live copies of its database. */
    private static final String ACCEPT_ANNOTATION = "jangada.dev/accept-live";

    private LiveCopies() {}

    /** Whether the user accepts live copies of the database in a PVC. */
    public static boolean areAccepted(KubeObject claim, List<KubeObject> users) {
        return Stream.concat(Stream.of(claim), users.stream())
                .map(object -> UserText.trimmed(VolumeApi.annotation(object.tree(), ACCEPT_ANNOTATION)))
                .anyMatch(value -> OnOff.parse(value).orElse(false));
    }

    /** The command that accepts them. */
    public static String acceptCommand(KubeObject claim) {
        return "kubectl annotate pvc -n %s %s %s=true".formatted(claim.namespace(), claim.name(), ACCEPT_ANNOTATION);
    }

    /**
     * The warning for a copy that was made while the database was running, with the annotations that fix it.
     *
     * @param users the Pods that use the PVC
     * @param hasHooks whether the settings allow dump commands
     */
    public static LocalizedMessage warning(
            Database database, KubeObject claim, List<KubeObject> users, boolean hasHooks) {
        String name = claim.namespace() + "/" + claim.name();
        Optional<KubeObject> annotated =
                users.stream().filter(DatabaseDump::isIn).findFirst();
        if (annotated.isPresent()) {
            return LocalizedMessage.of(
                    DatabaseWarning.DATABASE_NOT_DUMPED,
                    name,
                    database.product(),
                    annotated.get().name(),
                    hasHooks ? 1 : 0);
        }
        return database.command().isEmpty()
                ? LocalizedMessage.of(
                        DatabaseWarning.DATABASE_WITHOUT_COMMAND, name, database.product(), acceptCommand(claim))
                : LocalizedMessage.of(
                        DatabaseWarning.DATABASE_COPIED_LIVE,
                        name,
                        database.product(),
                        annotations(database, claim, users)
                                .replaceFirst("\\S*\\b(MOUNT_)?PATH\\b\\S*(?= \\.dump)", "/path/to/database"),
                        hasHooks ? 1 : 0);
    }

    /** The annotations that ask for a dump of a database, one on each line. */
    private static String annotations(Database database, KubeObject claim, List<KubeObject> users) {
        return users.stream()
                .map(AnnotatedPod::of)
                .flatMap(pod -> database.containers(pod.tree())
                        .flatMap(container -> pod.mounts()
                                .filter(mount -> mount.container()
                                        .equals(container.path("name").asText())))
                        .filter(mount -> mount.claim().equals(Optional.of(claim.name())))
                        .map(mount -> annotations(database, pod, mount)))
                .findFirst()
                .orElse(DatabaseDump.COMMAND_ANNOTATION + ": " + database.command());
    }

    private static String annotations(Database database, AnnotatedPod pod, AnnotatedPod.VolumeMount mount) {
        String inVolume = Sqlite.MOUNT_PLACEHOLDER + (mount.subPath().isEmpty() ? "" : mount.subPath() + "/");
        String line = DatabaseDump.COMMAND_ANNOTATION + ": "
                + database.command().replace(inVolume, Sqlite.safe(mount.path()) + "/");
        return mount.container().equals(pod.tree().at("/spec/containers/0/name").asText())
                ? line
                : line + "\n" + DatabaseDump.CONTAINER_ANNOTATION + ": " + mount.container();
    }
}
