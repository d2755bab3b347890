package dev.jangada.lab;

import java.io.IOException;
import java.util.Collections;
import java.util.Set;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lets a class or test with real servers wait for one of the machine's {@link ServerSlots}. With more of them than cores, the timeouts of the
 * product expire. JUnit finds this extension as a service, and does not count the wait towards a test's time limit.
 */
public final class ServerLimitExtension implements BeforeAllCallback, BeforeEachCallback {

    private static final Set<String> TAGS = Set.of("lab", "root");
    private static final ExtensionContext.Namespace SLOT = ExtensionContext.Namespace.create(ServerSlots.class);

    @Override
    public void beforeAll(ExtensionContext context) throws IOException, InterruptedException {
        takeSlot(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException, InterruptedException {
        takeSlot(context);
    }

    /** A test sees the slot of its class in the store, which frees it at the end. */
    private static void takeSlot(ExtensionContext context) throws IOException, InterruptedException {
        ExtensionContext.Store store = context.getStore(SLOT);
        if (!Collections.disjoint(context.getTags(), TAGS) && store.get(SLOT) == null) {
            store.put(SLOT, ServerSlots.OF_MACHINE.take());
        }
    }
}
