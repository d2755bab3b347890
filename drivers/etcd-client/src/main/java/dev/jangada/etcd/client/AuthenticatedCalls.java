package dev.jangada.etcd.client;

import dev.jangada.etcd.client.grpc.AnswerTimeout;
import dev.jangada.etcd.client.grpc.GrpcClient;
import dev.jangada.etcd.client.grpc.GrpcException;
import dev.jangada.etcd.client.grpc.GrpcStream;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.protobuf.ProtoReader;
import dev.jangada.protobuf.ProtoWriter;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Calls etcd as the configured user: logs in before the first call, and again when the token is no longer valid. */
final class AuthenticatedCalls implements AutoCloseable {

    private static final int TOKEN_FIELD = 2;

    /** A member that was just restarted or lags behind may not know a new token yet. */
    private static final int ATTEMPTS = 3;

    private final EtcdAccess access;
    private final GrpcClient grpc;
    private volatile @Nullable String token;

    AuthenticatedCalls(EtcdAccess access, GrpcClient grpc) {
        this.access = access;
        this.grpc = grpc;
    }

    /** Makes a call with a single response. */
    byte[] call(Endpoint endpoint, EtcdMethod call, byte[] request) throws IOException {
        return call(endpoint, call, request, usual());
    }

    byte[] call(Endpoint endpoint, EtcdMethod call, byte[] request, AnswerTimeout timeout) throws IOException {
        return loggedIn(endpoint, metadata -> grpc.unaryCall(endpoint.uri(), call.path(), request, metadata, timeout));
    }

    /** Makes a call with a stream of responses. */
    GrpcStream stream(Endpoint endpoint, EtcdMethod call, byte[] request, AnswerTimeout timeout) throws IOException {
        return loggedIn(
                endpoint, metadata -> grpc.streamingCall(endpoint.uri(), call.path(), request, metadata, timeout));
    }

    /** Makes a call with a stream of responses that the member ends when it has no leader. Source: etcd's rpctypes/md.go. */
    GrpcStream streamWithLeader(Endpoint endpoint, EtcdMethod call, byte[] request) throws IOException {
        return loggedIn(endpoint, metadata -> {
            var headers = new HashMap<>(metadata);
            headers.put("hasleader", "true");
            return grpc.streamingCall(endpoint.uri(), call.path(), request, headers, usual());
        });
    }

    private AnswerTimeout usual() {
        return AnswerTimeout.of(access.answerTimeout());
    }

    @FunctionalInterface
    private interface Question<T> {
        T ask(Map<String, String> metadata) throws IOException;
    }

    private <T> T loggedIn(Endpoint endpoint, Question<T> question) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return question.ask(metadata(endpoint));
            } catch (GrpcException e) {
                if (attempt == ATTEMPTS || access.login().isEmpty() || !EtcdClientProblems.isTokenInvalid(e)) {
                    throw e;
                }
                token = null;
            }
        }
    }

    private Map<String, String> metadata(Endpoint endpoint) throws IOException {
        Optional<EtcdAccess.Login> login = access.login();
        if (login.isEmpty()) {
            return Map.of();
        }
        String known = token;
        if (known == null) {
            known = authenticate(endpoint, login.get());
            token = known;
        }
        return known.isEmpty() ? Map.of() : Map.of("token", known);
    }

    /** Returns a new token; empty if authentication is disabled, which etcdctl ignores too. */
    private String authenticate(Endpoint endpoint, EtcdAccess.Login login) throws IOException {
        byte[] request = new ProtoWriter()
                .text(1, login.user())
                .text(2, login.password())
                .toBytes();
        try {
            var answer = new ProtoReader(
                    grpc.unaryCall(endpoint.uri(), EtcdMethod.AUTHENTICATE.path(), request, Map.of(), usual()));
            String given = "";
            while (answer.next()) {
                if (answer.field() == TOKEN_FIELD) {
                    given = answer.text();
                }
            }
            return given;
        } catch (GrpcException e) {
            if (EtcdClientProblems.isAuthenticationDisabled(e)) {
                return "";
            }
            if (EtcdClientProblems.isMajorityMissing(e)) {
                throw new Problem(e, ExitCode.FAILED, EtcdClientMessage.LOGIN_WITHOUT_MAJORITY, endpoint, login.user());
            }
            throw e;
        }
    }

    @Override
    public void close() {
        grpc.close();
    }
}
