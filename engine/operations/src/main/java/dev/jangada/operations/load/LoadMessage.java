package dev.jangada.operations.load;

import dev.jangada.problem.Message;

/** Why a database dump is not loaded. */
enum LoadMessage implements Message {
    LOAD_NOT_A_DUMP,
    LOAD_UNKNOWN_FORMAT,
    LOAD_NO_POD,
    LOAD_NOT_SAVED,
    LOAD_NO_SAVED_DUMP
}
