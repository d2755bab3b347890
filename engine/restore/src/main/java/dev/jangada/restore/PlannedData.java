package dev.jangada.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import java.util.List;
import java.util.Optional;

/**
 * What a plan does with the data of a PVC.
 *
 * @param files the backed-up files; empty if there are none to write
 * @param paths the paths in the volume that are restored; empty for the whole volume
 * @param savesCurrent whether the data that is overwritten is saved first, for an undo
 * @param isForRealPvc whether the new volume is provisioned for the PVC itself, because its StorageClass refers to it
 * @param replacement present if only the volume of the PVC is restored, and may be another one afterwards
 * @param additions the details of a {@link Use#PUT_BACK}
 */
public record PlannedData(
        Use use,
        Optional<StoredData> files,
        List<String> paths,
        boolean savesCurrent,
        boolean isForRealPvc,
        Optional<Replacement> replacement,
        Additions additions) {

    public PlannedData {
        paths = List.copyOf(paths);
    }

    /** Data that is not put back. */
    public PlannedData(
            Use use,
            Optional<StoredData> files,
            List<String> paths,
            boolean savesCurrent,
            boolean isForRealPvc,
            Optional<Replacement> replacement) {
        this(use, files, paths, savesCurrent, isForRealPvc, replacement, Additions.NONE);
    }

    /**
     * What a put-back adds, besides the missing paths of its backup.
     *
     * @param earlier older backups, oldest first, for the files that the later ones lack
     * @param suffix is appended to each path; can be empty
     * @param skipsExisting whether a file that exists in another version counts as done
     */
    public record Additions(List<StoredData> earlier, String suffix, boolean skipsExisting) {

        public static final Additions NONE = new Additions(List.of(), "", false);
    }

    /** Files that are added to a volume in use. */
    public static PlannedData putBack(StoredData files, List<String> paths, boolean savesCurrent, Additions additions) {
        return new PlannedData(
                Use.PUT_BACK, Optional.of(files), paths, savesCurrent, false, Optional.empty(), additions);
    }

    /** The same paths in the volume, with what a put-back has saved of them. */
    public PlannedData ofSaved(Use other, StoredData saved) {
        return new PlannedData(other, Optional.of(saved), targetPaths(), true);
    }

    /** The paths as the volume gets them. */
    public List<String> targetPaths() {
        return paths.stream().map(path -> path + additions.suffix).toList();
    }

    /** Whether the volume is changed while its Pods run. */
    public boolean needsNoStop() {
        return use == Use.PUT_BACK || use == Use.TAKE_BACK;
    }

    /** Data for which no StorageClass needs the real PVC. */
    public PlannedData(Use use, Optional<StoredData> files, List<String> paths, boolean savesCurrent) {
        this(use, files, paths, savesCurrent, false, Optional.empty());
    }

    /**
     * What creates a PVC again, because it cannot change its volume.
     *
     * @param pvc the PVC before the restore; that of the backup if there is none; for an undo, the one that returns
     * @param storageClass the class of the new volume; empty if nothing can provision one
     * @param node where the new volume must be; empty for any
     */
    public record Replacement(JsonNode pvc, String storageClass, String node) {

        /** A replacement on any node. */
        public Replacement(JsonNode pvc, String storageClass) {
            this(pvc, storageClass, "");
        }

        public String volumeName() {
            return pvc.at("/spec/volumeName").asText("");
        }
    }

    /** Where the files go. */
    public enum Use implements Coded {
        /** Into a new volume, before the PVC is bound to it. Without files, the volume stays empty. */
        NEW_VOLUME("new-volume"),
        /**
         * Into the storage of a PersistentVolume that is restored, before the PVC is bound to it, and only if it is empty. The entry of
         * that volume has this use too, without files.
         */
        IF_EMPTY("if-empty"),
        /** Into the volume of an existing PVC, while its workloads are stopped. Without files, the workloads are only started. */
        OVERWRITE("overwrite"),
        /** Into the volume of an existing PVC while its Pods run, and only where nothing exists. */
        PUT_BACK("put-back"),
        /** It undoes a {@link #PUT_BACK}, whose saved files it has, by deleting those that are unchanged. */
        TAKE_BACK("take-back"),
        /** Into a new volume if that of the PVC cannot be mounted, into that one if it is empty, and otherwise nowhere. */
        IF_LOST("if-lost"),
        /** Into a new volume, which replaces that of the PVC. */
        REPLACE("replace"),
        /** Into a new volume, which waits until someone creates the PVC. */
        RESERVE("reserve"),
        /** There are no files: it undoes one of the last three. */
        PREVIOUS_VOLUME("previous-volume"),
        /** Into a new volume, which stays with its temporary PVC while the workloads run. A later plan with the same ID continues with it. */
        PREPARE("prepare"),
        /** As {@link #REPLACE}, but the workloads are stopped already. It fails if one is started, because its writes would be lost. */
        MOVE("move"),
        /** Nowhere, because the volume still exists. */
        KEPT("kept");

        private final String code;

        Use(String code) {
            this.code = code;
        }

        @Override
        public String code() {
            return code;
        }
    }

    /** The whole data of a volume, of which nothing needs to be saved. */
    public static PlannedData of(Use use, Optional<StoredData> files) {
        return new PlannedData(use, files, List.of(), false);
    }

    /** The same data, in a volume that is provisioned for the PVC itself. */
    public PlannedData forRealPvc() {
        return new PlannedData(use, files, paths, savesCurrent, true, replacement);
    }

    public PlannedData with(Replacement other) {
        return new PlannedData(use, files, paths, savesCurrent, isForRealPvc, Optional.of(other));
    }

    /** Whether the entry restores no object, but only the volume of its PVC. */
    public boolean isDataOnly() {
        return use == Use.OVERWRITE || needsNoStop() || replacement.isPresent();
    }

    /** Whether the entry needs a {@link VolumeAccess} instead of an ordinary write. */
    public boolean writes() {
        return isDataOnly() || (use != Use.KEPT && files.isPresent());
    }

    /** This record as plans and JSON output have it. */
    public ObjectNode toJson() {
        ObjectNode json = Json.object().put("use", use.code());
        files.ifPresent(stored -> json.set("files", stored.toJson()));
        paths.forEach(path -> json.withArrayProperty("paths").add(path));
        replacement.ifPresent(
                found -> json.put("storageClass", found.storageClass).set("pvc", found.pvc));
        replacement.filter(found -> !found.node.isEmpty()).ifPresent(found -> json.put("node", found.node));
        if (!additions.equals(Additions.NONE)) {
            json.put("suffix", additions.suffix).put("skipsExisting", additions.skipsExisting);
            additions.earlier.stream().map(StoredData::toJson).forEach(json.putArray("earlier")::add);
        }
        if (isForRealPvc) {
            json.put("forRealPvc", true);
        }
        return savesCurrent ? json.put("savesCurrent", true) : json;
    }

    static PlannedData parse(JsonNode json) {
        return new PlannedData(
                Coded.parse(Use.class, json.path("use").asText().replace('-', '_')),
                Optional.of(json.path("files")).filter(JsonNode::isObject).map(StoredData::of),
                json.path("paths").valueStream().map(JsonNode::asText).toList(),
                json.path("savesCurrent").asBoolean(),
                json.path("forRealPvc").asBoolean(),
                Optional.ofNullable(json.get("pvc"))
                        .map(pvc -> new Replacement(
                                pvc,
                                json.path("storageClass").asText(),
                                json.path("node").asText())),
                new Additions(
                        json.path("earlier").valueStream().map(StoredData::of).toList(),
                        json.path("suffix").asText(),
                        json.path("skipsExisting").asBoolean()));
    }
}
