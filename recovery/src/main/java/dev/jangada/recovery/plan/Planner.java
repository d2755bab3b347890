package dev.jangada.recovery.plan;

import dev.jangada.etcd.storage.wal.LogEnd;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.EtcdLayout;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.recovery.source.ChosenSource;
import dev.jangada.recovery.survey.HostSurvey;
import dev.jangada.recovery.survey.MemberSurvey;
import dev.jangada.recovery.survey.PeerCertificate;
import dev.jangada.recovery.survey.PkiSurvey;
import dev.jangada.recovery.survey.Survey;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the plan of a recovery. */
public final class Planner {

    /** etcd makes a new log file of 64 MB, and prepares the next one. */
    private static final long LOG = 128L << 20;

    /** etcd itself warns above a second; certificates suffer from more. */
    private static final Duration CLOCK = Duration.ofSeconds(10);

    /** Measured with three hosts: stopping, starting and the first leases, without the time for the data. */
    private static final long LEAST_SECONDS = 20;

    private static final long BYTES_A_SECOND = 20L << 20;

    private final Survey survey;
    private final Choices choices;
    private final List<LocalizedMessage> obstacles = new ArrayList<>();
    private final List<LocalizedMessage> warnings = new ArrayList<>();

    /** The hosts that take part. */
    private final List<HostSurvey> present;

    private Planner(Survey survey, Choices choices) {
        this.survey = survey;
        this.choices = choices;
        this.present =
                survey.hosts().stream().filter(host -> host.problem().isEmpty()).toList();
    }

    /**
     * Makes a plan.
     *
     * @param id the ID of the recovery
     * @param token a new cluster token
     * @return the plan, which may have obstacles
     */
    public static RecoveryPlan plan(Survey survey, Choices choices, String id, String token) {
        return new Planner(survey, choices).plan(id, token);
    }

    private RecoveryPlan plan(String id, String token) {
        survey.hosts().forEach(this::checkHost);
        List<HostSurvey> members = present.stream()
                .filter(host -> host.is(HostRole.ETCD) && host.member().isPresent())
                .toList();
        RecoveryCase type = type(members);
        present.stream()
                .forEach(host -> host.lock()
                        // A host that was lost during a recovery still has its lock when it comes back.
                        .filter(lock -> type != RecoveryCase.MEMBER_LOST || isUp(host, members) || lock.isJoining())
                        .ifPresent(lock -> obstacle(PlanMessage.OTHER_RECOVERY, host.name(), lock.holder())));
        if (type != RecoveryCase.HEALTHY) {
            checkCertificates(members);
        }
        Optional<ChosenSource> source = choices.source();
        Optional<HostSurvey> survivor = source.isPresent() ? best(members) : survivor(type, members);
        long size = source.map(ChosenSource::size)
                .or(() -> survivor.map(Planner::size))
                .orElse(0L);
        long seen = members.stream()
                .mapToLong(host -> member(host).revision().orElse(0))
                .max()
                .orElse(0);
        source.filter(chosen -> chosen.revision() < seen)
                .ifPresent(chosen -> warnings.add(
                        LocalizedMessage.of(PlanMessage.OLDER_DATA, chosen.name(), seen - chosen.revision())));
        boolean isKnown = survivor.isPresent() || source.isPresent();
        if (type == RecoveryCase.MEMBER_LOST) {
            return joining(id, token, members, seen);
        }
        if (isKnown) {
            members.forEach(host -> checkSpace(host, size));
            checkSpaceHere(size * (members.size() + 1)
                    + (source.isPresent() ? survivor.map(Planner::size).orElse(0L) : 0));
        }
        List<PlannedMember> planned = members.stream()
                .map(host -> PlannedMember.of(host.name(), member(host).installation()))
                .toList();
        checkPki(planned);
        return new RecoveryPlan(
                id,
                type,
                survivor.map(HostSurvey::name),
                source.map(ChosenSource::name),
                token,
                Math.max(seen, source.map(ChosenSource::newestRevision).orElse(0L)),
                gone(),
                survey.pki().moved(),
                planned,
                isKnown ? steps(planned, survivor) : List.of(),
                obstacles,
                warnings,
                Duration.ofSeconds(LEAST_SECONDS + size * members.size() / BYTES_A_SECOND));
    }

    private List<String> gone() {
        return choices.gone().stream().sorted().toList();
    }

    private static MemberSurvey member(HostSurvey host) {
        return host.member().orElseThrow();
    }

    private static long size(HostSurvey host) {
        return member(host).databaseSize();
    }

