package dev.jangada.recovery.planner;

import dev.jangada.etcd.client.Alarm;
import dev.jangada.etcd.storage.SupportedVersions;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.kube.storage.ClusterIdentity;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.recovery.plan.PlanMessage;
import dev.jangada.recovery.plan.PlanWarning;
import dev.jangada.recovery.source.ChosenSource;
import dev.jangada.recovery.survey.DataHashes;
import dev.jangada.recovery.survey.HostSurvey;
import dev.jangada.recovery.survey.MemberData;
import dev.jangada.recovery.survey.MemberData.Condition;
import dev.jangada.recovery.survey.MemberState;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Checks what a plan would do to the data on the hosts. What may be lost is an obstacle, or a warning once the user has chosen. */
record DataChecks(Diagnosis diagnosis, DataHashes hashes, Choices choices, PlanNotes notes) {

    /** Names the members that could not be asked or verified, those that are damaged, and clusters that were started by accident. */
    void checkMembers() {
        for (HostSurvey host : diagnosis.unanswered()) {
            // Expired certificates are the reason then, and have an obstacle of their own.
            if (!HostChecks.hasExpiredEtcdCertificate(host)) {
                notes.add(
                        !choices.allowsReplacing(host.name()),
                        PlanWarning.CANNOT_ASK,
                        host.name(),
                        host.member().orElseThrow().noAnswer().orElseThrow());
            }
        }
        if (diagnosis.isTooSlow()) {
            notes.add(!choices.namesData(), PlanWarning.READS_FAIL);
        }
        for (HostSurvey host : diagnosis.members()) {
            MemberData data = host.data();
            if (diagnosis.isEmptyCluster(host)) {
                notes.add(
                        !diagnosis.hasQuorum() && !choices.namesData(),
                        PlanWarning.EMPTY_CLUSTER,
                        host.name(),
                        describe(data));
            } else if (data.problem().isPresent()
                    && !diagnosis.serving().contains(host)
                    && (data.condition() == Condition.DAMAGED
                            || !diagnosis.unanswered().contains(host))) {
                // With nothing else to recover from, data that could not be checked is what stands in the way.
                notes.add(
                        data.condition() == Condition.UNCHECKED
                                && diagnosis.reference().isEmpty()
                                && !choices.namesData(),
                        data.condition() == Condition.DAMAGED ? PlanWarning.DAMAGED_DATA : PlanWarning.UNCHECKED_DATA,
                        host.name(),
                        data.problem().get());
            }
        }
    }

    /** Checks that the members which keep their data agree, because a joining member gets the data of whichever is the leader. */
    void checkSameData(List<HostSurvey> staying) {
        hashes.problem().ifPresent(problem -> notes.warning(PlanWarning.HASHES_UNKNOWN, problem));
        if (!agree(staying)) {
            notes.obstacle(PlanMessage.MEMBERS_DIVERGED, PlanNotes.names(staying), Long.toString(hashes.revision()));
        }
    }

    /**
     * Decides whether the plan clears a CORRUPT alarm. The member that the alarm names may be an intact one, so only the hashes count.
     *
     * @return true if there is one, and the members that keep their data are known to agree
     */
    boolean checkCorruptAlarm(List<HostSurvey> staying) {
        if (staying.stream()
                .noneMatch(host -> host.member().orElseThrow().alarms().contains(Alarm.Kind.CORRUPT))) {
            return false;
        }
        boolean isResolved = diagnosis.unsurveyed().isEmpty()
                && staying.stream().map(HostSurvey::name).allMatch(diagnosis.sameData()::contains);
        if (!isResolved && agree(staying)) {
            notes.add(choices.joining().isEmpty(), PlanWarning.CORRUPT_ALARM);
        }
        return isResolved;
    }

    private boolean agree(List<HostSurvey> hosts) {
        return hosts.stream().noneMatch(one -> hosts.stream().anyMatch(other -> hashes.differ(one, other)));
    }

