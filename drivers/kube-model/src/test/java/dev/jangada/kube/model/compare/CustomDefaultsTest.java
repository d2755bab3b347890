package dev.jangada.kube.model.compare;

import static dev.jangada.kube.model.sample.Yaml.object;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.sample.MemorySource;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("objects")
class CustomDefaultsTest {

    private static final KubeObject DEFINITION = object("""
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: lamps.example.org}
            spec:
              group: example.org
              versions:
              - name: v1
                schema:
                  openAPIV3Schema:
                    properties:
                      spec:
                        default: {}
                        properties:
                          watt: {type: integer, default: 5}
                          colour: {type: string, nullable: true, default: white}
                          rooms:
                            items: {properties: {dim: {type: boolean, default: false}}}
                          owners:
                            additionalProperties: {properties: {role: {type: string, default: reader}}}
            """);

    private static KubeObject filled(String spec) {
        KubeObject lamp = object("{apiVersion: example.org/v1, kind: Lamp, metadata: {name: l}%s}".formatted(spec));
        return CustomDefaults.of(MemorySource.kind(lamp), Converter.NONE, MemorySource.of(List.of(DEFINITION)))
                .fillIn(lamp);
    }

    @Test
    void whatAnObjectDoesNotSayIsFilledInAsTheServerDoes() {
        assertThat(filled("").tree().path("spec")).hasToString("{\"watt\":5,\"colour\":\"white\"}");
        assertThat(filled(", spec: {watt: null, colour: null, rooms: [{}, {dim: true}], owners: {ana: {}}}")
                        .tree()
                        .path("spec"))
                .hasToString("{\"watt\":5,\"colour\":null,\"rooms\":[{\"dim\":false},{\"dim\":true}],"
                        + "\"owners\":{\"ana\":{\"role\":\"reader\"}}}");
    }
}
