package dev.jangada.backup.status;

import dev.jangada.backup.schedule.Headroom;
import dev.jangada.backup.schedule.Headroom.Certificate;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.status.StatusRequest.Api;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.problem.Problem;
import dev.jangada.tls.Pem;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Collects the state of the API server, etcd, the backups and the last scheduled run. */
final class StatusProbes {

    private static final Duration PATIENCE = Duration.ofSeconds(5);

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

        /** etcd did not answer in time. */
        static EtcdProbe late(Problem why) {
            return new EtcdProbe(Optional.empty(), Optional.of(why), Optional.empty(), List.of());
        }

        /** Nothing is known about etcd. */
        static EtcdProbe unknown(Problem why) {
            return new EtcdProbe(Optional.empty(), Optional.empty(), Optional.of(why), List.of());
        }
    }

    /** The last scheduled run on this machine, or why its status file cannot be read. */
    record RunProbe(Optional<RunStatus> last, Optional<Problem> unreadable) {}

    static ApiProbe probeApi(StatusRequest order) {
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
        try (var source = api.source()) {
            ApiStatus status = ApiStatus.of(source, api.replacedServer());
            status.server()
                    .flatMap(server -> ServingCertificate.expiry(URI.create(server), PATIENCE))
                    .ifPresent(ends -> certificates.add(new Certificate("api-server", ends)));
            api.clientCertificateEnds().ifPresent(ends -> certificates.add(new Certificate("api-client", ends)));
            return new ApiProbe(Optional.of(status), certificates);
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
            return EtcdProbe.late(unusable);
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
                .forEach(member -> ServingCertificate.expiry(member.endpoint().uri(), PATIENCE)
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

    static Optional<BackupStatus> probeBackups(StatusRequest order, Instant now) {
        return order.backups().map(reader -> {
            try {
                return reader.read(repository -> BackupStatus.of(repository, order.cluster(), now));
            } catch (Problem unreadable) {
                return BackupStatus.unreadable(unreadable, now);
            }
        });
    }

    static RunProbe probeRuns(StatusRequest order) {
        try {
            return new RunProbe(order.runs().flatMap(RunStatusFile::read), Optional.empty());
        } catch (Problem unreadable) {
            return new RunProbe(Optional.empty(), Optional.of(unreadable));
        }
    }
}
