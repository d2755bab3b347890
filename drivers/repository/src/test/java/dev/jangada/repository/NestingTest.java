package dev.jangada.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FaultyBackend;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.check.PackSelection;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.play.Play;
import dev.jangada.repository.play.Restic;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.repository.write.WrittenSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("repository")
class NestingTest {

    private static final char[] OTHER = "another passphrase".toCharArray();

    @TempDir
    Path folder;

    private Path inner() {
        return folder.resolve("volumes");
    }

    private static Consumer<Throwable> hasProblem(RepositoryMessage message, Object... arguments) {
        return thrown -> assertThat(((Problem) thrown).localized()).isEqualTo(LocalizedMessage.of(message, arguments));
    }

    private static WrittenSnapshot write(Repository repository) {
        try (var writer = repository.write()) {
            writer.root().file("file", NodeAttributes.of(0600, Instant.EPOCH), new byte[] {1, 2, 3});
            return writer.finish(Play.snapshot("x"));
        }
    }

    /** Opens the nested repository on its own, as restic does. */
    private boolean opensInner(char[] passphrase) {
        try (Repository _ = Repository.open(new LocalBackend(inner()), passphrase, Play.options())) {
            return true;
        } catch (Problem problem) {
            assertThat(problem.message()).isEqualTo(RepositoryMessage.WRONG_PASSPHRASE);
            return false;
        }
    }

    @Test
    void isCreatedOnFirstUseAndSharesNothingButTheKey() {
        try (Repository outer = Play.init(folder)) {
            assertThat(outer.nested()).isEmpty();
            assertThat(inner()).doesNotExist();

            WrittenSnapshot written = write(outer.createNested());

            assertThat(outer.info().packs()).isZero();
            assertThat(outer.check(PackSelection.all()).findings()).isEmpty();
            assertThat(outer.prune(PruneOptions.DEFAULT, _ -> true)).isPresent();
            try (Repository alone = Play.open(inner())) {
                assertThat(alone.configuration().id())
                        .isNotEqualTo(outer.configuration().id());
                assertThat(alone.tree(written.snapshot().tree()).read("file")).hasBinaryContent(new byte[] {1, 2, 3});
            }
        }
    }

    @Test
    void deniedAccessMattersOnlyIfTheOuterRepositoryRecordsItsUse() {
        Play.init(folder).close();
        var denied = new FaultyBackend(new LocalBackend(inner()), (_, _) -> {
            throw new Problem(ExitCode.FAILED, RepositoryMessage.S3_DENIED, "volumes");
        });
        var backend = new FaultyBackend(new LocalBackend(folder), (_, _) -> {});
        backend.nest(denied);
        try (Repository outer = Repository.open(backend, Play.passphrase(), Play.options())) {
            write(outer);

            assertThat(outer.nested()).isEmpty();
            assertThat(outer.nestedRepository().problems()).isEmpty();
            assertThat(outer.packBytes()).isPositive();
            outer.keys().remove(outer.keys().add(OTHER).brief());
            assertThatThrownBy(outer::createNested).satisfies(hasProblem(RepositoryMessage.S3_DENIED, "volumes"));

            try (var writer = outer.write()) {
                writer.finish(Play.snapshot(Repository.VOLUME_RUN_TAG));
            }
            assertThatThrownBy(outer::nested).satisfies(hasProblem(RepositoryMessage.S3_DENIED, "volumes"));
        }
    }

    @Test
    void passphrasesAreAddedChangedAndRemovedInBoth() {
        try (Repository outer = Play.init(folder)) {
            outer.createNested();

            Id added = outer.keys().add(OTHER);
            assertThat(opensInner(OTHER)).isTrue();

            outer.keys().remove(added.brief());
            assertThat(opensInner(OTHER)).isFalse();

            Play.changePassphrase(outer.keys(), OTHER);
            assertThat(opensInner(OTHER)).isTrue();
            assertThat(opensInner(Play.passphrase())).isFalse();
            assertThat(outer.nestedRepository().problems()).isEmpty();
        }
    }

