package dev.jangada.backup.status;

import dev.jangada.backup.schedule.Headroom;
import dev.jangada.backup.schedule.Headroom.Certificate;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.status.StatusRequest.Api;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.etcd.client.MemberStatus;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.problem.Problem;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.tls.Pem;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Collects the state of the API server, etcd, the backups and the last scheduled run. */
final class StatusProbes {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private StatusProbes() {}

    /** The state of the API server and its certificates. */
    record ApiProbe(Optional<ApiStatus> status, List<Certificate> certificates) {
        /** The API server did not answer in time. */
        static ApiProbe late(Problem why) {
            return new ApiProbe(Optional.of(ApiStatus.down(why)), List.of());
        }
    }

    /**
     * The state of etcd and its certificates.
     *
     * @param unusable why its settings cannot be used
     * @param notAsked why it could not be asked through the hosts
     */
    record EtcdProbe(
            Optional<EtcdStatus> status,
            Optional<Problem> unusable,
            Optional<Problem> notAsked,
            List<Certificate> certificates) {

        /** No etcd is known. */
        static final EtcdProbe NONE = new EtcdProbe(Optional.empty(), Optional.empty(), Optional.empty(), List.of());

        /** The settings of etcd cannot be used. */
        static EtcdProbe misconfigured(Problem why) {
            return new EtcdProbe(Optional.empty(), Optional.of(why), Optional.empty(), List.of());
        }

        /** Nothing is known about etcd. */
        static EtcdProbe unknown(Problem why) {
            return new EtcdProbe(Optional.empty(), Optional.empty(), Optional.of(why), List.of());
        }
    }

    /** The last scheduled run on this machine, or why its status file cannot be read. */
    record RunProbe(Optional<RunStatus> last, Optional<RunStatus> ofVolumes, Optional<Problem> unreadable) {}

    /** An unfinished etcd recovery, or why it is unknown whether there is one. */
    record RecoveryProbe(Optional<UnfinishedRecovery> unfinished, Optional<Problem> unknown) {

        static RecoveryProbe failed(Problem why) {
            return new RecoveryProbe(Optional.empty(), Optional.of(why));
        }
    }

    /**
     * Checks the API server.
     *
     * @param opened receives the connection, and has to close it
     */
    static ApiProbe probeApi(StatusRequest order, Consumer<Api> opened) {
        if (order.api().isEmpty()) {
            return new ApiProbe(Optional.empty(), List.of());
        }
        Api api;
        try {
            api = order.api().get().get();
        } catch (Problem down) {
            return ApiProbe.late(down);
        }
        var certificates = new ArrayList<Certificate>();
        opened.accept(api);
        ApiStatus status = ApiStatus.of(
                api.source(), api.replacedServer(), order.backups().isPresent() ? claims(api) : Optional.empty());
        status.server()
                .flatMap(server -> ServingCertificate.expiry(URI.create(server), order.scaled(TIMEOUT)))
                .ifPresent(ends -> certificates.add(new Certificate("api-server", ends)));
        api.clientCertificateEnds().ifPresent(ends -> certificates.add(new Certificate("api-client", ends)));
        return new ApiProbe(Optional.of(status), certificates);
    }

    private static Optional<Set<String>> claims(Api api) {
        try {
            return api.source()
                    .kinds()
                    .find(new GroupKind("", "PersistentVolumeClaim"))
                    .map(kind -> api.names().apply(kind).stream()
                            .filter(name -> !DataMarks.isTemporaryName(name.name()))
                            .map(name -> name.namespace() + "/" + name.name())
                            .collect(Collectors.toSet()));
        } catch (Problem countedFromTheLastRun) {
            return Optional.empty();
        }
    }

    static EtcdProbe probeEtcd(StatusRequest order) {
        if (order.etcd().isEmpty()) {
            return EtcdProbe.NONE;
        }
        var access = order.etcd().get();
        EtcdStatus status;
        try {
            status = EtcdCheck.run(access, order.limit());
        } catch (Problem unusable) {
            return EtcdProbe.misconfigured(unusable);
        }
        List<MemberStatus> answers = status.members().stream()
                .flatMap(member -> member.status().stream())
                .toList();
        if (!answers.isEmpty()
                && answers.stream().allMatch(answer -> answer.header().isOfKine())) {
            return EtcdProbe.misconfigured(EtcdClient.kine(answers.getFirst().endpoint()));
        }
        var certificates = new ArrayList<Certificate>();
        access.certificateFile().ifPresent(file -> {
            try {
                Pem.certificates(Files.readAllBytes(file)).stream()
                        .findFirst()
                        .ifPresent(shown -> certificates.add(new Certificate(
                                "etcd-client", shown.getNotAfter().toInstant())));
            } catch (IOException | GeneralSecurityException e) {
                // The client has just read the same file, so it was replaced in between.
                throw new IllegalStateException(e);
            }
        });
        // Skips members that did not answer.
        status.members().stream()
                .filter(member -> member.status().isPresent())
                .forEach(member -> ServingCertificate.expiry(member.endpoint().uri(), order.scaled(TIMEOUT))
                        .ifPresent(ends -> certificates.add(
                                new Headroom.Certificate(member.endpoint().toString(), ends))));
        return new EtcdProbe(Optional.of(status), Optional.empty(), Optional.empty(), certificates);
    }

    /** Asks etcd through the hosts; their facts have the certificates. */
    static EtcdProbe probeEtcd(
            Duration limit,
            HostsProbe probe,
            HostsStatus hosts,
            Function<HostFacts, Optional<EtcdInstallation>> which) {
        try {
            return probe.etcd(hosts, which)
                    .map(access -> new EtcdProbe(
                            Optional.of(EtcdCheck.run(access, limit)), Optional.empty(), Optional.empty(), List.of()))
                    .orElse(EtcdProbe.NONE);
        } catch (Problem problem) {
            return EtcdProbe.unknown(problem);
        }
    }

    static RecoveryProbe probeRecovery(StatusRequest order, Map<Host, ConnectedHost> hosts) {
        try {
            return new RecoveryProbe(
                    order.recoveries().flatMap(lookup -> lookup.unfinished(order.cluster(), hosts)), Optional.empty());
        } catch (Problem unknown) {
            return RecoveryProbe.failed(unknown);
        }
    }

    static RunProbe probeRuns(StatusRequest order) {
        try {
            return new RunProbe(
                    order.runs().flatMap(RunStatusFile::read),
                    order.setup().volumeRuns().flatMap(RunStatusFile::read),
                    Optional.empty());
        } catch (Problem unreadable) {
            return new RunProbe(Optional.empty(), Optional.empty(), Optional.of(unreadable));
        }
    }
}
