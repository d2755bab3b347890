package dev.jangada.recovery.step;

import dev.jangada.concurrent.Interruption;
import dev.jangada.hosts.procedure.Step;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.proof.Check;
import dev.jangada.recovery.proof.ProofMessage;
import dev.jangada.recovery.proof.VolumeChecks;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Gives the nodes their container images while all API servers are stopped. A failure does not end the recovery, because the registries may work. */
record ImportImages(StepContext context) implements Step {

    @Override
    public void run() {
        Instant begun = Instant.now();
        try {
            context.evidence()
                    .add(VolumeChecks.of(context.volumeData()
                            .importImages(progress -> context.waiting()
                                    .listener()
                                    .accept(progress, Duration.between(begun, Instant.now())))));
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            context.evidence().add(List.of(Check.unknown(Check.Subject.IMAGES, ProofMessage.IMAGES_UNKNOWN, problem)));
        }
    }
}
