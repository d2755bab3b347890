package dev.jangada.volumes.restore;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.follow.FollowMessage;
import dev.jangada.volumes.follow.ServerFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Stands in for {@code exec}: the script of the follower in a child process. */
record LocalShell(Process process) implements ServerFiles.Shell {

    static ServerFiles on(Path dataDirectory) {
        return new ServerFiles("db", dataDirectory.toString(), command -> {
            try {
                return new LocalShell(new ProcessBuilder(command).start());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Override
    public InputStream ask(String line) {
        try {
            process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.US_ASCII));
            process.getOutputStream().flush();
            return process.getInputStream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Problem ended() {
        return new Problem(ExitCode.FAILED, FollowMessage.SHELL_ENDED, "db", "");
    }

    @Override
    public void close() {
        process.destroy();
    }
}
