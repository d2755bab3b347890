package dev.jangada.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FaultyBackend;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.crypto.DecryptionException;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.crypto.KeyFile;
import dev.jangada.repository.documents.DamageLog;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.KnownDamage;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.lock.Locks;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.play.Play;
import dev.jangada.repository.play.Restic;
import dev.jangada.repository.write.WrittenSnapshot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Volume data under a key of its own: what a Job gets, and what it cannot do with that. */
@Tag("gate")
@Tag("repository")
class OwnKeyTest {

    private static final char[] OTHER = "another passphrase".toCharArray();
    private static final byte[] CONTENT = {1, 2, 3};

    @TempDir
    Path folder;

    private Path place() {
        return folder.resolve("repository");
    }

    private Path own() {
        return place().resolve("volume-data");
    }

    private static WrittenSnapshot write(Repository repository) {
        try (var writer = repository.write()) {
            writer.root().file("file", NodeAttributes.of(0600, Instant.EPOCH), CONTENT);
            return writer.finish(Play.snapshot("x"));
        }
    }

    private Repository asJob(NestedAccess access) {
        return Repository.openNested(
                new RepositoryLocation.Directory(place()), NestedAccess.decode(access.encode()), Play.options());
    }

    private boolean opensOwn(char[] passphrase) {
        try (Repository _ = Repository.open(new LocalBackend(own()), passphrase, Play.options())) {
            return true;
        } catch (Problem problem) {
            assertThat(problem.message()).isEqualTo(RepositoryMessage.WRONG_PASSPHRASE);
            return false;
        }
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    @Test
    void aJobWritesWhatEveryPassphraseReads() {
        NestedAccess access;
        try (Repository outer = Play.init(place())) {
            outer.keys().add(OTHER);
            access = outer.nestedRepository().access();
            assertThat(outer.nestedRepository().hasSharedKey()).isFalse();
            assertThat(access.configuration().polynomial())
                    .isEqualTo(outer.configuration().polynomial());
        }
        var backend = new FaultyBackend(new LocalBackend(place()), (what, handle) -> {
            throw new AssertionError(what + " " + handle);
        });
        backend.nest(new LocalBackend(own()));
        WrittenSnapshot written;
        try (Repository job = Repository.openNested(backend, access, Play.options())) {
            written = write(job);
        }

        try (Repository outer = Repository.open(new LocalBackend(place()), OTHER, Play.options())) {
            Repository nested = outer.nested().orElseThrow();
            assertThat(nested.snapshots().all()).containsOnlyKeys(written.id());
            assertThat(nested.tree(written.snapshot().tree()).read("file")).hasBinaryContent(CONTENT);
            assertThat(outer.createNested().location()).isEqualTo(own().toString());
        }
    }

    @Test
    @Tag("lab")
    @Tag("release")
    void nothingThatAJobGetsOrCanReadOpensTheOuterRepository() throws Exception {
        NestedAccess access;
        try (Repository outer = Play.init(place())) {
            write(outer);
            access = outer.nestedRepository().access();
        }
        try (Repository job = asJob(access)) {
            write(job);
        }
        for (Path file : files(place())) {
            if (!file.startsWith(own()) && file.getFileName().toString().matches("config|\\p{XDigit}{64}")) {
                assertThatThrownBy(() -> access.key().decrypt(Files.readAllBytes(file)))
                        .as("%s", file)
                        .isInstanceOf(DecryptionException.class);
            }
        }
        // Even with the passphrase, the key files that a Job can read give only the key that it has.
        for (Path file : files(own().resolve("keys"))) {
            assertThat(KeyFile.parse(Files.readAllBytes(file))
                            .decryptKey(Play.passphrase())
                            .orElseThrow()
                            .bytes())
                    .isEqualTo(access.key().bytes());
        }

        Restic.on(own(), Play.PASSPHRASE)
                .must(
                        "restore",
                        "latest",
                        "--target",
                        folder.resolve("restored").toString());
        assertThat(folder.resolve("restored/file")).hasBinaryContent(CONTENT);
        assertThat(Restic.on(place(), access.encode()).run("snapshots").text()).contains("wrong password");

        // restic takes a master key only from a key file. The one for the Job's key opens the volume data.
        KeyFile forged = KeyFile.create(
                        access.key(),
                        OTHER,
                        Play.options().newKeyCost(),
                        "node",
                        "job",
                        OffsetDateTime.now(ZoneOffset.UTC))
                .file();
        Keys.save(new LocalBackend(own()), forged);
        Restic.on(own(), new String(OTHER)).must("snapshots");
        for (Path key : files(place().resolve("keys"))) {
            Files.delete(key);
        }
        for (Path key : files(own().resolve("keys"))) {
            Files.copy(key, place().resolve("keys").resolve(key.getFileName()));
        }
        for (String passphrase : List.of(new String(OTHER), Play.PASSPHRASE)) {
            Restic.Result result = Restic.on(place(), passphrase).run("snapshots");
            assertThat(result.exit()).isNotZero();
            assertThat(result.text()).contains("ciphertext verification failed");
        }
    }

    @Test
    void theDerivationNeverChanges() {
        byte[] master = new byte[64];
        Arrays.fill(master, (byte) 7);
        assertThat(HexFormat.of().formatHex(EncryptionKey.of(master).volumeKey().bytes()))
                .isEqualTo(
                        "a3f01fb2b9db73d1cb99992f43996a14e604ad85909461162be8c5f5429d7f05eaf4325d3c30e19de95e157cf7ef0e780f61a96dc9ee1c0c5e01cdeea4f94b41");
    }

    @Test
    void theKeyIsNeverShown() {
        try (Repository outer = Play.init(place())) {
            NestedAccess access = outer.nestedRepository().access();
            String key = HexFormat.of().formatHex(access.key().bytes());

            assertThat(access.toString()).doesNotContain(key);
            for (String text : List.of(
                    "",
                    key,
                    "2" + access.encode().substring(1),
                    access.encode().replace(key, key + "00"),
                    access.encode() + "x")) {
                assertThatThrownBy(() -> NestedAccess.decode(text))
                        .isInstanceOf(Problem.class)
                        .hasNoCause()
                        .hasMessageNotContaining(key);
            }
        }
    }

    @Test
    void existingVolumeDataNeedsAMigration() {
        try (Repository outer = Play.init(place())) {
            write(outer.createNested());

            assertThat(outer.nestedRepository().hasSharedKey()).isTrue();
            assertThatThrownBy(outer.nestedRepository()::access).hasMessageContaining("jangada repository migrate");
            assertThat(own()).doesNotExist();
        }
    }

    @Test
    void aVolumeRepositoryWithoutBackupsNeedsNoneUnlessOneIsRunning() {
        try (Repository outer = Play.init(place())) {
            try (var _ = outer.createNested().write()) {
                assertThatThrownBy(outer.nestedRepository()::access)
                        .isInstanceOfSatisfying(
                                Problem.class,
                                problem -> assertThat(Locks.isInUse(problem)).isTrue());
            }
            outer.nestedRepository().access();

            assertThat(outer.nested().orElseThrow().location()).isEqualTo(own().toString());
            assertThat(outer.nestedRepository().problems()).isEmpty();
        }
    }

    @Test
    void aJobStoresAgainWhatIsKnownToBeDamaged() throws IOException {
        try (Repository outer = Play.init(place())) {
            try (Repository job = asJob(outer.nestedRepository().access())) {
                write(job);
                assertThat(write(job).newBytes()).isZero();
            }
            Set<Id> packs = files(own().resolve("data")).stream()
                    .map(file -> Id.parse(file.getFileName().toString()))
                    .collect(Collectors.toSet());
            outer.damageLog().replace(outer.damageLog().read(DamageLog.Scope.NESTED), new KnownDamage(packs, Set.of()));

            try (Repository job = asJob(outer.nestedRepository().access())) {
                assertThat(write(job).newBytes()).isPositive();
            }
        }
    }

    @Test
    void aJobDoesNotWriteIntoAnotherRepository() {
        try (Repository other = Play.init(folder.resolve("other"));
                Repository outer = Play.init(place())) {
            outer.nestedRepository().access();
            assertThatThrownBy(() -> asJob(other.nestedRepository().access()))
                    .isInstanceOfSatisfying(
                            Problem.class,
                            problem -> assertThat(problem.message()).isEqualTo(RepositoryMessage.REPOSITORY_REPLACED));
        }
    }

    @Test
    void passphrasesAreAddedChangedAndRemovedInBoth() {
        try (Repository outer = Play.init(place())) {
            outer.nestedRepository().access();

            Id added = outer.keys().add(OTHER);
            assertThat(opensOwn(OTHER)).isTrue();

            outer.keys().remove(added.brief());
            assertThat(opensOwn(OTHER)).isFalse();

            Play.changePassphrase(outer.keys(), OTHER);
            outer.createNested();
            assertThat(opensOwn(OTHER)).isTrue();
            assertThat(opensOwn(Play.passphrase())).isFalse();
            assertThat(outer.nestedRepository().problems()).isEmpty();
        }
    }

    @Test
    void aPassphraseThatWasAddedEarlierWorksForRestic() {
        try (Repository outer = Play.init(place())) {
            outer.keys().add(OTHER);
        }
        try (Repository outer = Play.open(place())) {
            outer.nestedRepository().access();

            assertThat(opensOwn(OTHER)).isTrue();
            assertThat(outer.nestedRepository().problems()).isEmpty();
        }
    }

    @Test
    void oneThatAnotherProgramHasAddedWorksForResticOnceItWasUsed() throws Exception {
        Id earlier;
        try (Repository outer = Play.init(place())) {
            Path added = place().resolve("keys/" + outer.keys().add(OTHER));
            String plain = Files.readString(added).replaceFirst(",\"jangada_volume_data\":\"[^\"]+\"", "");
            Files.delete(added);
            earlier = Keys.save(new LocalBackend(place()), KeyFile.parse(plain.getBytes(StandardCharsets.UTF_8)));
            outer.nestedRepository().access();

            assertThat(opensOwn(OTHER)).isFalse();
            assertThat(outer.nestedRepository().problems())
                    .singleElement()
                    .satisfies(problem ->
                            assertThat(problem.getMessage()).contains(earlier.brief(), "repository migrate"));
        }
        try (Repository outer = Repository.open(new LocalBackend(place()), OTHER, Play.options())) {
            outer.createNested();
            assertThat(opensOwn(OTHER)).isTrue();
            assertThat(outer.nestedRepository().problems()).isEmpty();

            // As restic or an earlier release does.
            Files.delete(place().resolve("keys/" + earlier));
            assertThat(outer.nestedRepository().problems())
                    .extracting(Problem::code)
                    .containsExactly("nested-twin-stale");
            outer.createNested();
            outer.createNested();
            assertThat(opensOwn(OTHER)).isFalse();
        }
    }

    @Test
    void theDataIsFoundWithoutTheNoticeOrItsConfig() throws IOException {
        try (Repository outer = Play.init(place());
                Repository job = asJob(outer.nestedRepository().access())) {
            write(job);
        }
        Files.move(place().resolve("volumes"), folder.resolve("deleted"));
        try (Repository outer = Play.open(place())) {
            assertThat(outer.nested().orElseThrow().snapshots().all()).hasSize(1);
            outer.createNested();
        }
        Files.delete(own().resolve("config"));
        try (Repository outer = Play.open(place())) {
            assertThat(outer.nested().orElseThrow().snapshots().all()).hasSize(1);
            assertThat(outer.nestedRepository().problems())
                    .extracting(Problem::code)
                    .containsExactly("nested-config");
            outer.nestedRepository().access();
            assertThat(outer.nestedRepository().problems()).isEmpty();
        }
    }

    @Test
    void aDamagedConfigDoesNotStopJobs() throws IOException {
        try (Repository outer = Play.init(place());
                Repository job = asJob(outer.nestedRepository().access())) {
            write(job);
        }
        Files.delete(own().resolve("config"));
        Files.write(own().resolve("config"), new byte[155]);

        try (Repository outer = Play.open(place());
                Repository job = asJob(outer.nestedRepository().access())) {
            write(job);
            assertThat(job.snapshots().all()).hasSize(2);
            assertThat(outer.nestedRepository().problems()).isEmpty();
        }
    }

    @Test
    void anUnrelatedRepositoryInTheDirectoryIsLeftAlone() throws IOException {
        Play.init(own()).close();
        List<Path> before = files(own());
        try (Repository outer = Play.init(place())) {
            assertThatThrownBy(outer.nestedRepository()::access).hasMessageContaining("unrelated");
            write(outer.createNested());
            Play.changePassphrase(outer.keys(), OTHER);
        }
        assertThat(files(own())).containsExactlyInAnyOrderElementsOf(before);
    }
}
