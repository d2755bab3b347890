package dev.jangada.volumes.database;

import dev.jangada.filetree.DatabaseKind;

/** A product for which Jangada has no script. Only a pause, a snapshot or a dump command of the user protects it. */
record RecognizedDatabase(DatabaseKind kind, String images) implements Database {}
