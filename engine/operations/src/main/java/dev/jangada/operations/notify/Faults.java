package dev.jangada.operations.notify;

import dev.jangada.backup.evidence.CopyState;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.holds.HoldReason;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.schedule.CopyStateFile;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepResult;
import dev.jangada.backup.status.ApiStatus;
import dev.jangada.backup.status.BackupStatus;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.FindingType;
import dev.jangada.backup.status.HostStatus;
import dev.jangada.backup.status.StatusFinding;
import dev.jangada.backup.status.VolumeStatus;
import dev.jangada.notify.Topic;
import dev.jangada.notify.outbox.Causes;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.messages.RepositoryMessage;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the faults that a finding or a failed step shows, and those that it follows from. The outbox relates problems by these names. Where
 * the cause is not certain, none is named, because a second notification does less harm than a missing one.
 */
record Faults(Cluster cluster, ClusterStatus status, Locale locale) {

    static final String HOST_PREFIX = Hold.host("");
    static final String COPY_PREFIX = "copy:";
    static final String HOLD_PREFIX = "hold:";

    /** Data of the first repository is damaged or missing. */
    private static final String DAMAGE = "damage";

    private static final Set<Message> DAMAGED_DATA =
            Set.of(RepositoryMessage.BLOB_DAMAGED, RepositoryMessage.FILE_UNREADABLE, RepositoryMessage.FILE_ARCHIVED);

    /** A hold about the backups needs attention. */
    private static final String HOLDS = "holds";

    /** The causes of a failed or incomplete step in the first repository. */
    static Causes of(StepResult step) {
        String attempt = step.begun().toString();
        boolean isIncomplete = step.outcome() == StepResult.Outcome.INCOMPLETE;
        // An update of a copy is incomplete while a snapshot file of its source is damaged.
        boolean hasSkippedDamage = step.failure()
                .filter(why -> why.code().equals(RepositoryMessage.DAMAGED_FILE.code()))
                .isPresent();
        if (isIncomplete && step.step() == Step.VERIFY) {
            // It only repeats what is known, so it is no new attempt, even in the run whose retention removes that
            // damage.
            return new Causes(errorOf(step), Set.of(DAMAGE), DAMAGE);
        }
        if (step.exitCode() == ExitCode.CORRUPT || hasSkippedDamage) {
            return new Causes(errorOf(step), Set.of(DAMAGE), attempt);
        }
        if (isIncomplete && step.step() == Step.CREATE && step.numbers().getOrDefault("gaps", 1L) == 0) {
            return new Causes(Set.of(), Set.of(HOLDS), attempt);
        }
        if (step.step() == Step.PROTECT) {
            return new Causes(Set.of(), Set.of(Layer.OBJECT_LOCK.code()), attempt);
        }
        return new Causes(errorOf(step), errorOf(step), attempt);
    }

    private static Set<String> errorOf(StepResult step) {
        return step.failure().map(why -> Set.of(error(why.english()))).orElse(Set.of());
    }

    /** Problems that quote the same error have the same cause. Its code would not do, because that names no server or file. */
    private static String error(String sentence) {
        return "error:" + Id.of(sentence.getBytes(StandardCharsets.UTF_8)).brief();
    }

    static Stream<HostStatus> unreachable(ClusterStatus status) {
        return status.hosts().stream()
                .flatMap(hosts -> hosts.hosts().stream())
                .filter(host -> host.facts().isEmpty());
    }

    /** The causes of the findings of one subject. */
    Causes of(List<StatusFinding> findings) {
        return all(findings.stream().map(this::of).toList());
    }

    private static Causes all(List<Causes> parts) {
        return new Causes(
                parts.stream().flatMap(part -> part.shows().stream()).collect(Collectors.toSet()),
                parts.stream().anyMatch(part -> part.followsFrom().isEmpty())
                        ? Set.of()
                        : parts.stream()
                                .flatMap(part -> part.followsFrom().stream())
                                .collect(Collectors.toSet()),
                parts.stream().map(Causes::attempt).distinct().collect(Collectors.joining(" ")));
    }

