package dev.jangada.kube.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/** A {@link Selection} as dumps, plans and backups store it. What is stored must not change: the tags of backups are made of it. */
public final class SelectionJson {

    private static final String KINDS = "kinds";
    private static final String EXCEPT_KINDS = "exceptKinds";

    private SelectionJson() {}

    /** Writes all of a selection. */
    public static ObjectNode of(Selection selection) {
        ObjectNode json = Json.object();
        globs(json, KINDS, selection.kinds());
        globs(json, EXCEPT_KINDS, selection.exceptKinds());
        globs(json, "namespaces", selection.namespaces());
        globs(json, "exceptNamespaces", selection.exceptNamespaces());
        globs(json, "names", selection.names());
        globs(json, "exceptNames", selection.exceptNames());
        return json.put("clusterScoped", selection.clusterScoped())
                .put("labels", selection.labels().toString())
                .put("fields", selection.fields().toString());
    }

    /** Writes a selection without its kinds, for files that list the kinds themselves. */
    public static ObjectNode withoutKinds(Selection selection) {
        ObjectNode json = of(selection);
        return json.remove(List.of(KINDS, EXCEPT_KINDS));
    }

    /**
     * Reads what either of them wrote.
     *
     * @throws dev.jangada.problem.Problem if a selector cannot be understood
     */
    public static Selection read(JsonNode json) {
        return Selection.ALL
                .withKinds(globs(json, KINDS), globs(json, EXCEPT_KINDS))
                .withNamespaces(globs(json, "namespaces"), globs(json, "exceptNamespaces"))
                .withNames(globs(json, "names"), globs(json, "exceptNames"))
                .withClusterScoped(json.path("clusterScoped").asBoolean(true))
                .withSelectors(
                        LabelSelector.of(json.path("labels").asText()),
                        FieldSelector.of(json.path("fields").asText()));
    }

    private static void globs(ObjectNode json, String name, List<Glob> globs) {
        ArrayNode array = json.putArray(name);
        globs.forEach(glob -> array.add(glob.toString()));
    }

    private static List<Glob> globs(JsonNode json, String name) {
        var globs = new ArrayList<Glob>();
        json.path(name).forEach(glob -> globs.add(Glob.of(glob.asText())));
        return globs;
    }
}
