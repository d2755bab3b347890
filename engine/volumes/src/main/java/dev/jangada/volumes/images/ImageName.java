package dev.jangada.volumes.images;

import dev.jangada.kube.model.Glob;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts the image of a container into the name that containerd has for it. */
public final class ImageName {

    private static final String HUB = "docker.io/";
    private static final String OFFICIAL = HUB + "library/";

    /** Nothing that matches can pass for an option or contain white space. */
    private static final Pattern REFERENCE = Pattern.compile(
            "(?:(?<host>localhost|[a-zA-Z0-9][a-zA-Z0-9-]*[.:][a-zA-Z0-9.:-]+|\\[[0-9a-fA-F:]+](?::\\d+)?)/)?"
                    + "(?<path>[a-z0-9][a-z0-9._/-]{0,255})(?<tag>:\\w[\\w.-]{0,127})?(?<digest>@sha256:[0-9a-f]{64})?");

    private ImageName() {}

    /** The full name, with a digest or else a tag; empty if no runtime would accept the text. */
    public static Optional<String> of(String reference) {
        Matcher parts = REFERENCE.matcher(reference);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String host = parts.group("host");
        String path = parts.group("path");
        boolean isOnHub = host == null || host.equals("docker.io") || host.equals("index.docker.io");
        String prefix = isOnHub ? (path.contains("/") ? HUB : OFFICIAL) : host + "/";
        return Optional.of(prefix
                + path
                + Objects.requireNonNullElse(
                        parts.group("digest"), Objects.requireNonNullElse(parts.group("tag"), ":latest")));
    }

    /** A full name without its tag or digest. */
    private static String repository(String name) {
        return name.replaceFirst("(@.*|:[^:/]*)$", "");
    }

    /** The name under which Pods find an image by its digest. */
    static String withDigest(String name, Descriptor root) {
        return repository(name) + "@" + root.digest();
    }

    /** Whether a pattern matches a full name as users write it: with or without its tag, and with or without the prefix of Docker Hub. */
    public static boolean matches(List<Glob> patterns, String name) {
        return Stream.of(name, name.replaceFirst("^docker\\.io/", ""), name.replaceFirst("^docker\\.io/library/", ""))
                .flatMap(form -> Stream.of(form, repository(form)))
                .anyMatch(form -> patterns.stream().anyMatch(pattern -> pattern.matches(form)));
    }
}
