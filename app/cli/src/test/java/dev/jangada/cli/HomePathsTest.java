package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("cli")
class HomePathsTest {

    @ParameterizedTest
    @CsvSource({
        "dump:~/monday,dump:/home/ana/monday",
        "etcd:~/snap.db@5,etcd:/home/ana/snap.db@5",
        "--kubeconfig=~/prod.conf,--kubeconfig=/home/ana/prod.conf",
        "--from=dump:~/x,--from=dump:/home/ana/x",
        "-r=~/repository,-r=/home/ana/repository",
        "~/x,/home/ana/x",
        "dump:~other/x,dump:~other/x",
        "dump:a~/x,dump:a~/x",
        "-l,-l",
        "a=~/x,a=~/x"
    })
    void theHomeThatAShellLeavesStandsThere(String written, String meant) {
        assertThat(HomePaths.in(new String[] {written}, Map.of("HOME", "/home/ana")))
                .containsExactly(meant);
    }
}
