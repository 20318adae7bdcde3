/**
 * One set of outbox tables: their names, the check of their schema, their channels and shards, and how their rows are read.
 * The subpackages build on this, in the order {@code state}, {@code copies}, {@code backlog} and {@code relay}.
 */
package org.eeoutbox.jpa.store;
