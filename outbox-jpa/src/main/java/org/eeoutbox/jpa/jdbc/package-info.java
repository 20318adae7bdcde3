/** JDBC plumbing that knows no table: the statement executor and local transactions. */
@NullMarked
package org.eeoutbox.jpa.jdbc;

import org.jspecify.annotations.NullMarked;
