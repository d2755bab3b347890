package dev.jangada.operations.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Key commands with copies that inherit the passphrase, and that fail. */
@Tag("gate")
@Tag("repository")
class ManageKeysTest {
    private static final String COPIES = "copies: [{name: disk, url: disk}, {name: nas, url: nas}]";

    private final StoredNights first;
    private final Addresses addresses;

    ManageKeysTest(@TempDir Path folder) {
        this.first = new StoredNights(folder, "");
        this.addresses = new Addresses(first);
        addresses.init("disk");
        addresses.init("nas");
    }

    @AfterEach
    void close() {
        first.close();
    }

    private static ManageKeys.Result run(Cluster cluster, Function<ManageKeys, ManageKeys.Result> command) {
        try (Repository repository = cluster.repository().open();
                var keys = new ManageKeys(cluster, repository)) {
            return command.apply(keys);
        }
    }

    private ManageKeys.Result run(Function<ManageKeys, ManageKeys.Result> command) {
        return run(addresses.cluster(COPIES), command);
    }

    private ManageKeys.Result runInNas(Function<ManageKeys, ManageKeys.Result> command) {
        Cluster cluster = addresses.cluster(COPIES);
        return run(cluster.withRepository(cluster.settings().copy("nas").orElseThrow()), command);
    }

    private List<String> openedBy(String passphrase) {
        addresses.heal();
        RepositoryOpener opener = addresses.cluster(COPIES, passphrase).repository();
        return Stream.of("first", "disk", "nas")
                .filter(name -> {
                    try (Repository _ = opener.findCopy(name)
                            .map(opener::forCopy)
                            .orElse(opener)
                            .open()) {
                        return true;
                    } catch (Problem problem) {
                        assertThat(problem.code()).isEqualTo("wrong-passphrase");
                        return false;
                    }
                })
                .toList();
    }

    private static void assertLeft(ManageKeys.Result result, ExitCode exitCode, String... codes) {
        assertThat(result.warnings()).extracting(Problem::code).containsExactly(codes);
        assertThat(result.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void aChangeReachesAllCopies() {
        assertLeft(run(keys -> keys.change("nova".toCharArray())), ExitCode.DONE);

        assertThat(openedBy("nova")).containsExactly("first", "disk", "nas");
        assertThat(openedBy("senha")).isEmpty();
    }

    @Test
    void aChangeNamesTheCopiesThatKeepTheOldPassphrase() {
        addresses.down("disk");
        addresses.appendOnly("nas");

        assertLeft(
                run(keys -> keys.change("nova".toCharArray())),
                ExitCode.INCOMPLETE,
                "key-not-changed",
                "old-key-stays");

        assertThat(openedBy("nova")).containsExactly("first", "nas");
        assertThat(openedBy("senha")).containsExactly("disk", "nas");
    }

    @Test
    void aChangeThatTheFirstRepositoryRefusesChangesNoCopy() {
        addresses.appendOnly("repository");

        assertThatThrownBy(() -> run(keys -> keys.change("nova".toCharArray()))).isInstanceOf(Problem.class);

        assertThat(openedBy("nova")).isEmpty();
    }

    @Test
    void aChangeInOnlyOneCopySaysWhatTheNextRunNeeds() {
        assertLeft(runInNas(keys -> keys.change("nova".toCharArray())), ExitCode.DONE, "key-changed-only-in-copy");

        assertThat(openedBy("nova")).containsExactly("nas");
    }

    @Test
    void onlyTheCounterpartsOfAKeyAreRemoved() {
        addresses.readOnly("nas");
        ManageKeys.Result paper = run(keys -> keys.add("papel".toCharArray()));
        assertLeft(paper, ExitCode.INCOMPLETE, "key-not-added");
        assertThat(openedBy("papel")).containsExactly("first", "disk");
        runInNas(keys -> keys.add("papel".toCharArray()));
        ManageKeys.Result safe = run(keys -> keys.add("cofre".toCharArray()));

        assertLeft(run(keys -> keys.remove(paper.key().brief())), ExitCode.DONE, "key-may-remain");
        assertThat(openedBy("papel")).containsExactly("nas");
        assertThat(openedBy("cofre")).containsExactly("first", "disk", "nas");

        addresses.appendOnly("nas");
        assertLeft(run(keys -> keys.remove(safe.key().brief())), ExitCode.INCOMPLETE, "key-not-removed");
        assertThat(openedBy("cofre")).containsExactly("nas");
    }
}
