/** PostgreSQL, with what only it has: lower bounds for claims, partitions and replication slots. */
@NullMarked
package org.eeoutbox.jpa.db.postgresql;

import org.jspecify.annotations.NullMarked;
