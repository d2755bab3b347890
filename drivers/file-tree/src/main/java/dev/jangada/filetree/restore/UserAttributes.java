package dev.jangada.filetree.restore;

import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.Spool;
import dev.jangada.filetree.entry.TreePath;
import dev.jangada.filetree.remote.RemoteCommand;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.filetree.tar.TarReader;
import dev.jangada.repository.format.ExtendedAttribute;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The extended attributes {@code user.*} that the directories of a host have, which tar would not remove. Other attributes can come from
 * the storage itself.
 */
final class UserAttributes {

    private final Map<TreePath, Set<String>> names = new HashMap<>();

    /** The directories with an entry that the backup could not store. */
    private final Set<TreePath> aboveSkipped = new HashSet<>();

    /** @param directories their names */
    void read(RemoteDirectory remote, Spool directories, Selection backup) {
        if (directories.length() == 0 || !remote.canReadByName()) {
            return;
        }
        try (RemoteCommand command = remote.read(directories::open, /* skipsHoles= */ false)) {
            var tar = new TarReader(command.output());
            try {
                for (TarReader.Member member = tar.next(); member != null; member = tar.next()) {
                    Set<String> found = ofUsers(member.extendedAttributes());
                    if (!found.isEmpty()) {
                        names.put(member.path(), found);
                    }
                }
            } catch (IOException e) {
                throw command.readFailure();
            }
            command.finish();
        }
        if (!names.isEmpty()) {
            backup.entries().forEach(entry -> {
                TreePath above = entry.path();
                while (entry.state() == Entry.State.SKIPPED && aboveSkipped.add(above)) {
                    above = above.parent();
                }
            });
        }
    }

    /** Whether the backup has everything that a directory would lose. */
    boolean mayDelete(Entry directory) {
        return !aboveSkipped.contains(directory.path());
    }

    /** Whether the directory on the host has one that an entry of the backup lacks. */
    boolean exceed(Entry wanted) {
        Set<String> found = names.get(wanted.path());
        return found != null && !ofUsers(wanted.node().extendedAttributes()).containsAll(found);
    }

    private static Set<String> ofUsers(List<ExtendedAttribute> attributes) {
        return attributes.stream()
                .map(ExtendedAttribute::name)
                .filter(name -> name.startsWith("user."))
                .collect(Collectors.toSet());
    }
}
