package dev.jangada.cli.cluster;

import static dev.jangada.cli.CliResult.jangada;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.hosts.inventory.ansible.AnsibleVault;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An inventory whose addresses and SSH user are encrypted with Ansible Vault. */
@Tag("gate")
@Tag("installation")
class EncryptedInventoryTest {

    private static final String PASSWORD = "Planted-Secret-37";

    @TempDir
    private Path folder;

    private Path inventory;
    private Path variables;
    private Path password;

    @BeforeEach
    void writeInventory() throws IOException {
        inventory = Files.writeString(
                folder.resolve("hosts.ini"), "[kube_control_plane]\nnode1\n[etcd]\nnode1\n[kube_node]\nnode1\n");
        variables = Files.write(
                Files.createDirectory(folder.resolve("host_vars")).resolve("node1.yml"),
                AnsibleVault.withPassword(PASSWORD)
                        .encrypt("{ansible_host: 10.0.0.77, ansible_user: operator}".getBytes(StandardCharsets.UTF_8)));
        password = Files.writeString(folder.resolve("password"), PASSWORD + "\r\n");
    }

    private CliResult check() {
        return jangada(
                "cluster", "check", "--inventory", inventory.toString(), "--vault-password-file", password.toString());
    }

    @Test
    void anImportKeepsValuesEncryptedAndEveryCommandReadsThem() {
        Path cluster = folder.resolve("imported");
        CliResult imported = jangada(
                "cluster",
                "import",
                inventory.toString(),
                cluster.toString(),
                "--vault-password-file",
                password.toString());
        assertThat(imported.code()).as(imported.err()).isZero();
        assertThat(cluster.resolve("inventory/hosts.yaml")).content().doesNotContain("10.0.0.77");

        String settings = cluster.resolve("jangada.yaml").toString();
        assertThat(jangada("hosts", "list", "--config", settings).out()).contains("10.0.0.77", "operator");
        assertThat(jangada("cluster", "show", "--config", settings).out()).contains("10.0.0.77");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PASSWORD | rwx------ | chmod 600
        '#!/bin/false' | rwx------ | failed with exit code 1
        '' | rw------- | is empty
        BOMPASSWORD | rw------- | byte order mark
        """)
    void anUnusablePasswordFileIsExplained(String content, String permissions, String cause) throws IOException {
        Files.writeString(password, content.replace("PASSWORD", PASSWORD).replace("BOM", "\uFEFF") + "\n");
        Files.setPosixFilePermissions(password, PosixFilePermissions.fromString(permissions));
        CliResult checked = check();
        assertThat(checked.code()).isEqualTo(2);
        assertThat(checked.err()).contains(cause).doesNotContain(PASSWORD);
    }

    @Test
    void anEncryptedFileThatAnsibleDoesNotRecognizeIsAnError() throws IOException {
        assertThat(check().code()).isZero();
        Files.writeString(variables, "\uFEFF" + Files.readString(variables));
        assertThat(check().out()).contains("misread-file");
    }
}
