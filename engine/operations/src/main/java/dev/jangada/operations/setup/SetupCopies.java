package dev.jangada.operations.setup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.AtomicFile;
import dev.jangada.files.PrivateFiles;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.Locations;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.format.Id;
import dev.jangada.settings.CopySettings;
import dev.jangada.settings.RepositorySettings;
import dev.jangada.settings.Settings;
import dev.jangada.settings.table.Setting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The copies of a setup, before anything is written.
 *
 * @param usable those that exist or can be created, by their names
 * @param failures why the others of the settings cannot be used
 */
record SetupCopies(Map<String, SetupRepository> usable, Map<String, Problem> failures) {

    /** The variables with the credentials of each kind of storage that takes them from the environment. */
    private static final Map<String, List<String>> CREDENTIALS = Map.of(
            "s3", List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"),
            "rest", List.of("RESTIC_REST_USERNAME", "RESTIC_REST_PASSWORD"));

    /** The names of the variables with the credentials for a location; empty if it has none. */
    static List<String> variables(String url) {
        return CREDENTIALS.getOrDefault(url.substring(0, Math.max(0, url.indexOf(':'))), List.of());
    }

    /**
     * The keys of a new copy, without its SSH key. Credentials that the user types are stored at once, because only a file can hold them.
     *
     * @param settings the settings so far
     * @throws Problem if it is the first repository, or needs credentials of its own and has none
     */
    static ObjectNode item(String url, Settings settings, SetupTarget target, UserSetup user, SetupDialog dialog) {
        RepositorySettings first = settings.repository();
        String firstUrl = first.url().orElseThrow();
        if (Locations.isSamePlace(firstUrl, url)
                || (url + "/").startsWith(firstUrl + "/")
                || firstUrl.startsWith(url + "/")) {
            throw new Problem(ExitCode.USAGE, SetupMessage.COPY_IS_FIRST, RepositoryLocation.parse(url));
        }
        String name = IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> "copy" + number)
                .filter(free -> settings.copy(free).isEmpty())
                .findFirst()
                .orElseThrow();
        ObjectNode item = JsonNodeFactory.instance
                .objectNode()
                .put(Setting.COPIES_NAME.word(), name)
                .put(Setting.COPIES_URL.word(), url)
                .put(
                        Setting.COPIES_PASSWORD_FILE.word(),
                        secretFile(target, user, url, "passphrase").toString());
        List<String> variables = variables(url);
        if (variables.isEmpty()) {
            return item;
        }
        boolean isSameServer = Locations.isSameServer(firstUrl, url);
        Path file = secretFile(target, user, url, "credentials");
        if (!Files.exists(file) && !isSameServer) {
            askCredentials(file, url, variables, dialog);
        }
        Optional<Path> credentials = Optional.of(file)
                .filter(Files::exists)
                .or(() -> first.credentialsFile().filter(_ -> isSameServer));
        if (credentials.isEmpty() && Locations.wouldShareCredentials(firstUrl, url)) {
            throw new Problem(
                    ExitCode.USAGE,
                    SetupMessage.COPY_CREDENTIALS_NEEDED,
                    RepositoryLocation.parse(url),
                    file,
                    variables.stream().map(variable -> variable + "=...").collect(Collectors.joining(", ")));
        }
        credentials.ifPresent(path -> item.put(Setting.COPIES_CREDENTIALS_FILE.word(), path.toString()));
        first.caFile()
                .filter(_ -> isSameServer)
                .ifPresent(path -> item.put(Setting.COPIES_CA_FILE.word(), path.toString()));
        return item;
    }

    /** The name has the location in it, so that a later copy of the same name never gets the secrets of an earlier one. */
    static Path secretFile(SetupTarget target, UserSetup user, String url, String kind) {
        return target.secretFile(
                user.folders(),
                "copy-" + Id.of(url.getBytes(StandardCharsets.UTF_8)).brief() + "." + kind);
    }

    private static void askCredentials(Path file, String url, List<String> variables, SetupDialog dialog) {
        var lines = new StringBuilder();
        for (String variable : variables) {
            Optional<String> value =
                    dialog.credential(variable, RepositoryLocation.parse(url).toString());
            if (value.isEmpty()) {
                return;
            }
            lines.append(variable).append('=').append(value.get()).append('\n');
        }
        try {
            PrivateFiles.createDirectories(Objects.requireNonNull(file.getParent()));
            AtomicFile.create(file, lines.toString().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw SetupPlan.cannotWrite(file, e);
        }
    }

    /**
     * Opens all copies.
     *
     * @param cluster has the settings that will be written
     * @param shell the user, who may be asked for the passphrase of a copy that exists
     */
    static SetupCopies examine(Cluster cluster, String name, SetupRepository first, UserSetup shell) {
        var usable = new LinkedHashMap<String, SetupRepository>();
        var failures = new LinkedHashMap<String, Problem>();

        for (CopySettings copy : cluster.settings().copies()) {
            try {
                RepositoryOpener opener = cluster.repository().forCopy(copy);
                SetupRepository found = SetupRepository.examineCopy(
                        cluster.withRepository(copy), shell, () -> passphraseOf(first, cluster));
                if (!found.clusters().isEmpty() && !found.clusters().contains(name)) {
                    throw new Problem(
                            ExitCode.REFUSED,
                            SetupMessage.REPOSITORY_IN_USE,
                            opener.location(),
                            String.join(", ", found.clusters()));
                }
                usable.put(copy.name(), found);
            } catch (Problem problem) {
                failures.put(copy.name(), problem);
            }
        }
        return new SetupCopies(usable, failures);
    }

    /** Empty if the first repository is new, and its passphrase will be generated or is in a file. */
    private static Optional<String> passphraseOf(SetupRepository first, Cluster cluster) {
        if (first.passphrase().isPresent() || !first.exists()) {
            return first.passphrase();
        }
        RepositoryOpener opener = cluster.repository();
        return Optional.of(new String(opener.passphrase()
                .read(cluster.user(), opener.location().toString())
                .chars()));
    }

    /** Creates those that do not exist. */
    void create(Cluster cluster) throws IOException {
        for (Map.Entry<String, SetupRepository> copy : usable.entrySet()) {
            RepositoryOpener opener = cluster.repository()
                    .forCopy(cluster.settings().copy(copy.getKey()).orElseThrow());
            // Two empty locations can only be compared once one of them has a repository.
            if (!copy.getValue().exists() && opener.exists()) {
                throw new Problem(ExitCode.REFUSED, SetupMessage.COPY_APPEARED, opener.location(), copy.getKey());
            }
            copy.getValue().create(opener, cluster.user());
        }
    }
}
