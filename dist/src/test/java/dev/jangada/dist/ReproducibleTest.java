package dev.jangada.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.CommandResult;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same jars give the same packages on another day, in another time zone and for another user, but for the trained start-up cache. */
@Tag("nightly")
@Tag("packages")
@Tag("lab")
final class ReproducibleTest {

    private static final Path ROOT = Path.of(System.getProperty("jangada.root"));

    /** Arguments: the folder with the packages, an empty one, and that of the project. What it prints are differences. */
    private static final String SCRIPT = """
        version=$(basename "$1"/jars/cli-*.jar .jar)
        cp -r "$1/jars" "$1/bom.json" "$2"
        (umask 077; TZ=America/Sao_Paulo "$3/dist/src/main/sh/assemble" "$2" "${version#cli-}" "$2") >&2
        for target in "$1" "$2"; do
          tar --full-time -tvzf "$target"/jangada-*.tar.gz | grep -v '\\.aot$' >"$target/listed"
          (cd "$target/jangada" && find . -type f ! -name '*.aot' -print0 | LC_ALL=C sort -z | xargs -0 sha256sum) >>"$target/listed"
        done
        diff "$1/listed" "$2/listed"
        """;

    @Test
    void theSameJarsGiveTheSamePackages(@TempDir Path other) {
        Path target = ROOT.resolve("dist/target");
        CommandResult compared = CommandResult.of(
                List.of(
                        "env",
                        "JAVA_HOME=" + System.getProperty("java.home"),
                        "bash",
                        "-ec",
                        SCRIPT,
                        "compare",
                        target.toString(),
                        other.toString(),
                        ROOT.toString()),
                new byte[0]);
        assertThat(compared.stdout()).as(compared.stderr()).isEmpty();
        assertThat(compared.exit()).as(compared.stderr()).isZero();
    }
}
