package dev.jangada.kube.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("objects")
class SelectionJsonTest {

    private static final Selection SOME = Selection.ALL
            .withKinds(globs("deploy*", "secrets"), globs("events"))
            .withNamespaces(globs("shop"), globs("shop-test"))
            .withNames(globs("web-?"), globs("web-9"))
            .withClusterScoped(false)
            .withSelectors(LabelSelector.of("app=web"), FieldSelector.of("metadata.name!=x"));

    private static List<Glob> globs(String... texts) {
        return List.of(texts).stream().map(Glob::of).toList();
    }

    /** Files of the first release hold these very bytes, and the tags of backups are made of them. */
    @Test
    void whatIsStoredStays() {
        assertThat(SelectionJson.of(SOME))
                .hasToString("{\"kinds\":[\"deploy*\",\"secrets\"],\"exceptKinds\":[\"events\"],"
                        + "\"namespaces\":[\"shop\"],\"exceptNamespaces\":[\"shop-test\"],"
                        + "\"names\":[\"web-?\"],\"exceptNames\":[\"web-9\"],"
                        + "\"clusterScoped\":false,\"labels\":\"app=web\",\"fields\":\"metadata.name!=x\"}");
        assertThat(SelectionJson.withoutKinds(Selection.ALL))
                .hasToString("{\"namespaces\":[],\"exceptNamespaces\":[],\"names\":[],\"exceptNames\":[],"
                        + "\"clusterScoped\":true,\"labels\":\"\",\"fields\":\"\"}");
    }

    @Test
    void readsWhatItWrote() {
        assertThat(SelectionJson.read(SelectionJson.of(SOME))).isEqualTo(SOME);
        assertThat(SelectionJson.read(SelectionJson.withoutKinds(SOME)))
                .isEqualTo(SOME.withKinds(List.of(), List.of()));
        assertThat(SelectionJson.read(Json.object())).isEqualTo(Selection.ALL);
    }
}
