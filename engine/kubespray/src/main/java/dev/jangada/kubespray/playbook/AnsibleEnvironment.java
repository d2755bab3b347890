package dev.jangada.kubespray.playbook;

import dev.jangada.files.UserEnvironment;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The environment of every Ansible process, so that all of them read an inventory in the same way. */
final class AnsibleEnvironment {

    /** How Kubespray's {@code ansible.cfg} makes Ansible read an inventory directory. */
    private static final Map<String, String> WITHOUT_CHECKOUT = Map.of(
            "ANSIBLE_INVENTORY_IGNORE", "~,.orig,.bak,.ini,.cfg,.retry,.pyc,.pyo,.creds,.gpg",
            "ANSIBLE_INVENTORY_IGNORE_REGEX", "artifacts,credentials",
            "ANSIBLE_TRANSFORM_INVALID_GROUP_CHARS", "ignore");

    private AnsibleEnvironment() {}

    /**
     * Sets the working directory and the environment of a process.
     *
     * @param python the interpreter of the Python environment that has Ansible
     * @param kubespray the checkout whose {@code ansible.cfg} applies
     */
    static void prepare(ProcessBuilder process, Path python, Optional<Path> kubespray) {
        Map<String, String> variables = process.environment();
        UserEnvironment.prepareForChild(variables);
        UserEnvironment.removeBackupSecrets(variables);
        // The user's settings for other playbooks would change Kubespray's, and playbooks must not get the S3
        // credentials.
        variables
                .keySet()
                .removeIf(name -> name.startsWith("ANSIBLE_") || name.startsWith("PYTHON") || name.startsWith("AWS_"));
        Path programs = python.resolveSibling("");
        variables.put("PATH", programs + ":" + variables.getOrDefault("PATH", "/usr/bin:/bin"));
        variables.put("VIRTUAL_ENV", programs.resolveSibling("").toString());
        // Ansible refuses any other encoding.
        variables.put("LC_ALL", "C.UTF-8");
        variables.put("PYTHONUNBUFFERED", "1");
        // Otherwise, Ansible continues without the hosts of a file that it cannot parse.
        variables.put("ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED", "True");
        variables.put("ANSIBLE_NOCOLOR", "1");
        process.directory(kubespray.orElse(Path.of("/")).toFile());
        kubespray.ifPresentOrElse(
                checkout -> variables.put(
                        "ANSIBLE_CONFIG", checkout.resolve("ansible.cfg").toString()),
                () -> variables.putAll(WITHOUT_CHECKOUT));
    }
}
