package dev.jangada.server.frame;

import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.Backup;
import dev.jangada.server.html.Address;

/** A part of the pages, as the navigation lists it. */
public enum Section {
    /** Whether all is well, and what to do. */
    OVERVIEW("", FrameMessage.OVERVIEW),
    BACKUPS("backups", FrameMessage.BACKUPS),
    /** The PVCs, and the backups of their data. */
    VOLUMES("volumes", FrameMessage.VOLUMES),
    /** The recorded changes, and the mass deletions among them. */
    CHANGES("changes", FrameMessage.CHANGES),
    /** Objects of the cluster and of its backups. */
    OBJECTS("objects", FrameMessage.OBJECTS),
    /** Two states of the cluster, side by side. */
    COMPARE("compare", FrameMessage.COMPARE),
    /** Objects brought back from a backup. */
    RESTORE("restore", FrameMessage.RESTORE),
    /** The tests that start a control plane from a backup. */
    DRILLS("drills", FrameMessage.DRILLS),
    /** The hosts, and what was done with them. */
    HOSTS("hosts", FrameMessage.HOSTS);

    /** The path below the backups that has the reports of drills. */
    public static final String DRILL_REPORTS = "drills";

    private final String path;
    private final FrameMessage label;

    Section(String path, FrameMessage label) {
        this.path = path;
        this.label = label;
    }

    /** The first page of the section. */
    public Address address() {
        return path.isEmpty() ? Address.of() : Address.of(path);
    }

    public static Address backup(Backup backup) {
        return Address.of(BACKUPS.path, backup.id().brief());
    }

    /** The page or form of an action on a backup. */
    public static Address backup(Backup backup, String action) {
        return Address.of(BACKUPS.path, backup.id().brief(), action);
    }

    /** The page of a namespace. */
    public static Address namespace(String name) {
        return Address.of("namespaces", name);
    }

    /** The report of a drill. */
    public static Address drill(EvidenceEntry drill) {
        return Address.of(BACKUPS.path, DRILL_REPORTS, drill.id().brief());
    }

    /** The page that compares two sources. */
    public static Address compare(String left, String right) {
        return COMPARE.address().with("left", left).with("right", right);
    }

    FrameMessage label() {
        return label;
    }
}
