/** The contract between the relay's delivery engine and the inbox of outbox-jpa. Not API. */
@NullMarked
package org.eeoutbox.internal.consumer;

import org.jspecify.annotations.NullMarked;
