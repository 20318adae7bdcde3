/**
 * JDBC plumbing that knows no table: the statement executor and local transactions.
 *
 * <p>{@code Sql} is the only class that prepares statements. {@code SqlRunner} borrows its connection from a pool. Claims use
 * {@code RelayTransaction} instead, because several of them can share a transaction. Capture and the inbox run their statements
 * in the application's transaction, through {@code CallerSql}.
 *
 * <p>Columns are read by name, except in results of one column and in the tuned statements of polls, claims and the backlog.
 */
@NullMarked
package org.eeoutbox.jpa.jdbc;

import org.jspecify.annotations.NullMarked;
