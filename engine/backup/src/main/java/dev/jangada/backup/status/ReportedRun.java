package dev.jangada.backup.status;

import java.time.Instant;
import java.util.Optional;

/**
 * The last scheduled run as the repository shows it, whichever machine made it.
 *
 * @param failure the step that did not succeed, and the code of its error
 */
public record ReportedRun(Instant begun, Optional<String> failure) {}
