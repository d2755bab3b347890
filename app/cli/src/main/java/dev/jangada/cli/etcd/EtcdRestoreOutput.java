package dev.jangada.cli.etcd;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.ShellWords;
import dev.jangada.cli.terminal.KeyValueList;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.etcd.storage.EtcdFile;
import dev.jangada.etcd.storage.restore.EtcdRestore;
import dev.jangada.etcd.storage.restore.EtcdRestoreOptions;
import dev.jangada.etcd.storage.restore.EtcdRestoreResult;
import dev.jangada.etcd.storage.restore.MemberTarget;
import dev.jangada.etcd.storage.restore.NewCluster;
import dev.jangada.etcd.storage.restore.NewMember;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.source.SourceName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** The output of {@code etcd restore}: plan, progress, result, and what the user has to do next; as text or as a JSON {@link Document}. */
final class EtcdRestoreOutput {

    private final Jangada jangada;
    private final Terminal terminal;

    /** The SOURCE by which the restored objects can be read. */
    private final String source;

    private boolean shown;

    EtcdRestoreOutput(Jangada jangada, String source) {
        this.jangada = jangada;
        this.source = source;
        this.terminal = jangada.terminal();
    }

    void plan(
            EtcdFile file,
            NewCluster cluster,
            EtcdRestoreOptions options,
            List<MemberTarget> targets,
            boolean kubernetes,
            boolean usualBump) {
        // Fails, where it must, before anything is shown.
        String bumped =
                options.bumpedRevision(file).stream().mapToObj(Long::toString).collect(Collectors.joining());
        var facts = new KeyValueList(terminal);
        facts.add(
                EtcdCommandMessage.ETCD_RESTORE_FROM,
                terminal.text(
                        EtcdCommandMessage.ETCD_RESTORE_FROM_VALUE,
                        file.name(),
                        Long.toString(options.revision().orElse(file.mvcc().currentRevision()))));
        facts.add(EtcdCommandMessage.ETCD_RESTORE_CLUSTER, cluster.token() + ", " + Long.toHexString(cluster.id()));
        for (MemberTarget target : targets) {
            NewMember member = cluster.member(target.member());
            facts.add(
                    EtcdCommandMessage.ETCD_RESTORE_MEMBER,
                    target.member() + " " + Long.toHexString(member.id(cluster.token())) + " "
                            + String.join(",", member.peerUrls()) + " → " + target.dataDirectory()
                            + target.walDirectory().map(wal -> ", " + wal).orElse(""));
        }
        facts.add(
                EtcdCommandMessage.ETCD_RESTORE_REVISIONS,
                bumped.isEmpty()
                        ? terminal.text(EtcdRestoreWarning.ETCD_RESTORE_REVISIONS_KEPT)
                        : terminal.text(
                                kubernetes && usualBump
                                        ? EtcdCommandMessage.ETCD_RESTORE_REVISIONS_KUBERNETES
                                        : EtcdCommandMessage.ETCD_RESTORE_REVISIONS_BUMPED,
                                bumped));
        facts.add(EtcdCommandMessage.ETCD_RESTORE_LEFT, terminal.text(EtcdCommandMessage.ETCD_RESTORE_LEFT_VALUE));
        facts.print();
        terminal.out().flush();
    }

    /** Shows the current step on the terminal. */
    void step(EtcdRestore.Step step) {
        if (terminal.errIsTerminal() && !terminal.isQuiet()) {
            terminal.startOfLine();
            terminal.err()
                    .print(terminal.text(
                            switch (step) {
                                case WRITING -> EtcdCommandMessage.ETCD_RESTORE_WRITING;
                                case COPYING -> EtcdCommandMessage.ETCD_RESTORE_COPYING;
                                case COMPARING -> EtcdCommandMessage.ETCD_RESTORE_COMPARING;
                            }));
            terminal.err().flush();
            shown = true;
        }
    }

    void endProgress() {
        if (shown) {
            terminal.startOfLine();
        }
    }

