package dev.jangada.recovery.step;

import dev.jangada.hosts.procedure.Step;
import dev.jangada.recovery.addresses.NewAddresses;
import java.util.List;

/** Writes the addresses of new hosts into the restored objects that name the old ones. The result goes to the report. */
record UpdateAddresses(StepContext context) implements Step {

    @Override
    public void run() {
        new NewAddresses(context.plan().moved(), context.waiting())
                .update(context.scripts(context.controlPlaneNodes().getFirst()).root())
                .ifPresent(check -> context.evidence().add(List.of(check)));
    }
}