    @Test
    void keysThatAnotherProgramChangedAreReportedAndCaughtUp() throws IOException {
        try (Repository outer = Play.init(folder)) {
            outer.createNested();
            Id removed = outer.keys().add(OTHER);
            Id alsoRemoved = outer.keys().add(OTHER);
            Id added = outer.keys().add("third".toCharArray());
            Files.delete(folder.resolve("keys/" + removed));
            Files.delete(folder.resolve("keys/" + alsoRemoved));
            Files.delete(inner().resolve("keys/" + added));

            outer.keys().remove(alsoRemoved.brief());
            assertThat(outer.nestedRepository().problems())
                    .satisfiesExactly(
                            hasProblem(RepositoryMessage.NESTED_KEY_MISSING, inner().toString(), added.brief()),
                            hasProblem(RepositoryMessage.NESTED_KEY_STALE, inner().toString(), removed.brief()));

            outer.createNested();
            assertThat(outer.nestedRepository().problems()).isEmpty();
            assertThat(opensInner(OTHER)).isFalse();
            assertThat(opensInner("third".toCharArray())).isTrue();
        }
    }

    @Test
    void anUnrelatedRepositoryInTheDirectoryIsLeftAlone() {
        Play.init(inner()).close();
        try (Repository outer = Play.init(folder)) {
            Play.changePassphrase(outer.keys(), OTHER);

            assertThat(outer.nested()).isEmpty();
            assertThat(outer.nestedRepository().problems()).isEmpty();
            assertThatThrownBy(outer::createNested)
                    .satisfies(hasProblem(RepositoryMessage.NESTED_FOREIGN, inner().toString()));
        }
        try (Repository unrelated = Play.open(inner())) {
            assertThat(unrelated.keys().list()).hasSize(1);
        }
    }

    @Test
    void aLostConfigLosesNoData() throws IOException {
        WrittenSnapshot written;
        try (Repository outer = Play.init(folder)) {
            written = write(outer.createNested());
        }
        Files.delete(inner().resolve("config"));

        try (Repository outer = Play.open(folder)) {
            assertThat(outer.nested()
                            .orElseThrow()
                            .tree(written.snapshot().tree())
                            .read("file"))
                    .hasBinaryContent(new byte[] {1, 2, 3});
            assertThat(outer.nestedRepository().problems())
                    .satisfiesExactly(hasProblem(RepositoryMessage.NESTED_CONFIG, inner().toString()));

            outer.createNested();
            assertThat(opensInner(Play.passphrase())).isTrue();
        }
    }

    @Test
    void aLostMountIsNotTakenForAnEmptyRepository(@TempDir Path elsewhere) throws IOException {
        try (Repository outer = Play.init(folder.resolve("mount"))) {
            Files.move(folder.resolve("mount"), elsewhere.resolve("moved"));

            assertThatThrownBy(outer::nested)
                    .satisfies(hasProblem(RepositoryMessage.REPOSITORY_GONE, folder.resolve("mount")));
            assertThatThrownBy(outer::createNested).isInstanceOf(Problem.class);
            assertThat(folder).isEmptyDirectory();
        }
    }

    @Test
    void aGroupThatMayReadTheRepositoryMayReadTheNestedOne() throws IOException {
        try (Repository outer = Play.init(folder)) {
            Files.setPosixFilePermissions(folder.resolve("config"), PosixFilePermissions.fromString("rw-r-----"));
            write(outer.createNested());
        }
        try (Stream<Path> files = Files.walk(inner())) {
            for (Path file : files.toList()) {
                assertThat(Files.getPosixFilePermissions(file)).as("%s", file).contains(PosixFilePermission.GROUP_READ);
            }
        }
    }

    @Test
    @Tag("lab")
    @Tag("release")
    void resticUsesBothWithoutNoticingTheOther() {
        try (Repository outer = Play.init(folder)) {
            write(outer);
            write(outer.createNested());
        }
        Restic.on(folder, Play.PASSPHRASE).must("prune");
        Restic.on(folder, Play.PASSPHRASE).mustCheckClean();
        Restic.on(inner(), Play.PASSPHRASE).mustCheckClean();
    }
}
