package dev.jangada.operations.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.operations.retention.ForgetBackups;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.copy.CopiedSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy must be other storage than its source and the other copies, whatever their addresses are. */
@Tag("gate")
@Tag("repository")
class CopyIdentityTest {
    private static final String NAS = "copies: [{name: nas, url: nas, retention: {keepLast: 1}}]";
    private static final String TWO = """
        copies:
          - {name: disk, url: disk, retention: {keepLast: 9}}
          - {name: nas, url: nas, retention: {keepLast: 1}}
        """;

    private final Path folder;
    private final StoredNights first;
    private final Addresses addresses;

    CopyIdentityTest(@TempDir Path folder) {
        this.folder = folder;
        this.first = new StoredNights(folder, "");
        this.addresses = new Addresses(first);
        first.backUp(0);
        first.backUp(1);
    }

    @AfterEach
    void close() {
        first.close();
    }

    private void cloneFirst(String name) throws IOException {
        Path source = folder.resolve("repository");
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(name).resolve(source.relativize(file)));
            }
        }
    }

    private CopyBackups.Result copy(String settings, String to) {
        Cluster cluster = addresses.cluster(settings);
        try (Repository source = cluster.repository().open()) {
            CopyTarget target = CopyTarget.named(
                    cluster, to, Optional.of(cluster.repository().passphrase()));
            return new CopyBackups(cluster, source, target, Locale.ENGLISH)
                    .run(CopyBackups.Request.ALL, CopyBackups.Listener.NONE);
        }
    }

    private int forgetInNas(String settings) {
        Cluster cluster = addresses.cluster(settings);
        Cluster nas = cluster.withRepository(cluster.settings().copy("nas").orElseThrow());
        try (Repository repository = nas.repository().open()) {
            return ForgetBackups.plan(nas, repository, ForgetBackups.Request.byPolicy(RetentionPolicy.NONE))
                    .run()
                    .backups()
                    .removed()
                    .size();
        }
    }

    private static void assertRefused(String code, ThrowingCallable work) {
        assertThatThrownBy(work)
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo(code));
    }

    @Test
    void theFirstRepositoryUnderAnotherAddressIsNoCopy() {
        addresses.alias("nas", "repository");

        assertRefused("copy-is-same-storage", () -> forgetInNas(NAS));
        assertRefused("copy-is-same-storage", () -> copy(NAS, "nas"));
        assertRefused(
                "copy-is-same-storage", () -> copy("", folder.resolve("nas").toString()));

        assertThat(first.catalog().backups(Optional.empty())).hasSize(2);
        assertThat(first.repository().locks().list()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theVolumeDirectoryIsNoCopy(boolean hasOwnKey) {
        first.backUpWith(2, "data");
        if (hasOwnKey) {
            assertThat(first.migrate()).isEmpty();
        }
        String settings = NAS.replace("url: nas", "url: repository/" + (hasOwnKey ? "volume-data" : "volumes"));

        assertRefused("copy-is-same-storage", () -> forgetInNas(settings));
        assertRefused("copy-is-same-storage", () -> copy(settings, "nas"));
    }

    @Test
    void twoCopiesInOneStorageAreRefusedEvenWhileOneAddressIsDown() {
        addresses.init("disk");
        addresses.alias("nas", "disk");
        copy("copies: [{name: disk, url: disk}]", "disk");

        addresses.down("disk");
        assertRefused("copy-maybe-same-storage", () -> forgetInNas(TWO));
        addresses.heal();
        assertRefused("copy-is-same-storage", () -> forgetInNas(TWO));
        assertRefused("copy-is-same-storage", () -> copy(TWO, "nas"));
        assertRefused("copy-is-same-storage", () -> copy(TWO, "disk"));

        assertThat(copy(NAS, "nas").backups()).hasSize(2);
    }

    @Test
    void separateCopiesDoNotDependOnEachOther() {
        addresses.init("disk");
        addresses.init("nas");
        addresses.down("disk");

        copy(TWO, "nas");
        addresses.down("repository");

        assertThat(forgetInNas(TWO)).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "repository"})
    void aCloneIsACopy(String readOnly) throws IOException {
        cloneFirst("nas");
        cloneFirst("disk");
        Backup newest = first.backUp(2);
        addresses.readOnly(readOnly);

        assertThat(copy(TWO, "nas").backups())
                .extracting(CopiedSnapshot::source)
                .contains(newest.id());
        assertThat(forgetInNas(TWO)).isEqualTo(2);
        addresses.appendOnly("disk");
        assertThat(copy(TWO, "disk").backups()).hasSize(3);

        assertThat(first.catalog().backups(Optional.empty())).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({
        "nas, '', copy-is-same-storage",
        "repository, '', copy-is-same-storage",
        "nas, repository, copy-is-same-storage",
        "repository, repository, copy-not-told-apart"
    })
    void anAddressThatShowsNoNewFilesIsNotTakenForAClone(String cached, String readOnly, String code) {
        addresses.alias("nas", "repository");
        addresses.freeze(cached);
        first.backUp(2);
        addresses.readOnly(readOnly);

        assertRefused(code, () -> forgetInNas(NAS));
        assertRefused(code, () -> copy(NAS, "nas"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "repository"})
    void noSingleWrongAnswerLetsTheSameStoragePass(String readOnly) {
        addresses.alias("nas", "repository");
        addresses.readOnly(readOnly);

        int question = 0;
        do {
            addresses.hideAnswer(question++);
            assertThatThrownBy(() -> forgetInNas(NAS)).as("answer %d", question).isNotNull();
        } while (addresses.hasHiddenAnswer());

        assertThat(question).isGreaterThan(5);
        assertThat(first.catalog().backups(Optional.empty())).hasSize(2);
    }
}
