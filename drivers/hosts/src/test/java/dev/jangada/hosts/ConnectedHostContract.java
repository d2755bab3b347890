package dev.jangada.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.Wait;
import dev.jangada.problem.Problem;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What every connection to a host must do. */
public abstract class ConnectedHostContract {

    private String folder = "";

    /** A host with the rights that the test is for. It is not closed here. */
    protected abstract ConnectedHost host();

    @BeforeEach
    void makeFolder() {
        folder = host().output("mktemp", "-d", "/tmp/jangada-contract-XXXXXXXX");
    }

    @AfterEach
    void removeFolder() {
        host().output("rm", "-rf", "--", folder);
    }

    @Test
    void aCommandHasOutputErrorsAndAnExitCode() {
        CommandResult result = host().run(Command.of("sh", "-c", "echo olá; echo first >&2; echo last >&2; exit 7"));
        assertThat(result.exit()).isEqualTo(7);
        assertThat(result.text()).isEqualTo("olá\n");
        assertThat(result.lastError()).isEqualTo("last");
        assertThatThrownBy(() -> host().output("sh", "-c", "echo 'no disk' >&2; exit 3"))
                .isInstanceOf(Problem.class)
                .hasMessageContainingAll(host().name(), "exit code 3", "no disk");
        // sudo says 1, a shell 127.
        assertThat(host().run(Command.of("no-such-program")).exit()).isNotZero();
    }

    /** Words stay words, whatever is in them: no shell may see more than text. */
    @Test
    void wordsArriveAsTheyAre() {
        List<String> words = List.of(
                "",
                " ",
                "a b",
                "'",
                "''",
                "\"",
                "\\",
                "\\\\'",
                "$HOME",
                "$(id)",
                "`id`",
                "a;b",
                "a&b|c",
                "*",
                "?",
                "~",
                "#x",
                "!!",
                "-n",
                "--",
                "%s",
                "x=y",
                "{a,b}",
                "(x)",
                "<y>",
                "line\nline",
                "tab\there",
                "olá 世界");
        String all = String.join("\0", words) + "\0";
        var command = new ArrayList<>(List.of("printf", "%s\\0"));
        command.addAll(words);
        assertThat(host().run(new Command(command, Command.Input.NONE, Duration.ofMinutes(1)))
                        .text())
                .isEqualTo(all);
    }

    @Test
    void inputAndOutputOfMegabytesGoThrough() {
        byte[] much = new byte[5_000_000];
        new Random(1).nextBytes(much);
        assertThat(host().run(Command.of("cat").withInput(much)).output()).isEqualTo(much);
        // A command need not read its input.
        assertThat(host().run(Command.of("true").withInput(much)).exit()).isZero();
    }

    @Test
    void aCommandThatIsTooSlowIsGivenUp() {
        Instant start = Instant.now();
        assertThatThrownBy(() -> host().run(Command.of("sleep", "60").within(Duration.ofMillis(300))))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("did not finish");
        assertThat(Duration.between(start, Instant.now())).isLessThan(Duration.ofSeconds(20));
        assertThat(host().output("echo", "still there")).isEqualTo("still there");
    }

    @Test
    void severalThreadsShareAConnection() {
        List<String> results = IntStream.range(0, 8)
                .parallel()
                .mapToObj(i -> host().output("echo", "number " + i))
                .toList();
        assertThat(results)
                .containsExactlyElementsOf(
                        IntStream.range(0, 8).mapToObj(i -> "number " + i).toList());
    }

    @Test
    void severalPlacesAreListedAtOnce() {
        host().output("mkdir", "-p", folder + "/a b/c", folder + "/other", folder + "/unwanted");
        host().output("touch", folder + "/a b/c/file", folder + "/single");
        host().output("ln", "-s", "a b", folder + "/link");
        HostTree tree = host().files()
                .trees(List.of(folder + "/a b", folder + "/absent/too", folder + "/single", folder + "/link"));
        assertThat(tree.refused()).isEmpty();
        assertThat(tree.files())
                .extracting(HostFile::path)
                .containsExactly(
                        "/tmp",
                        folder,
                        folder + "/a b",
                        folder + "/a b/c",
                        folder + "/a b/c/file",
                        folder + "/single",
                        // A directory, because it was asked for.
                        folder + "/link",
                        folder + "/link/c",
                        folder + "/link/c/file");
        assertThat(host().files().trees(List.of("/no/such/place")).files()).isEmpty();
    }

