package dev.jangada.hosts.inventory.ansible;

import dev.jangada.files.ChildProcess;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Gets the vault password from a file, or from the output of an executable file. Like Ansible, it takes the bytes as they are and removes
 * only the white space around them, so both accept the same files.
 */
final class VaultPasswordFile {

    private static final int MAX_PASSWORD_BYTES = 1 << 16;

    private VaultPasswordFile() {}

    static byte[] read(Path file) {
        try {
            String password = Files.isRegularFile(file) && Files.isExecutable(file)
                    ? run(file).replaceAll("\\A[\\r\\n]+|[\\r\\n]+\\z", "")
                    : bytes(Files.newInputStream(file)).replaceAll("\\A\\s+|\\s+\\z", "");
            if (password.isEmpty()) {
                throw new Problem(ExitCode.USAGE, AnsibleMessage.EMPTY_VAULT_PASSWORD, file);
            }
            return password.getBytes(StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new Problem(e, ExitCode.USAGE, AnsibleMessage.NO_VAULT_PASSWORD, file, FileFailure.reason(e));
        }
    }

    /** The program keeps the terminal, because a password manager may ask for its own passphrase. */
    private static String run(Path program) throws IOException {
        // Java passes any other file to the shell, which would run the password as a command and print it.
        String start = bytes(Files.newInputStream(program));
        if (!start.startsWith("#!") && !start.startsWith("\177ELF")) {
            throw new Problem(ExitCode.USAGE, AnsibleMessage.EXECUTABLE_VAULT_PASSWORD, program);
        }
        ProcessBuilder builder =
                ChildProcess.command(List.of(program.toAbsolutePath().toString()));
        try (var child = new ChildProcess(
                builder.inheritIO().redirectOutput(Redirect.PIPE).start())) {
            byte[] output = child.output(MAX_PASSWORD_BYTES);
            if (child.await() != 0) {
                throw new Problem(ExitCode.USAGE, AnsibleMessage.VAULT_PROGRAM_FAILED, program, child.await());
            }
            return new String(output, StandardCharsets.ISO_8859_1);
        }
    }

    /** Reads and closes a stream, with one character for each byte. */
    private static String bytes(InputStream stream) throws IOException {
        try (stream) {
            return new String(stream.readNBytes(MAX_PASSWORD_BYTES), StandardCharsets.ISO_8859_1);
        }
    }
}
