package dev.jangada.cli.etcd;

import dev.jangada.backup.etcd.EtcdFileData;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.CommandMessage;
import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.ListItemConverter;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.etcd.storage.EtcdFile;
import dev.jangada.etcd.storage.restore.EtcdRestore;
import dev.jangada.etcd.storage.restore.EtcdRestoreOptions;
import dev.jangada.etcd.storage.restore.EtcdRestoreResult;
import dev.jangada.etcd.storage.restore.MemberTarget;
import dev.jangada.etcd.storage.restore.NewCluster;
import dev.jangada.etcd.storage.restore.NewMember;
import dev.jangada.files.PrivateFiles;
import dev.jangada.operations.backup.StoredEtcdData;
import dev.jangada.operations.source.PointInTime;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.etcd.EtcdContents;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada etcd restore}: creates data directories for the members of a new cluster, with the options of etcdutl. */
@Command(name = "restore")
final class EtcdRestoreCommand implements Callable<Integer> {

    /** More revisions than a cluster writes after a snapshot, so that no informer has seen the new ones. */
    private static final long KUBERNETES_BUMP = 1_000_000_000;

    private final Jangada jangada;

    @Mixin
    private EtcdFileOption file;

    @Option(names = "--data-dir", paramLabel = "DIR", descriptionKey = "etcd.restore.data-dir")
    @Nullable
    private Path dataDirectory;

    @Option(names = "--wal-dir", paramLabel = "DIR", descriptionKey = "etcd.restore.wal-dir")
    @Nullable
    private Path walDirectory;

    @Option(names = "--all-members", paramLabel = "DIR", descriptionKey = "etcd.restore.all-members")
    @Nullable
    private Path allMembers;

    @Option(names = "--name", paramLabel = "NAME", descriptionKey = "etcd.restore.name")
    @Nullable
    private String name;

    @Option(names = "--initial-cluster", paramLabel = "NAME=URL,…", descriptionKey = "etcd.restore.initial-cluster")
    @Nullable
    private String initialCluster;

    @Option(names = "--initial-cluster-token", paramLabel = "TOKEN", descriptionKey = "etcd.restore.token")
    @Nullable
    private String token;

    @Option(
            names = "--initial-advertise-peer-urls",
            split = ",",
            converter = ListItemConverter.class,
            paramLabel = "URL",
            descriptionKey = "etcd.restore.peer-urls")
    @Nullable
    private List<String> peerUrls;

    @Option(names = "--bump-revision", paramLabel = "N", descriptionKey = "etcd.restore.bump")
    @Nullable
    private Long bump;

    @Option(names = "--mark-compacted", descriptionKey = "etcd.restore.mark-compacted")
    private boolean markCompacted;

    @Option(names = "--rev", paramLabel = "REVISION", descriptionKey = "etcd.restore.rev")
    @Nullable
    private Long revision;

    @Option(names = "--skip-hash-check", descriptionKey = "etcd.restore.skip-hash-check")
    private boolean skipHashCheck;

    @Option(names = "--allow-unsupported-version", descriptionKey = "etcd.restore.allow-unsupported-version")
    private boolean allowUnsupportedVersion;

    @Mixin
    private BackupAccessOptions backups;

