package dev.jangada.recovery.volumes;

import dev.jangada.problem.Problem;
import java.util.List;

/**
 * What a recovery has done with the container images of its backup.
 *
 * @param count how many were imported, counting each node
 * @param failures why others were not
 * @param alwaysPulling the workloads that need their registry anyway
 * @param command shows and helps the Pods that wait for an image
 */
public record ImportedImages(int count, List<Problem> failures, List<String> alwaysPulling, String command) {}
