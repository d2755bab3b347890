package dev.jangada.backup.status;

import dev.jangada.hosts.facts.DiskSpace;
import dev.jangada.hosts.facts.HostCertificate;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.facts.Memory;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.problem.NameList;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what is wrong with hosts. */
final class HostFindings {

    /** From this on, etcd warns of the difference. Source: etcd, server/etcdserver/api/rafthttp/probing_status.go. */
    private static final Duration MOST_CLOCK_DIFFERENCE = Duration.ofSeconds(1);

    /** Below these, kubelet evicts pods. Source: Kubernetes, "Node-pressure Eviction", default hard thresholds. */
    private static final int LEAST_SPACE_PERCENT = 10;

    private static final int LEAST_FILES_PERCENT = 5;
    private static final long LEAST_MEMORY = 100L << 20;

    /** What is renewed automatically has been renewed before this part of its life is left. */
    private static final int LAST_PART_OF_LIFE = 10;

    private static final int MOST_NAMES = 3;

    private final HostsStatus hosts;
    private final Instant now;
    private final List<StatusFinding> findings = new ArrayList<>();

    private final Set<FindingType> renewals = EnumSet.noneOf(FindingType.class);

    private HostFindings(HostsStatus hosts, Instant now) {
        this.hosts = hosts;
        this.now = now;
    }

    static List<StatusFinding> of(HostsStatus hosts, Instant now) {
        var findings = new HostFindings(hosts, now);
        hosts.unusable().ifPresent(why -> findings.add(FindingType.HOSTS_UNUSABLE, why));
        findings.unreachable();
        findings.withoutRoot();
        findings.clocks();
        hosts.hosts().forEach(host -> host.facts().ifPresent(facts -> findings.host(host.host(), facts)));
        findings.renewals.forEach(advice -> findings.add(advice));
        if (hosts.leftOut() > 0) {
            findings.add(FindingType.HOSTS_LEFT_OUT, hosts.leftOut());
        }
        return findings.findings;
    }

    private void add(FindingType type, Object... arguments) {
        findings.add(StatusFinding.of(type, arguments));
    }

    /** Adds a finding about a host, whose name is the first argument of the message. */
    private void addFor(String name, FindingType type, Object... others) {
        Object[] arguments = Stream.concat(Stream.of(name), Stream.of(others)).toArray();
        findings.add(StatusFinding.of(type, arguments).on(name));
    }

    private void unreachable() {
        List<HostStatus> silent =
                hosts.hosts().stream().filter(host -> host.facts().isEmpty()).toList();
        if (silent.size() > MOST_NAMES) {
            add(
                    FindingType.HOSTS_UNREACHABLE,
                    silent.size(),
                    names(silent),
                    silent.getFirst().problem().orElseThrow());
        } else {
            silent.forEach(host -> host.problem().ifPresent(why -> add(FindingType.HOST_UNREACHABLE, why)));
        }
    }

    private void withoutRoot() {
        List<HostStatus> limited = hosts.hosts().stream()
                .filter(host -> host.facts().flatMap(HostFacts::withoutRoot).isPresent())
                .toList();
        if (!limited.isEmpty()) {
            add(
                    FindingType.HOSTS_WITHOUT_ROOT,
                    names(limited),
                    limited.getFirst().facts().flatMap(HostFacts::withoutRoot).orElseThrow());
        }
    }

    private static String names(List<HostStatus> some) {
        return some.stream().map(host -> host.host().name()).collect(Collectors.joining(", "));
    }

    /** Compares clocks with that of most hosts, because this machine's may be the wrong one. */
    private void clocks() {
        List<Duration> all = hosts.hosts().stream()
                .flatMap(host -> host.facts().stream())
                .flatMap(facts -> facts.clockAhead().stream())
                .sorted()
                .toList();
        Duration usual = all.size() < MOST_NAMES ? Duration.ZERO : all.get(all.size() / 2);
        if (isLarge(usual)) {
            add(usual.isPositive() ? FindingType.CLOCK_HERE_BEHIND : FindingType.CLOCK_HERE_AHEAD, seconds(usual));
        }
        hosts.hosts()
                .forEach(host -> host.facts()
                        .flatMap(HostFacts::clockAhead)
                        .map(ahead -> ahead.minus(usual))
                        .filter(HostFindings::isLarge)
                        .ifPresent(ahead -> addFor(
                                host.host().name(),
                                ahead.isPositive() ? FindingType.HOST_CLOCK_AHEAD : FindingType.HOST_CLOCK_BEHIND,
                                seconds(ahead))));
    }

    private static boolean isLarge(Duration difference) {
        return difference.abs().compareTo(MOST_CLOCK_DIFFERENCE) > 0;
    }

    private static long seconds(Duration difference) {
        return Math.round(difference.abs().toMillis() / 1000.0);
    }

    private void host(Host host, HostFacts facts) {
        String name = host.name();
        facts.disks().forEach(disk -> disk(name, disk));
        Memory memory = facts.memory();
        if (memory.total() > 0 && memory.available() < LEAST_MEMORY) {
            addFor(name, FindingType.HOST_MEMORY, memory.available() >> 20);
        }
        certificates(name, facts.certificatesInUse(name));
        findings.addAll(ControlPlaneFindings.of(host, facts));
    }

    private void disk(String name, DiskSpace disk) {
        boolean isFull = 100 * (disk.size() - disk.free()) > (100 - LEAST_SPACE_PERCENT) * disk.size();
        boolean isFullOfFiles = 100 * disk.freeFiles() < LEAST_FILES_PERCENT * disk.files();
        if (isFull || isFullOfFiles) {
            addFor(
                    name,
                    isFull ? FindingType.HOST_DISK : FindingType.HOST_DISK_FILES,
                    disk.freePercent(),
                    String.join(", ", disk.directories()));
        }
    }

    private void certificates(String name, List<HostCertificate> certificates) {
        List<HostCertificate> over = certificates.stream()
                .filter(certificate -> !certificate.ends().isAfter(now))
                .toList();
        List<HostCertificate> soon = certificates.stream()
                .filter(certificate -> certificate.ends().isAfter(now) && isLate(certificate))
                .toList();
        report(FindingType.HOST_CERTIFICATES_ENDED, name, over);
        report(FindingType.HOST_CERTIFICATES_END, name, soon);
    }

    private boolean isLate(HostCertificate certificate) {
        Duration end =
                Duration.between(certificate.begins(), certificate.ends()).dividedBy(LAST_PART_OF_LIFE);
        Duration margin = end.compareTo(CertificateExpiry.MARGIN) < 0 ? end : CertificateExpiry.MARGIN;
        return certificate.ends().isBefore(now.plus(margin));
    }

    private void report(FindingType type, String name, List<HostCertificate> certificates) {
        if (certificates.isEmpty()) {
            return;
        }
        String files =
                NameList.of(certificates.stream().map(HostCertificate::file).toList(), MOST_NAMES);
        Instant first = certificates.stream()
                .map(HostCertificate::ends)
                .min(Instant::compareTo)
                .orElseThrow();
        certificates.forEach(certificate -> CertificateAdvice.of(certificate).ifPresent(renewals::add));
        addFor(name, type, certificates.size(), files, StatusEvaluator.seconds(first));
    }
}
