package dev.jangada.cli.common;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What Jangada calls the commands and options that users know from restic, Velero, kubectl and etcdctl. */
public final class FamiliarWords {

    /** What is typed after {@code jangada}, and what is meant. The entry with the most words counts. */
    static final Map<String, String> COMMANDS = Map.ofEntries(
            entry("help", "--help"),
            entry("version", "--version"),
            entry("drill", "backup drill"),
            // restic
            entry("init", "repository init"),
            entry("check", "repository check"),
            entry("repair", "repository repair"),
            entry("rebuild-index", "repository repair"),
            entry("unlock", "repository unlock"),
            entry("stats", "repository info"),
            entry("key", "repository key"),
            entry("snapshots", "backup list"),
            entry("list", "backup list"),
            entry("ls", "backup show"),
            entry("forget", "backup forget"),
            entry("prune", "backup prune"),
            entry("backup forget --prune", "backup prune"),
            entry("copy", "backup copy"),
            entry("mount", "serve --from backup:latest"),
            // Velero
            entry("install", "setup"),
            entry("repo", "repository"),
            entry("backup-location", "repository info"),
            entry("backups", "backup list"),
            entry("create backup", "backup create"),
            entry("create restore", "restore --from backup:ID"),
            entry("create schedule", "schedule install"),
            entry("describe backup", "backup show"),
            entry("delete backup", "backup forget"),
            entry("backup get", "backup list"),
            entry("backup ls", "backup list"),
            entry("backup describe", "backup show"),
            entry("backup logs", "backup show"),
            entry("backup delete", "backup forget"),
            entry("backup remove", "backup forget"),
            entry("backup download", "backup export"),
            entry("backup check", "backup verify"),
            entry("backup restore", "restore --from backup:ID"),
            entry("restore create", "restore --from backup:ID"),
            entry("restore get", "restore list"),
            entry("restore describe", "restore report"),
            entry("restore logs", "restore report"),
            entry("restore delete", "restore remove"),
            entry("schedule create", "schedule install"),
            entry("schedule get", "schedule status"),
            entry("schedule describe", "schedule status"),
            entry("schedule delete", "schedule remove"),
            // kubectl
            entry("describe", "get KIND NAME -o yaml"),
            entry("apply", "restore --from dump:PATH"),
            entry("cluster-info", "status"),
            entry("config view", "config check"),
            // etcdctl and etcdutl
            entry("snapshot", "etcd"),
            entry("snapshot save", "etcd save FILE"),
            entry("snapshot status", "etcd status FILE"),
            entry("snapshot restore", "etcd restore FILE"),
            entry("etcd snapshot", "etcd save FILE"),
            entry("etcd snapshot status", "etcd status FILE"),
            entry("etcd snapshot restore", "etcd restore FILE"),
            entry("hashkv", "etcd hashkv FILE"),
            entry("endpoint", "status"),
            entry("member list", "status"));

    /** An option, and those that can be meant; the first one that the command has counts. */
    static final Map<String, List<String>> OPTIONS = Map.ofEntries(
            // restic
            entry("--repo", List.of("--repository")),
            entry("--json", List.of("--output json")),
            entry("--target", List.of("--to")),
            entry("--host", List.of("--cluster")),
            entry("--cacert", List.of("--etcd-cacert", "--repository-ca-file")),
            // Velero
            entry("--from-backup", List.of("--from backup:ID")),
            entry("--from-schedule", List.of("--from backup:latest")),
            entry("--include-namespaces", List.of("--namespace")),
            entry("--include-resources", List.of("--include-kinds")),
            entry("--exclude-resources", List.of("--exclude-kinds")),
            entry("--namespace-mappings", List.of("--namespace-mapping")),
            entry("--existing-resource-policy", List.of("--existing")),
            entry("--resource-modifier-configmap", List.of("--resource-modifiers")),
            entry("--storage-location", List.of("--repository")),
            entry("--kubecontext", List.of("--context")),
            entry("--labels", List.of("--tag")),
            // kubectl
            entry("-f", List.of("--from dump:PATH")),
            entry("--filename", List.of("--from dump:PATH")),
            entry("-y", List.of("--yes")),
            // By spelling alone, --print would lead to --prune.
            entry("--plan", List.of("--dry-run")),
            entry("--print", List.of("--dry-run")),
            entry("--preview", List.of("--dry-run")),
            entry("--scale-to-zero", List.of("--stopped")),
            entry("--suspend-cronjobs", List.of("--stopped")),
            entry("--no-volume-data", List.of("--no-volumes")),
            entry("--to", List.of("--to-dir")),
            // etcdctl
            entry("--endpoints", List.of("--etcd-endpoints")),
            entry("--cert", List.of("--etcd-cert")),
            entry("--key", List.of("--etcd-key")),
            entry("-w", List.of("--output")),
            entry("--write-out", List.of("--output")));

    private FamiliarWords() {}

    /** Whether a word after a command is one that another tool has for something else. */
    public static boolean standsForAnother(String command, String word) {
        return command(List.of(command), List.of(word)).isPresent();
    }

    /**
     * What the words after a command stand for.
     *
     * @param command the words that were understood, without {@code jangada}
     * @param words the words that were not; not empty
     */
    static Optional<String> command(List<String> command, List<String> words) {
        String word = words.getFirst();
        if (command.equals(List.of("restore"))) {
            if (word.matches("latest|[0-9a-f]{8,64}")) {
                return Optional.of("--from backup:" + word);
            }
            if (word.matches("(backup|dump|etcd):.+")) {
                return Optional.of("--from " + ShellWords.of(List.of(word)));
            }
        }

        return Stream.of(2, 1)
                .map(count -> Stream.concat(command.stream(), words.stream().limit(count)))
                .flatMap(typed -> Stream.ofNullable(COMMANDS.get(String.join(" ", typed.toList()))))
                .findFirst()
                .map(meant -> "jangada " + meant);
    }
}