    /** Checks that a quorum is really lost: members that still have their data lose nothing if they are only started. */
    void checkMajorityIsLost(HostSurvey reference) {
        List<HostSurvey> peers = diagnosis.members().stream()
                .filter(host -> host.data().isUsable())
                .filter(host -> host.equals(reference) || DataRelation.isSameEtcdCluster(host, reference))
                .toList();
        if (peers.size() * 2 > reference.data().content().orElseThrow().voters().size()) {
            notes.obstacle(PlanMessage.MAJORITY_HAS_DATA, PlanNotes.names(peers), reference.name(), howToStart(peers));
        }
    }

    private static LocalizedMessage howToStart(List<HostSurvey> peers) {
        List<HostSurvey> stopped = peers.stream()
                .filter(host -> Diagnosis.state(host) == MemberState.STOPPED)
                .toList();
        if (stopped.isEmpty()) {
            return LocalizedMessage.of(PlanMessage.CHECK_PEER_NETWORK);
        }
        if (stopped.stream().allMatch(host -> host.runtime().etcdError().isPresent())) {
            return LocalizedMessage.of(PlanMessage.FIX_EXIT_REASON, PlanNotes.names(stopped));
        }
        EtcdInstallation etcd = stopped.getFirst().member().orElseThrow().installation();
        return LocalizedMessage.of(
                PlanMessage.START_SERVICE,
                PlanNotes.names(stopped),
                etcd.isStaticPod() ? "kubelet" : etcd.startedBy().replace(".service", ""),
                // The kubelet may be running, and delaying the start of the Pod.
                etcd.isStaticPod() ? "restart" : "start");
    }

    /**
     * Compares the data that is set aside with the data of the host that replaces it.
     *
     * @param rejoins whether the hosts join a running cluster
     * @return the hosts whose data holds nothing that the replacement lacks
     */
    List<String> checkReplaced(List<HostSurvey> replaced, HostSurvey replacement, boolean rejoins) {
        for (HostSurvey host : replaced) {
            if (rejoins && diagnosis.isOutvoted(host) && !diagnosis.isOutvoted(replacement)) {
                // Its revision says nothing about what clients have written.
                notes.warning(
                        PlanWarning.MEMBER_DIVERGED,
                        host.name(),
                        String.join(", ", new TreeSet<>(diagnosis.sameData())),
                        Long.toString(hashes.revision()));
                continue;
            }
            PlanWarning conflict = switch (DataRelation.of(host, replacement)) {
                case CONTAINED -> null;
                case BEFORE_RECOVERY -> PlanWarning.BEFORE_RECOVERY;
                case OTHER_CLUSTER -> PlanWarning.OTHER_CLUSTER;
                case OTHER_HISTORY -> PlanWarning.OTHER_HISTORY;
                case NEWER -> PlanWarning.NEWER_DATA;
                case UNKNOWN -> PlanWarning.NOT_COMPARED;
            };
            if (conflict != null) {
                notes.add(
                        conflict != PlanWarning.BEFORE_RECOVERY && !choices.allowsReplacing(host.name()),
                        conflict,
                        host.name(),
                        describe(host.data()),
                        replacement.name(),
                        describe(replacement.data()),
                        wayForward(host, replacement, rejoins));
            }
        }
        return replaced.stream()
                .filter(host -> DataRelation.of(host, replacement) == DataRelation.CONTAINED
                        && !hashes.differ(host, replacement))
                // The log of a healthy member does not show whether its data has diverged.
                .filter(host -> !host.isHealthy() || hashes.problem().isEmpty())
                .map(HostSurvey::name)
                .toList();
    }

    private LocalizedMessage wayForward(HostSurvey host, HostSurvey replacement, boolean rejoins) {
        if (choices.allowsReplacing(host.name())) {
            return LocalizedMessage.of(PlanMessage.SET_ASIDE_AS_CHOSEN, host.name());
        }
        String command = rejoins
                ? "jangada recover rejoin " + host.name()
                : "jangada recover run --from host:" + replacement.name();
        return host.data().isUsable() && !diagnosis.isEmptyCluster(host)
                ? LocalizedMessage.of(PlanMessage.CHOOSE_EITHER, replacement.name(), command, host.name())
                : LocalizedMessage.of(PlanMessage.CONFIRM_CHOICE, replacement.name(), command);
    }

