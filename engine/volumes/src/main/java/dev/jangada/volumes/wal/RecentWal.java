package dev.jangada.volumes.wal;

import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.RecentFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.volumes.store.Tags;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The newest log of a cluster's databases, as {@link RecentFiles} named {@code CLUSTER-STREAM-SPAN}. Each takes one request, and no lock. */
public record RecentWal(Repository repository, String cluster) {

    private static final int ID_DIGITS = 16;

    /** What the name of a file says. */
    public record Name(String text, String stream, WalSpan span, long storedBytes) {}

    /** What a file has. */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record Content(WalStream stream, byte[] bytes) {}

    /** The beginning of the names of one kind of file. Those of the change log have the hash of the cluster's name alone. */
    public String prefix(String kind) {
        return Id.of((kind + "/" + cluster).getBytes(StandardCharsets.UTF_8))
                        .toString()
                        .substring(0, ID_DIGITS) + "-";
    }

    /** @param listing of all recent files */
    public List<Name> among(Map<String, Long> listing) {
        String prefix = prefix("wal");
        int spanAt = prefix.length() + ID_DIGITS + 1;
        var names = new ArrayList<Name>();
        listing.forEach((text, size) -> {
            if (text.startsWith(prefix) && text.length() > spanAt) {
                WalSpan.parse(text.substring(spanAt))
                        .ifPresent(span ->
                                names.add(new Name(text, text.substring(prefix.length(), spanAt - 1), span, size)));
            }
        });
        return names;
    }

    public void save(WalStream stream, WalSpan span, byte[] bytes) {
        var content = new ByteArrayOutputStream(bytes.length + 1024);
        content.writeBytes((String.join(" ", stream.tags(span)) + "\n").getBytes(StandardCharsets.UTF_8));
        content.writeBytes(bytes);
        RecentFiles files = repository.recent();
        files.save(prefix("wal") + stream.id() + "-" + span.text(), files.encrypt(content.toByteArray()));
    }

    /** Empty if the file is gone, is damaged, or is not what its name says. */
    Optional<Content> read(Name name) {
        byte[] content;
        try {
            content = repository.recent().read(name.text()).orElse(new byte[0]);
        } catch (MalformedException reportedByChecks) {
            return Optional.empty();
        }
        int end = 0;
        while (end < content.length && content[end] != '\n') {
            end++;
        }
        List<String> tags = List.of(new String(content, 0, end, StandardCharsets.UTF_8).split(" ", -1));
        byte[] bytes = Arrays.copyOfRange(content, Math.min(end + 1, content.length), content.length);
        return WalStream.of(tags)
                .filter(stream -> stream.id().equals(name.stream())
                        && tags.contains(Tags.tag("span", name.span().text())))
                .map(stream -> new Content(stream, bytes));
    }
}
