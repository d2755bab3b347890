package dev.jangada.backup.verify;

import dev.jangada.problem.ByteSize;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.NameList;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.check.ArchivedData;
import dev.jangada.repository.format.KnownDamage;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How much of a repository is in an archive class. The damage log has one entry for each repository, since there can be a million packs. */
public record ArchivedPacks(long count, long bytes, SortedSet<String> classes) {

    private static final Pattern ENTRY = Pattern.compile("(\\d{1,18}) packs, (\\d{1,18}) bytes, archived: ?(.*)");

    /**
     * The entry for the result of a check; empty unless a snapshot needs archived data.
     *
     * @param directory of the checked repository, empty or with a slash at its end
     */
    public static Optional<KnownDamage.Loss> loss(ArchivedData found, String directory) {
        if (found.snapshots().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(LossKind.ARCHIVED_PACKS.loss(
                directory + FileKind.PACK.directory(),
                "",
                found.packs().size() + " packs, " + found.bytes() + " bytes, archived: "
                        + String.join(" ", new TreeSet<>(found.classes()))));
    }

    /** The sum of the entries in the damage log; empty if it has none. */
    public static Optional<ArchivedPacks> in(OpenDamage known) {
        return known.only(LossKind.ARCHIVED_PACKS::equals).losses().stream()
                .map(loss -> ENTRY.matcher(loss.name()))
                .filter(Matcher::matches)
                .map(entry -> new ArchivedPacks(
                        Long.parseLong(entry.group(1)),
                        Long.parseLong(entry.group(2)),
                        Stream.of(entry.group(3).split(" "))
                                .filter(name -> !name.isEmpty())
                                .collect(Collectors.toCollection(TreeSet::new))))
                .reduce(ArchivedPacks::and);
    }

    private ArchivedPacks and(ArchivedPacks other) {
        var all = new TreeSet<>(classes);
        all.addAll(other.classes);
        return new ArchivedPacks(count + other.count, bytes + other.bytes, all);
    }

    /** Whether a problem is the one of {@link OpenDamage#archived}. */
    public static boolean isAbout(Problem problem) {
        return problem.is(VerifyMessage.DATA_ARCHIVED);
    }

    /** @param backups the IDs of those that cannot be restored */
    Problem problem(List<String> backups) {
        return new Problem(
                ExitCode.INCOMPLETE,
                VerifyMessage.DATA_ARCHIVED,
                count,
                new ByteSize.Argument(bytes),
                classes.size(),
                String.join(", ", classes),
                backups.size(),
                NameList.of(backups));
    }
}
