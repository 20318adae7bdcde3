/** What outbox-jpa shares with outbox-hibernate. Not API. */
@NullMarked
package org.eeoutbox.internal.persistence;

import org.jspecify.annotations.NullMarked;
