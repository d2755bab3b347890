package dev.jangada.kube.dump;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.compare.Converter;
import dev.jangada.kube.model.compare.DiffListener;
import dev.jangada.kube.model.compare.DiffOptions;
import dev.jangada.kube.model.compare.ObjectDiff;
import dev.jangada.kube.model.compare.SourceDiff;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.lab.source.MemorySpool;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which objects a dump leaves to their owners, and that a comparison with its source leaves out the same. */
@Tag("gate")
@Tag("objects")
class DumpOwnersTest {

    private static final GroupKind DEPLOYMENT = new GroupKind("apps", "Deployment");
    private static final GroupKind POD = new GroupKind("", "Pod");
    private static final String WEB = object("apps/v1", "Deployment", "web", "");
    private static final String WEB_SET =
            object("apps/v1", "ReplicaSet", "web-1", owner("apps/v1", "Deployment", "web"));
    private static final String WEB_POD = object("v1", "Pod", "web-1-a", owner("apps/v1", "ReplicaSet", "web-1"));
    private static final String EPHEMERAL =
            object("v1", "PersistentVolumeClaim", "web-1-a-scratch", owner("v1", "Pod", "web-1-a"));
    private static final String JOB = """
        {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "import", "namespace": "shop"},
         "spec": {}, "status": {"conditions": [{"type": "Complete", "status": "True"}]}}
        """;
    private static final String OF_JOB = object("v1", "Pod", "of-import", owner("batch/v1", "Job", "import"));

    @TempDir
    private Path directory;

    private static String object(String apiVersion, String kind, String name, String more) {
        return """
            {"apiVersion": "%s", "kind": "%s", "metadata": {"name": "%s", "namespace": "shop"%s}}
            """.formatted(apiVersion, kind, name, more);
    }

    private static String owner(String apiVersion, String kind, String name) {
        return """
            , "ownerReferences": [{"apiVersion": "%s", "kind": "%s", "name": "%s", "uid": "u", "controller": true}]
            """.formatted(apiVersion, kind, name);
    }

    private static FakeSource cluster() {
        return new FakeSource()
                .add(WEB)
                .add(WEB_SET)
                .add(WEB_POD)
                .add(EPHEMERAL)
                .add(JOB)
                .add(OF_JOB);
    }

    private static Selection without(String kind) {
        return Selection.ALL.withKinds(List.of(), List.of(Glob.of(kind)));
    }

    private List<String> dumped(FakeSource source, boolean allKinds, Selection selection) {
        new DumpWriter("jangada test", Clock.systemUTC())
                .write(
                        source,
                        directory.resolve("d"),
                        new DumpOptions(SanitizeOptions.GUIDE, allKinds, selection, 2, false));
        try (DumpSource dump = DumpSource.open(directory.resolve("d"))) {
            var names = new ArrayList<String>();
            for (ResourceKind kind : dump.kinds().all()) {
                dump.read(kind, Selection.ALL, object -> names.add(object.name()));
            }
            return names;
        }
    }

    private List<String> differences(FakeSource source) {
        var found = new ArrayList<String>();
        try (DumpSource dump = DumpSource.open(directory.resolve("d"))) {
            new SourceDiff(dump, source, DiffOptions.DEFAULT, Converter.NONE, MemorySpool::new).run(new DiffListener() {
                @Override
                public void onAdded(KubeObject object) {
                    found.add("added " + object.name());
                }

                @Override
                public void onRemoved(KubeObject object) {
                    found.add("removed " + object.name());
                }

                @Override
                public void onChanged(ObjectDiff diff) {
                    found.add("changed " + diff);
                }
            });
        }
        return found;
    }

    @Test
    void whatIsMadeAgainThroughOwnersThatAreNotWrittenIsLeftOut() {
        FakeSource source = cluster();

        assertThat(dumped(source, false, Selection.ALL)).containsExactly("web");
        assertThat(differences(source)).isEmpty();
    }

    @Test
    void withAllKindsTheSameIsLeftOut() {
        FakeSource source = cluster();

        assertThat(dumped(source, true, Selection.ALL)).containsExactly("web");
        assertThat(differences(source)).isEmpty();
    }

    @Test
    void withoutTheDeploymentItsReplicaSetIsTheOneToKeep() {
        FakeSource source = cluster();

        assertThat(dumped(source, true, without("deployments.apps"))).containsExactly("web-1");
        assertThat(differences(source)).isEmpty();
    }

