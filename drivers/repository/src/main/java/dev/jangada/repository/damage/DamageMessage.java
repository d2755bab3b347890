package dev.jangada.repository.damage;

import dev.jangada.problem.Message;

/**
 * The messages for corrupt data. Each completes a sentence that names a file, pack or blob; in Portuguese all of these
 * are masculine.
 */
public enum DamageMessage implements Message {
    OTHER_CONTENT,
    UNAUTHENTIC,
    MISSING,
    LISTED_ONLY,
    NOT_GIVEN,
    ARCHIVED,
    TRUNCATED,
    TOO_SHORT,
    WRONG_LENGTH,
    EMPTY,
    UNKNOWN_ENCODING,
    TOO_LONG,
    NOT_DECOMPRESSED,
    NOT_A_CONFIGURATION,
    BAD_POLYNOMIAL,
    NOT_A_LOCK,
    NOT_A_SNAPSHOT,
    NOT_AN_INDEX,
    OLD_INDEX,
    PACK_WITHOUT_ID,
    IMPOSSIBLE_BLOB,
    NOT_A_TREE,
    SAME_NAMES,
    BAD_NAME,
    UNKNOWN_ENTRY,
    HEADER_LENGTH,
    HEADER_UNAUTHENTIC,
    HEADER_ENTRY,
    HEADER_BLOB_LENGTH,
    HEADER_NOT_INDEX,
    NOT_FILLED,
    BEYOND_END,
    IN_BLOB,
    NOT_JSON,
    NOT_SCRYPT,
    BAD_SCRYPT,
    NO_SALT_OR_KEY,
    BAD_TIME,
    BAD_KEY,
    AS_TOLD,
}
