package dev.jangada.cli.etcd;

import dev.jangada.cli.common.GlobalOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.etcd.storage.EtcdFile;
import dev.jangada.etcd.storage.EtcdFileMessage;
import dev.jangada.etcd.storage.OpenOptions;
import dev.jangada.etcd.storage.bolt.BoltMessage;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The etcd file that a command reads, and the options that say how to open it. */
final class EtcdFileOption {

    /** The remarks that are normal for a member's data, and so no warning. */
    private static final Set<Message> USUAL = Set.of(EtcdFileMessage.LOG_APPLIED, EtcdFileMessage.NO_CHECKSUM);

    @Parameters(index = "0", paramLabel = "FILE", descriptionKey = "etcd.file")
    Path path;

    @Option(names = "--force", descriptionKey = "etcd.force")
    private boolean force;

    @Option(names = "--uncommitted", descriptionKey = "etcd.uncommitted")
    private boolean uncommitted;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    EtcdFileOption() {}

    /** Whether entries at the end of the log are included that may not be on a majority of members. */
    boolean isUncommitted() {
        return uncommitted;
    }

    /**
     * Opens the file. Its remarks say what is unusual about it.
     *
     * @throws dev.jangada.problem.Problem if it cannot be opened
     */
    EtcdFile open(GlobalOptions globals) {
        return open(globals, EtcdFile::open);
    }

    /** Opens the database without its log, even if it is damaged. */
    EtcdFile openWithoutLog(GlobalOptions globals) {
        return open(globals, EtcdFile::openUnchecked);
    }

    private EtcdFile open(GlobalOptions globals, BiFunction<Path, OpenOptions, EtcdFile> opening) {
        OpenOptions usual = OpenOptions.defaults();
        try {
            return opening.apply(
                    path, new OpenOptions(force || globals.etcdForce(), uncommitted, usual.temporaryDirectory()));
        } catch (Problem problem) {
            if (problem.is(BoltMessage.HELD)) {
                throw new Problem(problem, ExitCode.REFUSED, EtcdCommandMessage.ETCD_HELD_FORCE, path);
            }
            throw problem;
        }
    }

    /** Prints the remarks about an open file after the data; with {@code -q} only unusual ones. */
    static void printRemarks(Jangada jangada, EtcdFile file) {
        print(jangada, file.remarks());
    }

    /** Prints remarks; with {@code -q} only unusual ones. */
    static void print(Jangada jangada, List<LocalizedMessage> remarks) {
        for (LocalizedMessage remark : remarks) {
            if (!jangada.terminal().isQuiet() || !USUAL.contains(remark.message())) {
                jangada.terminal()
                        .note(
                                EtcdCommandMessage.ETCD_NOTE,
                                remark.in(jangada.terminal().locale()));
            }
        }
    }
}