    private void checkHost(HostSurvey host) {
        boolean isGone = choices.gone().contains(host.name());
        if (host.problem().isPresent()) {
            if (host.reachedBy().filter(host.name()::equals).isPresent()) {
                obstacle(PlanMessage.UNUSABLE, host.name(), host.problem().get());
            } else if (host.reachedBy().isPresent()) {
                // Its cluster would go on beside the new one.
                obstacle(
                        PlanMessage.ALIVE,
                        host.name(),
                        host.reachedBy().get(),
                        host.problem().get());
            } else if (!isGone) {
                obstacle(PlanMessage.UNREACHABLE, host.name(), host.problem().get());
            }
            return;
        }
        if (isGone) {
            obstacle(PlanMessage.NOT_GONE, host.name());
        }
        host.clockAhead()
                .filter(ahead -> ahead.abs().compareTo(CLOCK) > 0)
                .ifPresent(ahead -> warnings.add(LocalizedMessage.of(
                        PlanMessage.WRONG_CLOCK, host.name(), ahead.abs().toSeconds())));
        if (!host.is(HostRole.ETCD)) {
            return;
        }
        if (host.member().isEmpty()) {
            obstacle(PlanMessage.NO_ETCD, host.name());
            return;
        }
        member(host)
                .unreadable()
                .ifPresent(why -> warnings.add(LocalizedMessage.of(PlanMessage.DAMAGED_LOG, host.name(), why)));
    }

    /** Members that do not accept each other's certificates never get a leader, whatever data they have. */
    private void checkCertificates(List<HostSurvey> members) {
        present.stream().filter(host -> !host.expired().isEmpty()).forEach(host -> {
            boolean isOfEtcd = host.member().stream()
                    .map(member -> member.installation())
                    .flatMap(etcd -> Stream.of(etcd.peerFiles(), etcd.serverFiles(), etcd.clientFiles()))
                    .flatMap(Optional::stream)
                    .anyMatch(files -> host.expired().contains(files.certificate())
                            || host.expired().contains(files.ca()));
            (isOfEtcd ? obstacles : warnings)
                    .add(LocalizedMessage.of(PlanMessage.EXPIRED, host.name(), String.join(", ", host.expired())));
        });
        List<HostSurvey> withTls = members.stream()
                .filter(host -> member(host).certificate().isPresent())
                .filter(host -> !survey.pki().different().contains(host.name()))
                .toList();
        for (HostSurvey host : withTls) {
            PeerCertificate own = member(host).certificate().orElseThrow();
            PeerCertificate first = member(withTls.getFirst()).certificate().orElseThrow();
            if (own.fault().isPresent()) {
                obstacle(PlanMessage.BAD_CERTIFICATE, host.name(), own.fault().get());
            } else if (first.fault().isEmpty() && !own.authority().equals(first.authority())) {
                obstacle(
                        PlanMessage.DIFFERENT_AUTHORITIES,
                        host.name(),
                        own.authorityFile(),
                        withTls.getFirst().name());
            }
        }
    }

    private RecoveryCase type(List<HostSurvey> members) {
        if (members.stream().anyMatch(host -> member(host).isHealthy())) {
            if (choices.host().isPresent() || choices.source().isPresent()) {
                return RecoveryCase.WRONG_DATA;
            }
            boolean isWhole = survey.hosts().stream()
                    .filter(host -> host.is(HostRole.ETCD))
                    .allMatch(host -> isUp(host, members));
            return isWhole && choices.joining().isEmpty() ? RecoveryCase.HEALTHY : RecoveryCase.MEMBER_LOST;
        }
        return members.stream().anyMatch(host -> member(host).hasData())
                ? RecoveryCase.QUORUM_LOST
                : RecoveryCase.ALL_LOST;
    }

    /** Whether a member belongs to the living cluster. A host that was gone may run with others that were, as the old cluster. */
    private static boolean isUp(HostSurvey host, List<HostSurvey> members) {
        OptionalLong living = members.stream()
                .map(Planner::member)
                .filter(MemberSurvey::isHealthy)
                // A recovered cluster is far ahead.
                .max(Comparator.comparingLong(member -> member.revision().orElse(0)))
                .map(MemberSurvey::clusterId)
                .orElse(OptionalLong.empty());
        return host.member()
                // One that is only slow must not lose its place.
                .filter(member -> member.isHealthy() || member.hasLeader())
                .filter(member -> member.clusterId().equals(living))
                .isPresent();
    }

