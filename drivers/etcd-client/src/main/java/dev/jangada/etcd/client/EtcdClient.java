package dev.jangada.etcd.client;

import dev.jangada.concurrent.Workers;
import dev.jangada.etcd.client.grpc.AnswerTimeout;
import dev.jangada.etcd.client.grpc.GrpcClient;
import dev.jangada.etcd.client.grpc.GrpcStream;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.protobuf.ProtoReader;
import dev.jangada.protobuf.ProtoWriter;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import javax.net.ssl.SSLContext;

/**
 * A client for a running etcd cluster, 3.4 to 3.7. Every call goes to a single given member; if it fails, a
 * {@link Problem} is thrown. Thread-safe.
 */
public final class EtcdClient implements AutoCloseable {

    private static final byte[] EMPTY = new byte[0];

    private final EtcdAccess access;
    private final AuthenticatedCalls caller;

    private EtcdClient(EtcdAccess access, AuthenticatedCalls caller) {
        this.access = access;
        this.caller = caller;
    }

    /**
     * Creates a client and reads the certificates; does not connect yet.
     *
     * @throws Problem if a file cannot be read or is invalid
     */
    public static EtcdClient open(EtcdAccess access) {
        Optional<SSLContext> tls = access.endpoints().stream().anyMatch(Endpoint::tls)
                ? access.tunnel()
                        .map(EtcdTunnel::tls)
                        .or(() -> Optional.of(
                                TlsFiles.context(access, Clock.systemUTC().instant())))
                : Optional.empty();
        var grpc = new GrpcClient(
                tls,
                server -> access.tunnel().flatMap(way -> way.addresses().apply(new Endpoint(server, false))),
                access.connectTimeout(),
                access.answerTimeout());
        return new EtcdClient(access, new AuthenticatedCalls(access, grpc));
    }

    /** Returns how this client connects to etcd. */
    public EtcdAccess access() {
        return access;
    }

    /** Returns the cluster's members, from the first endpoint that responds. */
    public List<Member> members() {
        return ofAny(endpoint -> {
            var members = new ArrayList<Member>();
            ProtoReader answer = ask(endpoint, EtcdMethod.MEMBER_LIST, EMPTY);
            while (answer.next()) {
                if (answer.field() == 2) {
                    members.add(Member.read(answer.message()));
                }
            }
            return members;
        });
    }

    public MemberStatus status(Endpoint endpoint) {
        return status(endpoint, AnswerTimeout.of(access.answerTimeout()));
    }

    private MemberStatus status(Endpoint endpoint, AnswerTimeout timeout) {
        return of(
                endpoint,
                at -> MemberStatus.read(at, new ProtoReader(caller.call(at, EtcdMethod.STATUS, EMPTY, timeout))));
    }

    /** Requests the status of all endpoints in parallel, and returns the results in the order of the endpoints. */
    public List<MemberProbe> probe() {
        return probe(access.endpoints(), AnswerTimeout.of(access.answerTimeout()));
    }

    /** Requests the status of some members in parallel. */
    List<MemberProbe> probe(List<Endpoint> endpoints, AnswerTimeout timeout) {
        var probes = new ArrayList<MemberProbe>();
        Workers.inOrder(endpoints, endpoints.size(), endpoint -> probe(endpoint, timeout), probes::add);
        return probes;
    }

    private MemberProbe probe(Endpoint endpoint, AnswerTimeout timeout) {
        try {
            return new MemberProbe(endpoint, Optional.of(status(endpoint, timeout)), Optional.empty());
        } catch (Problem problem) {
            return new MemberProbe(endpoint, Optional.empty(), Optional.of(problem));
        }
    }

    /** Returns the active alarms of the whole cluster, as known to a member. */
    public List<Alarm> alarms(Endpoint endpoint) {
        return of(endpoint, at -> {
            var alarms = new ArrayList<Alarm>();
            ProtoReader answer = ask(at, EtcdMethod.ALARM, EMPTY);
            while (answer.next()) {
                if (answer.field() == 2) {
                    alarms.add(Alarm.read(answer.message()));
                }
            }
            return alarms;
        });
    }

    /**
     * Returns a member's HashKV.
     *
     * @param revision the revision; 0 for the current one
     */
    public HashKvResponse hashKv(Endpoint endpoint, long revision) {
        return hashKv(endpoint, revision, AnswerTimeout.of(access.answerTimeout()));
    }

    HashKvResponse hashKv(Endpoint endpoint, long revision, AnswerTimeout timeout) {
        byte[] request = new ProtoWriter().numberUnlessZero(1, revision).toBytes();
        return of(
                endpoint,
                at -> HashKvResponse.read(
                        revision, new ProtoReader(caller.call(at, EtcdMethod.HASH_KV, request, timeout))));
    }

    /** Returns the cluster's ID and newest revision by a linearizable read, so that a member that lags behind cannot answer too low. */
    public ResponseHeader head(Endpoint endpoint) {
        return call(endpoint, EtcdMethod.RANGE, new ProtoWriter().text(1, "health"), response -> {
            while (response.next()) {
                if (response.field() == 1) {
                    ResponseHeader header = ResponseHeader.read(response.message());
                    if (header.isOfKine()) {
                        throw kine(endpoint);
                    }
                    return header;
                }
            }
            throw new IOException("the answer has no header");
        });
    }

    /** Returns the time to live that a lease was granted, in seconds; empty if the lease has expired or was revoked. */
    public OptionalLong grantedSeconds(Endpoint endpoint, long lease) {
        // Source: etcdserverpb.LeaseTimeToLiveResponse: grantedTTL.
        return call(endpoint, EtcdMethod.LEASE_TIME_TO_LIVE, new ProtoWriter().number(1, lease), response -> {
            while (response.next()) {
                if (response.field() == 4 && response.number() > 0) {
                    return OptionalLong.of(response.number());
                }
            }
            return OptionalLong.empty();
        });
    }

