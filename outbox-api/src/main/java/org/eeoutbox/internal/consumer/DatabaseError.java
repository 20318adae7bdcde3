package org.eeoutbox.internal.consumer;

/** What a database's error means for the call that has met it. */
public enum DatabaseError {
    /** The transaction has lost a deadlock or a serialization conflict, and may well succeed if it is repeated at once. */
    CONFLICT,
    /** The database has ended the session, because its transaction has idled or lasted too long. */
    TRANSACTION_TIMEOUT,
    /** There is no connection, or the server is starting, stopping, out of resources or read-only. */
    UNAVAILABLE,
    /** The database cannot store anything more. Temporary space that one statement has used up is not meant. */
    DISK_FULL,
    /** Anything else, such as a violated constraint, a trigger's error or a lock timeout. */
    OTHER
}