    @Test
    void aFileIsWrittenAndReadAgain() {
        HostFiles files = host().files();
        String path = folder + "/it's a file";
        assertThat(files.stat(path)).isEmpty();
        assertThat(files.read(path)).isEmpty();
        files.write(path, 0640, Content.of("one".getBytes(UTF_8)));
        assertThat(files.read(path)).hasValue("one".getBytes(UTF_8));
        files.write(path, 0600, Content.of("two\n".getBytes(UTF_8)));
        assertThat(files.read(path)).hasValue("two\n".getBytes(UTF_8));
        HostFile file = files.stat(path).orElseThrow();
        assertThat(file.type()).isEqualTo(FileType.FILE);
        assertThat(file.mode()).isEqualTo(0600);
        assertThat(file.size()).isEqualTo(4);
        assertThat(file.owner().name()).isEqualTo(host().output("id", "-un"));
        assertThat(Duration.between(file.modified(), Instant.now()).abs()).isLessThan(Duration.ofMinutes(1));
        assertThat(files.list(folder)).extracting(HostFile::path).containsExactly(path);
    }

    @Test
    void ownerModeTimeAndLinksComeBackExactly() {
        HostFiles files = host().files();
        host().output(
                        "sh",
                        "-c",
                        "cd -- \"$1\" && umask 022 && mkdir -p old/sub && echo x >old/sub/key && chmod 4751"
                                + " old/sub/key && touch -d '2001-02-03 04:05:06.123456789Z' old/sub/key && ln -s sub/key"
                                + " old/link && touch -h -d @5 old/link && chmod 1770 old/sub && touch -d @7.5 old/sub &&"
                                + " touch -d @9 old",
                        "sh",
                        folder);
        HostTree tree = files.tree(folder + "/old");
        assertThat(tree.refused()).isEmpty();
        assertThat(tree.files()).hasSize(4);
        // Content goes into a directory before the directory gets its time.
        for (boolean again : List.of(false, true)) {
            for (HostFile file : tree.files()) {
                if (!again || file.type() != FileType.DIRECTORY) {
                    files.write(
                            at(file, "/old", "/new"),
                            file.type() == FileType.FILE ? Content.of("x\n".getBytes(UTF_8)) : Content.of(new byte[0]));
                }
            }
        }
        List<HostFile> copies = files.tree(folder + "/new").files();
        assertThat(copies.stream().filter(file -> file.type() != FileType.DIRECTORY))
                .containsExactlyInAnyOrderElementsOf(tree.files().stream()
                        .filter(file -> file.type() != FileType.DIRECTORY)
                        .map(file -> at(file, "/old", "/new"))
                        .toList());
        assertThat(copies)
                .extracting(HostFile::mode)
                .containsExactlyInAnyOrderElementsOf(
                        tree.files().stream().map(HostFile::mode).toList());
        assertThatThrownBy(() -> files.write(at(tree.files().getFirst(), "/old", "/new"), Content.of(new byte[0])))
                .hasMessageContaining("exists");
    }

    private static HostFile at(HostFile file, String from, String to) {
        return new HostFile(
                file.path().replace(from, to),
                file.type(),
                file.mode(),
                file.owner(),
                file.group(),
                file.modified(),
                file.size(),
                file.target());
    }

    @Test
    void manyFilesAreReadWithFewCommandsAndWhatChangedMeanwhileIsReadAgain() {
        host().output(
                        "sh",
                        "-c",
                        "cd -- \"$1\" && for i in $(seq 100 250); do echo \"file $i\" >\"$i\"; done; : >empty;"
                                + " head -c 17000000 /dev/zero >large",
                        "sh",
                        folder);
        List<HostFile> listed = new ArrayList<>(host().files().list(folder));
        listed.sort(Comparator.comparing(HostFile::path));
        host().output(
                        "sh",
                        "-c",
                        "cd -- \"$1\" && rm 200 && echo longer than before >201 && echo x >202 && echo 'file 999' >203",
                        "sh",
                        folder);
        var read = new TreeMap<String, String>();
        host().files()
                .readEach(
                        listed,
                        (file, content) ->
                                read.put(file.name(), content.length > 100 ? "large" : new String(content, UTF_8)));
        assertThat(read)
                .hasSize(152)
                .doesNotContainKey("200")
                .containsEntry("201", "longer than before\n")
                .containsEntry("202", "x\n")
                .containsEntry("203", "file 999\n")
                .containsEntry("250", "file 250\n")
                .containsEntry("empty", "")
                .containsEntry("large", "large");
    }

