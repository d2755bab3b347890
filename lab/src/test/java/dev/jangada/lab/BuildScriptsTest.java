package dev.jangada.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the scripts of a checkout decide and say on systems that lack something. {@code lab/first-run} runs them with the real tools. */
@Tag("gate")
@Tag("tooling")
final class BuildScriptsTest {

    /** All that the scripts may use: there is no awk, sudo or apt. */
    private static final String PROGRAMS =
            "awk bash cat chmod cp cut dirname env find flock grep head mkdir mktemp mv readlink rm sed sh sha256sum sort tee uname";

    private static final String JDK =
            "mkdir -p $jdk/bin; : >$jdk/bin/javac; chmod +x $jdk/bin/javac; echo 'JAVA_VERSION=\"25.0.2\"' >$jdk/release";

    @TempDir
    private Path system;

    @BeforeEach
    void aCheckoutOnAMinimalSystem() throws IOException {
        for (String file : List.of(
                "jangada",
                "mvnw",
                "run-tests",
                "pom.xml",
                ".mvn/tools.sh",
                "lab/parts",
                "lab/prerequisites",
                "lab/tools/kubernetes/go.mod",
                "lab/tools/etcd/go.mod",
                "lab/tools/etcd/go.sum")) {
            Path copy = system.resolve("src").resolve(file);
            Files.createDirectories(copy.getParent());
            Files.copy(Parts.root().resolve(file), copy, StandardCopyOption.COPY_ATTRIBUTES);
        }
        // Scripts, because JUnit warns about every link that leaves its directory.
        shell(
                "mkdir bin etc home; for name in " + PROGRAMS
                        + "; do printf '#!/bin/sh\\nexec %s \"$@\"\\n' \"$(command -v $name)\" >bin/$name; done; chmod +x bin/*");
        program("bin/id", "echo 1000");
    }

    private void shell(String script) {
        var _ = CommandResult.of(List.of("sh", "-ec", "cd \"$0\"; " + script, system.toString()), new byte[0])
                .orFail();
    }

    /** Written by a shell: a file that this JVM has open for writing while another test starts a process cannot be run. */
    private void program(String path, String script) {
        var _ = CommandResult.of(
                        List.of(
                                "sh",
                                "-ec",
                                "mkdir -p \"${0%/*}\"; rm -f \"$0\"; printf '#!/bin/sh\\n%s\\n' \"$1\" >\"$0\"; chmod +x \"$0\"",
                                system.resolve(path).toString(),
                                script),
                        new byte[0])
                .orFail();
    }

    private CommandResult run(String command, String... variables) {
        var words = new ArrayList<>(List.of(
                "env",
                "-i",
                "HOME=" + system.resolve("home"),
                "PATH=" + system.resolve("bin"),
                "JANGADA_BUILD_SYSROOT=" + system));
        words.addAll(List.of(variables));
        words.addAll(List.of(
                "sh", "-c", "cd \"$0\" && " + command, system.resolve("src").toString()));
        return CommandResult.of(words, new byte[0]);
    }