    /** The plan for members that join the living cluster again, without their old data. */
    private RecoveryPlan joining(String id, String token, List<HostSurvey> members, long seen) {
        List<HostSurvey> lost = members.stream()
                .filter(host -> choices.joining().isPresent()
                        ? named(choices.joining().get()).test(host)
                        : !isUp(host, members))
                .toList();
        List<HostSurvey> living = members.stream()
                .filter(host -> isUp(host, members) && !lost.contains(host))
                .toList();
        if (living.isEmpty()) {
            obstacle(PlanMessage.NO_OTHERS, names(lost));
        } else if (lost.isEmpty()) {
            obstacle(PlanMessage.MAJORITY_UP);
        }
        long size = living.stream().mapToLong(Planner::size).max().orElse(0);
        lost.forEach(host -> {
            checkSpace(host, size);
            checkSettings(host);
        });
        List<String> hosts = lost.stream().map(HostSurvey::name).toList();
        List<String> controlPlane = controlPlane(lost);
        var steps = new ArrayList<PlannedStep>();
        steps.add(new PlannedStep(StepType.LOCK, hosts));
        steps.add(new PlannedStep(StepType.STOP_CONTROL_PLANE, controlPlane));
        steps.add(new PlannedStep(StepType.STOP_ETCD, hosts));
        steps.add(new PlannedStep(StepType.SET_DATA_ASIDE, hosts));
        steps.add(new PlannedStep(StepType.JOIN_MEMBER, hosts));
        steps.add(new PlannedStep(StepType.COMPARE_DATA, List.of()));
        steps.add(new PlannedStep(StepType.START_CONTROL_PLANE, controlPlane));
        steps.add(new PlannedStep(StepType.UNLOCK, hosts));
        if (controlPlane.isEmpty()) {
            steps.removeIf(
                    step -> step.type() == StepType.STOP_CONTROL_PLANE || step.type() == StepType.START_CONTROL_PLANE);
        }
        return new RecoveryPlan(
                id,
                RecoveryCase.MEMBER_LOST,
                Optional.empty(),
                Optional.empty(),
                token,
                seen,
                gone(),
                Map.of(),
                Stream.concat(living.stream(), lost.stream())
                        .map(host -> PlannedMember.of(host.name(), member(host).installation()))
                        .toList(),
                hosts.isEmpty() ? List.of() : steps,
                obstacles,
                warnings,
                Duration.ZERO);
    }

    /** The host whose log ends last; one that is up comes first. */
    private static Optional<HostSurvey> best(List<HostSurvey> members) {
        return members.stream()
                .filter(host -> member(host).hasData())
                .max(Comparator.comparing((HostSurvey host) -> member(host).isHealthy())
                        .thenComparing(host -> member(host).log().orElse(new LogEnd(0, 0))));
    }

    /** The host whose data is used. An obstacle says why there is none, or why it is better to start etcd first. */
    private Optional<HostSurvey> survivor(RecoveryCase type, List<HostSurvey> members) {
        List<HostSurvey> candidates =
                members.stream().filter(host -> member(host).hasData()).toList();
        Optional<String> wanted = choices.host();
        if (wanted.isPresent()) {
            Optional<HostSurvey> chosen =
                    candidates.stream().filter(named(wanted.get())).findFirst();
            if (chosen.isEmpty()) {
                obstacle(PlanMessage.NO_DATA_ON_HOST, wanted.get());
            }
            return chosen;
        }
        switch (type) {
            case HEALTHY -> {
                // Nothing is done.
            }
            case MEMBER_LOST -> {
                // The living members send their data by themselves.
            }
            case ALL_LOST -> obstacle(PlanMessage.NO_DATA);
            case QUORUM_LOST, WRONG_DATA -> {
                Optional<HostSurvey> best = best(members);
                long all = survey.hosts().stream()
                        .filter(host -> host.is(HostRole.ETCD))
                        .count();
                if (candidates.size() > all / 2) {
                    obstacle(
                            PlanMessage.MAJORITY_HAS_DATA,
                            names(candidates),
                            best.orElseThrow().name());
                }
                return best;
            }
        }
        return Optional.empty();
    }

    private static Predicate<HostSurvey> named(String name) {
        return host -> host.name().equals(name);
    }

    private static String names(List<HostSurvey> hosts) {
        return String.join(", ", hosts.stream().map(HostSurvey::name).toList());
    }

    private void checkSpace(HostSurvey host, long size) {
        MemberSurvey member = member(host);
        EtcdInstallation etcd = member.installation();
        checkSpace(host, etcd.dataDirectory(), member.free(), size + LOG);
        if (PlannedMember.of(host.name(), etcd).separateLog().isPresent()) {
            checkSpace(host, etcd.logDirectory(), member.logFree(), LOG);
        }
    }

