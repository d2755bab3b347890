/**
 * The model test: years of simulated nights, in which the real operations meet faults and are compared with an independent record. See
 * docs/design/model-test.md. It needs no real server, and must not ask the product's catalog what should be stored.
 */
@NullMarked
package dev.jangada.operations.model;

import org.jspecify.annotations.NullMarked;
