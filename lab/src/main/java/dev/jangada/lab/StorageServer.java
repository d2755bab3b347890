package dev.jangada.lab;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** A real server for repositories on loopback. It ends with this JVM. */
public final class StorageServer implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int MAX_START_ATTEMPTS = 5;
    private static final String AZURE_ACCOUNT = "lab";
    private static final String AZURE_KEY = "bGFiLXNlY3JldC1vZi1henVyaXRl";

    private final Path folder;
    private final int port;
    private final Part part;

    private StorageServer(Path folder, int port, Part part) {
        this.folder = folder;
        this.port = port;
        this.part = part;
    }

    /**
     * Starts {@code rclone serve restic}.
     *
     * @param options such as {@code --append-only}
     */
    public static StorageServer rest(Path directory, String... options) {
        String rclone = Parts.path("rclone").toString();
        return start("rclone", (_, port) -> {
            var command = new ArrayList<>(List.of(
                    rclone,
                    "serve",
                    "restic",
                    "--config=/dev/null",
                    "--cache-objects=false",
                    "--addr=127.0.0.1:" + port));
            command.addAll(List.of(options));
            command.add(directory.toString());
            return command;
        });
    }

    /** Starts Azurite, Microsoft's emulator of Azure Blob Storage. */
    public static StorageServer azure() {
        String azurite =
                Parts.path("azurite").resolve("node_modules/.bin/azurite-blob").toString();
        return start(
                "azurite",
                (folder, port) -> List.of(
                        "env",
                        "AZURITE_ACCOUNTS=" + AZURE_ACCOUNT + ":" + AZURE_KEY,
                        azurite,
                        "--blobHost",
                        "127.0.0.1",
                        "--blobPort",
                        port.toString(),
                        "--location",
                        folder.toString(),
                        "--disableTelemetry",
                        "--skipApiVersionCheck",
                        "--silent"));
    }

    private static StorageServer start(String name, BiFunction<Path, Integer, List<String>> command) {
        Path folder = Run.newFolder(name + "-");
        for (int attempt = 1; ; attempt++) {
            int port = Ports.free();
            Part part = Part.run(folder, name, command.apply(folder, port), false);
            Wait.until(
                    TIMEOUT, () -> !part.alive() || listens(port), () -> part.failure("does not listen in a minute"));
            if (part.alive()) {
                return new StorageServer(folder, port, part);
            }
            if (attempt == MAX_START_ATTEMPTS || !part.lostItsPort()) {
                throw part.failure("has ended");
            }
        }
    }

    private static boolean listens(int port) {
        try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** The variables that define rclone's remote {@code azure:} for an Azurite on a port. */
    public static Map<String, String> azureRemote(int port) {
        return Map.of(
                "RCLONE_CONFIG_AZURE_TYPE",
                "azureblob",
                "RCLONE_CONFIG_AZURE_ACCOUNT",
                AZURE_ACCOUNT,
                "RCLONE_CONFIG_AZURE_KEY",
                AZURE_KEY,
                "RCLONE_CONFIG_AZURE_ENDPOINT",
                "http://127.0.0.1:" + port + "/" + AZURE_ACCOUNT);
    }

    /** The variables of a user who has rclone on the PATH, and no configuration for it. */
    public static Map<String, String> withRclone(Path home) {
        return Map.of("PATH", Parts.path("rclone").getParent() + ":/usr/bin:/bin", "HOME", home.toString());
    }

    /** The port on 127.0.0.1. */
    public int port() {
        return port;
    }

    /** {@code http://127.0.0.1:PORT}. */
    public String endpoint() {
        return "http://127.0.0.1:" + port;
    }

    @Override
    public void close() {
        part.kill();
        Run.close(folder);
    }
}
