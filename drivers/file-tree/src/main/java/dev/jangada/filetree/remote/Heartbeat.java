package dev.jangada.filetree.remote;

import dev.jangada.concurrent.Background;
import dev.jangada.concurrent.Backoff;
import dev.jangada.filetree.entry.BlockInput;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.HostScript;
import dev.jangada.problem.Problem;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Tells the watchdog of a command that Jangada still wants it. The streams of the command cannot do that, because they may stand still for
 * minutes. Commands on one host share one further command, which starts only when one of them has run for some time.
 */
final class Heartbeat implements AutoCloseable {

    private static final String WATCHDOG_SCRIPT = HostScript.text(Heartbeat.class, "watchdog.sh");
    private static final String HEARTBEAT_SCRIPT = HostScript.text(Heartbeat.class, "heartbeat.sh");
    private static final int BEATS_PER_TIMEOUT = 6;

    /** The senders of the hosts that run commands. sshd allows only ten commands on a connection. */
    private static final Map<Key, Sender> SENDERS = new HashMap<>();

    private record Key(ConnectedHost host, Duration timeout) {}

    /** The name of a process has at most 15 characters. */
    private final String name = "jangada" + UUID.randomUUID().toString().substring(0, 8);

    private final Key key;

    /** Begins to send heartbeats. The host ends the command after the timeout without one. */
    Heartbeat(ConnectedHost host, Duration timeout) {
        this.key = new Key(host, timeout);
        synchronized (SENDERS) {
            SENDERS.computeIfAbsent(key, Sender::new).names.add(name);
        }
    }

    /** The words that run a command under its watchdog. */
    List<String> watching(List<String> command) {
        return Stream.concat(
                        Stream.of("sh", "-c", WATCHDOG_SCRIPT, "watchdog.sh", name, seconds(key)), command.stream())
                .toList();
    }

    private static String seconds(Key key) {
        return Long.toString(key.timeout.toSeconds());
    }

    @Override
    public void close() {
        Sender sender;
        synchronized (SENDERS) {
            sender = SENDERS.get(key);
            if (sender == null || !sender.names.remove(name) || !sender.names.isEmpty()) {
                return;
            }
            SENDERS.remove(key);
        }
        sender.running.close();
    }

    private static final class Sender {
        final Set<String> names = ConcurrentHashMap.newKeySet();
        final Background<Boolean> running;
        private final Duration interval;

        Sender(Key key) {
            this.interval = key.timeout.dividedBy(BEATS_PER_TIMEOUT);
            var command = new Command(
                    List.of("sh", "-c", HEARTBEAT_SCRIPT, "heartbeat.sh", seconds(key)), this::lines, Pipe.NO_LIMIT);
            this.running = Background.start(() -> keepSending(key.host, command));
        }

        private boolean keepSending(ConnectedHost host, Command command) {
            while (true) {
                Backoff.sleep(interval);
                try {
                    var _ = host.run(command, OutputStream.nullOutputStream());
                } catch (Problem problem) {
                    // If this goes on, the commands end, and report it.
                    System.getLogger(Heartbeat.class.getName()).log(System.Logger.Level.DEBUG, "heartbeat", problem);
                }
            }
        }

        private InputStream lines() {
            return new BlockInput() {
                private boolean isFirst = true;

                @Override
                protected ByteBuffer nextBlock() {
                    Backoff.sleep(isFirst ? Duration.ZERO : interval);
                    isFirst = false;
                    return StandardCharsets.US_ASCII.encode(String.join("|", names) + "\n");
                }
            };
        }
    }
}
