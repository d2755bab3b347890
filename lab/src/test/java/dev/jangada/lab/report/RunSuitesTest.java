package dev.jangada.lab.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the scripts in {@code .ci} run and decide, in a small Git repository. Stand-ins replace Maven and the summary. */
@Tag("gate")
@Tag("tooling")
final class RunSuitesTest {

    private static final String COMMIT = "git add -A; git commit -q --allow-empty -m change";
    private static final String BUILD = "git tag -f v2.0.0 >/dev/null; PACKAGE_EXIT=7 .ci/release build v2.0.0";

    @TempDir
    private Path checkout;

    @BeforeEach
    void aCheckout() {
        var _ = run("""
                git init -q; git config user.name test; git config user.email test@example.com
                mkdir .ci lab bin; cp "$root"/.ci/{run,run-suites,suites.sh,release} .ci
                printf 'one gate\\none release\\none nightly\\ntwo release helm\\nkubespray nightly\\n' >.ci/features
                mkdir -p {app/cli,dist}/src/test/java/a
                echo '@Tag("gate") @Tag("one") @Tag("long") @Tag("release") @Tag("nightly")' >app/cli/src/test/java/a/OneTest.java
                echo '@Tag("release") @Tag("two")' >dist/src/test/java/a/TwoTest.java
                for name in run-tests .ci/lint lab/prerequisites; do echo '#!/bin/sh' >$name; chmod +x $name; done
                printf '#!/bin/sh\\necho "mvnw $*"; case $* in *package*) exit $PACKAGE_EXIT; esac\\n' >mvnw
                printf '#!/bin/sh\\necho "prefetch $* for $JANGADA_LAB_KUBERNETES"\\n' >lab/prefetch
                printf '#!/bin/sh\\necho "summary of $2"; [ "$2" != "$FAILS" ]' >lab/test-summary
                printf '#!/bin/sh\\necho "${USER_ID:-0}"' >bin/id; chmod +x mvnw lab/* bin/*
                echo '  <version>2.0.0</version>' >pom.xml; echo '## [2.0.0] - 2040-01-01' >CHANGELOG.md
                grep -x '/target/\\|/test-results/' "$root/.gitignore" >.gitignore
                """ + COMMIT).orFail();
    }

    private CommandResult run(String script) {
        String git = Parts.installed("git", "git");
        return CommandResult.of(
                List.of(
                        "bash",
                        "-ec",
                        "cd \"$0\"; root=$1; PATH=$0/bin:$PATH; unset JANGADA_LAB_KUBERNETES JANGADA_LAB_KUBESPRAY; export GIT_CONFIG_GLOBAL=/dev/null; hash "
                                + git + "\n" + script,
                        checkout.toString(),
                        Parts.root().toString()),
                new byte[0]);
    }

    /** What a command has run, as the summary was told. */
    private List<String> suites(String script) {
        return run(script)
                .stdout()
                .lines()
                .filter(line -> line.startsWith("summary of "))
                .map(line -> line.substring("summary of ".length()))
                .toList();
    }

    @Test
    void aFeatureRunsAtAllItsLevels() {
        assertThat(suites(".ci/run-suites one two"))
                .containsExactly("gate=one", "release=one", "release=two", "nightly=one");
    }

    @Test
    void aSuiteGetsItsProgramsAndItsTests() {
        assertThat(run(".ci/run-suites release two").orFail())
                .contains(
                        "prefetch short helm for default",
                        "-pl dist -Dgroups=two & release & !nightly -Dtest=a/TwoTest.java ",
                        " verify\n");
        assertThat(run(".ci/run-suites nightly one").orFail())
                .contains("prefetch short for newest", "-Pnightly", "-pl app/cli -Dgroups=one & nightly ", " test\n");
    }

