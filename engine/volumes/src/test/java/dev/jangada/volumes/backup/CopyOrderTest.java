package dev.jangada.volumes.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.volumes.backup.Member.Role;
import dev.jangada.volumes.pause.PauseMessage;
import dev.jangada.volumes.pause.PauseRules;
import dev.jangada.volumes.plan.VolumePlan.Copy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which volumes belong together, and the order in which they are copied. */
@Tag("gate")
@Tag("volumes")
final class CopyOrderTest {

    /** @param name ends with "!" if its Pods may not be paused */
    private static Copy copy(String namespace, String name, String node, String... pods) {
        ObjectNode claim = Json.object().put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
        claim.putObject("metadata").put("namespace", namespace).put("name", name);
        claim.withObject("/metadata/annotations").put(PauseRules.GROUP_ANNOTATION, name.replaceFirst("[^@]*@?", ""));
        var users = new ArrayList<KubeObject>();
        for (String writer : pods) {
            ObjectNode pod = Json.object().put("apiVersion", "v1").put("kind", "Pod");
            pod.putObject("metadata").put("name", writer).put("uid", namespace + writer);
            ObjectNode spec = pod.putObject("spec").put("nodeName", node);
            spec.putArray("volumes")
                    .addObject()
                    .put("name", "v")
                    .putObject("persistentVolumeClaim")
                    .put("claimName", name);
            spec.putArray("containers")
                    .addObject()
                    .putArray("volumeMounts")
                    .addObject()
                    .put("name", "v");
            users.add(KubeObject.of(pod));
        }
        return new Copy(
                KubeObject.of(claim),
                KubeObject.of(claim),
                users,
                Optional.of(node),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.of(LocalizedMessage.of(PauseMessage.PAUSE_OFF)).filter(_ -> name.endsWith("!")));
    }

    /** @param name begins with the initial of its role */
    private static Member member(String namespace, String name, String node) {
        return Member.of(List.of(copy(namespace, name, node, name)))
                .getFirst()
                .with(List.of(Role.STANDBY, Role.DATABASE, Role.FILES).get("sdf".indexOf(name.charAt(0))));
    }

    private static String names(Stream<Copy> copies) {
        return copies.map(copy -> copy.name().name()).collect(Collectors.joining("+"));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            true,  f d s,             s+d+f
            false, f d s,             s d f
            true,  f! f d s s!,       s! s+d+f f!
            true,  f d d!,            d! d+f
            true,  f d d! s,          s+d d! f
            true,  f@a d f d@a,       d@a+f@a d+f
            true,  f@a d s@b,         s@b d f@a
            true,  f@a f d,           d+f f@a
            true,  f s d-slow,        s+f d-slow
            false, d-slow f2 f1,      f2 f1 d-slow
            """)
    void steps(boolean together, String quickestFirst, String expected) {
        var steps = new ArrayList<String>();
        new CopyQueue(
                        Stream.of(quickestFirst.split(" "))
                                .map(name -> member("shop", name, "node1"))
                                .toList(),
                        together,
                        member -> member.name().name().endsWith("slow"))
                .run(
                        1,
                        5,
                        step -> steps.add(names(step.stream().flatMap(member -> member.copies().stream()))),
                        _ -> {});

        assertThat(String.join(" ", steps)).isEqualTo(expected);
    }

    @Test
    void everyClusterIsCopiedOnceAndInTheSafeOrder() {
        var random = new Random(1);
        for (int round = 0; round < 100; round++) {
            List<Member> members = IntStream.range(0, random.nextInt(50))
                    .mapToObj(i -> member(
                            "n" + random.nextInt(3),
                            "sdf".charAt(random.nextInt(3)) + "" + i + (random.nextInt(4) == 0 ? "@a" : "")
                                    + (random.nextInt(8) == 0 ? "!" : ""),
                            "node" + random.nextInt(8)))
                    .toList();
            var left = new CopyOnWriteArrayList<>(members);
            Set<String> busy = new CopyOnWriteArraySet<>();
            var released = new CopyOnWriteArrayList<String>();

            new CopyQueue(members, random.nextBoolean(), _ -> false)
                    .run(
                            4,
                            5,
                            step -> {
                                Set<String> nodes =
                                        step.stream().map(Member::nodeOfPods).collect(Collectors.toSet());
                                assertThat(nodes).allMatch(busy::add).noneMatch(released::contains);
                                assertThat(Set.copyOf(busy)).hasSizeLessThanOrEqualTo(Math.max(5, nodes.size()));
                                assertThat(step).hasSizeLessThanOrEqualTo(PauseRules.MAX_PODS);
                                assertThat(left)
                                        .noneMatch(other -> !step.contains(other)
                                                && other.application()
                                                        .equals(step.getLast().application())
                                                && other.role()
                                                                .compareTo(step.getLast()
                                                                        .role())
                                                        < 0);
                                assertThat(left).noneMatch(other -> other.precedes(step.getFirst()));
                                LockSupport.parkNanos(100_000);
                                assertThat(step).allMatch(left::remove);
                                busy.removeAll(nodes);
                            },
                            released::add);

            assertThat(left).isEmpty();
            assertThat(released)
                    .containsExactlyInAnyOrderElementsOf(
                            members.stream().map(Member::nodeOfPods).distinct().toList());
        }
    }

    @Test
    void anExceptionEndsTheWorkersThatWait() {
        var queue =
                new CopyQueue(List.of(member("shop", "d", "node1"), member("shop", "f", "node2")), false, _ -> false);

        assertThatThrownBy(() -> queue.run(
                        4,
                        5,
                        step -> {
                            throw new IllegalStateException(
                                    step.getFirst().name().name());
                        },
                        _ -> {}))
                .hasMessage("d");
    }

    @ParameterizedTest
    @CsvSource({"own, ab+bc+own other", "own!, ab bc own! other"})
    void sharedVolumesJoinTheirWritersUnlessOneOptsOut(String own, String expected) {
        List<Member> members = Member.of(List.of(
                copy("shop", "ab", "node1", "a", "b"),
                copy("shop", "bc", "node1", "b", "c"),
                copy("shop", own, "node1", "c"),
                copy("shop", "other", "node1", "d")));

        assertThat(members).map(member -> names(member.copies().stream())).containsExactly(expected.split(" "));
        assertThat(members.getFirst().isShared())
                .isEqualTo(members.getFirst().obstacle().isEmpty())
                .isEqualTo(own.equals("own"));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            PG_VERSION standby.signal, ,              app=db,                                STANDBY
            PG_VERSION,                PostgreSQL,    role=replica,                          DATABASE
            '',                        PostgreSQL,    cnpg.io/instanceRole=replica,          STANDBY
            ibdata1,                   ,              app.kubernetes.io/component=secondary, STANDBY
            '',                        MySQL/MariaDB, app.kubernetes.io/component=primary,   DATABASE
            cache.sqlite,              ,              role=replica,                          FILES
            dump.rdb/ recovery.conf,   ,              app=web,                               FILES
            """)
    void roles(String names, @Nullable String known, String label, Role expected) {
        ObjectNode pod = Json.object();
        pod.withObject("/metadata/labels").put(label.replaceFirst("=.*", ""), label.replaceFirst(".*=", ""));

        assertThat(Roles.of(List.of(names.split(" ")), known == null ? List.of() : List.of(known), pod))
                .isEqualTo(expected);
    }
}
