/** Begins, watches and resets the JTA transaction of a consumer's call, and proves that the database has committed it. */
@NullMarked
package org.eeoutbox.jpa.inbox.transaction;

import org.jspecify.annotations.NullMarked;
