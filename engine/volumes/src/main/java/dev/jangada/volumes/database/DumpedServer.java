package dev.jangada.volumes.database;

/** A server whose own method is the action {@code dump} of its script. */
public sealed interface DumpedServer extends DatabaseServer permits Mysql, Mongodb {}
