package dev.jangada.kubespray.toolchain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.kubespray.release.KubesprayReleases;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import dev.jangada.settings.KubespraySettings;
import dev.jangada.settings.MirrorSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A repository with an empty {@code requirements.txt}: what is installed with a real one is part of the tests on hosts. */
@Tag("release")
@Tag("installation")
@Tag("lab")
class ToolchainFolderTest {

    @TempDir
    private Path folder;

    private Path repository;
    private String commit;

    @BeforeEach
    void commit() throws IOException {
        repository = Files.createDirectory(folder.resolve("repository"));
        Files.writeString(repository.resolve("requirements.txt"), "# nothing\n");
        git("init", "--quiet");
        git("add", "--all");
        git("-c", "user.name=Test", "-c", "user.email=test@example.org", "commit", "--quiet", "--message=Test");
        commit = git("rev-parse", "HEAD").strip();
    }

    private String git(String... words) {
        var command = new ArrayList<>(List.of(Parts.installed("git", "git"), "-C", repository.toString()));
        command.addAll(Arrays.asList(words));
        return CommandResult.of(command, new byte[0]).orFail();
    }

    private Toolchain prepare(Optional<String> wanted, String url, Optional<Path> checkout, List<String> progress) {
        var settings = new KubespraySettings(
                Optional.empty(),
                Optional.empty(),
                url,
                wanted,
                Optional.empty(),
                Duration.ofHours(1),
                MirrorSettings.NONE);
        return new ToolchainFolder(folder.resolve("data"), settings, message -> progress.add(message.code()))
                .prepare(KubesprayReleases.of("2.31.0"), checkout);
    }

    @Test
    void aCommitIsFetchedOnceAndGetsItsPython() throws InterruptedException, ExecutionException {
        List<String> progress = Collections.synchronizedList(new ArrayList<>());
        Toolchain made;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<Toolchain> command =
                    () -> prepare(Optional.of(commit), repository.toString(), Optional.empty(), progress);
            List<Future<Toolchain>> both = threads.invokeAll(List.of(command, command));
            made = both.getFirst().get();
            assertThat(both.getLast().get()).isEqualTo(made);
        }
        assertThat(made.kubespray().resolve("requirements.txt")).exists();
        assertThat(made.python()).isExecutable();
        assertThat(progress).containsExactly("fetching", "installing");
    }

    @Test
    void onlyTheCommitOfTheReleaseIsRunWithoutChanges() throws IOException {
        var progress = new ArrayList<String>();
        assertThatThrownBy(() -> prepare(Optional.empty(), "none", Optional.of(repository), progress))
                .hasMessageContaining("Kubespray 2.31.0 is 1c9add489750");
        Files.writeString(repository.resolve("requirements.txt"), "other\n");
        assertThatThrownBy(() -> prepare(Optional.of(commit), "none", Optional.of(repository), progress))
                .hasMessageContaining("differ from Kubespray 2.31.0");
        assertThatThrownBy(() ->
                        prepare(Optional.empty(), folder.resolve("nothing").toString(), Optional.empty(), progress))
                .hasMessageContaining("cannot be fetched from");
        assertThatThrownBy(() -> prepare(Optional.of(commit), "none", Optional.of(folder), progress))
                .hasMessageContaining("is not a Kubespray checkout");
        assertThat(Checkout.shown("https://ana:Planted-Token@git.example.com/kubespray"))
                .isEqualTo("https://***@git.example.com/kubespray");
    }
}
