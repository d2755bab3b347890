package dev.jangada.recovery.planner;

import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.EtcdRunner;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.procedure.ProcedureMessage;
import dev.jangada.problem.NameList;
import dev.jangada.recovery.plan.PlanMessage;
import dev.jangada.recovery.plan.PlanWarning;
import dev.jangada.recovery.plan.PlannedMember;
import dev.jangada.recovery.survey.HostRuntime;
import dev.jangada.recovery.survey.HostSurvey;
import dev.jangada.recovery.survey.MemberSurvey;
import dev.jangada.recovery.survey.PeerCertificate;
import dev.jangada.recovery.survey.PkiSurvey;
import dev.jangada.recovery.survey.Survey;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what on the hosts would make the steps of a recovery fail. Naming the cause of an outage is the job of the diagnosis. */
record HostChecks(Survey survey, Choices choices, PlanNotes notes) {

    /** etcd creates a log file of 64 MB, and preallocates the next one. */
    private static final long WAL_RESERVE_BYTES = 128L << 20;

    private static final int MAX_LISTED_FILES = 3;

    /** Checks that a host can take part, or is rightly left out. */
    void checkAccess(HostSurvey host) {
        boolean isGone = choices.gone().contains(host.name());
        if (host.problem().isPresent()) {
            if (host.reachedBy().filter(host.name()::equals).isPresent()) {
                notes.obstacle(PlanMessage.UNUSABLE, host.name(), host.problem().get());
            } else if (host.reachedBy().isPresent()) {
                // Its cluster would keep running beside the new one.
                notes.obstacle(
                        PlanMessage.ALIVE,
                        host.name(),
                        host.reachedBy().get(),
                        host.problem().get());
            } else if (!isGone) {
                notes.obstacle(
                        ProcedureMessage.UNREACHABLE,
                        host.name(),
                        host.problem().get());
            }
            return;
        }
        boolean lacksEtcd = host.is(HostRole.ETCD) && host.member().isEmpty();
        if (isGone && (!lacksEtcd || host.runtime().isEtcdRunning())) {
            notes.obstacle(PlanMessage.NOT_GONE, host.name());
        } else if (lacksEtcd && !isGone) {
            notes.add(choices.joining().map(host.name()::equals).orElse(true), PlanWarning.NO_ETCD, host.name());
        }
    }

    /**
     * Checks that what starts on a host is what its files say, and that it can start.
     *
     * @param isRestarted whether the plan stops and starts anything there
     */
    void checkRuntime(HostSurvey host, boolean isRestarted) {
        HostRuntime runtime = host.runtime();
        for (StaticPod pod : runtime.staticPods()) {
            if (isRestarted && pod.manifests().size() > 1 && StaticPod.CONTROL_PLANE.contains(pod.name())) {
                notes.obstacle(
                        PlanMessage.DUPLICATE_MANIFEST,
                        host.name(),
                        pod.name(),
                        String.join(", ", pod.manifests()),
                        pod.manifest());
            }
        }
        runtime.changedSettings()
                .forEach(setting -> notes.add(
                        isRestarted,
                        PlanWarning.CHANGED_SETTING,
                        host.name(),
                        setting.name(),
                        setting.running(),
                        setting.configured()));
        if (!runtime.missingAddresses().isEmpty()) {
            notes.obstacle(PlanMessage.MISSING_ADDRESS, host.name(), String.join(", ", runtime.missingAddresses()));
        }
        runtime.unmounted().ifPresent(mount -> notes.add(isRestarted, PlanWarning.NOT_MOUNTED, host.name(), mount));
        if (host.isHealthy() && member(host).space().database() == 0) {
            notes.warning(PlanWarning.FILES_DELETED, host.name());
        }
    }

    /**
     * Checks that the members can connect to each other, and that the kubelet can start the static Pods.
     *
     * @param isRestarted whether the plan stops and starts anything there
     */
    void checkExpiry(HostSurvey host, boolean isRestarted) {
        List<String> ofKubelet = host.expired().stream()
                .filter(file -> file.contains("/kubelet/pki/") || file.endsWith("/kubelet.conf"))
                .toList();
        if (hasExpiredEtcdCertificate(host)) {
            notes.obstacle(PlanMessage.EXPIRED, host.name(), NameList.of(host.expired(), MAX_LISTED_FILES));
        } else if (isRestarted && !ofKubelet.isEmpty()) {
            notes.obstacle(PlanMessage.KUBELET_EXPIRED, host.name(), NameList.of(ofKubelet, MAX_LISTED_FILES));
        }
    }