    @Test
    void withoutDeploymentAndReplicaSetThePodIsWritten() {
        FakeSource source = cluster();
        Selection selection =
                Selection.ALL.withKinds(List.of(), List.of(Glob.of("deployments.apps"), Glob.of("replicasets.apps")));

        assertThat(dumped(source, true, selection)).containsExactly("web-1-a");
        assertThat(differences(source)).isEmpty();
    }

    /** Who believes that a dump of the basic kinds has everything learns it here. */
    @Test
    void theKindsThatAreNotInADumpAreNamed() throws IOException {
        FakeSource source = cluster()
                .add(object("example.org/v1alpha2", "Widget", "a", ""))
                .add(object("example.org/v1alpha2", "Widget", "b", ""))
                .add(object("v1", "Event", "e", ""));

        DumpResult result = new DumpWriter("jangada test", Clock.systemUTC())
                .write(
                        source,
                        directory.resolve("d"),
                        new DumpOptions(SanitizeOptions.GUIDE, false, Selection.ALL, 4, false));

        assertThat(result.omittedKinds())
                .extracting(other -> other.kind().kind() + " " + other.objects())
                .containsExactly("Widget 2");
        assertThat(Json.mapper()
                        .readTree(Files.readAllBytes(directory.resolve("d/dump.json")))
                        .path("otherKinds"))
                .hasToString("[{\"apiVersion\":\"example.org/v1alpha2\",\"kind\":\"Widget\",\"objects\":2}]");
        assertThat(new DumpWriter("jangada test", Clock.systemUTC())
                        .write(source, directory.resolve("all"), DumpOptions.DEFAULT)
                        .omittedKinds())
                .isEmpty();
    }

    /** Its keys are in no other object. */
    @Test
    void whatAnOperatorMadeIsWritten() {
        FakeSource source = withOperator();

        assertThat(dumped(source, true, Selection.ALL)).containsExactlyInAnyOrder("disks", "keys");
        assertThat(differences(source)).isEmpty();
    }

    /** The first release left out what an operator had made: that says nothing about whether it was there. */
    @Test
    void aDumpOfTheFirstReleaseDoesNotMissWhatItLeftOut() throws IOException {
        FakeSource source = withOperator();
        dumped(source, true, Selection.ALL.withKinds(List.of(), List.of(Glob.of("secrets"))));
        Path manifest = directory.resolve("d/dump.json");
        ObjectNode written = (ObjectNode) Json.mapper().readTree(Files.readAllBytes(manifest));
        ((ObjectNode) written.path("scrub")).remove("operatorMade");
        written.withArray("/kinds")
                .addObject()
                .put("apiVersion", "v1")
                .put("kind", "Secret")
                .put("plural", "secrets")
                .put("namespaced", true);
        Files.write(manifest, Json.bytes(written));

        assertThat(differences(source)).isEmpty();
    }

    private static FakeSource withOperator() {
        return new FakeSource()
                .add(object("example.org/v1alpha2", "Widget", "disks", ""))
                .add(object("v1", "Secret", "keys", owner("example.org/v1alpha2", "Widget", "disks")));
    }

    @Test
    void aKindThatCouldNotBeReadMakesNothingAgain() {
        FakeSource source = cluster()
                .fail(
                        DEPLOYMENT,
                        new Problem(ExitCode.FAILED, DumpMessage.CANNOT_READ, "deployments", "no permission"));

        assertThat(dumped(source, true, Selection.ALL)).containsExactly("web-1");
    }

    @Test
    void anOwnerThatIsNotSelectedMakesNothingAgainInThisDump() {
        FakeSource source = cluster();
        Selection selection = Selection.ALL.withNames(List.of(), List.of(Glob.of("web")));

        assertThat(dumped(source, false, selection)).containsExactly("web-1-a-scratch");
        assertThat(differences(source)).isEmpty();
    }

    @Test
    void whatBelongsToAnOwnerThatMayNotBeLookedAtIsWritten() {
        var source = new FakeSource() {
            @Override
            public Optional<KubeObject> get(ResourceKind kind, String namespace, String name) {
                if (kind.groupKind().equals(POD)) {
                    throw new Problem(ExitCode.FAILED, DumpMessage.CANNOT_READ, "pods", "no permission");
                }
                return super.get(kind, namespace, name);
            }
        };
        source.add(WEB).add(WEB_SET).add(WEB_POD).add(EPHEMERAL);

        assertThat(dumped(source, false, Selection.ALL)).containsExactlyInAnyOrder("web", "web-1-a-scratch");
    }
}
