package dev.jangada.recovery.survey;

import dev.jangada.etcd.client.Alarm;
import dev.jangada.etcd.client.EtcdClientMessage;
import dev.jangada.etcd.client.Member;
import dev.jangada.etcd.client.MemberStatus;
import dev.jangada.etcd.client.StoredKey;
import dev.jangada.etcd.storage.SupportedVersions;
import dev.jangada.etcd.storage.wal.LogEnd;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.kube.storage.ClusterIdentity;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.MemberConnection;
import dev.jangada.recovery.survey.MemberData.Condition;
import dev.jangada.recovery.survey.MemberData.Content;
import dev.jangada.recovery.survey.MemberData.Log;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Surveys the etcd member on one host: asks it, and inspects its files unless it is healthy.
 *
 * @param etcd how it is installed
 * @param report what is in its directories
 * @param isRunning whether it has a process; that can outlive its files
 * @param keepsExiting whether it is in a crash loop, unless it answers
 * @param lacksQuorum whether a linearizable read is known to fail
 */
public record MemberSurveyor(
        ConnectedHost host,
        EtcdInstallation etcd,
        MemberReport report,
        boolean isRunning,
        boolean keepsExiting,
        boolean lacksQuorum) {

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(4);

    /** The problems in which etcd has answered, as opposed to a timeout or a broken connection. */
    private static final Set<Message> REFUSALS = Set.of(
            EtcdClientMessage.NOT_PERMITTED, EtcdClientMessage.LOGIN_WANTED, EtcdClientMessage.REFUSED_BY_SERVER);

    /** What a running member says about itself. */
    private record Answer(MemberState state, Set<Alarm.Kind> alarms, Content content, Log log) {}

    /** Surveys the member, with an existing directory for a temporary copy of its files. */
    MemberSurvey survey(Path workFolder, SurveyListener listener) {
        Optional<Answer> answer = Optional.empty();
        Optional<Problem> noAnswer = Optional.empty();
        try {
            answer = isRunning ? Optional.of(ask()) : answer;
        } catch (Problem problem) {
            noAnswer = Optional.of(problem).filter(_ -> !keepsExiting);
        }
        return new MemberSurvey(
                etcd,
                answer.map(Answer::state)
                        .orElse(isRunning && !keepsExiting ? MemberState.NO_ANSWER : MemberState.STOPPED),
                noAnswer,
                answer.map(Answer::alarms).orElse(Set.of()),
                data(answer, workFolder, listener),
                new MemberSurvey.Space(report.databaseSize(), report.free(), report.logFree()),
                etcd.peerFiles().map(files -> PeerCertificate.read(host.asRoot(), files)));
    }

    /** Whether a running member answers a linearizable read; false if it cannot be asked. */
    static boolean isHealthy(ConnectedHost host, EtcdInstallation etcd) {
        try (MemberConnection connection = connect(host, etcd)) {
            return connection.client().health(connection.endpoint()).healthy();
        } catch (Problem noAnswer) {
            return false;
        }
    }

    /**
     * Whether a running member has any of the ConfigMaps that kubeadm creates in every cluster.
     *
     * @throws Problem if it cannot be asked
     */
    public static boolean hasKubeadmObjects(ConnectedHost host, EtcdInstallation etcd) {
        try (MemberConnection connection = connect(host, etcd)) {
            return Content.KUBEADM_KEYS.stream()
                    .anyMatch(key -> StoredKey.localValue(connection.client(), connection.endpoint(), key)
                            .isPresent());
        }
    }

    private static MemberConnection connect(ConnectedHost host, EtcdInstallation etcd) {
        return MemberConnection.open(host, etcd.clientUrl(), etcd.clientFiles(), ANSWER_TIMEOUT);
    }

    private Answer ask() {
        try (MemberConnection connection = connect(host, etcd)) {
            MemberStatus status = connection.client().status(connection.endpoint());
            MemberState state = status.leader() == 0
                    ? MemberState.NO_LEADER
                    : !lacksQuorum
                                    && connection
                                            .client()
                                            .health(connection.endpoint())
                                            .healthy()
                            ? MemberState.HEALTHY
                            : MemberState.HAS_LEADER;
            // A learner refuses to list the members.
            List<Member> members =
                    status.learner() ? List.of() : connection.client().members();
            long revision = status.header().revision();
            return new Answer(
                    state,
                    status.alarms().stream().map(Alarm::kind).collect(Collectors.toSet()),
                    new Content(
                            value(connection, ClusterIdentity.KEY).flatMap(ClusterIdentity::of),
                            Content.KUBEADM_KEYS.stream()
                                    .anyMatch(key -> value(connection, key).isPresent()),
                            revision,
                            revision,
                            members,
                            SupportedVersions.unsupported(status.version())),
                    new Log(status.header().clusterId(), new LogEnd(status.raftTerm(), status.raftIndex())));
        }
    }

    private static Optional<byte[]> value(MemberConnection connection, String key) {
        try {
            return StoredKey.localValue(connection.client(), connection.endpoint(), key);
        } catch (Problem problem) {
            if (!REFUSALS.contains(problem.message())) {
                throw problem;
            }
            // etcd's authentication or the CORRUPT alarm. Data without an identity never passes for that of a known
            // cluster.
            return Optional.empty();
        }
    }

    private MemberData data(Optional<Answer> answer, Path workFolder, SurveyListener listener) {
        if (answer.isPresent() && answer.get().state() == MemberState.HEALTHY) {
            return MemberData.usable(answer.get().content(), answer.get().log());
        }
        if (report.databaseSize() > 0) {
            listener.verifies(host.name(), report.databaseSize());
        }
        MemberData files = DataInspection.of(host.asRoot(), etcd, report, workFolder);
        if (answer.isEmpty() || files.isUsable() || answer.get().content().revision() <= 1) {
            return files;
        }
        // The process knows more than its files, which may have been deleted under it.
        return new MemberData(
                files.condition() == Condition.NONE ? Condition.UNCHECKED : files.condition(),
                files.problem()
                        .or(() -> Optional.of(
                                new Problem(ExitCode.FAILED, SurveyMessage.ONLY_IN_MEMORY, etcd.dataDirectory()))),
                answer.map(Answer::content),
                files.log().or(() -> answer.map(Answer::log)));
    }
}