    /**
     * Compares the data on the hosts with a backup or file.
     *
     * @return the hosts without any data to lose
     */
    List<String> checkReplaced(ChosenSource source) {
        source.lastOfEarlierCluster()
                .ifPresent(
                        earlier -> notes.add(source.isLatest(), PlanWarning.DOUBTFUL_BACKUP, source.label(), earlier));
        List<HostSurvey> withData = diagnosis.members().stream()
                .filter(host -> host.data().content().isPresent())
                .toList();
        List<HostSurvey> others =
                withData.stream().filter(host -> isOtherCluster(host, source)).toList();
        if (!others.isEmpty()) {
            // Hosts that were reinstalled after the backup are what a backup is for. An older cluster means that the
            // backup is not its own.
            boolean isOlderThanBackup = others.stream()
                    .filter(host -> !diagnosis.isEmptyCluster(host))
                    .map(host -> host.data().cluster().orElseThrow().created())
                    .anyMatch(
                            created -> source.taken().filter(created::isBefore).isPresent());
            boolean blocks = source.isLatest() && isOlderThanBackup;
            notes.add(
                    blocks,
                    blocks ? PlanWarning.LATEST_OF_OTHER_CLUSTER : PlanWarning.SOURCE_OF_OTHER_CLUSTER,
                    source.label(),
                    PlanNotes.names(others),
                    describe(others.getFirst().data()));
        }
        withData.stream()
                .filter(host -> !others.contains(host) && host.data().highestRevision() > source.revision())
                .reduce((one, other) ->
                        other.data().highestRevision() > one.data().highestRevision() ? other : one)
                .ifPresent(newest -> warnOfOlderSource(source, newest));
        return diagnosis.members().stream()
                .filter(host -> host.data().condition() == Condition.NONE)
                .map(HostSurvey::name)
                .toList();
    }

    /** Checks that Jangada knows the storage format of the data that it rewrites: the chosen source, or else the survivor's. */
    void checkVersion(Optional<HostSurvey> survivor) {
        choices.source()
                .map(ChosenSource::unsupportedVersion)
                .orElseGet(() ->
                        survivor.flatMap(host -> host.data().content()).flatMap(MemberData.Content::unsupportedVersion))
                .ifPresent(version -> notes.add(
                        !choices.allowsUnsupportedVersion(),
                        choices.allowsUnsupportedVersion()
                                ? PlanWarning.UNSUPPORTED_VERSION_ALLOWED
                                : PlanWarning.UNSUPPORTED_VERSION,
                        version,
                        SupportedVersions.OLDEST,
                        SupportedVersions.NEWEST));
    }

    private void warnOfOlderSource(ChosenSource source, HostSurvey newest) {
        long behind = newest.data().highestRevision() - source.revision();
        if (behind < DataRelation.RECOVERY_REVISION_GAP) {
            notes.warning(PlanWarning.OLDER_DATA, source.label(), behind, newest.name());
        } else {
            notes.warning(PlanWarning.OLDER_THAN_RECOVERY, source.label(), newest.name());
        }
    }

    private static boolean isOtherCluster(HostSurvey host, ChosenSource source) {
        Optional<String> own = host.data().cluster().map(ClusterIdentity::uid);
        return own.isPresent() && source.clusterUid().isPresent() && !own.equals(source.clusterUid());
    }

    /** The facts by which an administrator can tell two sets of data apart. */
    static LocalizedMessage describe(MemberData data) {
        long index = data.log().map(log -> log.end().index()).orElse(0L);
        if (data.cluster().isPresent()) {
            return LocalizedMessage.of(
                    PlanMessage.CREATED_AND_REVISION, data.cluster().get().created(), data.highestRevision(), index);
        }
        if (data.content().isPresent()) {
            return LocalizedMessage.of(PlanMessage.REVISION_AND_INDEX, data.highestRevision(), index);
        }
        return LocalizedMessage.of(data.log().isPresent() ? PlanMessage.INDEX_ONLY : PlanMessage.UNREADABLE, index);
    }
}
