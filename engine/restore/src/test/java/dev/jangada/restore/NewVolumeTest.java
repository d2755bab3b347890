package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.compare.Converter;
import dev.jangada.kube.model.transform.FieldMapping;
import dev.jangada.kube.model.transform.Mappings;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.restore.apply.Applier;
import dev.jangada.restore.plan.Planner;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The class and the size of the volume that a restored PVC gets. */
@Tag("release")
@Tag("volume-restore")
@Standalone
final class NewVolumeTest extends VolumeDataTarget {

    @Test
    void aMappedClassMeansAVolumeOfThatClass() {
        post(Made.namespace("mapped"));
        String old = bind("mapped", "data");
        String pvc = "/api/v1/namespaces/mapped/persistentvolumeclaims/data";
        api.patch(volumePath(old), Made.yaml("{spec: {persistentVolumeReclaimPolicy: Retain}}"));
        FakeSource source = backup("mapped", "fast").add(api.get(pvc)).add(api.get(volumePath(old)));
        api.delete(pvc);
        until(() -> !api.answers(pvc), "the PVC is gone");

        assertThat(restore(source, "mapped", "storage-class:fast=disk").failures())
                .isEmpty();

        String volume = volumeOf("mapped", "data");
        assertThat(api.get(volumePath(volume)).at("/spec/storageClassName").asText())
                .isEqualTo("disk");
        assertThat(files.contents).containsEntry(volume, FakeVolumes.BACKED_UP).containsEntry(old, CURRENT);
    }

    @Test
    void aPvcWithoutAClassNeedsAMapping() {
        FakeSource source = backup("classless", "", "data");

        assertThat(entry(plan(source, "classless"), "data").hasReason(RestoreMessage.DATA_WITHOUT_CLASS))
                .isTrue();
        assertThat(restore(source, "classless", "storage-class:=fast").failures())
                .isEmpty();

        assertThat(files.contents).containsEntry(volumeOf("classless", "data"), FakeVolumes.BACKED_UP);
    }

    @ParameterizedTest
    @CsvSource({
        "former, 10Mi, 50Gi, fast, '', 50Gi",
        "files, 50, 50, disk, '', 1Mi",
        "unenforced, 50, 50, fast, '', 50",
        "limited, 10Mi, 50Gi, fast, 1Gi, 10Mi"
    })
    void aNewVolumeIsAsLargeAsTheOldOneAndItsFiles(
            String namespace, String request, String capacity, String formerClass, String limit, String expected) {
        ObjectNode pvc = claim(namespace, "data", formerClass);
        pvc.withObject("/spec/resources/requests").put("storage", request);
        pvc.withObject("/spec/selector/matchLabels").put("disk", "old");
        pvc.withObject("/status/capacity").put("storage", capacity);
        post(Made.namespace(namespace));
        if (!limit.isEmpty()) {
            post(Made.yaml(
                    "{apiVersion: v1, kind: LimitRange, metadata: {namespace: %s, name: disks}, spec: {limits: [{type: PersistentVolumeClaim, max: {storage: %s}}]}}",
                    namespace, limit));
        }
        var hasSelector = new AtomicBoolean(true);
        files.beforeHelper =
                (_, mounted) -> hasSelector.set(mounted.tree().path("spec").has("selector"));

        assertThat(restore(backup(namespace, formerClass, "data").add(pvc), namespace, "storage-class:disk=fast")
                        .failures())
                .isEmpty();

        assertThat(hasSelector).as("for the provisioner").isFalse();
        assertThat(api.get(volumePath(volumeOf(namespace, "data")))
                        .at("/spec/capacity/storage")
                        .asText())
                .isEqualTo(expected);
        assertThat(Stream.of("/spec/resources", "/spec/selector"))
                .allMatch(field -> live(pvc).at(field).equals(pvc.at(field)));
    }

    @Test
    void aVolumeThatIsCreatedByHandNeedOnlyFitTheRequest() {
        ObjectNode pvc = claim("manual", "data", "kubernetes");
        pvc.withObject("/status/capacity").put("storage", "500G");
        post(
                Made.yaml(
                        "{apiVersion: v1, kind: PersistentVolume, metadata: {name: smaller}, spec: {storageClassName: kubernetes, accessModes: [ReadWriteOnce], capacity: {storage: 2Gi}, nfs: {server: nas, path: /smaller}}}"));
        FakeSource source = backup("manual", "kubernetes", "data").add(pvc);

        assertThat(apply(plan(source, "manual"), source).failures()).isEmpty();

        assertThat(volumeOf("manual", "data")).isEqualTo("smaller");
    }

    @Test
    void aResumedRestoreRepeatsItsInterruptedLastStep() {
        FakeSource source = backup("last-step", "disk", "data");
        Plan plan = plan(source, "last-step");
        Runnable interrupted = () -> {
            throw new CancellationException();
        };
        assertThatThrownBy(() -> applier(plan, source, Transform.NONE).run(Optional.of(files), () -> {}, interrupted))
                .isInstanceOf(CancellationException.class);
        assertThat(RestoreSummary.of(Restoring.folder(plan)).ended()).isEmpty();

        var isRepeated = new AtomicBoolean();
        applier(plan, source, Transform.NONE).run(Optional.of(files), () -> {}, () -> isRepeated.set(true));

        assertThat(isRepeated).isTrue();
        assertThat(RestoreSummary.of(Restoring.folder(plan)).ended()).isPresent();
    }

    private RestoreReport restore(FakeSource source, String namespace, String mapping) {
        Restores restores = restoring.restores();
        RestoreOptions options = in(namespace);
        var transform = new FieldMapping(Mappings.parse(List.of(mapping)), source, options.selection());
        Plan plan = new Planner(
                        source,
                        live,
                        options,
                        Converter.NONE,
                        transform,
                        restores.key(),
                        Optional.of(files),
                        NodeDirectories.UNKNOWN)
                .plan(restores.create());
        applier(plan, source, transform).run(Optional.of(files), () -> {}, () -> {});
        return RestoreReport.of(Restoring.folder(plan));
    }

    private Applier applier(Plan plan, FakeSource source, Transform transform) {
        return new Applier(
                plan,
                Restoring.folder(plan),
                source,
                live,
                Converter.NONE,
                transform,
                restoring.restores().key(),
                TIMEOUT,
                new RestoreListener() {});
    }

    private static String volumePath(String name) {
        return "/api/v1/persistentvolumes/" + name;
    }
}
