package dev.jangada.cli.etcd;

import dev.jangada.backup.etcd.EtcdFileData;
import dev.jangada.cli.terminal.KeyValueList;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.etcd.storage.EtcdFile;
import dev.jangada.etcd.storage.bolt.PageUsage;
import dev.jangada.etcd.storage.mvcc.ClusterRecords;
import dev.jangada.etcd.storage.mvcc.DatabaseStatus;
import dev.jangada.etcd.storage.mvcc.PrefixStats;
import dev.jangada.etcd.storage.wal.Replay;
import dev.jangada.operations.source.etcd.EtcdContents;
import java.text.NumberFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** An etcd file on one page. */
final class EtcdStatusText {

    private static final int MAX_KINDS = 15;

    private final Terminal terminal;
    private final boolean all;

    /**
     * An overview.
     *
     * @param all whether every kind is listed, not only the largest ones
     */
    EtcdStatusText(Terminal terminal, boolean all) {
        this.terminal = terminal;
        this.all = all;
    }

    void print(EtcdFile file, EtcdFileData data, DatabaseStatus status, EtcdContents contents) {
        var facts = new KeyValueList(terminal);
        facts.add(EtcdCommandMessage.ETCD_FILE, file.name());
        facts.add(EtcdCommandMessage.ETCD_WHAT, terminal.text(what(file)));
        facts.add(EtcdCommandMessage.ETCD_WRITTEN, TimeFormat.text(data.written()));
        usage(facts, status);
        revisions(facts, status);
        facts.add(
                EtcdCommandMessage.ETCD_HASH,
                terminal.text(EtcdCommandMessage.ETCD_HASH_VALUE, Long.toHexString(status.hash())));
        keys(facts, status);
        cluster(facts, status.cluster());
        file.replay().ifPresent(log -> log(facts, log));
        encryption(facts, contents);
        facts.print();
        contents(contents);
    }

    private static EtcdCommandMessage what(EtcdFile file) {
        return switch (file.kind()) {
            case SNAPSHOT -> EtcdCommandMessage.ETCD_KIND_SNAPSHOT;
            case DATABASE -> EtcdCommandMessage.ETCD_KIND_DATABASE;
            case MEMBER -> EtcdCommandMessage.ETCD_KIND_MEMBER;
            case ARCHIVE -> EtcdCommandMessage.ETCD_KIND_ARCHIVE;
        };
    }

    private void usage(KeyValueList facts, DatabaseStatus status) {
        PageUsage usage = status.usage();
        String size = terminal.exactSize(status.totalSize());
        // etcd allocates space in advance, so the file is larger than its pages.
        facts.add(
                EtcdCommandMessage.ETCD_SIZE,
                usage.physical() > status.totalSize()
                        ? terminal.text(EtcdCommandMessage.ETCD_SIZE_IN_FILE, size, terminal.size(usage.physical()))
                        : size);
        facts.add(
                EtcdCommandMessage.ETCD_SPACE,
                terminal.text(
                        EtcdCommandMessage.ETCD_SPACE_VALUE,
                        terminal.exactSize(usage.freeBytes()),
                        terminal.size(usage.reclaimableBytes())));
    }

    private void revisions(KeyValueList facts, DatabaseStatus status) {
        facts.add(EtcdCommandMessage.ETCD_REVISION, Long.toString(status.revision()));
        facts.add(
                EtcdCommandMessage.ETCD_READABLE,
                terminal.text(
                        status.compactRevision().isPresent()
                                ? EtcdCommandMessage.ETCD_READABLE_COMPACTED
                                : EtcdCommandMessage.ETCD_READABLE_VALUE,
                        status.oldestRevision(),
                        status.revision()));
        if (status.lastRecordRevision() != status.revision()) {
            facts.add(
                    EtcdCommandMessage.ETCD_LAST_RECORD,
                    terminal.text(EtcdCommandMessage.ETCD_LAST_RECORD_VALUE, status.lastRecordRevision()));
        }
    }