    private void withJdkAndMaven(String maven) {
        shell("jdk=usr/lib/jvm/any; " + JDK);
        program(
                "home/.cache/jangada-build/apache-maven-"
                        + run(". .mvn/tools.sh; echo $maven_version").orFail().strip() + "/bin/mvn",
                maven);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ID=debian VERSION_ID=12 | sudo extrepo enable zulu-openjdk && sudo apt-get update && sudo apt-get install -y zulu25-jdk-headless maven
            ID=debian VERSION_ID=13 | sudo apt-get update && sudo apt-get install -y openjdk-25-jdk-headless maven
            ID=linuxmint ID_LIKE="ubuntu debian" | sudo apt-get install -y openjdk-25-jdk-headless maven
            ID=fedora | sudo dnf install -y java-25-openjdk-devel java-25-openjdk-jmods maven
            ID=rocky ID_LIKE="rhel centos fedora" | sudo dnf install -y java-25-openjdk-devel java-25-openjdk-jmods maven
            ID=opensuse-leap ID_LIKE="suse opensuse" | sudo zypper install -y java-25-openjdk-devel java-25-openjdk-jmods maven
            ID=arch | sudo pacman -Syu --needed jdk25-openjdk maven
            ID=alpine | sudo apk add openjdk25-jdk openjdk25-jmods maven
            ID=unknown | Install that with your package manager, then try again.
            """)
    void oneMessageHasTheCommandOfTheDistribution(String release, String command) throws IOException {
        Files.writeString(system.resolve("etc/os-release"), release);

        for (String script : List.of("./jangada demo", "./mvnw test", "./run-tests")) {
            CommandResult result = run(script);
            assertThat(result.exit()).isOne();
            assertThat(result.stderr())
                    .startsWith("jangada: the build needs JDK 25, Maven 3.6.3+.")
                    .contains(command + "\nWithout root, install micromamba");
        }
    }

    @Test
    void onlyWhatIsMissingIsNamedInTheLanguageOfTheUser() throws IOException {
        Files.writeString(system.resolve("etc/os-release"), "ID=alpine");
        withJdkAndMaven("exit 0");
        program("bin/id", "echo 0");
        Files.delete(system.resolve("bin/bash"));

        assertThat(run("./jangada", "LANG=pt_BR.UTF-8").stderr())
                .isEqualTo(
                        "jangada: a compilação precisa de bash. Execute este comando e tente de novo:\n  apk add bash\n");
    }

    @Test
    void aMavenThatIsTooOldCountsAsMissing() {
        shell("jdk=opt/jdk; " + JDK);
        program("bin/mvn", "echo Apache Maven 3.5.4");

        assertThat(run("./mvnw").stderr()).startsWith("jangada: the build needs Maven 3.6.3+.");
    }

    @ParameterizedTest
    @CsvSource({"Darwin, virtual machine", "FreeBSD, virtual machine", "MINGW64_NT-10.0, WSL"})
    void otherSystemsGetOneSentence(String name, String advice) {
        program("bin/uname", "echo " + name);

        for (String script : List.of("./jangada demo", "./mvnw test", "./run-tests")) {
            CommandResult result = run(script);
            assertThat(result.exit()).isOne();
            assertThat(result.stderr()).hasLineCount(1).contains("only on Linux", advice);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"micromamba", "mamba", "conda"})
    void aCondaClientFetchesWhatIsMissingOnceAndAgainAfterAFailure(String client) {
        program("bin/" + client, "mkdir -p \"$5/lib/jvm/bin\"; exit 1");
        assertThat(run("./mvnw").stderr()).contains("openjdk=25 could not be fetched");
        program("maven", "echo \"$JAVA_HOME $*\"");
        // The Maven of conda-forge only fetches the pinned one, as any other does.
        program(
                "fetcher",
                ". \"$HOME/../version\"; mkdir -p \"apache-maven-$maven_version/bin\";"
                        + " cp \"$HOME/../maven\" \"apache-maven-$maven_version/bin/mvn\"");
        program(
                "version",
                "maven_version="
                        + run(". .mvn/tools.sh; echo $maven_version").orFail().strip());
        program(
                "bin/" + client,
                "echo \"$6 $7 $8 $9\" >>\"$HOME/asked\"; jdk=$5/lib/jvm; " + JDK
                        + "; mkdir $5/bin; cp $HOME/../fetcher $5/bin/mvn");

        assertThat(run("./mvnw test").stderr()).contains("fetching openjdk=25 from conda-forge");
        CommandResult again = run("./mvnw test");

        assertThat(again.stderr()).isEmpty();
        assertThat(again.stdout()).isEqualTo(system + "/home/.cache/jangada-build/openjdk-25/lib/jvm test\n");
        assertThat(system.resolve("home/asked"))
                .content()
                .hasLineCount(2)
                .startsWith("--override-channels -c conda-forge openjdk=25\n--override-channels -c conda-forge maven=");
    }

    @Test
    void theFirstRunShowsItsProgressAndTheSecondOnlyStartsTheProgram() {
        program("built", "echo \"started $* ${JAVA_HOME:-}\"");
        withJdkAndMaven("""
                echo '[INFO] Building problem 0.1.0-SNAPSHOT        [2/28]'
                echo '[INFO] Building jar: problem.jar'
                echo '[INFO] --- exec:3.6.2:exec (assemble) @ dist ---'
                mkdir -p dist/target/program/jangada; cd dist/target/program/jangada; mkdir -p bin runtime/bin
                cp $HOME/../built bin/jangada; cp bin/jangada runtime/bin/java
                echo '[INFO] BUILD SUCCESS'""");

        CommandResult first = run("./jangada demo");

        assertThat(first.stdout()).isEqualTo("started demo \n");
        assertThat(first.stderr().lines().skip(1))
                .containsExactly("jangada: [1/28] module problem", "jangada: preparing the Java runtime");
        assertThat(run("./jangada demo")).isEqualTo(new CommandResult(0, first.stdout(), ""));
    }

    @Test
    void aBuildThatFailsShowsItsErrors() {
        withJdkAndMaven("echo '[INFO] noise'; echo '[ERROR] no such symbol'; exit 1");

        CommandResult result = run("./jangada demo");

        assertThat(result.exit()).isOne();
        assertThat(result.stderr())
                .contains("[ERROR] no such symbol", "the build failed")
                .doesNotContain("noise");
    }

    @Test
    void onlyRootInstallsPackagesAndNobodyCallsSudo() {
        program("bin/sudo", "echo sudo >>\"$HOME/called\"");
        program("bin/apt-get", "echo \"$*\" >>\"$HOME/called\"");
        assertThat(run("lab/prerequisites long")).isEqualTo(new CommandResult(0, "", ""));
        assertThat(system.resolve("home/called")).doesNotExist();

        program("bin/id", "echo 0");
        var _ = run("lab/prerequisites short").orFail();

        assertThat(system.resolve("home/called"))
                .hasContent("update -qq\ninstall -y -qq --no-install-recommends jq systemd git");
    }

    @ParameterizedTest
    @CsvSource({"etcd, Go 1.26", "kube-apiserver, conda-forge", "restic, conda-forge"})
    void aPartThatCannotBeHadSaysWhatToInstall(String part, String source) {
        CommandResult result = run("lab/parts " + part);

        assertThat(result.exit()).isOne();
        assertThat(result.stderr()).hasLineCount(1).contains(part, source, "micromamba, mamba or conda");
    }
}
