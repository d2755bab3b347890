package dev.jangada.operations.model;

import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.repository.format.Id;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A host of a {@link FakeCluster}. It prints what Jangada's scripts would print, without starting a process. */
record FakeHost(String name, FakeCluster cluster, FakeTime time) implements ConnectedHost {
    static final String PKI = "/etc/kubernetes/pki";

    @Override
    public String address() {
        return "127.0.0.1";
    }

    @Override
    public ConnectedHost asRoot() {
        return this;
    }

    @Override
    public void close() {}

    @Override
    public CommandResult run(Command command, OutputStream output) {
        List<String> words = command.words();
        var errors = new StringBuilder();
        if (!words.equals(List.of("true"))) {
            int script = words.lastIndexOf("-c") + 2;
            List<String> arguments = words.subList(script + 1, words.size());
            try {
                String printed = switch (words.get(script)) {
                    case "facts.sh" -> "\n" + arguments.getFirst() + " end\n";
                    case "heartbeat.sh", "journal.sh", "lock.sh", "rancher.sh" -> "";
                    case "list-many.sh" -> listKeys();
                    case "read-many.sh" -> readKeys(arguments, errors);
                    case "node.sh" ->
                        arguments.getFirst().equals("paths")
                                ? arguments.stream()
                                        .skip(2)
                                        .map(path -> path + "\0\0\0")
                                        .collect(Collectors.joining())
                                : "";
                    case "images.sh" -> cluster.images.answer(name, arguments.getFirst(), command);
                    case "tree.sh" -> tree(arguments, command);
                    default -> throw new IllegalArgumentException("FakeHost does not know " + words.get(script));
                };
                output.write(printed.getBytes(StandardCharsets.ISO_8859_1));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return new CommandResult(0, new byte[0], errors.toString());
    }

    private String listKeys() {
        var listing = new StringBuilder();
        for (String directory : List.of("/etc", "/etc/kubernetes", PKI)) {
            listing.append(String.join(
                    "\0", "d", "755", "0", "root", "0", "root", "0", "1.5", "", directory.substring(1), ""));
        }
        cluster.hostKeys(name)
                .files()
                .forEach((file, content) -> listing.append(String.join(
                        "\0",
                        "f",
                        "600",
                        Integer.toString(content.text().length()),
                        "root",
                        "0",
                        "root",
                        "0",
                        seconds(content.modified()),
                        "",
                        PKI.substring(1) + "/" + file,
                        "")));
        return listing.toString();
    }

    private String readKeys(List<String> arguments, StringBuilder sums) {
        Map<String, String> keys = cluster.hostKeys(name).content();
        var printed = new StringBuilder();
        for (int i = 1; i < arguments.size(); i += 2) {
            String text = Objects.requireNonNull(keys.get(arguments.get(i).substring(PKI.length() + 1)));
            printed.append(text);
            sums.append(Id.of(text.getBytes(StandardCharsets.US_ASCII))).append("  -\n");
        }
        return printed.toString();
    }

    private String tree(List<String> arguments, Command command) throws IOException {
        String action = arguments.getFirst();
        String path = arguments.get(1);
        SortedMap<String, FakeDirectory.File> files =
                cluster.volumeAt(path).visible().files();
        var printed = new StringBuilder();
        switch (action) {
            case "inspect" ->
                printed.append(String.join(
                        "\0",
                        path,
                        "/\n",
                        "yes",
                        "open",
                        "0",
                        "0",
                        "1:1",
                        "ext4",
                        "4096",
                        "1000",
                        "900",
                        "900",
                        time.now().getEpochSecond() + ".000000000\n"));
            case "list" -> {
                printed.append("d 755 0 0 4096 8 2 1 1 1.5000000000 1.5000000000 \0\0");
                files.forEach((file, content) -> printed.append(
                        ("./" + file).matches(arguments.getLast())
                                ? "E " + file + "\0\0"
                                : "f 644 0 0 %d 8 1 1 %d %3$s %3$s %4$s\0\0"
                                        .formatted(
                                                content.text().length(),
                                                file.hashCode() & 0xffffff,
                                                seconds(cluster.volumeAt(path).listedTime(file, content.modified())),
                                                file)));
                printed.append("end 0\0\0");
            }
            case "mapped" -> printed.append("end\n");
            case "read" -> {
                try (InputStream names = command.input().open()) {
                    for (String file : new String(names.readAllBytes(), StandardCharsets.US_ASCII).split("\0", -1)) {
                        if (!file.isEmpty()) {
                            printed.append(tarEntry(file, files.get(file.replaceFirst("^\\./", ""))));
                        }
                    }
                }
                printed.repeat('\0', 1024);
            }
            default -> throw new IllegalArgumentException("FakeHost does not know tree.sh " + action);
        }
        return printed.toString();
    }

    /** As {@code find} prints a time. Without a fraction, the capture would wait a second for a coarse clock. */
    private static String seconds(Instant time) {
        return time.getEpochSecond() + ".%09d0".formatted(time.getNano() + 1);
    }

    /** An entry in the ustar format; without a file, that of a directory. */
    private static String tarEntry(String path, FakeDirectory.@Nullable File file) {
        String text = file == null ? "" : file.text();
        var header = new StringBuilder(path)
                .repeat('\0', 100 - path.length())
                .append("%07o\0%07o\0%07o\0%011o\0%011o\0".formatted(0644, 0, 0, text.length(), 0))
                .repeat(' ', 8)
                .append(file == null ? '5' : '0')
                .repeat('\0', 100)
                .append("ustar\0")
                .append("00");
        header.setLength(512);
        header.replace(148, 155, "%06o\0".formatted(header.chars().sum()));
        return header.append(text).repeat('\0', -text.length() & 511).toString();
    }
}
