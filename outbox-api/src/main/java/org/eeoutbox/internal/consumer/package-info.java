/** What the relay's delivery and the inbox of outbox-jpa agree on. Not API. */
@NullMarked
package org.eeoutbox.internal.consumer;

import org.jspecify.annotations.NullMarked;
