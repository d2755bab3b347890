package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.Parts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A Job has only the programs of the container image, and a script can hide a missing one by taking a slower way. */
@Tag("gate")
@Tag("packages")
final class ImageProgramsTest {

    /** Common programs of a Linux system that the shell has not built in, where a command can begin. */
    private static final Pattern PROGRAM =
            Pattern.compile("(?m)(?<=^|[\\s|;&('])(" + """
            awk base64 basename blockdev cat chgrp chmod chown chroot cmp cp cut date dd df dirname du env expr fallocate find findmnt
            flock fsfreeze getent grep gzip head hostname ionice ln losetup ls lsblk mkdir mkfifo mktemp mount mountpoint mv nice
            nproc nsenter od openssl pgrep pkill ps readlink realpath renice rm rmdir sed seq setsid sha256sum sleep sort split stat
            sync tail tar tee timeout touch tr truncate umount uname uniq unshare wc xargs""".replaceAll("\\s+", "|") + ")(?=\\s[^=])");

    private static final List<String> SCRIPTS_OF_JOBS = List.of(
            "drivers/file-tree/src/main/resources/dev/jangada/filetree/remote",
            "engine/volumes/src/main/resources/dev/jangada/volumes/drill",
            "engine/volumes/src/main/resources/dev/jangada/volumes/images",
            "engine/volumes/src/main/resources/dev/jangada/volumes/jobs",
            "engine/volumes/src/main/resources/dev/jangada/volumes/mount");

    @Test
    void theImageHasEveryProgramOfTheScriptsThatJobsRun() throws IOException {
        var scripts = new StringBuilder();
        for (String directory : SCRIPTS_OF_JOBS) {
            try (Stream<Path> files = Files.list(Parts.root().resolve(directory))) {
                for (Path file :
                        files.filter(file -> file.toString().endsWith(".sh")).toList()) {
                    scripts.append(Files.readString(file).replaceAll("(?m)^\\s*#.*", ""));
                }
            }
        }
        String inImage = Files.readString(Parts.root().resolve("dist/src/main/sh/image"))
                .replaceFirst("(?s).*?\nfor name in (.*?); do.*", "$1");

        assertThat(PROGRAM.matcher(scripts).results().map(MatchResult::group).distinct())
                .contains("tar", "truncate", "ln")
                .isSubsetOf(inImage.split("\\s+", -1));
    }
}