    private void keys(KeyValueList facts, DatabaseStatus status) {
        facts.add(
                EtcdCommandMessage.ETCD_KEYS,
                terminal.text(
                        EtcdCommandMessage.ETCD_KEYS_VALUE,
                        status.liveKeys(),
                        terminal.size(status.liveBytes()),
                        status.keyRecords(),
                        status.totalRecords()));
    }

    private void cluster(KeyValueList facts, ClusterRecords cluster) {
        facts.add(
                EtcdCommandMessage.ETCD_VERSION,
                terminal.text(
                        EtcdCommandMessage.ETCD_VERSION_VALUE,
                        cluster.clusterVersion().orElse("–"),
                        cluster.storageVersion().orElse("–")));
        facts.add(
                EtcdCommandMessage.ETCD_INDEX,
                cluster.consistentIndex().isPresent()
                        ? Long.toString(cluster.consistentIndex().getAsLong())
                        : "–");
        facts.add(
                EtcdCommandMessage.ETCD_MEMBERS,
                cluster.members().stream()
                        .map(member -> member.name() + " " + member.hexId() + " "
                                + String.join(",", member.peerUrls())
                                + (member.learner() ? " learner" : ""))
                        .collect(Collectors.joining("; ")));
        facts.add(EtcdCommandMessage.ETCD_LEASES, number(cluster.leases().size()));
        facts.add(
                EtcdCommandMessage.ETCD_ALARMS,
                cluster.alarms().isEmpty()
                        ? terminal.text(EtcdCommandMessage.ETCD_NONE)
                        : cluster.alarms().stream()
                                .map(alarm -> alarm.kind() + " (" + Long.toHexString(alarm.member()) + ")")
                                .collect(Collectors.joining(", ")));
        if (cluster.authEnabled() || !cluster.users().isEmpty()) {
            facts.add(
                    EtcdCommandMessage.ETCD_AUTH,
                    terminal.text(
                            cluster.authEnabled() ? EtcdCommandMessage.ETCD_AUTH_ON : EtcdCommandMessage.ETCD_AUTH_OFF,
                            cluster.users().size(),
                            cluster.roles().size()));
        }
    }

    /** Adds the state of the log. Its last entries are often not committed yet. */
    private void log(KeyValueList facts, Replay.Report log) {
        if (log.commit() < log.last()) {
            facts.add(
                    EtcdCommandMessage.ETCD_LOG,
                    terminal.text(EtcdCommandMessage.ETCD_LOG_VALUE, log.last(), log.to(), log.commit()));
        }
    }

    private void encryption(KeyValueList facts, EtcdContents contents) {
        if (contents.kubernetes()) {
            facts.add(EtcdCommandMessage.ETCD_ENCRYPTION, encryptedKinds(contents));
            kmsEncryptedKinds(contents).ifPresent(kinds -> facts.add(EtcdCommandMessage.ETCD_SEALED, kinds));
        }
    }

