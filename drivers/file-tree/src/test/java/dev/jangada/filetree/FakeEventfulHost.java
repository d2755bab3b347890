package dev.jangada.filetree;

import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.ConnectedHost;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** A real host on which something happens at a chosen point of a transfer. */
final class FakeEventfulHost implements ConnectedHost {

    /** The actions of the script that were run. */
    final List<String> actions = Collections.synchronizedList(new ArrayList<>());

    private final ConnectedHost host;
    private final List<String> prefix = new ArrayList<>();
    private String watched = "";
    private long afterBytes;
    private int timesLeft;
    private Runnable event = () -> {};
    private long maxBytes = Long.MAX_VALUE;
    private boolean isSilent;

    FakeEventfulHost(ConnectedHost host) {
        this.host = host;
    }

    /** Runs an event before an action, or after this much of its output. */
    FakeEventfulHost on(String action, long bytes, int times, Runnable what) {
        watched = action;
        afterBytes = bytes;
        timesLeft = times;
        event = what;
        return this;
    }

    /** Drops the output and input of an action after this many bytes, without an error. */
    FakeEventfulHost cutting(String action, long bytes) {
        watched = action;
        maxBytes = bytes;
        return this;
    }

    /** Sends no heartbeats, like a workstation that sleeps. */
    FakeEventfulHost silent() {
        isSilent = true;
        return this;
    }

    /** Replaces a program with a script. */
    FakeEventfulHost with(TreeLab lab, String program, String script) {
        // Not in /tmp, which the volume covers. The server has a /run of its own.
        String bin = lab.sh(
                "/run",
                "cd \"$(mktemp -d -p /run)\"; cat >" + program + " <<'END'\n#!/bin/sh\n" + script
                        + "\nEND\nchmod +x *; pwd");
        prefix.addAll(List.of("sh", "-c", "PATH=$0:$PATH; exec \"$@\"", bin));
        return this;
    }

    /** Hides all programs but these. */
    FakeEventfulHost withOnly(TreeLab lab, String programs) {
        String bin = lab.newDirectory("for name in " + programs + "; do ln -s \"$(command -v $name)\" .; done");
        prefix.addAll(List.of("env", "PATH=" + bin));
        return this;
    }

    /** Ignores the mount option, as Linux does before 5.10. */
    FakeEventfulHost withoutNoSymFollow(TreeLab lab) {
        return with(lab, "mount", "case $* in *nosymfollow*) exit 32 ;; esac; exec /bin/mount \"$@\"");
    }

    /** Takes away the capabilities with which root accesses the files of others. Unlike a squashed root, it keeps its own UID. */
    FakeEventfulHost withoutRootPermissions() {
        prefix.addAll(List.of("setpriv", "--bounding-set=-dac_override,-dac_read_search,-fowner,-chown,-fsetid"));
        return this;
    }

    HostDirectory at(String path) {
        return HostDirectory.of(this, path);
    }

    @Override
    public CommandResult run(Command command, OutputStream output) {
        if (command.words().contains("heartbeat.sh")) {
            return isSilent ? new CommandResult(0, new byte[0], "") : host.run(command, output);
        }
        String action = command.words().get(command.words().indexOf("tree.sh") + 1);
        actions.add(action);
        var changed = new Command(
                Stream.concat(prefix.stream(), command.words().stream()).toList(), command.input(), command.limit());
        if (!action.equals(watched)) {
            return host.run(changed, output);
        }
        if (List.of("write", "patch").contains(action) && maxBytes < Long.MAX_VALUE) {
            return host.run(
                    changed.withInput(() ->
                            new ByteArrayInputStream(command.input().open().readAllBytes(), 0, (int) maxBytes)),
                    output);
        }
        boolean isDue = timesLeft-- > 0;
        if (isDue && afterBytes == 0) {
            event.run();
        }
        return host.run(changed, new OutputStream() {
            private long passed;

            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                if (isDue && passed < afterBytes && passed + length >= afterBytes) {
                    event.run();
                }
                output.write(bytes, offset, Math.clamp(maxBytes - passed, 0, length));
                passed += length;
            }
        });
    }

    @Override
    public String name() {
        return host.name();
    }

    @Override
    public String address() {
        return host.address();
    }

    @Override
    public ConnectedHost asRoot() {
        return this;
    }

    @Override
    public void close() {
        host.close();
    }
}