    void result(NewCluster cluster, EtcdRestoreResult result, boolean kubernetes) {
        terminal.line("");
        terminal.say(
                EtcdCommandMessage.ETCD_RESTORED,
                result.members().size(),
                terminal.exactSize(result.size()),
                Long.toString(result.revision()));
        terminal.say(
                EtcdCommandMessage.ETCD_RESTORED_PROOF,
                Long.toString(result.hash().hash()),
                Long.toString(result.hash().hashRevision()));
        if (terminal.isQuiet()) {
            return;
        }
        boolean all = result.members().size() == cluster.members().size();
        if (!all) {
            terminal.say(EtcdCommandMessage.ETCD_RESTORED_NEXT_OTHERS);
        }
        if (kubernetes) {
            terminal.say(
                    EtcdCommandMessage.ETCD_RESTORED_NEXT_KUBERNETES,
                    jangada.globals().followUp("jangada", "diff", source, SourceName.LIVE));
            return;
        }
        terminal.say(EtcdCommandMessage.ETCD_RESTORED_NEXT);
        for (EtcdRestoreResult.Written written : result.members()) {
            terminal.line("  " + ShellWords.of(start(written.target(), cluster)) + " …");
        }
        terminal.say(EtcdCommandMessage.ETCD_RESTORED_NEXT_HOST);
        if (all && cluster.members().size() > 1) {
            terminal.say(EtcdCommandMessage.ETCD_RESTORED_NEXT_ALL);
        }
    }

    /** The command that starts a member with its new data directory, without the options that a restore does not know. */
    private static List<String> start(MemberTarget target, NewCluster cluster) {
        var words = new ArrayList<>(List.of(
                "etcd",
                "--name",
                target.member(),
                "--data-dir",
                target.dataDirectory().toString()));
        target.walDirectory().ifPresent(wal -> words.addAll(List.of("--wal-dir", wal.toString())));
        words.addAll(List.of(
                "--initial-advertise-peer-urls",
                String.join(",", cluster.member(target.member()).peerUrls())));
        return words;
    }

    /**
     * A restore as one JSON document. The plan is written before anything is restored, so that it can be read also after a failure; then the
     * document ends after the plan.
     */
    static final class Document implements AutoCloseable {

        private final Terminal terminal;
        private final JsonGenerator json;

        /** Begins the document. */
        Document(Terminal terminal) throws IOException {
            this.terminal = terminal;
            this.json = JsonOutput.start(terminal);
        }

        /**
         * Writes the plan.
         *
         * @param kubernetes whether Kubernetes keeps its objects in the file
         */
        void plan(
                EtcdFile file,
                NewCluster cluster,
                EtcdRestoreOptions options,
                List<MemberTarget> targets,
                boolean kubernetes)
                throws IOException {
            OptionalLong bumpedRevision = options.bumpedRevision(file);
            ObjectNode plan = Json.object()
                    .put("file", file.name())
                    .put("kubernetes", kubernetes)
                    .put("revision", options.revision().orElse(file.mvcc().currentRevision()))
                    .put("bump", options.bump());
            bumpedRevision.ifPresent(revision -> plan.put("bumpedTo", revision));
            cluster(plan, cluster, cluster.id());
            ArrayNode members = plan.putArray("members");
            for (MemberTarget target : targets) {
                NewMember member = cluster.member(target.member());
                ObjectNode entry = member(target, member.id(cluster.token()));
                member.peerUrls().forEach(entry.putArray("peerUrls")::add);
                members.add(entry);
            }
            json.writeFieldName("plan");
            json.writeTree(plan);
            json.flush();
        }

        void result(EtcdFile file, NewCluster cluster, EtcdRestoreResult result) throws IOException {
            ObjectNode done = Json.object().put("file", file.name());
            cluster(done, cluster, result.clusterId());
            done.put("revision", result.revision())
                    .put("bumped", result.bumped().isPresent())
                    .put("size", result.size());
            EtcdHashKvCommand.put(done.putObject("hashKv"), result.hash());
            ArrayNode members = done.putArray("members");
            result.members().forEach(written -> members.add(member(written.target(), written.id())));
            ArrayNode remarks = done.putArray("remarks");
            result.remarks()
                    .forEach(remark ->
                            remarks.addObject().put("code", remark.code()).put("text", remark.in(Locale.ENGLISH)));
            for (var field : done.properties()) {
                json.writeFieldName(field.getKey());
                json.writeTree(field.getValue());
            }
        }

        private static void cluster(ObjectNode json, NewCluster cluster, long id) {
            json.put("clusterId", Long.toHexString(id))
                    .put("token", cluster.token())
                    .put(
                            "initialCluster",
                            cluster.members().stream()
                                    .flatMap(
                                            member -> member.peerUrls().stream().map(url -> member.name() + "=" + url))
                                    .collect(Collectors.joining(",")));
        }

        private static ObjectNode member(MemberTarget target, long id) {
            ObjectNode entry = Json.object()
                    .put("name", target.member())
                    .put("id", Long.toHexString(id))
                    .put("dataDir", target.dataDirectory().toString());
            target.walDirectory().ifPresent(wal -> entry.put("walDir", wal.toString()));
            return entry;
        }

        /** Ends the document. */
        @Override
        public void close() {
            try {
                json.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            terminal.line("");
        }
    }
}
