package dev.jangada.restore;

/**
 * Privileges that an object gives to others when it is written: a role, access to objects through a webhook, access to nodes.
 *
 * @param broad whether they amount to control of the cluster or a node, or are given to everyone
 * @param what who gets which privileges
 */
public record Grant(boolean broad, Reason what) {}
