package dev.jangada.hosts.facts;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.HostScript;
import dev.jangada.kube.model.Platform;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * k3s or RKE2 on a host. Both keep their files in the same places below their data directory, and manage them themselves.
 *
 * @param platform {@link Platform#K3S} or {@link Platform#RKE2}
 * @param store where this host keeps the cluster's data; empty on an agent, on a server without data, and without root's rights
 * @param optionFiles its unit, environment files and settings, which can be outside {@link #SETTINGS}
 */
public record RancherInstallation(
        Platform platform, String dataDirectory, Optional<Store> store, List<String> optionFiles) {

    /** The settings and units of servers and agents. */
    public static final List<String> SETTINGS = Stream.concat(
                    Stream.of("/etc/rancher"),
                    Stream.of("k3s", "k3s-agent", "rke2-server", "rke2-agent")
                            .flatMap(unit -> Stream.of(
                                    "/etc/systemd/system/" + unit + ".service",
                                    "/etc/systemd/system/" + unit + ".service.env",
                                    "/etc/systemd/system/" + unit + ".service.d",
                                    "/etc/default/" + unit,
                                    "/etc/sysconfig/" + unit)))
            .toList();

    /** Defines the shell function {@code rancher}. */
    static final String FUNCTION = HostScript.text(RancherInstallation.class, "rancher.sh");

    private static final int EXIT_NO_SPACE = 71;
    private static final int EXIT_BUSY = 72;

    /** Where a server keeps the cluster's data. */
    public enum Store {
        ETCD,
        SQLITE,
        /** A SQL database elsewhere. */
        EXTERNAL,
        /** The data is in the etcd of other hosts, or it is lost. */
        NONE
    }

    /** An installation in the default data directory. */
    public static RancherInstallation standard(Platform platform) {
        return new RancherInstallation(platform, "/var/lib/rancher/" + platform.code(), Optional.empty(), List.of());
    }

    /**
     * Looks only for k3s and RKE2, which is faster than {@link HostFacts#read}.
     *
     * @throws Problem if the connection is lost
     */
    public static Optional<RancherInstallation> on(ConnectedHost host) {
        return parse(followSettings(
                arguments -> new FactsReport(
                        arguments.getFirst(),
                        host.run(command(FUNCTION + "rancher \"$@\"", "rancher.sh", arguments))
                                .text()),
                report -> report));
    }

    /** The command line for a script that calls the function. */
    static Command command(String script, String name, List<String> arguments) {
        return Command.of(Stream.concat(Stream.of("sh", "-c", script, name), arguments.stream())
                .toArray(String[]::new));
    }

    /** Runs such a script again if its unit names another configuration file, and once more if that names another data directory. */
    static <T> T followSettings(Function<List<String>, T> script, Function<T, FactsReport> output) {
        List<String> mark = List.of(UUID.randomUUID().toString());
        T result = script.apply(mark);
        for (int run = 0; run < 2; run++) {
            Optional<List<String>> places = new RancherSettings(output.apply(result)).otherPlaces();
            if (places.isPresent()) {
                result = script.apply(
                        Stream.concat(mark.stream(), places.get().stream()).toList());
            }
        }
        return result;
    }

    static Optional<RancherInstallation> parse(FactsReport report) {
        return Stream.of(Platform.K3S, Platform.RKE2)
                .filter(platform -> platform.code().equals(FactsReport.value(report.lines("rancher"), "NAME")))
                .findFirst()
                .map(platform -> {
                    var settings = new RancherSettings(report);
                    return new RancherInstallation(
                            platform, settings.dataDirectory(), settings.store(), settings.files());
                });
    }

    /** The systemd service of a server. */
    public String service() {
        return platform == Platform.K3S ? "k3s" : "rke2-server";
    }

    /** The directory with everything that only a server has. */
    public String serverDirectory() {
        return dataDirectory + "/server";
    }

    public String tokenFile() {
        return serverDirectory() + "/token";
    }

    /** The API server's EncryptionConfiguration, which only exists if Secrets are encrypted. */
    public String encryptionFile() {
        return serverDirectory() + "/cred/encryption-config.json";
    }

    /** Whether a new host needs a file or directory of the old one before the server starts. The others are in the datastore. */
    public boolean isNeededToStart(String path) {
        return SETTINGS.contains(path) || optionFiles.contains(path) || path.equals(serverDirectory() + "/manifests");
    }

    /** What a backup takes from the data directory: no database, images or programs. */
    public List<String> serverFiles() {
        return Stream.of("token", "agent-token", "tls", "cred", "manifests")
                .map(name -> serverDirectory() + "/" + name)
                .toList();
    }

    public boolean has(Store other) {
        return store.equals(Optional.of(other));
    }

    /** The path of the SQLite database. */
    public String databaseFile() {
        return serverDirectory() + "/db/state.db";
    }

    /**
     * Writes a tar archive with a consistent copy of the SQLite database. The database is not changed, and may be in use.
     *
     * @throws Problem if the host has no room for the copy, or cannot make it
     */
    public void copyDatabase(ConnectedHost root, OutputStream archive) {
        CommandResult result =
                root.run(HostScript.of(RancherInstallation.class, "state-db.sh", databaseFile()), archive);
        if (result.exit() != 0) {
            FactsMessage why = switch (result.exit()) {
                case EXIT_NO_SPACE -> FactsMessage.DATABASE_NO_SPACE;
                case EXIT_BUSY -> FactsMessage.DATABASE_BUSY;
                default -> FactsMessage.DATABASE_NOT_COPIED;
            };
            throw new Problem(ExitCode.FAILED, why, databaseFile(), root.name(), result.lastError());
        }
    }

    /**
     * The embedded etcd. Source: k3s, pkg/daemons/executor: both write its settings to a file in its data directory.
     *
     * @param files the contents of files by their paths
     */
    Optional<EtcdInstallation> etcd(Map<String, String> files) {
        String file = serverDirectory() + "/db/etcd/config";
        JsonNode settings;
        try {
            settings = KubeYaml.read(files.getOrDefault(file, "{}"));
        } catch (Problem reportedAsHostWithoutEtcd) {
            return Optional.empty();
        }
        var parameters = new ArrayList<EtcdParameter>();
        Map.of(
                        "",
                        settings,
                        "client",
                        settings.path("client-transport-security"),
                        "peer",
                        settings.path("peer-transport-security"))
                .forEach((section, values) -> values.properties().stream()
                        .filter(value -> value.getValue().isValueNode())
                        .forEach(value -> parameters.add(new EtcdParameter(
                                (section.equals("peer") ? "peer-" : "") + value.getKey(),
                                value.getValue().asText(),
                                file))));
        parameters.sort(Comparator.comparing(EtcdParameter::name));
        String tls = serverDirectory() + "/tls/etcd/";
        return Optional.of(new EtcdInstallation(
                        new EtcdRunner.SystemdUnit(service() + ".service"),
                        parameters,
                        Optional.of(
                                new CertificateFiles(tls + "server-ca.crt", tls + "client.crt", tls + "client.key"))))
                .filter(etcd -> !etcd.clientUrls().isEmpty());
    }
}
