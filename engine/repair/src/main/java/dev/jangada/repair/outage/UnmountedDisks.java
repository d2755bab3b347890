package dev.jangada.repair.outage;

import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.recovery.survey.MemberReport;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.Detector;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.diagnosis.Remedy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** Finds etcd data directories on a disk that is not mounted. They look like lost data, and must not be replaced. */
public final class UnmountedDisks implements Detector {
    static final String CODE = "data-disk-unmounted";

    @Override
    public List<Cause> detect(Observation observation, Diagnosis earlier) {
        if (!DataDirectories.areSuspect(observation)) {
            return List.of();
        }
        var hostsByMount = new LinkedHashMap<String, List<String>>();
        for (ObservedHost host : observation.hosts(HostRole.ETCD)) {
            DataDirectories.of(observation, host)
                    .flatMap(MemberReport::unmounted)
                    .ifPresent(mount -> hostsByMount
                            .computeIfAbsent(mount, _ -> new ArrayList<>())
                            .add(host.name()));
        }
        return hostsByMount.entrySet().stream()
                .map(mount -> cause(mount.getKey(), mount.getValue()))
                .toList();
    }

    private static Cause cause(String mount, List<String> hosts) {
        return Cause.of(
                        CODE,
                        hosts,
                        HostMessages.about(OutageMessage.UNMOUNTED, hosts),
                        new Remedy.Manual(HostMessages.about(OutageMessage.UNMOUNTED_REMEDY, hosts, mount)))
                .withEvidence(List.of(HostMessages.about(OutageMessage.UNMOUNTED_FSTAB, hosts, mount)))
                .stopping(Component.ETCD, Component.API_SERVER);
    }
}
