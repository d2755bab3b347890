package dev.jangada.drill;

import dev.jangada.drill.programs.Program;
import dev.jangada.drill.programs.ProgramSource;
import dev.jangada.drill.sandbox.Sandbox;

/** Where a drill runs, and where its two programs come from. Every {@link dev.jangada.problem.Problem} means that it could not run. */
public interface DrillPlace {

    /**
     * Opens the sandbox, which the drill closes.
     *
     * @param databaseBytes the size of the etcd snapshot
     */
    Sandbox open(long databaseBytes);

    /** The source of a program. Called after {@link #open}. */
    ProgramSource source(Program program);
}