    static boolean hasExpiredEtcdCertificate(HostSurvey host) {
        return host.member().stream()
                .map(MemberSurvey::installation)
                .flatMap(etcd -> Stream.of(etcd.peerFiles(), etcd.serverFiles(), etcd.clientFiles()))
                .flatMap(Optional::stream)
                .anyMatch(files -> host.expired().contains(files.certificate())
                        || host.expired().contains(files.ca()));
    }

    /** Members that do not accept each other's certificates never elect a leader, whatever data they have. */
    void checkPeerCertificates(List<HostSurvey> members) {
        List<HostSurvey> withTls = members.stream()
                .filter(host -> member(host).certificate().isPresent())
                .filter(host -> !survey.pki().different().contains(host.name()))
                .toList();
        for (HostSurvey host : withTls) {
            PeerCertificate own = member(host).certificate().orElseThrow();
            PeerCertificate first = member(withTls.getFirst()).certificate().orElseThrow();
            if (own.fault().isPresent()) {
                notes.obstacle(
                        PlanMessage.BAD_CERTIFICATE, host.name(), own.fault().get());
            } else if (first.fault().isEmpty() && !own.authority().equals(first.authority())) {
                notes.obstacle(
                        PlanMessage.DIFFERENT_AUTHORITIES,
                        host.name(),
                        own.authorityFile(),
                        withTls.getFirst().name());
            }
        }
    }

    /** Checks that a host has room for new data of a size in bytes, beside the old. */
    void checkSpace(HostSurvey host, long size) {
        MemberSurvey member = member(host);
        EtcdInstallation etcd = member.installation();
        checkSpace(host, etcd.dataDirectory(), member.space().free(), size + WAL_RESERVE_BYTES);
        if (PlannedMember.of(host.name(), etcd).separateLog().isPresent()) {
            checkSpace(host, etcd.logDirectory(), member.space().logFree(), WAL_RESERVE_BYTES);
        }
    }

    private void checkSpace(HostSurvey host, String directory, long free, long needed) {
        if (free < needed) {
            notes.obstacle(PlanMessage.NO_SPACE, host.name(), directory, free >> 20, needed >> 20);
        }
    }

    /** The copy of the old data and the new data directories are on this machine while the control plane is stopped. */
    void checkLocalSpace(long needed) {
        survey.here()
                .filter(space -> space.free() < needed)
                .ifPresent(space ->
                        notes.obstacle(PlanMessage.NO_SPACE_HERE, space.folder(), space.free() >> 20, needed >> 20));
    }

    /** Reinstalled hosts can have other CAs, keys and addresses than the cluster in the backup. */
    void checkPki(List<PlannedMember> members) {
        PkiSurvey pki = survey.pki();
        pki.expired().forEach(file -> notes.warning(PlanWarning.EXPIRED_AUTHORITY, file));
        if (!pki.unreachable().isEmpty()) {
            notes.warning(PlanWarning.WORKERS_LEFT, String.join(", ", pki.unreachable()));
        }
        pki.oldAddresses().forEach((host, files) -> {
            // etcd could not even listen.
            boolean isInTheWay = members.stream()
                    .filter(member -> member.host().equals(host))
                    .flatMap(member -> member.peerUrls().stream())
                    .anyMatch(url -> pki.moved().containsKey(URI.create(url).getHost()));
            notes.add(
                    isInTheWay,
                    PlanWarning.OLD_ADDRESSES,
                    host,
                    String.join(", ", files),
                    new TreeMap<>(pki.moved())
                            .entrySet().stream()
                                    .map(address -> address.getKey() + " → " + address.getValue())
                                    .collect(Collectors.joining(", ")));
        });
    }

    /** A member that joins must know the others. A container gets them from its environment file. */
    void checkSettings(HostSurvey host) {
        EtcdInstallation etcd = member(host).installation();
        if (etcd.runner() instanceof EtcdRunner.Container(String unit, Optional<String> file)
                && file.filter(name -> name.endsWith(".env")).isEmpty()) {
            notes.obstacle(PlanMessage.NO_SETTINGS, host.name(), file.orElse(unit));
        }
    }

    private static MemberSurvey member(HostSurvey host) {
        return host.member().orElseThrow();
    }
}
