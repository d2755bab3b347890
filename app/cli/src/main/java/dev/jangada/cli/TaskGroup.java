package dev.jangada.cli;

import java.util.List;
import java.util.Locale;

/** The tasks by which {@code jangada --help} groups the commands. */
enum TaskGroup {
    START("setup", "demo"),
    BACK_UP("backup", "schedule", "volumes", "dump"),
    INSPECT("status", "serve", "get", "diff", "history", "etcd"),
    RESTORE("restore", "move", "images", "recover", "hosts", "certificates"),
    MANAGE("cluster", "repository", "config", "notify", "options", "completion");

    private final String commands;

    TaskGroup(String... commands) {
        this.commands = String.join(" ", commands);
    }

    /** The names of its commands, in the order of the help. */
    List<String> commands() {
        return List.of(commands.split(" "));
    }

    /** The key of its heading in the help texts. */
    String heading() {
        return "usage.task." + name().toLowerCase(Locale.ROOT);
    }
}
