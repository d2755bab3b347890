package dev.jangada.kube.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.client.ApiClient;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.cluster.client.RetryMode;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ResourceKind;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;

/** Lists the names of objects in a running cluster. It requests only metadata, so large ConfigMaps, Secrets and CRDs are not transferred. */
public final class ObjectNames {

    private static final String METADATA_LIST =
            "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1," + ApiClient.JSON;

    private static final int PAGE_SIZE = 2_000;

    private ObjectNames() {}

    /**
     * The names of all objects of a kind.
     *
     * @throws dev.jangada.problem.Problem if the kind cannot be listed
     */
    public static Set<NamespacedName> of(LiveSource cluster, ResourceKind kind) {
        ApiClient api = cluster.client();
        var names = new HashSet<NamespacedName>();
        String token = "";
        do {
            String path = ResourcePath.collection(kind, "") + "?limit=" + PAGE_SIZE
                    + (token.isEmpty() ? "" : "&continue=" + URLEncoder.encode(token, StandardCharsets.UTF_8));
            JsonNode page;
            try {
                page = api.fetchTree(path, METADATA_LIST, RetryMode.OPENING);
            } catch (ApiStatusException e) {
                throw api.problems().of(e, kind.resourceName());
            }
            // Anything but a list must not be taken for an empty one.
            if (!page.has("items")) {
                throw api.problems().notAnApiServer(null, path);
            }
            for (JsonNode item : page.path("items")) {
                JsonNode metadata = item.path("metadata");
                names.add(new NamespacedName(
                        metadata.path("namespace").asText(),
                        metadata.path("name").asText()));
            }
            token = page.path("metadata").path("continue").asText();
        } while (!token.isEmpty());
        return names;
    }
}
