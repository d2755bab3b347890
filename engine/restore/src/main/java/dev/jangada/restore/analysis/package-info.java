/**
 * Finds the consequences of planned writes: what controllers, admission plugins, operators and GitOps tools do next. Begin with {@link
 * dev.jangada.restore.analysis.ConsequenceAnalyzer}. The rules are listed by controller in {@code
 * docs/design/consequences.md}. Only reads the target, and must not use {@code plan} or {@code apply}.
 */
@NullMarked
package dev.jangada.restore.analysis;

import org.jspecify.annotations.NullMarked;
