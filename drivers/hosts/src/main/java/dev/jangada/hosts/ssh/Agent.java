package dev.jangada.hosts.ssh;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.sshd.agent.common.AbstractAgentProxy;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.OpenSshCertificate;
import org.apache.sshd.common.session.SessionContext;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;

/**
 * The user's {@code ssh-agent}, which signs with keys that never leave it. It is not forwarded to hosts.
 *
 * <p>Source: draft-miller-ssh-agent. The library knows the messages; its own connection needs a native library.
 */
final class Agent extends AbstractAgentProxy {

    private static final int LARGEST = 256 << 10;

    /** The agent may ask the user to confirm, or to touch a device. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(1);

    private final SocketChannel channel;
    private final Selector selector;
    private final HostSession session;

    /** What the agent has, as opposed to certificates from files. */
    private volatile Set<HostKey> held = Set.of();

    private Agent(SocketChannel channel, Selector selector, HostSession session) {
        super(null);
        this.channel = channel;
        this.selector = selector;
        this.session = session;
    }

    /** Connects to an agent for authentication at a host. */
    static Agent connect(Path socket, HostSession session) throws IOException {
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel.connect(UnixDomainSocketAddress.of(socket));
            channel.configureBlocking(false);
            Selector selector = Selector.open();
            channel.register(selector, SelectionKey.OP_READ);
            return new Agent(channel, selector, session);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /**
     * The agent's keys and certificates, and the certificate files for its keys. Those that the user named for this host come first, because
     * a host allows only a few attempts.
     */
    @Override
    public Iterable<? extends Map.Entry<PublicKey, String>> getIdentities() throws IOException {
        var identities = new LinkedHashMap<HostKey, PublicKey>();
        super.getIdentities().forEach(identity -> identities.put(HostKey.of(identity.getKey()), identity.getKey()));
        held = Set.copyOf(identities.keySet());
        SshTarget target = session.target();
        List<OpenSshCertificate> certificates = PublicKeyFiles.certificates(target);
        certificates.stream()
                .filter(certificate -> held.contains(HostKey.plain(certificate)))
                .forEach(certificate -> identities.putIfAbsent(HostKey.of(certificate), certificate));
        Set<HostKey> named = Stream.concat(
                        target.keyFiles().stream().flatMap(file -> PublicKeyFiles.ofIdentity(file).stream()),
                        certificates.stream())
                .map(HostKey::plain)
                .collect(Collectors.toSet());
        List<PublicKey> offered = identities.values().stream()
                .filter(key -> !target.keysOnly() || named.contains(HostKey.plain(key)))
                .sorted(Comparator.comparing(key -> !named.contains(HostKey.plain(key))))
                .toList();
        offered.forEach(session::noteIdentity);
        return offered.stream().map(key -> Map.entry(key, "")).toList();
    }

    @Override
    public Map.Entry<String, byte[]> sign(SessionContext context, PublicKey key, String algorithm, byte[] data)
            throws IOException {
        if (!(key instanceof OpenSshCertificate certificate)) {
            return super.sign(context, key, algorithm, data);
        }
        Map.Entry<String, byte[]> signature = held.contains(HostKey.of(key))
                ? super.sign(context, key, algorithm, data)
                : super.sign(
                        context, certificate.getCertPubKey(), KeyUtils.getSignatureAlgorithm(algorithm, key), data);
        // The agent names the algorithm of the plain key, and the library expects that of the certificate.
        return Map.entry(algorithm, signature.getValue());
    }

    @Override
    protected synchronized Buffer request(Buffer buffer) throws IOException {
        ByteBuffer request = ByteBuffer.wrap(buffer.array(), buffer.rpos(), buffer.available());
        while (request.hasRemaining()) {
            channel.write(request);
        }
        int length = read(Integer.BYTES).getInt();
        if (length <= 0 || length > LARGEST) {
            throw new IOException("the agent's answer has " + length + " bytes");
        }
        return new ByteArrayBuffer(read(length).array());
    }

    private ByteBuffer read(int length) throws IOException {
        ByteBuffer answer = ByteBuffer.allocate(length);
        while (answer.hasRemaining()) {
            int count = channel.read(answer);
            if (count < 0) {
                throw new EOFException("the agent has closed the connection");
            }
            if (count == 0 && selector.select(RESPONSE_TIMEOUT.toMillis()) == 0) {
                throw new SocketTimeoutException("the agent does not answer");
            }
            selector.selectedKeys().clear();
        }
        return answer.flip();
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen();
    }

    @Override
    public void close() throws IOException {
        selector.close();
        channel.close();
    }
}
