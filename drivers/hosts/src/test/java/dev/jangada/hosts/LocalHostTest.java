package dev.jangada.hosts;

import org.junit.jupiter.api.Tag;

/** Runs the contract without a connection, so that it tells faults of commands and files from those of SSH. */
@Tag("gate")
@Tag("hosts")
class LocalHostTest extends ConnectedHostContract {

    private final ConnectedHost host = new LocalHost();

    @Override
    protected ConnectedHost host() {
        return host;
    }
}
