package dev.jangada.backup.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.status.EtcdStatus.EtcdMember;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.HashKvResponse;
import dev.jangada.etcd.client.MemberStatus;
import dev.jangada.etcd.client.ResponseHeader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a healthy etcd cannot be made to do. */
@Tag("gate")
@Tag("status")
class EtcdFindingsTest {

    private static Endpoint endpoint(int member) {
        return Endpoint.of("https://10.0.0.1" + member + ":2379", true);
    }

    private static EtcdMember member(int number, long applied, long size, long used) {
        var status = new MemberStatus(
                endpoint(number),
                new ResponseHeader(1, number, 3, 4),
                "3.6.16",
                "3.6.0",
                size,
                used,
                1,
                applied,
                applied,
                4,
                false,
                List.of(),
                OptionalLong.of(8L << 30));
        return new EtcdMember(endpoint(number), Optional.of("etcd" + number), Optional.of(status), Optional.empty());
    }

    private static List<String> sentences(Optional<DataComparison> comparison, EtcdMember... members) {
        return EtcdFindings.of(
                        new EtcdStatus(List.of(members), List.of(), List.of(), 3, comparison, List.of()), List.of())
                .stream()
                .map(finding ->
                        finding.severityWord() + " " + finding.sentence().getMessage())
                .toList();
    }

    @Test
    void aMemberFarBehind() {
        EtcdMember leader = member(1, 90_000, 1000, 900);
        assertThat(sentences(Optional.empty(), leader, member(2, 89_990, 1000, 900)))
                .isEmpty();
        assertThat(sentences(Optional.empty(), leader, member(2, 80_000, 1000, 900)))
                .containsExactly(
                        "degraded etcd member etcd2 is 10,000 log entries behind. Check its disk and network.");
    }

    @Test
    void aDatabaseThatIsMostlyEmpty() {
        assertThat(sentences(Optional.empty(), member(1, 1, 900L << 20, 200L << 20)))
                .containsExactly(
                        "note The database of etcd member etcd1 is fragmented: 700 of 900 MiB are unused. To free that space one"
                                + " member at a time, run: etcdctl defrag --cluster --command-timeout=5m");
    }

    @Test
    void membersWithDifferentData() {
        var hashes = new LinkedHashMap<Endpoint, HashKvResponse>();
        hashes.put(endpoint(1), new HashKvResponse(7, -1, 3));
        hashes.put(endpoint(2), new HashKvResponse(8, -1, 3));
        hashes.put(endpoint(3), new HashKvResponse(8, -1, 3));
        List<Endpoint> different = DataComparison.minority(hashes);
        assertThat(different).containsExactly(endpoint(1));
        assertThat(sentences(Optional.of(new DataComparison(3, different)), member(1, 1, 1, 1)))
                .containsExactly(
                        "degraded At revision 3, etcd member etcd1 has different data than the others. Create a backup, and"
                                + " then run: jangada recover plan");
    }
}