    @Test
    void aRunResumesOnTheSameCommitAndLeavesNothingToCommit() {
        assertThat(run("FAILS=release=one .ci/run-suites release").stderr()).isEqualTo("Failed: release-one\n");

        assertThat(suites(".ci/run-suites release")).containsExactly("release=one");
        assertThat(suites(".ci/run-suites release")).isEmpty();
        assertThat(run("git status --porcelain").orFail()).isEmpty();
        assertThat(suites(COMMIT + "; .ci/run-suites release")).containsExactly("gate", "release=one", "release=two");
    }

    @Test
    void onlyAPassOfAllTestsOnACleanTreeCounts() {
        assertThat(run("USER_ID=1000 .ci/run-suites release one").orFail()).contains("does not count");
        assertThat(run("git config status.showUntrackedFiles no; touch new; .ci/run-suites release one; rm new")
                        .orFail())
                .contains("does not count");
        assertThat(suites(".ci/run-suites release one")).containsExactly("release=one");

        assertThat(run("echo 'touch new' >>lab/prefetch; " + COMMIT + "; .ci/run-suites release one")
                        .stderr())
                .startsWith("The checkout changed");
        assertThat(suites("rm new; .ci/run-suites release one")).containsExactly("release=one");
    }

    @Test
    void aSuiteWithoutItsProgramsFails() {
        assertThat(run("echo 'exit 1' >>lab/prefetch; .ci/run-suites release one")
                        .exit())
                .isOne();
        CommandResult kubespray = run(".ci/run-suites kubespray");
        assertThat(kubespray.stdout()).contains("JANGADA_LAB_KUBESPRAY");
        assertThat(kubespray.exit()).isOne();
    }

    @Test
    void theEnvironmentOfADeveloperChangesNothing() {
        assertThat(run("echo 'env | grep JANGADA_' >>mvnw;"
                                + " CDPATH=$0 JANGADA_PAGES=backup JANGADA_WRITE_PAGES=1 JANGADA_LAB_CACHE=mine .ci/run-suites gate one")
                        .orFail())
                .contains("JANGADA_LAB_CACHE=mine", "summary of gate=one")
                .doesNotContain("_PAGES", checkout.toString());
    }

    @Test
    void aSignalEndsTheRunAndRecordsNothing() {
        CommandResult ended =
                run("echo 'kill $RUN' >>lab/prefetch; " + COMMIT + "; RUN=$$ exec .ci/run-suites release one two");

        assertThat(ended.exit()).isEqualTo(130);
        assertThat(ended.stdout()).doesNotContain("release-two");
        assertThat(run("ls test-results/*").orFail()).isEqualTo("release-one.log\n");
    }

    @Test
    void aWrongNameIsRefused() {
        assertThat(run(".ci/run-suites one tow").stderr()).startsWith("There is no level or feature tow.");
        assertThat(run(".ci/run-suites gate two").stderr())
                .startsWith("The feature two has no tests at the level gate.");
        assertThat(run(".ci/run-suites --list slices").exit()).isEqualTo(2);
        assertThat(run(".ci/run-suites --list nightly").orFail()).isEqualTo("one\nkubespray\n");
    }

    @Test
    void aReleaseNeedsTheReleaseRunOnItsOwnCommit() {
        assertThat(run(".ci/run-suites release; " + COMMIT + "; .ci/run-suites release two; " + BUILD)
                        .stderr())
                .endsWith("this commit: gate-all release-one. Run: ./run-tests release\n");
        assertThat(run(".ci/run-suites release; " + BUILD).exit())
                .as("the build begins")
                .isEqualTo(7);
    }

    @Test
    void aFailedNightlyTestBlocksAReleaseUntilItHasPassed() {
        var _ = run("FAILS=nightly=one .ci/run-suites nightly one");

        assertThat(run(COMMIT + "; .ci/run-suites release; " + BUILD).stderr()).endsWith("./run-tests nightly one\n");
        assertThat(run(".ci/run-suites nightly one; " + BUILD).exit())
                .as("the build begins")
                .isEqualTo(7);
    }
}