    /** Copies of the old data and the new directories are here while the control plane is stopped. */
    private void checkSpaceHere(long needed) {
        survey.here().filter(space -> space.free() < needed).ifPresent(space -> {
            obstacle(PlanMessage.NO_SPACE_HERE, space.folder(), space.free() >> 20, needed >> 20);
        });
    }

    private void checkSpace(HostSurvey host, String directory, long free, long needed) {
        if (free < needed) {
            obstacle(PlanMessage.NO_SPACE, host.name(), directory, free >> 20, needed >> 20);
        }
    }

    /** Hosts that were installed again can have other CAs, keys and addresses than the cluster in the backup. */
    private void checkPki(List<PlannedMember> members) {
        PkiSurvey pki = survey.pki();
        pki.expired().forEach(file -> warnings.add(LocalizedMessage.of(PlanMessage.EXPIRED_AUTHORITY, file)));
        if (!pki.withoutEncryption().isEmpty()) {
            warnings.add(LocalizedMessage.of(PlanMessage.NO_ENCRYPTION, String.join(", ", pki.withoutEncryption())));
        }
        if (!pki.unreachable().isEmpty()) {
            warnings.add(LocalizedMessage.of(PlanMessage.WORKERS_LEFT, String.join(", ", pki.unreachable())));
        }
        pki.oldAddresses().forEach((host, files) -> {
            // etcd could not even listen.
            boolean isInTheWay = members.stream()
                    .filter(member -> member.host().equals(host))
                    .flatMap(member -> member.peerUrls().stream())
                    .anyMatch(url -> pki.moved().containsKey(URI.create(url).getHost()));
            LocalizedMessage message = LocalizedMessage.of(
                    PlanMessage.OLD_ADDRESSES,
                    host,
                    String.join(", ", files),
                    new TreeMap<>(pki.moved())
                            .entrySet().stream()
                                    .map(address -> address.getKey() + " → " + address.getValue())
                                    .collect(Collectors.joining(", ")));
            (isInTheWay ? obstacles : warnings).add(message);
        });
    }

    /** A member that joins must know the others, which a container is told in the file with its environment. */
    private void checkSettings(HostSurvey host) {
        EtcdInstallation etcd = member(host).installation();
        Optional<String> file = PlannedMember.of(host.name(), etcd).settings();
        if (etcd.layout() == EtcdLayout.DOCKER
                && file.filter(name -> name.endsWith(".env")).isEmpty()) {
            obstacle(PlanMessage.NO_SETTINGS, host.name(), file.orElse(etcd.startedBy()));
        }
    }

    /** The hosts whose kubelet is stopped: those of the control plane, and those on which it runs etcd. */
    private static List<String> controlPlane(List<HostSurvey> hosts) {
        return hosts.stream()
                .filter(host -> host.is(HostRole.CONTROL_PLANE)
                        || host.member()
                                .filter(member -> member.installation().layout() == EtcdLayout.KUBEADM)
                                .isPresent())
                .map(HostSurvey::name)
                .toList();
    }

    private List<PlannedStep> steps(List<PlannedMember> members, Optional<HostSurvey> survivor) {
        List<String> all = present.stream().map(HostSurvey::name).toList();
        List<String> etcd = members.stream().map(PlannedMember::host).toList();
        List<String> controlPlane = controlPlane(present);
        var steps = new ArrayList<PlannedStep>();
        for (StepType type : StepType.values()) {
            @Nullable
            List<String> hosts = switch (type) {
                case LOCK, UNLOCK -> all;
                case STOP_CONTROL_PLANE, START_CONTROL_PLANE -> controlPlane;
                case STOP_ETCD, SEND_DATA, REPLACE_DATA, START_ETCD -> etcd;
                case RESTORE_CERTIFICATES ->
                    survey.pki().different().isEmpty() ? null : survey.pki().different();
                case COPY_DATA -> survivor.stream().map(HostSurvey::name).toList();
                case WRITE_DATA, COMPARE_DATA, AWAIT_LEASES -> List.of();
                case SET_DATA_ASIDE, REMOVE_MEMBERS, JOIN_MEMBER -> null;
            };
            if (hosts == null) {
                continue;
            }
            boolean isNeeded = !controlPlane.isEmpty()
                    || type != StepType.STOP_CONTROL_PLANE
                            && type != StepType.START_CONTROL_PLANE
                            && type != StepType.AWAIT_LEASES;
            if (isNeeded) {
                steps.add(new PlannedStep(type, hosts));
            }
        }
        return steps;
    }

    private void obstacle(PlanMessage message, @Nullable Object... arguments) {
        obstacles.add(LocalizedMessage.of(message, arguments));
    }
}
