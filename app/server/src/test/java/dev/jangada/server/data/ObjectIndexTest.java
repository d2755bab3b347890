package dev.jangada.server.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A search in the index finds what a search in the backup finds, in the same order. */
@Tag("gate")
@Tag("serve")
class ObjectIndexTest {

    private final FakeSource source = new FakeSource("backup:test");

    @BeforeEach
    void fill() {
        for (String namespace : List.of("shop", "shop-old", "bank")) {
            source.add("""
                {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"%s","labels":{"team":"a"}}}\
                """.formatted(namespace));
            for (String name : List.of("web", "db", "web-cache")) {
                source.add("""
                    {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s","namespace":"%s","labels":{"app":"%1$s"},
                     "managedFields":[{"manager":"helm","operation":"Update","time":"2026-01-02T03:04:05Z"}]}}\
                    """.formatted(name, namespace));
            }
            source.add("""
                {"apiVersion":"v1","kind":"Secret","metadata":{"name":"web","namespace":"%s"}}\
                """.formatted(namespace));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', web, ''",
        "'', '', w*e, ''",
        "SHOP*, '', WEB, ''",
        "'', '', ConfigMap/Web, ''",
        "'', '', shop/web, ''",
        "'', '', w?b, ''",
        "shop*, '', '', ''",
        "'', configmaps, '', app=web",
        "'', '', '', 'app!=web,team!=a'",
        "'', '', '', team",
        "'', 'secrets,configmaps', e, '!app'"
    })
    void itFindsWhatIsInTheBackup(String namespace, String kind, String name, String labels) {
        var search = new ObjectSearch(namespace, kind, name, labels);
        Optional<ObjectIndex> index = ObjectIndex.of(source, source.kinds().all());
        for (int most : new int[] {1, 4, 100}) {
            ObjectSearch.Result read = search.in(source, most);
            assertThat(read.objects()).isNotEmpty();
            assertThat(search.in(new IndexedBackup(source, () -> index), most)).isEqualTo(read);
        }
    }

    /** A partial backup is searched as quickly, and who searches in what is missing gets the reason. */
    @Test
    void aKindThatCannotBeReadIsLeftOut() {
        var problem = new Problem(
                ExitCode.CORRUPT, FileFailure.reason(new IOException("damaged")).message(), "damaged");
        source.fail(new GroupKind("", "Secret"), problem);
        Optional<ObjectIndex> index = ObjectIndex.of(source, source.kinds().all());
        ObjectSearch.Result result =
                new ObjectSearch("", "", "web", "").in(new IndexedBackup(source, () -> index), 100);
        assertThat(index).isPresent();
        assertThat(result.objects()).isNotEmpty();
        assertThat(result.gaps()).extracting(Gap::name).containsExactly("secrets");
    }

    @Test
    void whatWasUsedLastIsKept() {
        var recent = new LruCache<String, Integer>(2);
        assertThat(recent.get("a", () -> 1)).isEqualTo(1);
        assertThat(recent.get("b", () -> 2)).isEqualTo(2);
        assertThat(recent.get("a", () -> 0)).isEqualTo(1);
        assertThat(recent.get("c", () -> 3)).isEqualTo(3);
        assertThat(recent.get("a", () -> 0)).isEqualTo(1);
        assertThat(recent.get("b", () -> 4)).isEqualTo(4);
    }
}
