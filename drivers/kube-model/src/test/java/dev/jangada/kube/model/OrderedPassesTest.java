package dev.jangada.kube.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.sample.MemorySource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("objects")
class OrderedPassesTest {

    private static final String VALUE = "x".repeat(3 << 20);

    private static KubeObject configMap(int number) {
        return KubeObject.of(Json.mapper()
                .valueToTree(Map.of(
                        "apiVersion",
                        "v1",
                        "kind",
                        "ConfigMap",
                        "metadata",
                        Map.of("name", "m-%02d".formatted(number), "namespace", "shop"),
                        "data",
                        Map.of("value", VALUE))));
    }

    @Test
    void readsMoreThanFitsInMemoryAtOnce() {
        List<KubeObject> objects =
                IntStream.range(0, 20).mapToObj(OrderedPassesTest::configMap).collect(Collectors.toList());
        Collections.shuffle(objects, new Random(1));
        MemorySource source = MemorySource.of(objects);
        var names = new ArrayList<String>();
        ReadResult result = source.readInOrder(
                source.kinds().all().getFirst(),
                Selection.ALL,
                new NamespacedName("shop", "m-02"),
                object -> names.add(object.name()));
        assertThat(names)
                .isEqualTo(IntStream.range(3, 20).mapToObj("m-%02d"::formatted).toList());
        assertThat(result.objects()).isEqualTo(17);
    }
}
