package dev.jangada.cli.cluster;

import dev.jangada.files.UserText;
import dev.jangada.hosts.inventory.ansible.AnsibleVault;
import dev.jangada.kubespray.check.text.CheckMessage;
import dev.jangada.kubespray.playbook.Passwords;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Gets the vault password from where Ansible would: the user's input, a file, or the program that the user names as the file. */
final class VaultPassword {

    private static final int MAX_PASSWORD_BYTES = 1 << 16;

    private VaultPassword() {}

    /** The vault for reading an inventory. A file is read, or run, only if the inventory has something to decrypt. */
    static AnsibleVault of(Passwords passwords) {
        String typed = passwords.typed().get(Passwords.Kind.VAULT);
        Path file = passwords.files().get(Passwords.Kind.VAULT);
        if (typed != null) {
            return AnsibleVault.withPassword(typed::strip);
        }
        return file == null ? AnsibleVault.LOCKED : AnsibleVault.withPassword(() -> read(file));
    }

    private static String read(Path file) {
        try {
            return Files.isExecutable(file)
                    ? run(file)
                    : UserText.read(file, MAX_PASSWORD_BYTES, ExitCode.USAGE).strip();
        } catch (IOException e) {
            throw new Problem(e, ExitCode.USAGE, CheckMessage.NO_VAULT_PASSWORD, file, FileFailure.reason(e));
        }
    }

    /** The program keeps the terminal, because a password manager may ask for its own passphrase. */
    private static String run(Path program) throws IOException {
        Process process = new ProcessBuilder(program.toString())
                .redirectInput(Redirect.INHERIT)
                .redirectError(Redirect.INHERIT)
                .start();
        byte[] output;
        try (var in = process.getInputStream()) {
            output = in.readNBytes(MAX_PASSWORD_BYTES);
        }
        int exitCode = process.onExit().join().exitValue();
        if (exitCode != 0) {
            throw new IOException("exit code " + exitCode);
        }
        return new String(output, StandardCharsets.UTF_8).replaceAll("^[\\r\\n]+|[\\r\\n]+$", "");
    }
}