    /** A link in the place of a file is replaced; what it points to stays. */
    @Test
    void aLinkIsNotFollowedWhenAFileIsWritten() {
        HostFiles files = host().files();
        files.write(folder + "/victim", 0600, Content.of("safe".getBytes(UTF_8)));
        host().output("ln", "-s", "victim", folder + "/link");
        files.write(folder + "/link", 0600, Content.of("new".getBytes(UTF_8)));
        assertThat(files.read(folder + "/victim")).hasValue("safe".getBytes(UTF_8));
        assertThat(files.stat(folder + "/link").orElseThrow().type()).isEqualTo(FileType.FILE);
    }

    /** What arrives broken off has never its name, and nothing of it stays. */
    @Test
    void anUnfinishedFileLeavesNothing() throws IOException {
        HostFiles files = host().files();
        String path = folder + "/config";
        files.write(path, 0600, Content.of("old".getBytes(UTF_8)));
        var shorter = new Content(100, () -> new ByteArrayInputStream(new byte[10]));
        assertThatThrownBy(() -> files.write(path, 0600, shorter)).isInstanceOf(Problem.class);
        InputStream unreadable = InputStream.nullInputStream();
        unreadable.close();
        var broken =
                new Content(100, () -> new SequenceInputStream(new ByteArrayInputStream(new byte[10]), unreadable));
        assertThatThrownBy(() -> files.write(path, 0600, broken)).isInstanceOf(RuntimeException.class);
        assertThat(files.read(path)).hasValue("old".getBytes(UTF_8));
        Wait.until(
                Duration.ofSeconds(20),
                () -> files.list(folder).size() == 1,
                () -> new IllegalStateException("left behind: " + files.list(folder)));
    }

    @Test
    void whatAKilledHostLeftIsSwept() {
        HostFiles files = host().files();
        host().output("mkdir", folder + "/.jangada-00000000-abcdefgh");
        files.write(folder + "/new", 0600, Content.of(new byte[0]));
        assertThat(files.list(folder)).extracting(HostFile::name).containsExactly("new");
    }

    /** The log of etcd is often on a disk of its own. */
    @Test
    void aDirectoryCanBeBehindALink() {
        host().output("sh", "-c", "cd -- \"$1\" && mkdir disk && touch disk/0.wal && ln -s disk wal", "sh", folder);
        assertThat(host().files().list(folder + "/wal"))
                .extracting(HostFile::path)
                .containsExactly(folder + "/wal/0.wal");
        assertThat(host().files().stat(folder + "/wal").orElseThrow().type()).isEqualTo(FileType.LINK);
    }

    @Test
    void devicesPipesAndLinksThatLeadOutAreLeftOut() {
        host().output(
                        "sh",
                        "-c",
                        "cd -- \"$1\" && mkfifo pipe && ln -s /etc/shadow out && ln -s ../.. up && ln -s file in"
                                + " && ln -s \"$1/file\" absolute && echo x >file && touch \"$(printf 'a\\033[2Jb')\"",
                        "sh",
                        folder);
        HostTree tree = host().files().tree(folder);
        assertThat(tree.files())
                .extracting(HostFile::name)
                .contains("file", "in", "absolute")
                .doesNotContain("pipe", "out", "up");
        assertThat(tree.refused()).hasSize(4);
        assertThat(tree.refused().toString()).doesNotContain("\033");
        assertThat(tree.files().stream().mapToLong(HostFile::size).sum()).isEqualTo(2);
        assertThat(host().files().list(folder))
                .extracting(HostFile::name)
                .contains("pipe", "out")
                .hasSize(6);
        assertThatThrownBy(() -> host().files().read(folder + "/pipe")).hasMessageContaining("not a regular file");
    }

    @Test
    void pathsThatCouldBeSomethingElseAreRefused() {
        for (String path : List.of("relative", "-rf", "/a/../b", "/a//b", "/a/./b", "/a\nb", "/", "", "/a\033[2J")) {
            assertThatThrownBy(() -> host().files().stat(path))
                    .as(path)
                    .isInstanceOf(Problem.class)
                    .hasMessageNotContaining("\033");
        }
    }

    @Test
    void aLargeFileIsComparedOnBothSides() throws IOException {
        host().output("sh", "-c", "head -c 20000000 /dev/urandom >\"$1/large\"", "sh", folder);
        var copy = new ByteArrayOutputStream();
        assertThat(host().files().read(folder + "/large", copy)).isTrue();
        assertThat(host().output("sha256sum", folder + "/large"))
                .startsWith(HexFormat.of().formatHex(SummedInput.sha256().digest(copy.toByteArray())));
    }
}
