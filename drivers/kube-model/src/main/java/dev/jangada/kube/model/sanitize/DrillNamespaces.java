package dev.jangada.kube.model.sanitize;

import java.util.regex.Pattern;

/** Recognizes the namespaces in which drills start workloads. Nothing in them is restored, and their deletion is no loss. */
public final class DrillNamespaces {

    /** Their names begin with it, and end like those of Jangada's other temporary objects. */
    public static final String PREFIX = "drill";

    private static final Pattern NAME = Pattern.compile(PREFIX + "-jangada-\\p{XDigit}{8}");

    private DrillNamespaces() {}

    /** Whether a namespace is one of them. */
    public static boolean includes(String namespace) {
        return namespace.startsWith(PREFIX) && NAME.matcher(namespace).matches();
    }
}
