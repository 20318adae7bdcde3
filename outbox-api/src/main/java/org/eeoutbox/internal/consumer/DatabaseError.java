package org.eeoutbox.internal.consumer;

/** The kinds of database error that need different handling when a consumer's call fails. */
public enum DatabaseError {
    /** The transaction has lost a deadlock or a serialization conflict, and may well succeed if it is repeated at once. */
    CONFLICT,
    /** The database has ended the session, because its transaction has idled or lasted too long. */
    TRANSACTION_TIMEOUT,
    /** There is no connection, or the server is starting, stopping, out of resources or read-only. */
    UNAVAILABLE,
    /** The database has no storage left. This excludes a single statement that runs out of temporary space. */
    DISK_FULL,
    /** An error without special handling, such as a violated constraint, a trigger's error or a lock timeout. */
    OTHER
}
