package dev.jangada.operations.model;

import java.util.Map;

/**
 * What a backup or a recorded moment must restore for as long as it is listed.
 *
 * @param name for messages
 * @param volumes the files of each PVC that it restored when it was new: its own data, or earlier data
 */
record Promise(String name, Truth truth, Map<String, Map<String, String>> volumes) {}
