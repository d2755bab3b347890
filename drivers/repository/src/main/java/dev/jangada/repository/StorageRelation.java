package dev.jangada.repository;

/** Whether two addresses lead to the same files. */
public enum StorageRelation {
    /** They are one repository, or one is the volume data of the other or of its clone. */
    SAME,
    /** They are different repositories, or one is a clone of the other. */
    SEPARATE,
    /** They have the same repository ID, and nothing shows whether one is a clone. */
    UNDECIDED,
    /** No repository could be read at the other address. */
    UNREACHABLE
}
