package dev.jangada.cli.config;

import dev.jangada.backup.format.Backup;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.repository.NewRepository;
import dev.jangada.cli.terminal.KeyValueList;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.settings.table.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The repository of {@code config init --repository}, and the summary of that command.
 *
 * @param values what the new settings file has
 */
record BackupSetup(Jangada jangada, RepositoryOpener opener, Map<Setting, String> values) {

    /**
     * Creates the repository, or checks that the passphrase opens the one that exists.
     *
     * @return empty if it existed
     */
    Optional<NewRepository> createOrOpen() throws IOException {
        try {
            return Optional.of(
                    NewRepository.create(jangada, opener, passphraseFile().isPresent()));
        } catch (Problem problem) {
            if (!NewRepository.exists(problem)) {
                throw problem;
            }
            if (passphraseFile().filter(Files::notExists).isPresent()) {
                throw new Problem(problem, ExitCode.REFUSED, ConfigMessage.SETUP_NEEDS_PASSPHRASE, opener.location());
            }
            try (Repository repository = opener.open()) {
                List<String> names = RepositoryCatalog.of(repository).backups(Optional.empty()).stream()
                        .map(Backup::cluster)
                        .distinct()
                        .sorted()
                        .toList();
                String name = values.getOrDefault(Setting.CLUSTER_NAME, "");
                if (!names.isEmpty() && !names.contains(name)) {
                    jangada.terminal().note(ConfigMessage.SETUP_OTHER_NAMES, name, String.join(", ", names));
                }
            }
            return Optional.empty();
        }
    }

    /** Prints the result, what is still missing, and the next command. */
    void print(Path file, Optional<NewRepository> created, String next) throws IOException {
        Terminal terminal = jangada.terminal();
        terminal.say(created.isPresent() ? ConfigMessage.SETUP_DONE : ConfigMessage.SETUP_DONE_EXISTING, file);
        var facts = new KeyValueList(terminal);
        add(facts, ConfigMessage.SETUP_CLUSTER, Setting.CLUSTER_NAME);
        add(facts, ConfigMessage.SETUP_CONTEXT, Setting.CLUSTER_CONTEXT);
        add(facts, ConfigMessage.SETUP_INVENTORY, Setting.CLUSTER_INVENTORY);
        add(facts, ConfigMessage.SETUP_ETCD, Setting.ETCD_ENDPOINTS);
        add(facts, ConfigMessage.SETUP_REPOSITORY, Setting.REPOSITORY_URL);
        facts.add(
                ConfigMessage.SETUP_RETENTION,
                created.isPresent()
                        ? terminal.text(
                                ConfigMessage.SETUP_RULES,
                                values.get(Setting.RETENTION_KEEP_DAILY),
                                values.get(Setting.RETENTION_KEEP_WEEKLY),
                                values.get(Setting.RETENTION_KEEP_MONTHLY))
                        : terminal.text(ConfigMessage.SETUP_NO_RULES));
        facts.print();
        terminal.line("");
        terminal.flush();
        created.ifPresent(repository -> repository.printAdvice(terminal));
        if (isBesidePassphrase()) {
            terminal.warn(ConfigMessage.SETUP_SAME_DISK);
        }
        terminal.hint(ConfigMessage.SETUP_NEXT, next);
    }

    private void add(KeyValueList facts, ConfigMessage name, Setting setting) {
        Optional.ofNullable(values.get(setting)).ifPresent(value -> facts.add(name, value));
    }

    private boolean isBesidePassphrase() throws IOException {
        Optional<Path> passphrase = passphraseFile();
        return passphrase.isPresent()
                && opener.location() instanceof RepositoryLocation.Directory directory
                && Files.getAttribute(directory.path(), "unix:dev")
                        .equals(Files.getAttribute(passphrase.get(), "unix:dev"));
    }

    private Optional<Path> passphraseFile() {
        return Optional.ofNullable(values.get(Setting.REPOSITORY_PASSWORD_FILE)).map(Path::of);
    }
}
