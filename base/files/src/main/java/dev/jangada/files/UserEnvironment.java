package dev.jangada.files;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Environment variables as the user set them.
 *
 * <p>The launcher starts Java with {@code LC_ALL=C.UTF-8}, because Java decodes paths, arguments and variables in the
 * character set of the locale, which is often ASCII under cron, ssh or in a container. The original value is in
 * {@code JANGADA_LC_ALL}. It decides the language, and child processes get it back.
 */
public final class UserEnvironment {

    private static final String GIVEN = "JANGADA_LC_ALL";

    /** The credentials that only a repository or etcd needs. */
    private static final Pattern OF_BACKUPS =
            Pattern.compile("(RCLONE|RESTIC_REST|B2)_.*|(JANGADA|RESTIC|ETCDCTL)_PASSWORD|ETCDCTL_USER");

    /** Where S3 clients, rclone and restic find the credentials of a cloud. {@code OS_} and {@code ST_} are those of OpenStack Swift. */
    private static final Pattern OF_CLOUDS =
            Pattern.compile("(AWS|AZURE|OS|OCI)_.*|ST_(AUTH|USER|KEY)|GOOGLE_(APPLICATION_CREDENTIALS|ACCESS_TOKEN)");

    private UserEnvironment() {}

    /** The variables of this process with the user's original locale. */
    public static Map<String, String> variables() {
        var variables = new HashMap<>(System.getenv());
        restoreLocale(variables);
        return Map.copyOf(variables);
    }

    /**
     * Prepares the environment of a child process: restores the user's locale and removes the passphrase of the
     * repository.
     *
     * @param variables the environment of a {@link ProcessBuilder}
     */
    public static void prepareForChild(Map<String, String> variables) {
        restoreLocale(variables);
        variables.remove("JANGADA_PASSWORD");
    }

    /** Removes all credentials of repositories, their storage and etcd, for a program that has no use for a cloud account. */
    public static void removeSecrets(Map<String, String> variables) {
        removeBackupSecrets(variables);
        variables.keySet().removeIf(OF_CLOUDS.asMatchPredicate());
    }

    /** As {@link #removeSecrets}, but keeps the variables of cloud accounts, which a program may need to reach or install a cluster. */
    public static void removeBackupSecrets(Map<String, String> variables) {
        variables.keySet().removeIf(OF_BACKUPS.asMatchPredicate());
    }

    private static void restoreLocale(Map<String, String> variables) {
        String given = variables.remove(GIVEN);
        if (given == null) {
            return;
        }
        if (given.isEmpty()) {
            variables.remove("LC_ALL");
        } else {
            variables.put("LC_ALL", given);
        }
    }
}