    private Causes of(StatusFinding finding) {
        FindingType type = finding.type();
        Topic topic = type.alarm().orElseThrow().topic();
        if (topic == Topic.DAMAGE) {
            return showing(Stream.of(DAMAGE));
        }
        if (topic == Topic.HOLDS) {
            return all(backups().holds().stream()
                    .filter(hold -> hold.needsAttention()
                            && !Set.of(Hold.CLUSTER, Hold.CLOCK).contains(hold.subject()))
                    .map(this::of)
                    .toList());
        }
        if (type == FindingType.CLUSTER_CHANGED || type == FindingType.CLOCK_HELD) {
            return showing(Stream.of(HOLDS));
        }
        if (type == FindingType.HOST_UNREACHABLE || type == FindingType.HOSTS_UNREACHABLE) {
            // Without endpoints in the settings, etcd is reached through the hosts.
            boolean hidesEtcd = cluster.settings().cluster().etcd().endpoints().isEmpty()
                    && status.etcd().isEmpty();
            return showing(Stream.concat(
                    unreachable(status).map(host -> Hold.host(host.host().name())),
                    Stream.of(Hold.ETCD).filter(_ -> hidesEtcd)));
        }
        if (type == FindingType.ETCD_DOWN || type == FindingType.ETCD_MAJORITY_LOST) {
            return showing(Stream.of(Hold.ETCD));
        }
        if (type == FindingType.API_DOWN) {
            return showing(status.api().flatMap(ApiStatus::down).map(why -> error(why.in(locale))).stream());
        }
        if (type == FindingType.LOCKS_FAILED) {
            return showing(Stream.of(Layer.OBJECT_LOCK.code()));
        }
        if (type == FindingType.REPOSITORY_UNREADABLE) {
            Optional<Problem> cause = status.backups().flatMap(BackupStatus::unreadable);
            Set<String> error = cause.map(why -> Set.of(error(why.in(locale)))).orElse(Set.of());
            var shows = new HashSet<>(error);
            if (cause.filter(why -> why.exitCode() == ExitCode.CORRUPT).isPresent()) {
                shows.add(DAMAGE);
            }
            return new Causes(shows, error, "");
        }
        // If the last attempt has stored nothing, its failures explain the age.
        if (type == FindingType.VOLUME_GAPS
                || (type == FindingType.VOLUMES_TOO_OLD && volumes().stored().isEmpty())) {
            return all(volumes().gaps().values().stream().map(this::ofVolume).toList());
        }
        if (type == FindingType.VOLUMES_FAILED) {
            return volumes().failure().map(this::ofVolume).orElse(Causes.NONE);
        }
        if (type == FindingType.COPY_NOT_UPDATED || type == FindingType.COPY_BEHIND) {
            String name =
                    String.valueOf(finding.sentence().localized().arguments().getFirst());
            Causes failure = type == FindingType.COPY_BEHIND ? Causes.NONE : ofCopy(name);
            return new Causes(Set.of(COPY_PREFIX + name), failure.followsFrom(), failure.attempt());
        }
        return Causes.NONE;
    }

    private static Causes showing(Stream<String> faults) {
        return new Causes(faults.collect(Collectors.toSet()), Set.of(), "");
    }

    /** The subject of a hold about a part that could not be read is also the name of that fault. */
    private Causes of(Hold hold) {
        String own = HOLD_PREFIX + hold.subject();
        return new Causes(
                hold.isVolume() ? Set.of(own) : Set.of(own, HOLDS),
                hold.reason() == HoldReason.UNREAD ? Set.of(hold.subject()) : Set.of(),
                backups().listed().newest().map(backup -> backup.id().brief()).orElse(""));
    }

    private Causes ofVolume(LocalizedMessage reason) {
        String text = reason.in(locale);
        String fault = unreachable(status)
                .filter(host -> host.problem()
                        .filter(why -> text.contains(why.in(locale)))
                        .isPresent())
                .map(host -> Hold.host(host.host().name()))
                .findFirst()
                .orElseGet(() -> DAMAGED_DATA.contains(reason.message()) ? DAMAGE : error(text));
        return new Causes(
                Set.of(),
                Set.of(fault),
                volumes().attempted().map(Instant::toString).orElse(""));
    }

    /** Only the machine that has made the attempt knows why it failed. */
    private Causes ofCopy(String name) {
        String reason = CopyStateFile.in(cluster.stateFolder(), status.cluster(), name)
                .read()
                .flatMap(CopyState::reason)
                .orElse("");
        boolean namesTheCopy = cluster.repository()
                .findCopy(name)
                .flatMap(copy -> copy.repository().url())
                .filter(reason::contains)
                .isPresent();
        try {
            return RunStatusFile.ofCopy(cluster.stateFolder(), status.cluster(), name)
                    .read()
                    .flatMap(RunStatus::firstFailure)
                    // The other steps work in the copy alone, so damage that they find is its own.
                    .filter(step -> step.step() == Step.COPY && !namesTheCopy)
                    // A later attempt by hand may have failed for another reason.
                    .filter(step -> step.failure()
                            .filter(why -> reason.contains(why.english()))
                            .isPresent())
                    .map(Faults::of)
                    .orElse(Causes.NONE);
        } catch (Problem replacedByTheNextRun) {
            return Causes.NONE;
        }
    }

    private BackupStatus backups() {
        return status.backups().orElseThrow();
    }

    private VolumeStatus volumes() {
        return backups().volumes().orElseThrow();
    }
}
