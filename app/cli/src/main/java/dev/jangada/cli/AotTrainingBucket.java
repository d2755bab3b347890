package dev.jangada.cli;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The S3 bucket of the {@link AotTraining}, in memory. Without it, each command would spend seconds loading the classes of the client. */
final class AotTrainingBucket {

    static final String PATH = "/bucket";

    private static final Pattern PREFIX = Pattern.compile("[?&]prefix=([^&]*)");
    private static final Pattern RANGE = Pattern.compile("bytes=(\\d+)-(\\d+)");

    /** In a body, one character is one byte. */
    record Answer(int status, String body) {}

    private final Map<String, String> objects = new ConcurrentSkipListMap<>();

    /** @param range the header of that name; empty for all bytes */
    Answer answer(String method, String url, String range, String sent) {
        String key = url.substring(PATH.length()).replaceAll("^/|\\?.*", "");
        if (key.isEmpty()) {
            return url.contains("list-type") ? new Answer(200, list(url)) : error("NoSuchConfiguration");
        }
        return switch (method) {
            case "PUT" -> {
                objects.put(key, sent);
                yield new Answer(200, "");
            }
            case "DELETE" -> {
                objects.remove(key);
                yield new Answer(200, "");
            }
            default ->
                Optional.ofNullable(objects.get(key))
                        .map(all -> part(all, range))
                        .orElseGet(() -> error("NoSuchKey"));
        };
    }

    private static Answer part(String all, String range) {
        Matcher bounds = RANGE.matcher(range);
        return bounds.matches()
                ? new Answer(
                        206, all.substring(Integer.parseInt(bounds.group(1)), Integer.parseInt(bounds.group(2)) + 1))
                : new Answer(200, all);
    }

    private String list(String url) {
        Matcher found = PREFIX.matcher(url);
        String prefix = found.find() ? URLDecoder.decode(found.group(1), StandardCharsets.UTF_8) : "";
        return objects.entrySet().stream()
                .filter(object -> object.getKey().startsWith(prefix))
                .map(object ->
                        "<Contents><Key>%s</Key><Size>%d</Size><LastModified>2026-01-01T00:00:00Z</LastModified></Contents>"
                                .formatted(object.getKey(), object.getValue().length()))
                .collect(Collectors.joining(
                        "", "<ListBucketResult><IsTruncated>false</IsTruncated>", "</ListBucketResult>"));
    }

    private static Answer error(String code) {
        return new Answer(404, "<Error><Code>" + code + "</Code></Error>");
    }
}
