package dev.jangada.server.http;

import java.nio.channels.SelectionKey;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.reactor.IOSession;
import org.apache.hc.core5.reactor.IOSessionListener;

/**
 * Finishes a TLS connection that one side has ended. The library can write nothing more to it, but does not always close it:
 *
 * <ul>
 *   <li>After HTTP/2 headers that are too large, it still asks whether it can write. That occupies a processor, and prevents the timeout.
 *   <li>After the client has ended, it keeps the connection for the answers in progress, which for a watch can take hours.
 *   <li>While HTTP/2 frames remain unsent, a timeout only adds one more.
 * </ul>
 */
final class ClosingConnections implements IOSessionListener {

    @Override
    public void outputReady(IOSession session) {
        if (session.getStatus() == IOSession.Status.CLOSING) {
            // The TLS layer still sends what it has buffered.
            session.close(CloseMode.GRACEFUL);
            session.clearEvent(SelectionKey.OP_WRITE);
        }
    }

    @Override
    public void timeout(IOSession session) {
        if (session.getStatus() == IOSession.Status.CLOSING) {
            session.close(CloseMode.IMMEDIATE);
        }
    }

    @Override
    public void connected(IOSession session) {}

    @Override
    public void startTls(IOSession session) {}

    @Override
    public void inputReady(IOSession session) {}

    @Override
    public void exception(IOSession session, Exception failure) {}

    @Override
    public void disconnected(IOSession session) {}
}
