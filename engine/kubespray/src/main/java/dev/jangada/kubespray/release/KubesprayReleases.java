package dev.jangada.kubespray.release;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kubespray.Tables;
import dev.jangada.kubespray.release.KubesprayRelease.Range;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The table of Kubespray's releases: {@code releases.yaml}. */
public final class KubesprayReleases {

    private static final List<KubesprayRelease> ALL = read();

    private KubesprayReleases() {}

    /** All releases whose tags this version of Jangada knows, newest first. */
    public static List<KubesprayRelease> all() {
        return ALL.stream().filter(KubesprayRelease::isKnown).toList();
    }

    public static KubesprayRelease newest() {
        return all().getFirst();
    }

    /**
     * A release by its version, or the newest patch release of a minor one. One that is newer than the table is taken for its predecessor.
     *
     * @param version such as {@code 2.31.0}, {@code v2.31.0} or {@code 2.31}
     * @throws Problem if it is too old, or is neither in the table nor a complete version
     */
    public static KubesprayRelease of(String version) {
        return VersionNumber.of(version).stream()
                .flatMap(wanted -> Stream.concat(
                        ALL.stream()
                                .filter(release -> release.version().equals(wanted)
                                        || release.version().minor().equals(wanted)),
                        ALL.stream()
                                .filter(release -> wanted.parts().size() == 3
                                        && wanted.parts().getFirst() == 2
                                        && wanted.isAtLeast(release.version()))
                                .map(release -> release.successor(wanted))))
                .findFirst()
                .orElseThrow(() ->
                        new Problem(ExitCode.USAGE, ReleaseMessage.UNKNOWN_RELEASE, version, ALL.getLast(), newest()));
    }

    private static List<KubesprayRelease> read() {
        var releases = new ArrayList<KubesprayRelease>();
        for (JsonNode row : Tables.read(KubesprayReleases.class, "releases.yaml")) {
            var ranges = new ArrayList<Range>();
            for (JsonNode range : row.get("kubernetesVersions")) {
                String[] ends = range.asText().split("-", -1);
                ranges.add(new Range(number(ends[0]), number(ends[ends.length - 1])));
            }
            Map<VersionNumber, VersionNumber> etcd = new HashMap<>();
            row.get("etcd")
                    .properties()
                    .forEach(entry -> etcd.put(
                            number(entry.getKey()), number(entry.getValue().asText())));
            releases.add(new KubesprayRelease(
                    number(row.get("release").asText()),
                    row.get("commit").asText(),
                    row.get("ansible").asText(),
                    row.get("python").asText(),
                    number(row.get("kubernetes").asText()),
                    ranges,
                    etcd));
        }
        return List.copyOf(releases);
    }

    private static VersionNumber number(String text) {
        return VersionNumber.of(text).orElseThrow(() -> new IllegalStateException("releases.yaml: " + text));
    }
}
