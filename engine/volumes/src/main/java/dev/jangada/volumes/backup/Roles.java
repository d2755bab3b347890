package dev.jangada.volumes.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.database.CheckedServer;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.database.Postgresql;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumePath;
import dev.jangada.volumes.plan.VolumePlan.Copy;
import dev.jangada.volumes.store.VolumeName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out which members of a namespace are databases and standbys, before any is copied. */
final class Roles {

    /** The labels of CloudNativePG, Crunchy, Zalando, MOCO, Oracle's operator and Bitnami's charts. */
    private static final Pattern ROLE_LABEL = Pattern.compile("(?i).*role|app[.]kubernetes[.]io/component");

    private static final Pattern STANDBY_VALUE = Pattern.compile("(?i)replica|secondary|slave|standby|read");

    private final RunContext run;
    private final StalledStorage stalled = new StalledStorage(StalledStorage.RESPONSE_TIMEOUT);
    private final Map<VolumeName, List<String>> names = new ConcurrentHashMap<>();

    private Roles(RunContext run) {
        this.run = run;
    }

    /** Looks only into new volumes, and into those of servers: roles change with a failover, and a client can have the image of its server. */
    static List<Member> assign(RunContext run, List<Member> members) {
        Map<String, Long> sizes = members.stream().collect(Collectors.groupingBy(Member::chain, Collectors.counting()));
        Predicate<Member> hasPeers = member -> sizes.getOrDefault(member.chain(), 0L) > 1;
        var roles = new Roles(run);
        run.hosts()
                .visit(
                        members.stream()
                                .filter(hasPeers)
                                .flatMap(member -> member.copies().stream())
                                .filter(roles::isUnknown)
                                .toList(),
                        copy -> runningWriter(copy).map(Pods::node).filter(run.hosts()::isUsable),
                        (node, copies) -> copies.forEach(copy -> roles.lookInto(node, copy)));
        return members.stream()
                .map(member -> hasPeers.test(member) ? member.with(roles.of(member)) : member)
                .toList();
    }

    private boolean isUnknown(Copy copy) {
        return !copy.source().isBlock()
                && run.catalog().previous(copy.name()).stream()
                        .allMatch(backup -> backup.summary()
                                .database()
                                .filter(product -> CheckedServer.all()
                                        .map(Database::product)
                                        .anyMatch(product::equals))
                                .isPresent());
    }

    private static Optional<ObjectNode> runningWriter(Copy copy) {
        return copy.writers().stream().filter(Pods::isRunning).findFirst();
    }

    private void lookInto(String node, Copy copy) {
        ObjectNode volume = copy.volume().tree();
        if (stalled.has(volume)) {
            return;
        }
        Instant began = run.clock().instant();
        try {
            VolumePath path = VolumePath.onNode(run.hosts().connect(node), volume, run.system())
                    .orElseGet(() ->
                            VolumePath.ofPod(run.hosts(), runningWriter(copy).orElseThrow(), volume, run.system()));
            RemoteDirectory directory = RemoteDirectory.open(
                    path.location(copy.source(), ExcludedPaths.of(copy.excludedPaths()))
                            .directory(path.host().root()),
                    run.transfer().withStallTimeout(StalledStorage.RESPONSE_TIMEOUT));
            names.put(copy.name(), directory.findNames(DatabaseKind.ALL_NAMES + "|" + Postgresql.STANDBY_FILES));
        } catch (Problem reportedByItsCopy) {
            stalled.failed(volume, Duration.between(began, run.clock().instant()));
        }
    }

    private Member.Role of(Member member) {
        List<String> found = member.copies().stream()
                .flatMap(copy -> names.getOrDefault(copy.name(), List.of()).stream())
                .toList();
        Stream<String> known = member.copies().stream()
                .filter(copy -> !names.containsKey(copy.name()))
                .flatMap(copy -> run
                        .catalog()
                        .previous(copy.name())
                        .flatMap(backup -> backup.summary().database())
                        .or(() -> copy.databaseByImage().map(Database::product))
                        .stream());
        return of(found, known.toList(), member.copies().getFirst().writers().getFirst());
    }

    /**
     * The role of a Pod.
     *
     * @param names what was found in its volumes
     * @param known the products that its images and its earlier backups show, for volumes that were not searched
     */
    static Member.Role of(List<String> names, List<String> known, JsonNode pod) {
        Stream<String> seen = names.stream()
                .flatMap(name -> DatabaseKind.ofName(name.replace("/", ""), name.endsWith("/")).stream())
                .map(DatabaseKind::title);
        if (Stream.concat(seen, known.stream()).allMatch(DatabaseKind::isEmbedded)) {
            return Member.Role.FILES;
        }
        boolean isStandby = names.contains("PG_VERSION")
                ? names.stream().anyMatch(name -> name.matches(Postgresql.STANDBY_FILES))
                : pod.at("/metadata/labels")
                        .propertyStream()
                        .anyMatch(label -> ROLE_LABEL.matcher(label.getKey()).matches()
                                && STANDBY_VALUE
                                        .matcher(label.getValue().asText())
                                        .matches());
        return isStandby ? Member.Role.STANDBY : Member.Role.DATABASE;
    }
}