    private void contents(EtcdContents contents) {
        if (contents.groups().isEmpty()) {
            return;
        }
        terminal.line("");
        var table = new TextTable(1);
        var prefixes = new ArrayList<String>();
        boolean kinds = contents.kubernetes();
        List<String> columns =
                List.of(terminal.text(EtcdCommandMessage.ETCD_COLUMNS).split("\\|"));
        String prefixColumn = columns.getLast();
        table.row(List.of(kinds ? columns.getFirst() : prefixColumn, columns.get(1), columns.get(2)));
        prefixes.add(prefixColumn);
        int shown = all || contents.groups().size() <= MAX_KINDS + 1
                ? contents.groups().size()
                : MAX_KINDS;
        List<EtcdContents.Group> others =
                contents.groups().subList(shown, contents.groups().size());
        for (EtcdContents.Group group : contents.groups().subList(0, shown)) {
            table.row(List.of(
                    label(kinds && !group.kind().isEmpty() ? group.kind() : group.prefix()),
                    number(group.keys()),
                    terminal.size(group.bytes())));
            prefixes.add(Terminal.printable(group.prefix()));
        }
        // The longest column is last, so that it can move to a line of its own on a narrow terminal.
        List<String> lines = table.lines();
        for (int i = 0; i < lines.size(); i++) {
            String row = kinds ? lines.get(i) + "   " + prefixes.get(i) : lines.get(i);
            if (kinds && terminal.wrapped(row).size() > 1) {
                terminal.line(lines.get(i));
                terminal.line("  " + prefixes.get(i));
            } else {
                terminal.line(row);
            }
        }
        if (!others.isEmpty()) {
            terminal.say(
                    EtcdCommandMessage.ETCD_MORE,
                    others.size(),
                    others.stream().mapToLong(EtcdContents.Group::keys).sum(),
                    terminal.size(
                            others.stream().mapToLong(EtcdContents.Group::bytes).sum()));
        }
        contents.rest()
                .ifPresent(rest -> terminal.say(
                        EtcdCommandMessage.ETCD_REST,
                        rest.keys(),
                        terminal.size(rest.bytes()),
                        PrefixStats.MAX_PREFIXES));
    }

    private static String label(String text) {
        return text.isEmpty() ? "–" : Terminal.printable(text);
    }

    private String number(long value) {
        return NumberFormat.getIntegerInstance(terminal.locale()).format(value);
    }

    private static final String SECRETS = "secrets";
    private static final String KMS = "kms:";

    /** The encrypted resources with the provider of each, and the number of values if not all are encrypted. */
    private String encryptedKinds(EtcdContents contents) {
        String kinds = contents.groups().stream()
                .filter(group -> !group.encrypted().isEmpty())
                .map(group -> Terminal.printable(resource(group) + " (" + schemes(group) + ")"))
                .sorted()
                .collect(Collectors.joining(", "));
        if (kinds.isEmpty()) {
            return terminal.text(EtcdCommandMessage.ETCD_ENCRYPTION_NONE);
        }
        boolean secretsInTheClear = contents.groups().stream()
                .anyMatch(group ->
                        group.kind().equals(SECRETS) && group.encrypted().isEmpty());
        return secretsInTheClear ? terminal.text(EtcdCommandMessage.ETCD_ENCRYPTION_NOT_SECRETS, kinds) : kinds;
    }

    /** The resources whose values only a KMS plugin can decrypt; empty if there are none. */
    private Optional<String> kmsEncryptedKinds(EtcdContents contents) {
        var kinds = new ArrayList<String>();
        var plugins = new TreeSet<String>();
        for (EtcdContents.Group group : contents.groups()) {
            long sealed = 0;
            for (Map.Entry<String, Long> scheme : group.encrypted().entrySet()) {
                if (scheme.getKey().startsWith(KMS)) {
                    sealed += scheme.getValue();
                    String[] part = scheme.getKey().split(":", 3);
                    plugins.add(part[2] + " (KMS " + part[1] + ")");
                }
            }
            if (sealed > 0) {
                kinds.add(terminal.text(EtcdCommandMessage.ETCD_SEALED_KIND, sealed, resource(group)));
            }
        }
        return kinds.isEmpty()
                ? Optional.empty()
                : Optional.of(Terminal.printable(terminal.text(
                        EtcdCommandMessage.ETCD_SEALED_VALUE, String.join(", ", kinds), String.join(", ", plugins))));
    }

    private static String resource(EtcdContents.Group group) {
        return group.kind().isEmpty() ? group.prefix() : group.kind();
    }

    private String schemes(EtcdContents.Group group) {
        return group.encrypted().entrySet().stream()
                .map(scheme -> scheme.getValue() == group.keys()
                        ? scheme.getKey()
                        : terminal.text(
                                EtcdCommandMessage.ETCD_ENCRYPTION_SOME,
                                scheme.getKey(),
                                scheme.getValue(),
                                group.keys()))
                .collect(Collectors.joining(", "));
    }
}
