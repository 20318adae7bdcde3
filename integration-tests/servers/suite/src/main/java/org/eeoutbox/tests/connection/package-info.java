/** Consumers that commit, roll back or close the connection of their transaction. */
@NullMarked
package org.eeoutbox.tests.connection;

import org.jspecify.annotations.NullMarked;
