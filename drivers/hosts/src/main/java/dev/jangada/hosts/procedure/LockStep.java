package dev.jangada.hosts.procedure;

import java.util.Optional;

/**
 * Locks a host against other procedures, and stores the plan there, so that another workstation can resume it.
 *
 * @param scripts runs scripts on the host
 * @param stalePlans if present, the lock of another procedure is removed if its stored plan matches this extended regular expression
 */
public record LockStep(HostScripts scripts, ProcedurePlan plan, Optional<String> stalePlans) implements Step {

    /** The {@linkplain StepKind#code code} of this step in every procedure. */
    public static final String CODE = "lock";

    /** The code of the step that calls {@link #release} in every procedure. */
    public static final String UNLOCK_CODE = "unlock";

    @Override
    public boolean isDone() {
        return script(scripts).test("is-taken");
    }

    @Override
    public void run() {
        script(scripts)
                .run(
                        stalePlans.isPresent() ? "take-again" : "take",
                        plan.toJson().toString(),
                        stalePlans.orElse(""));
    }

    @Override
    public void undo() {
        release(scripts);
    }

    /** Unlocks a host. Plan and journal stay there. */
    public static void release(HostScripts scripts) {
        script(scripts).run("release");
    }

    /** Whether the procedure has unlocked a host. */
    public static boolean isReleased(HostScripts scripts) {
        return script(scripts).test("is-released");
    }

    /** Whether no other procedure has locked a host. */
    static boolean isAvailable(HostScripts scripts) {
        return script(scripts).test("is-free");
    }

    private static HostScripts.Script script(HostScripts scripts) {
        return scripts.script(LockStep.class, "lock.sh");
    }
}
