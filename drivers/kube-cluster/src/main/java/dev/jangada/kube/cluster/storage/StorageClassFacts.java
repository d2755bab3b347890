package dev.jangada.kube.cluster.storage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.GroupKind;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a StorageClass tells about its volumes.
 *
 * @param parameters with lowercase keys, because csi-driver-nfs ignores their case
 */
public record StorageClassFacts(String name, Map<String, String> parameters) {
    public static final GroupKind KIND = new GroupKind("storage.k8s.io", "StorageClass");

    /** The templates of CSI Secrets, csi-driver-nfs and nfs-subdir, and the Go templates of local-path. The namespace is left out. */
    private static final Pattern PVC_TEMPLATE =
            Pattern.compile("(?i)(\\$\\{|\\{\\{[^}]*)\\.?pvc\\.(metadata\\.)?(name\\b|labels|annotations)");

    /** The templates for the name of the PersistentVolume, which is unique. */
    private static final Pattern VOLUME_TEMPLATE = Pattern.compile("(?i)pv\\.metadata\\.name|\\.PVName");

    /** The values that Go's {@code strconv.ParseBool} reads as false. */
    private static final Set<String> FALSE = Set.of("0", "f", "F", "false", "False", "FALSE");

    /** What a provisioner does with the files when it deletes a volume. */
    public enum Deletion {
        DELETES,
        RETAINS,
        /** It puts {@code archived-} before the name of the directory. */
        ARCHIVES
    }

    public StorageClassFacts {
        parameters = Map.copyOf(parameters);
    }

    /** Reads a StorageClass. A missing node has no parameters. */
    public static StorageClassFacts of(JsonNode storageClass) {
        var parameters = new HashMap<String, String>();
        storageClass
                .path("parameters")
                .forEachEntry((key, value) -> parameters.put(key.toLowerCase(Locale.ROOT), value.asText()));
        return new StorageClassFacts(storageClass.at("/metadata/name").asText(""), parameters);
    }

    /** The provisioner of a StorageClass; empty if its volumes are created by hand. */
    public static Optional<String> provisioner(JsonNode storageClass) {
        return Optional.of(storageClass.path("provisioner").asText())
                .filter(name -> !name.equals("kubernetes.io/no-provisioner"));
    }

    /** Whether the provisioner chooses a directory or a Secret by the name, labels or annotations of the PVC. */
    public boolean refersToPvcName() {
        return parameters.values().stream()
                .anyMatch(value -> PVC_TEMPLATE.matcher(value).find());
    }

    /** What becomes of the files of a provisioned volume of this class that has the reclaim policy Delete and loses its PVC. */
    public Deletion deletionOf(JsonNode volume) {
        String provisioner = volume.at("/metadata/annotations")
                .path("pv.kubernetes.io/provisioned-by")
                .asText("");
        // Administrators choose the name of nfs-subdir freely, but hardly any other provisioner makes plain NFS
        // volumes.
        return switch (volume.path("spec").has("nfs") ? StorageSystem.NFS_SUBDIR : StorageSystem.of(provisioner)) {
            case NFS_SUBDIR ->
                switch (parameters.getOrDefault("ondelete", "")) {
                    case "delete" -> Deletion.DELETES;
                    case "retain" -> Deletion.RETAINS;
                    default ->
                        FALSE.contains(parameters.getOrDefault("archiveondelete", ""))
                                ? Deletion.DELETES
                                : Deletion.ARCHIVES;
                };
            case CSI_NFS -> {
                // The handle also has the driver's default, which the class does not show.
                String[] fields = volume.at("/spec/csi/volumeHandle").asText("").split("#", -1);
                String policy =
                        fields.length > 4 && !fields[4].isEmpty() ? fields[4] : parameters.getOrDefault("ondelete", "");
                yield switch (policy.toLowerCase(Locale.ROOT)) {
                    case "retain" -> Deletion.RETAINS;
                    case "archive" -> Deletion.ARCHIVES;
                    default -> Deletion.DELETES;
                };
            }
            case CEPHFS, OTHER -> Deletion.DELETES;
        };
    }

    /** Whether the provisioner derives the same directory from two PVCs, because its pattern has nothing in which they differ. */
    public boolean givesSameDirectory(JsonNode pvc, JsonNode other) {
        String pattern = directoryPattern();
        return PVC_TEMPLATE.matcher(pattern).find()
                && !VOLUME_TEMPLATE.matcher(pattern).find()
                && Stream.of("namespace", "name", "labels", "annotations")
                        .filter(field -> Pattern.compile("(?i)pvc\\.(metadata\\.)?" + field + "\\b")
                                .matcher(pattern)
                                .find())
                        .allMatch(field -> used(pvc, field, pattern).equals(used(other, field, pattern)));
    }

    /** The values of a field of the metadata; of labels and annotations, those whose keys are in a pattern. */
    private static Set<String> used(JsonNode pvc, String field, String pattern) {
        JsonNode value = pvc.path("metadata").path(field);
        return value.isTextual()
                ? Set.of(value.asText())
                : value.propertyStream()
                        .filter(entry -> pattern.contains(entry.getKey()))
                        .map(Object::toString)
                        .collect(Collectors.toSet());
    }

    /** Where an archived volume is. Both NFS provisioners put it in the root of their share, however deep the volume was. */
    public Optional<StorageLocation> archiveOf(JsonNode volume) {
        boolean isSubdir = volume.path("spec").has("nfs");
        long depth = Math.max(
                1,
                Stream.of(parameters
                                .getOrDefault(isSubdir ? "pathpattern" : "subdir", "")
                                // The key of a label can have a slash.
                                .replaceAll("\\$\\{[^}]*}", "x")
                                .split("/", -1))
                        .filter(name -> !name.isEmpty())
                        .count());
        return StorageLocation.of(volume.path("spec"))
                .filter(place -> place.path().size() >= depth)
                .map(place -> {
                    List<String> below = place.path()
                            .subList(
                                    place.path().size() - (int) depth,
                                    place.path().size());
                    return place.resolve("../".repeat(below.size()) + "archived-"
                            + (isSubdir ? below.getLast() : String.join("/", below)));
                });
    }

    private String directoryPattern() {
        return parameters.getOrDefault("pathpattern", parameters.getOrDefault("subdir", ""));
    }

    /** Whether a new volume can be an existing directory, because its name does not include that of the volume. */
    public boolean choosesDirectory() {
        return !directoryPattern().isEmpty()
                && !VOLUME_TEMPLATE.matcher(directoryPattern()).find();
    }

    /** Whether a PVC with a new name in a new namespace can get a directory that exists, because the pattern has neither of them. */
    public boolean mayReuseDirectory() {
        String pattern = directoryPattern();
        return choosesDirectory()
                && !Pattern.compile("(?i)pvc\\.(metadata\\.)?name(space)?\\b")
                        .matcher(pattern)
                        .find();
    }
}
