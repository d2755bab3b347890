package dev.jangada.kube.model.transform;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Replaces the beginning, or any part, of the names of images. Thread-safe. */
final class ImageNames {

    private final NameMapping prefixes;
    private final NameMapping texts;

    ImageNames(Map<String, String> prefixes, Map<String, String> texts) {
        this.prefixes = new NameMapping(prefixes);
        this.texts = new NameMapping(texts);
    }

    NameMapping prefixes() {
        return prefixes;
    }

    NameMapping texts() {
        return texts;
    }

    /** A prefix may name the registry that the image leaves out. */
    String replace(String image) {
        for (String name : List.of(inFull(image), image)) {
            var longest = prefixes.names().keySet().stream()
                    .filter(prefix -> begins(name, prefix))
                    .max(Comparator.comparingInt(String::length));
            if (longest.isPresent()) {
                return prefixes.map(longest.get())
                        + name.substring(longest.get().length());
            }
        }
        return texts.names().keySet().stream()
                .filter(image::contains)
                .findFirst()
                .map(text -> image.replace(text, texts.map(text)))
                .orElse(image);
    }

    /** Replaces an image that the values of a chart have in two fields. */
    void replaceParts(ObjectNode image) {
        String registry = image.path("registry").asText("");
        String name = (registry.isEmpty() ? "" : registry + "/")
                + image.path("repository").asText("");
        String replaced = replace(name);
        int slash = replaced.indexOf('/');
        if (replaced.equals(name)) {
            return;
        }
        if (!registry.isEmpty() && slash > 0) {
            image.put("registry", replaced.substring(0, slash)).put("repository", replaced.substring(slash + 1));
        } else {
            image.put("repository", replaced);
        }
    }

    /** A colon before a slash is a port, so it belongs to another registry. */
    private static boolean begins(String name, String prefix) {
        return name.startsWith(prefix) && name.substring(prefix.length()).matches("|/.*|[:@][^/]*");
    }

    /** Source: splitDockerDomain in github.com/distribution/reference. */
    private static String inFull(String image) {
        int slash = image.indexOf('/');
        if (slash < 0) {
            return image.isEmpty() ? image : "docker.io/library/" + image;
        }
        return image.substring(0, slash).matches("localhost|.*[.:].*") ? image : "docker.io/" + image;
    }
}
