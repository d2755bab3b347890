package dev.jangada.repair.etcd;

import dev.jangada.etcd.client.KeyUsage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.MemberConnection;
import dev.jangada.repair.procedure.RepairDraft;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names the kinds of objects that fill etcd. */
final class KindSizes {

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_KINDS = 5;
    private static final long MIN_KIND_BYTES = 1L << 20;

    /** {@code /registry/RESOURCE/}, or {@code /registry/GROUP/RESOURCE/} where the group has a dot. */
    private static final Pattern DIRECTORY = Pattern.compile("^/[^/]+/(?:([^/]*\\.[^/]*)/)?([^/]+)/");

    private KindSizes() {}

    /**
     * Adds the largest kinds to a plan, and a warning if the current objects alone are near the quota.
     *
     * @return the estimated size of all current objects in bytes; 0 if it is unknown
     */
    static long describe(Store store, Database database, RepairDraft draft) {
        List<KeyUsage> kinds;
        try (MemberConnection member = database.connect(draft.access().hosts(), READ_TIMEOUT)) {
            kinds = KeyUsage.measure(member.client(), member.endpoint(), KindSizes::directory);
        } catch (Problem problem) {
            draft.warning(EtcdWarning.KINDS_UNKNOWN, store.label(), problem);
            return 0;
        }
        long total = kinds.stream().mapToLong(KeyUsage::bytes).sum();
        kinds.stream()
                .limit(MAX_KINDS)
                .filter(kind -> kind.bytes() >= MIN_KIND_BYTES || kind.equals(kinds.getFirst()))
                .map(kind -> EtcdMessage.KIND.of(name(kind.prefix()), kind.keys(), Database.mebibytes(kind.bytes())))
                .reduce(EtcdMessage.LIST::of)
                .ifPresent(
                        largest -> draft.warning(EtcdWarning.KINDS, store.label(), Database.mebibytes(total), largest));
        if (SpaceSteps.isNearQuota(total, database.quota())) {
            draft.warning(
                    EtcdWarning.OBJECTS_NEAR_QUOTA, Database.mebibytes(database.quota()), EtcdMessage.WAY_OUT.of());
        }
        return total;
    }

    /** The directory of a key's kind; the key itself if it has none. */
    static String directory(String key) {
        Matcher found = DIRECTORY.matcher(key);
        return found.find() ? found.group() : key;
    }

    /** The resource of a directory as kubectl accepts it. */
    static String name(String directory) {
        Matcher found = DIRECTORY.matcher(directory);
        if (!found.find()) {
            return directory;
        }
        String resource = found.group(2).equals("minions") ? "nodes" : found.group(2);
        return found.group(1) == null ? resource : resource + "." + found.group(1);
    }
}