    @Mixin
    private OutputOption output;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    EtcdRestoreCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        NewCluster named = cluster();
        List<MemberTarget> targets = targets(named);
        Input input = open(targets.size() < named.members().size());
        try (EtcdFile opened = input.file()) {
            boolean kubernetes = kubernetes(opened);
            EtcdRestoreOptions options = options(input, kubernetes);
            String source = source(input, options, targets);
            NewCluster cluster = token == null ? named.withToken(newToken(opened, named, options, targets)) : named;
            EtcdFileOption.printRemarks(jangada, opened);
            opened.unsupportedVersion().filter(_ -> !allowUnsupportedVersion).ifPresent(version -> {
                throw new Problem(ExitCode.REFUSED, EtcdRestoreWarning.ETCD_RESTORE_UNSUPPORTED, version);
            });
            confirmDamage(opened);
            if (output.isJson()) {
                json(opened, source, cluster, options, targets, kubernetes);
            } else {
                text(opened, source, cluster, options, targets, kubernetes);
            }
            // The data directory may be where a disk is mounted, with a mode of its own.
            targets.forEach(
                    target -> jangada.warnIfOpenToOthers(target.dataDirectory().resolve("member")));
        }
        return 0;
    }

    /**
     * The data to restore.
     *
     * @param stored its pinned name, if it comes from the repository
     * @param newestRevision the highest revision that clients are known to have seen
     */
    private record Input(EtcdFile file, Optional<SourceName.StoredBackup> stored, long newestRevision) {}

    /**
     * An existing file is meant even if its name starts like that of a backup.
     *
     * @param isOneOfSeveralRuns whether other runs restore the other members, which must get the same data
     */
    private Input open(boolean isOneOfSeveralRuns) {
        String text = file.path.toString();
        if (Files.exists(file.path) || SourceName.StoredBackup.from(text).isEmpty()) {
            return new Input(file.open(jangada.globals()), Optional.empty(), 0);
        }
        var stored = (SourceName.StoredBackup) SourceName.parse(text);
        if (revision != null && stored.at().isPresent()) {
            throw new Problem(ExitCode.USAGE, EtcdCommandMessage.OPTIONS_EXCLUDE, "--rev", text);
        }
        try (Repository repository = backups.open(jangada);
                StoredEtcdData data = backups.browse(jangada, repository)
                        .etcdDataToRestore(revision == null ? stored : stored.atRevision(revision))) {
            if (isOneOfSeveralRuns
                    && stored.at()
                            .filter(at -> !(at instanceof PointInTime.Revision))
                            .isPresent()) {
                throw new Problem(
                        ExitCode.USAGE,
                        EtcdCommandMessage.ETCD_RESTORE_NOT_PINNED,
                        text,
                        data.pinnedName().atRevision(data.revision()).toString());
            }
            long newest = data.newestRevision();
            return new Input(data.open(), Optional.of(data.pinnedName()), newest);
        }
    }

    /** Asks before a damaged snapshot is restored; in scripts {@code --skip-hash-check} is enough. */
    private void confirmDamage(EtcdFile opened) {
        if (skipHashCheck
                && jangada.terminal().canAsk()
                && opened.bolt().checkTrailer().isPresent()) {
            Confirmation.require(jangada, EtcdRestoreWarning.ETCD_RESTORE_DAMAGED_ASK, opened.name());
        }
    }

    /** A token that the old cluster did not have: otherwise a host with its old data could join. */
    private static String newToken(
            EtcdFile opened, NewCluster cluster, EtcdRestoreOptions options, List<MemberTarget> targets) {
        return targets.size() == cluster.members().size()
                ? NewCluster.newToken()
                : NewCluster.tokenOf(opened, cluster.members(), options);
    }

    private void text(
            EtcdFile opened,
            String source,
            NewCluster cluster,
            EtcdRestoreOptions options,
            List<MemberTarget> targets,
            boolean kubernetes)
            throws IOException {
        var output = new EtcdRestoreOutput(jangada, source);
        output.plan(opened, cluster, options, targets, kubernetes, bump == null);
        EtcdRestoreResult result = restore(opened, cluster, options, targets, output::step);
        output.endProgress();
        output.result(cluster, result, kubernetes);
        EtcdFileOption.print(jangada, result.remarks());
    }

    private void json(
            EtcdFile opened,
            String source,
            NewCluster cluster,
            EtcdRestoreOptions options,
            List<MemberTarget> targets,
            boolean kubernetes)
            throws IOException {
        // Lines of progress would break a document that is printed on the same terminal.
        boolean silent = jangada.terminal().outIsTerminal();
        var progress = new EtcdRestoreOutput(jangada, source);
        try (var document = new EtcdRestoreOutput.Document(jangada.terminal())) {
            document.plan(opened, cluster, options, targets, kubernetes);
            EtcdRestoreResult result = restore(opened, cluster, options, targets, step -> {
                if (!silent) {
                    progress.step(step);
                }
            });
            progress.endProgress();
            document.result(opened, cluster, result);
            EtcdFileOption.print(jangada, result.remarks());
        }
    }

    /** The SOURCE by which the restored objects can be read: the file, or a new directory if the file alone is not enough. */
    private String source(Input input, EtcdRestoreOptions options, List<MemberTarget> targets) {
        SourceName name = input.stored().isPresent() || file.isUncommitted() || skipHashCheck
                ? new SourceName.EtcdFile(targets.getFirst().dataDirectory())
                : new SourceName.EtcdFile(file.path, options.revision());
        return name.toString();
    }

    private EtcdRestoreResult restore(
            EtcdFile opened,
            NewCluster cluster,
            EtcdRestoreOptions options,
            List<MemberTarget> targets,
            Consumer<EtcdRestore.Step> progress)
            throws IOException {
        boolean made = createParent();
        boolean done = false;
        try {
            EtcdRestoreResult result = EtcdRestore.run(opened, cluster, options, targets, progress);
            done = true;
            return result;
        } finally {
            if (made && !done) {
                removeParent();
            }
        }
    }

    private boolean kubernetes(EtcdFile opened) {
        var data = new EtcdFileData(opened, file.path, opened.name());
        return EtcdContents.isKubernetes(data, jangada.globals().etcdPrefix());
    }

    private NewCluster cluster() {
        String own = name == null ? NewCluster.DEFAULT_NAME : name;
        String given = token == null ? NewCluster.DEFAULT_TOKEN : token;
        String text = initialCluster;
        if (text == null) {
            if (allMembers != null) {
                throw new Problem(
                        ExitCode.USAGE, CommandMessage.RESTORE_OPTION_NEEDS, "--all-members", "--initial-cluster");
            }
            List<String> urls = Objects.requireNonNullElse(peerUrls, List.of(NewCluster.DEFAULT_PEER_URL));
            return new NewCluster(List.of(new NewMember(own, urls)), given);
        }
        NewCluster cluster = NewCluster.parse(text, given);
        if (allMembers == null) {
            var _ = cluster.member(own);
            List<String> urls = peerUrls;
            if (urls != null) {
                cluster.requireUrls(own, urls);
            }
        }
        return cluster;
    }

    private List<MemberTarget> targets(NewCluster cluster) {
        Path all = allMembers;
        if (all != null) {
            Stream.of(
                            Optional.ofNullable(dataDirectory).map(one -> "--data-dir"),
                            Optional.ofNullable(walDirectory).map(one -> "--wal-dir"),
                            Optional.ofNullable(name).map(one -> "--name"),
                            Optional.ofNullable(peerUrls).map(one -> "--initial-advertise-peer-urls"))
                    .flatMap(Optional::stream)
                    .findFirst()
                    .ifPresent(option -> {
                        throw new Problem(ExitCode.USAGE, EtcdCommandMessage.OPTIONS_EXCLUDE, option, "--all-members");
                    });
            return cluster.members().stream()
                    .map(member -> new MemberTarget(
                            member.name(), all.resolve(directoryName(member.name())), Optional.empty()))
                    .toList();
        }
        String own = name == null ? NewCluster.DEFAULT_NAME : name;
        Path data = dataDirectory == null ? Path.of(directoryName(own) + ".etcd") : dataDirectory;
        return List.of(new MemberTarget(own, data, Optional.ofNullable(walDirectory)));
    }

    /** The name of a member as the name of its directory, which must not lead elsewhere. */
    private static String directoryName(String member) {
        if (member.isBlank() || member.contains("/") || member.equals(".") || member.equals("..")) {
            throw new Problem(ExitCode.USAGE, EtcdCommandMessage.MEMBER_NO_DIRECTORY, member);
        }
        return member;
    }

    private EtcdRestoreOptions options(Input input, boolean kubernetes) {
        // In whole steps, so that members which are restored separately agree while the recorder continues.
        long ahead = Math.max(0, input.newestRevision() - input.file().highestRevision());
        long usual = KUBERNETES_BUMP * (1 + (ahead + KUBERNETES_BUMP / 2) / KUBERNETES_BUMP);
        long by = bump == null ? (kubernetes ? usual : 0) : bump;
        OptionalLong at = input.stored()
                .map(SourceName.StoredBackup::revision)
                .orElseGet(() -> revision == null ? OptionalLong.empty() : OptionalLong.of(revision));
        var options = new EtcdRestoreOptions(by, at, skipHashCheck);
        return markCompacted ? options.markCompacted() : options;
    }

    /**
     * Creates the directory of all members, if it does not exist.
     *
     * @return whether it was created
     */
    private boolean createParent() {
        Path all = allMembers;
        if (all == null || Files.isDirectory(all)) {
            return false;
        }
        try {
            return Files.isDirectory(PrivateFiles.createDirectory(all));
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, EtcdCommandMessage.DIRECTORY_NOT_MADE, all, FileFailure.reason(e));
        }
    }

    /** Removes the directory of all members after a failure, unless some members are complete. */
    private void removeParent() throws IOException {
        try {
            Files.deleteIfExists(Objects.requireNonNull(allMembers));
        } catch (DirectoryNotEmptyException someMembers) {
            // They are named in the sentence that the restore ends with.
        }
    }
}
