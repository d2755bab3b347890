package dev.jangada.kube.model.print;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("objects")
class KindTableTest {

    private static final ResourceKind BOAT =
            new ResourceKind("example.io", "v1", "Boat", "boats", "boat", List.of(), List.of(), true, List.of());

    /** API servers answer with v1, and store v1beta1 in etcd. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'apiVersion':'apiextensions.k8s.io/v1','spec':{'versions':[{'name':'v1','additionalPrinterColumns':[{'name':'Sails','type':'integer','jsonPath':'.spec.sails'}]}]}}",
                "{'apiVersion':'apiextensions.k8s.io/v1beta1','spec':{'versions':[{'name':'v1','additionalPrinterColumns':[{'name':'Sails','type':'integer','JSONPath':'.spec.sails'}]}]}}",
                "{'apiVersion':'apiextensions.k8s.io/v1beta1','spec':{'versions':[{'name':'v1'}],'additionalPrinterColumns':[{'name':'Sails','type':'integer','JSONPath':'.spec.sails'}]}}"
            })
    void customColumnsComeFromTheDefinitionInAnyVersion(String definition) {
        KindTable table = KindTable.of(
                BOAT,
                Optional.of(
                        object(definition.replaceFirst("\\{", "{'kind':'CustomResourceDefinition','metadata':{},"))));
        assertThat(table.columns()).extracting(Column::header).containsExactly("NAME", "SAILS");
        KubeObject jangada =
                object("{'apiVersion':'example.io/v1','kind':'Boat','metadata':{'name':'jangada'},'spec':{'sails':1}}");
        assertThat(table.cells(jangada.tree(), Instant.EPOCH)).containsExactly("jangada", "1");
    }

    private static KubeObject object(String json) {
        return KubeObject.of(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
}
