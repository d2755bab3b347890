package dev.jangada.cli.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code diff -n} compares cluster-scoped objects, except the volumes of other namespaces. */
@Tag("gate")
@Tag("objects")
class NamespaceDiffTest {

    private static final String OBJECTS = """
            {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
            ---
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: own}, spec: {claimRef: {namespace: shop, name: %1$s}}}
            ---
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: foreign}, spec: {claimRef: {namespace: mail, name: %1$s}}}
            ---
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: moved}, spec: {claimRef: {namespace: %1$s, name: data}}}
            ---
            {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: %1$s}
            """;

    private String before;
    private String after;

    @BeforeEach
    void write(@TempDir Path folder) throws IOException {
        before = "dump:" + Files.writeString(folder.resolve("before.yaml"), OBJECTS.formatted("shop"));
        after = "dump:" + Files.writeString(folder.resolve("after.yaml"), OBJECTS.formatted("mail"));
    }

    @Test
    void volumesThatBelongToOtherNamespacesOnBothSidesAreExcluded() {
        assertThat(differences(before, after, "-n", "shop"))
                .containsExactlyInAnyOrder(
                        "~ PersistentVolume moved", "~ PersistentVolume own", "~ StorageClass.storage.k8s.io fast");
        assertThat(differences(after, before, "-n", "shop"))
                .containsExactlyInAnyOrder(
                        "~ PersistentVolume moved", "~ PersistentVolume own", "~ StorageClass.storage.k8s.io fast");
    }

    @Test
    void kindsThatAreSelectedByNameAreComparedInFull() {
        assertThat(differences(before, after, "-n", "shop", "--include-kinds", "persistentvolumes,storageclasses"))
                .hasSize(4);
        assertThat(differences(before, after, "-n", "*")).hasSize(4);
    }

    private static List<String> differences(String... arguments) {
        CliResult diff = CliResult.jangada(
                Stream.concat(Stream.of("diff"), Stream.of(arguments)).toArray(String[]::new));
        assertThat(diff.code()).as(diff.out() + diff.err()).isEqualTo(6);
        return diff.out().lines().filter(line -> line.matches("[-+~] .*")).toList();
    }
}
