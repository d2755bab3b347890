package dev.jangada.lab.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the scripts in {@code .ci} record and decide, in a small Git repository. Stand-ins replace Maven and the summary. */
final class PassedTest {

    private static final String COMMIT = "git add -A; git commit -q --allow-empty -m change";

    private static final String RELEASED = "echo 1.0.0 $(git rev-parse HEAD) >.ci/releases; ";
    private static final String CHANGE = "mkdir -p app/cli/src/main; echo >>app/cli/src/main/Main.java; " + COMMIT;

    @TempDir
    private Path checkout;

    @BeforeEach
    void aCheckout() {
        var _ = run("""
                git init -q; git config user.name test; git config user.email test@example.com
                mkdir .ci lab bin; cp "$root"/.ci/{run,shard,shards.sh,release} .ci; echo '# Passed' >.ci/passed
                printf '[core]\\ncore ATest\\n[slices]\\none BTest\\ntwo CTest helm\\n[full]\\nlong DTest\\n[kubespray]\\nlife ETest\\n' >.ci/shards
                for name in mvnw run-tests .ci/lint lab/{prefetch,prerequisites}; do echo '#!/bin/sh' >$name; chmod +x $name; done
                printf '#!/bin/sh\\necho "summary of $2"; [ -z "$FAILS" ]' >lab/test-summary
                printf '#!/bin/sh\\necho "${USER_ID:-0}"' >bin/id; chmod +x lab/* bin/*
                echo '  <version>2.0.0</version>' >pom.xml; echo '## [2.0.0] - 2040-01-01' >CHANGELOG.md; echo target >.gitignore
                """ + COMMIT).orFail();
    }

    private CommandResult run(String script) {
        String git = Parts.installed("git", "git");
        return CommandResult.of(
                List.of(
                        "bash",
                        "-ec",
                        "cd \"$0\"; root=$1; PATH=$0/bin:$PATH; export GIT_CONFIG_GLOBAL=/dev/null; hash " + git + "\n"
                                + script,
                        checkout.toString(),
                        Parts.root().toString()),
                new byte[0]);
    }

    private List<String> stale() {
        return run(".ci/shard --stale | cut -d' ' -f1").orFail().lines().toList();
    }

    @Test
    void onlyAPassOfAllTestsOnACleanTreeIsRecorded() {
        assertThat(run("FAILS=yes .ci/shard one").exit()).isOne();
        assertThat(run("USER_ID=1000 .ci/shard one").orFail()).contains("only root");
        assertThat(run("git config status.showUntrackedFiles no; touch new; .ci/shard one; rm new")
                        .orFail())
                .contains("has changes");
        assertThat(run("echo 'exit 1' >>lab/prefetch; " + COMMIT + "; .ci/shard one")
                        .exit())
                .isOne();
        var _ = run("git revert --no-edit HEAD").orFail();
        assertThat(stale()).containsExactly("one", "two", "long");

        String head = run(".ci/shard one long >&2; git rev-parse HEAD").orFail().strip();

        assertThat(checkout.resolve(".ci/passed"))
                .content()
                .matches("# Passed\nlong %s [0-9-]{10} 1min\none %<s [0-9-]{10} 1min\n".formatted(head));
        assertThat(stale()).containsExactly("two");
    }

    @Test
    void theEnvironmentOfADeveloperChangesNothing() {
        assertThat(run("echo 'env | grep JANGADA_' >>mvnw; echo true >>mvnw;"
                                + " CDPATH=$0 JANGADA_PAGES=backup JANGADA_WRITE_PAGES=1 JANGADA_LAB_CACHE=mine .ci/shard one")
                        .orFail())
                .contains("JANGADA_LAB_CACHE=mine", "summary of shard=one")
                .doesNotContain("_PAGES", checkout.toString());
    }

    @Test
    void aSignalEndsAllSlices() {
        CommandResult ended = run("echo 'kill $PPID' >>mvnw; .ci/shard one two");

        assertThat(ended.exit()).isEqualTo(130);
        assertThat(ended.stdout()).isEmpty();
    }

    @Test
    void aWrongNameIsRefused() {
        assertThat(run(".ci/shard one tow").stderr()).startsWith("There is no slice or shard tow.");
        assertThat(run(".ci/shard --list slice").exit()).isEqualTo(2);
    }

    @Test
    void aPassIsStaleAfterSixtyCommits() {
        var _ = run(".ci/shard one two long; for i in {1..59}; do " + COMMIT + "; done")
                .orFail();
        assertThat(stale()).isEmpty();

        var _ = run(COMMIT + "; .ci/shard two").orFail();

        assertThat(stale()).containsExactly("one", "long");
    }

    @Test
    void theGateRunsTheSliceThatPassedLongestAgoAndOnlyListsWhatIsStale() {
        assertThat(run(".ci/run").orFail()).contains("summary of gate=core,one", "long  ");
        assertThat(run(COMMIT + "; .ci/run").orFail()).contains("summary of gate=core,two");
        assertThat(run(COMMIT + "; FAILS=yes .ci/run").stdout()).contains("summary of gate=core,one");
        assertThat(run(COMMIT + "; .ci/run").orFail()).contains("summary of gate=core,one");
    }

    @Test
    void aPatchReleaseNeedsOnlyTheFixedSetOnItsCodeAndNamesWhatTheOthersLack() {
        String release = COMMIT + "; git tag -f v2.0.1 >/dev/null; .ci/release build v2.0.1";
        var _ = run("sed -i s/2.0.0/2.0.1/ pom.xml CHANGELOG.md; sed -i 's/^long/model/; /kubespray/,$d' .ci/shards; "
                        + COMMIT + "; .ci/shard one two model; " + RELEASED + CHANGE + "; .ci/shard model; " + CHANGE)
                .orFail();

        assertThat(run(release).stderr())
                .contains("one passed before 2 commits to: app/cli\n")
                .endsWith(".ci/shard model\n");
        assertThat(run(".ci/shard model; printf '#!/bin/sh\\nexit 7' >mvnw; " + release)
                        .exit())
                .as("the build begins")
                .isEqualTo(7);
    }

    @Test
    void aReleaseNeedsAPassOfEachSinceTheLastOne() {
        String release = COMMIT + "; git tag -f v2.0.0; .ci/release build v2.0.0";
        var _ = run(".ci/shard one two; " + COMMIT + "; " + RELEASED + CHANGE + "; .ci/shard two")
                .orFail();

        CommandResult refused = run(release);

        assertThat(refused.exit()).isOne();
        assertThat(refused.stderr()).endsWith(".ci/shard one long life\n");
        assertThat(run("JANGADA_LAB_KUBESPRAY= .ci/shard life").stderr())
                .contains("JANGADA_LAB_KUBESPRAY", "Failed: life");
        assertThat(run("touch bin/cluster.yml; " + COMMIT
                                + "; JANGADA_LAB_KUBESPRAY=bin .ci/shard one long life; printf '#!/bin/sh\\nexit 7' >mvnw; "
                                + release)
                        .exit())
                .as("the build begins")
                .isEqualTo(7);
    }
}