    /** Checks whether a member can serve a linearizable read, which needs a majority. No permissions are needed. */
    public MemberHealth health(Endpoint endpoint) {
        long begin = System.nanoTime();
        Optional<Problem> problem = Optional.empty();
        try {
            caller.call(
                    endpoint,
                    EtcdMethod.RANGE,
                    new ProtoWriter().text(1, "health").toBytes());
        } catch (IOException e) {
            if (!EtcdClientProblems.isPermissionDenied(e)) {
                problem = Optional.of(EtcdClientProblems.of(access, endpoint, e));
            }
        }
        return new MemberHealth(endpoint, Duration.ofNanos(System.nanoTime() - begin), problem);
    }

    /**
     * Selects the best member for a snapshot: a voting one with a leader that has applied the most log entries,
     * preferably not the leader itself, which has more to do.
     *
     * @throws Problem if there is none, with the reason for each endpoint
     */
    public MemberStatus bestMember() {
        List<MemberProbe> probes = probe();
        return bestFirst(probes).stream().findFirst().orElseThrow(() -> noneOf(probes));
    }

    /** Returns the members suitable for a snapshot, the best one first, see {@link #bestMember}. */
    static List<MemberStatus> bestFirst(List<MemberProbe> probes) {
        return probes.stream()
                .flatMap(probe -> probe.status().stream())
                .filter(status -> status.leader() != 0 && !status.learner())
                .sorted(Comparator.comparingLong(MemberStatus::raftAppliedIndex)
                        .thenComparing(status -> !status.leads())
                        .reversed())
                .toList();
    }

    /** Returns why none of these members can be used. */
    static Problem noneOf(List<MemberProbe> probes) {
        List<MemberStatus> answers =
                probes.stream().flatMap(probe -> probe.status().stream()).toList();
        return !answers.isEmpty()
                        && answers.stream().allMatch(status -> status.header().isOfKine())
                ? kine(answers.getFirst().endpoint())
                : none(probes.stream().map(EtcdClient::why).toList());
    }

    /** The error for what only etcd can do. It is one of the settings, so that nothing tries again. */
    public static Problem kine(Endpoint endpoint) {
        return new Problem(ExitCode.USAGE, EtcdClientMessage.KINE, endpoint);
    }

    /** Whether a call has failed because the endpoint is kine. */
    public static boolean isKine(Problem problem) {
        return problem.message() == EtcdClientMessage.KINE;
    }

    private static Problem why(MemberProbe probe) {
        return probe.problem().orElseGet(() -> {
            boolean learner = probe.status().map(MemberStatus::learner).orElse(false);
            return new Problem(
                    ExitCode.FAILED,
                    learner ? EtcdClientMessage.LEARNER : EtcdClientMessage.NO_LEADER,
                    probe.endpoint());
        });
    }

    static Problem none(List<Problem> reasons) {
        Problem all = reasons.stream()
                .reduce((first, next) -> new Problem(next, ExitCode.FAILED, EtcdClientMessage.BOTH, first, next))
                .orElseThrow();
        return reasons.size() == 1 ? all : new Problem(all, ExitCode.FAILED, EtcdClientMessage.NO_MEMBER, all);
    }

    /**
     * Downloads a snapshot, including the SHA-256 at its end, and verifies that.
     *
     * @param to receives the data; its exceptions are passed on
     * @param progress called after every part
     * @param timeout how long to wait for the first part
     * @throws Problem if the stream breaks or the SHA-256 is wrong
     * @throws IOException only from {@code to}
     */
    ReceivedSnapshot snapshot(
            Endpoint endpoint, WritableByteChannel to, SnapshotProgress progress, AnswerTimeout timeout)
            throws IOException {
        return new SnapshotStream(access, endpoint, to, progress).receive(caller, timeout);
    }

    /**
     * Makes a call that changes something, or reads keys.
     *
     * @param reader reads the response
     */
    <T> T call(Endpoint endpoint, EtcdMethod method, ProtoWriter request, ResponseReader<T> reader) {
        return of(endpoint, at -> reader.read(ask(at, method, request.toBytes())));
    }

    /** Opens a stream of responses that needs a leader. */
    GrpcStream stream(Endpoint endpoint, EtcdMethod method, ProtoWriter request) {
        return of(endpoint, at -> caller.streamWithLeader(at, method, request.toBytes()));
    }

    /** Reads a response. */
    @FunctionalInterface
    interface ResponseReader<T> {
        T read(ProtoReader response) throws IOException;
    }

    private ProtoReader ask(Endpoint endpoint, EtcdMethod call, byte[] request) throws IOException {
        return new ProtoReader(caller.call(endpoint, call, request));
    }

    private <T> T of(Endpoint endpoint, Question<T> question) {
        try {
            return question.ask(endpoint);
        } catch (IOException e) {
            throw EtcdClientProblems.of(access, endpoint, e);
        }
    }

    private <T> T ofAny(Question<T> question) {
        var failed = new ArrayList<Problem>();
        for (Endpoint endpoint : access.endpoints()) {
            try {
                return of(endpoint, question);
            } catch (Problem problem) {
                failed.add(problem);
            }
        }
        throw none(failed);
    }

    @FunctionalInterface
    private interface Question<T> {
        T ask(Endpoint endpoint) throws IOException;
    }

    /** Closes all connections. */
    @Override
    public void close() {
        caller.close();
    }
}
