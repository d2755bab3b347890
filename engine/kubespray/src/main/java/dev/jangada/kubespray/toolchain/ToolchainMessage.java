package dev.jangada.kubespray.toolchain;

import dev.jangada.problem.Message;

/** The messages about Kubespray and Python on this machine. */
enum ToolchainMessage implements Message {
    /** Progress: release, URL. */
    FETCHING,
    /** Progress: Ansible, release. */
    INSTALLING,
    /** A program cannot be started: program, reason. */
    NO_PROGRAM,
    /** Kubespray cannot be fetched: release, URL, what Git says. */
    NOT_FETCHED,
    /** A directory is no checkout: directory, what Git says. */
    NO_CHECKOUT,
    /** A checkout has another commit: directory, its commit, release, right commit. */
    OTHER_COMMIT,
    /** Files of a checkout are changed: directory, release. */
    CHANGED_CHECKOUT,
    /** No suitable Python: release, versions, what was found. */
    NO_PYTHON,
    /** Python cannot make an environment: version, what it says. */
    NO_ENVIRONMENT,
    /** Packages cannot be installed: what pip says, log file. */
    NOT_INSTALLED,
    /** The directory cannot be written: directory, reason. */
    UNWRITABLE,
    COMMIT_NEEDED
}
