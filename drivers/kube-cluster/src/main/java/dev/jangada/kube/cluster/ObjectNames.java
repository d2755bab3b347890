package dev.jangada.kube.cluster;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.client.ApiClient;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.cluster.client.RetryMode;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ResourceKind;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;

/** Lists the names of objects in a running cluster. It requests only metadata, so large ConfigMaps, Secrets and CRDs are not transferred. */
public final class ObjectNames {

    private static final String METADATA_LIST =
            "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1," + ApiClient.JSON;

    private static final int PAGE_SIZE = 500;

    /** Large, because the server may read whole objects from etcd for every page after the first. */
    private static final int STREAMED_PAGE_SIZE = 10_000;

    private ObjectNames() {}

    /**
     * The names of all objects of a kind.
     *
     * @throws dev.jangada.problem.Problem if the kind cannot be listed
     */
    public static Set<NamespacedName> of(LiveSource cluster, ResourceKind kind) {
        ApiClient api = cluster.client();
        var names = new HashSet<NamespacedName>();
        int size = PageSize.isStreamed(cluster.provenance().kubernetesVersion(), kind) ? STREAMED_PAGE_SIZE : PAGE_SIZE;
        String token = "";
        do {
            String path = ResourcePath.collection(kind, "") + "?limit=" + size
                    + (token.isEmpty() ? "" : "&continue=" + URLEncoder.encode(token, StandardCharsets.UTF_8));

            try (JsonParser page = Json.mapper().createParser(api.fetch(path, METADATA_LIST, RetryMode.OPENING))) {
                token = read(page, names);
            } catch (ApiStatusException e) {
                throw api.problems().of(e, kind.resourceName());
            } catch (IOException e) {
                throw api.problems().notAnApiServer(e, path);
            }
        } while (!token.isEmpty());
        return names;
    }

    /** Adds the names of a page, and returns the token for the next one. */
    private static String read(JsonParser page, Set<NamespacedName> names) throws IOException {
        String token = "";
        boolean isList = false;
        page.nextToken();
        for (String field = page.nextFieldName(); field != null; field = page.nextFieldName()) {
            JsonToken value = page.nextToken();
            isList |= field.equals("items");
            if (field.equals("items") && value == JsonToken.START_ARRAY) {
                while (page.nextToken() == JsonToken.START_OBJECT) {
                    JsonNode metadata = page.<JsonNode>readValueAsTree().path("metadata");
                    names.add(new NamespacedName(
                            metadata.path("namespace").asText(),
                            metadata.path("name").asText()));
                }
            } else if (field.equals("metadata") && value == JsonToken.START_OBJECT) {
                token = page.<JsonNode>readValueAsTree().path("continue").asText();
            } else {
                page.skipChildren();
            }
        }
        // Anything but a list must not be taken for an empty one.
        if (!isList) {
            throw new JsonParseException(page, "no items");
        }
        return token;
    }
}
