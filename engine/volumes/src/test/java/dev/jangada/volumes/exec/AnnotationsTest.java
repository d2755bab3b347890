package dev.jangada.volumes.exec;

import static dev.jangada.volumes.exec.TestPods.pod;
import static dev.jangada.volumes.exec.TestPods.tree;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.LocalizedMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Velero's annotations, as users write them. */
@Tag("gate")
@Tag("volumes")
class AnnotationsTest {

    private static final String PRE = Hook.PRE_PREFIX + "command";
    private static final String POST = Hook.POST_PREFIX + "command";

    private static Hook hook(String prefix, String... annotations) {
        return Hook.of(AnnotatedPod.of(pod(annotations)), prefix).orElseThrow();
    }

    private static LocalizedMessage invalid(AnnotationMessage reason, Object... arguments) {
        return LocalizedMessage.of(HookWarning.HOOK_INVALID, LocalizedMessage.of(reason, arguments));
    }

    private static LocalizedMessage skipped(AnnotationMessage reason, Object... arguments) {
        return LocalizedMessage.of(HookWarning.HOOKS_SKIPPED, LocalizedMessage.of(reason, arguments));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[\"sh\", \"-c\", \"a\\nb\"]",
                " [ \"sh\",\"-c\",\"a\\nb\" ]\n",
                "\uFEFF[\r\n\t\"sh\",\r\n\t\"-c\",\r\n\t\"a\r\nb\"\r\n]\r\n",
                "\u00a0[\"sh\", \"-c\", \"a\nb\"]\u00a0"
            })
    void readsAJsonArray(String value) {
        assertThat(hook(Hook.PRE_PREFIX, PRE, value).command()).containsExactly("sh", "-c", "a\nb");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"rm -f a && touch b", "['sh', '-c']", "[\"sleep\", 1]", "[]", "[\"\"]", "[\"a\"] b", "[\"a\""})
    void runsNoHookOfAPodWithAnInvalidOne(String value) {
        BackupHooks.Plan plan = BackupHooks.plan(List.of(pod(PRE, "lock", POST, value)), true);

        assertThat(plan.hooks()).isEmpty();
        assertThat(plan.warnings())
                .containsExactly(invalid(AnnotationMessage.ANNOTATION_INVALID_HOOK, "shop/db-0", POST, ""));
        assertThat(BackupHooks.plan(List.of(pod(POST, value)), false).warnings())
                .containsExactly(LocalizedMessage.of(HookWarning.HOOKS_NOT_ALLOWED, "shop/db-0"));
    }

    /** Source: Velero, site/content/docs/main/backup-hooks.md and restore-hooks.md. */
    @Test
    void hasVelerosDefaults() {
        Hook pre = hook(Hook.PRE_PREFIX, "hook.backup.velero.io/command", "/bin/lock\r\n");
        assertThat(pre.command()).containsExactly("/bin/lock");
        assertThat(pre.container().name()).isEqualTo("db");
        assertThat(pre.timeout()).hasSeconds(30);
        assertThat(pre.required()).isTrue();
        assertThat(hook(Hook.RESTORE_PREFIX, Hook.RESTORE_PREFIX + "command", "x")
                        .required())
                .isFalse();

        Hook other = hook(
                Hook.PRE_PREFIX,
                PRE,
                "x",
                Hook.PRE_PREFIX + "on-error",
                "continue\n",
                Hook.PRE_PREFIX + "container",
                " tools");
        assertThat(other.required()).isFalse();
        assertThat(other.container().name()).isEqualTo("tools");
    }

    @ParameterizedTest
    @CsvSource({
        "45s,PT45S",
        "1h30m,PT90M",
        "1.5m,PT90S",
        "500ms,PT0.5S",
        "120,PT2M",
        "5 MIN,PT5M",
        "0s,",
        "-1s,",
        "soon,",
        "'',"
    })
    void readsDurations(String value, @Nullable Duration expected) {
        assertThat(Hook.duration(value)).isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void aPlanOmitsArgumentsAndListsHooksThatAreNotAllowed() {
        List<KubeObject> pods = List.of(pod(PRE, "[\"mysql\", \"-pSECRET\"]"), pod());

        assertThat(BackupHooks.plan(pods, true).hooks())
                .containsExactly(LocalizedMessage.of(AnnotationMessage.HOOK_PRE, "shop/db-0", "mysql", "db"));
        assertThat(BackupHooks.plan(pods, false))
                .isEqualTo(new BackupHooks.Plan(
                        List.of(), List.of(LocalizedMessage.of(HookWarning.HOOKS_NOT_ALLOWED, "shop/db-0"))));
        assertThat(BackupHooks.plan(List.of(pod(PRE, "x", Hook.PRE_PREFIX + "container", "gone")), true)
                        .warnings())
                .containsExactly(invalid(
                        AnnotationMessage.ANNOTATION_UNKNOWN_CONTAINER,
                        "shop/db-0",
                        Hook.PRE_PREFIX + "container",
                        "db, tools"));
    }

    @Test
    void readsRestoreHooksFromATemplate() {
        ObjectNode set = Json.object().put("apiVersion", "apps/v1").put("kind", "StatefulSet");
        set.putObject("metadata").put("namespace", "shop").put("name", "db");
        set.putObject("spec")
                .set(
                        "template",
                        tree(
                                "",
                                Hook.RESTORE_PREFIX + "command",
                                "x",
                                "init.hook.restore.velero.io/container-image",
                                "i"));

        RestoreHooks.Plan plan = RestoreHooks.plan(KubeObject.of(set), true);
        assertThat(plan.hook()).contains(LocalizedMessage.of(AnnotationMessage.HOOK_RESTORE, "shop/db", "x", "db"));
        assertThat(plan.warnings()).containsExactly(LocalizedMessage.of(HookWarning.HOOK_INIT_UNSUPPORTED, "shop/db"));
        assertThat(RestoreHooks.plan(KubeObject.of(set), false).hook()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ["/sbin/fsfreeze", "--freeze", "/data"]                    | true
            ["sh", "-c", "sync && fsfreeze -f '/data/' 2>&1; echo ok"] | true
            ["fsfreeze", "-f", "/"]                                    | false
            ["fsfreeze", "-f", "/database"]                            | false
            ["fsfreeze", "-f", "/data/tmp"]                            | false
            ["fsfreeze", "-f", "/data/../etc"]                         | false
            ["sh", "-c", "fsfreeze -f $DIR"]                           | false
            ["sh", "-c", "fsfreeze -f /data; xfs_freeze -f /"]         | false
            """)
    void onlyAPvcMayBeFrozen(String command, boolean accepted) {
        assertThat(BackupHooks.plan(List.of(pod(PRE, command)), true).warnings())
                .isEqualTo(accepted ? List.of() : List.of(skipped(AnnotationMessage.HOOK_FREEZE_REFUSED, "shop/db-0")));
    }

    @ParameterizedTest
    @CsvSource({"csi,true", "disk,true", "directory,false", "rootdisk,false", "etcddisk,false", "hostpath,false"})
    void onlyAFileSystemOfItsOwnMayBeFrozen(String volume, boolean own) {
        List<Freeze.Mount> mounts = Freeze.Mount.parse("""
                1 0 8:1 / / rw - ext4 /dev/sda1 rw
                2 1 8:2 / /var/lib/etcd rw - ext4 /dev/sda2 rw
                3 1 8:3 / /mnt/disk rw - ext4 /dev/sda3 rw
                4 1 8:4 / /var/lib/kubelet/pods/u/volumes/kubernetes.io~csi/csi/mount rw - ext4 /dev/sda4 rw
                5 1 8:3 / /var/lib/kubelet/pods/u/volumes/kubernetes.io~local-volume/disk rw - ext4 /dev/sda3 rw
                6 1 8:3 /a /var/lib/kubelet/pods/u/volumes/kubernetes.io~local-volume/directory rw - ext4 /dev/sda3 rw
                7 1 8:1 / /var/lib/kubelet/pods/u/volumes/kubernetes.io~local-volume/rootdisk rw - ext4 /dev/sda1 rw
                8 1 8:2 / /var/lib/kubelet/pods/u/volumes/kubernetes.io~local-volume/etcddisk rw - ext4 /dev/sda2 rw
                """);
        assertThat(Freeze.ownFileSystem(mounts, "u", volume).isPresent()).isEqualTo(own);
    }
}
