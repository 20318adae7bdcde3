package org.eeoutbox.jpa.capture;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * A call of {@code fire} whose observers are running. Its event keeps the id, the time and the place of the call's beginning.
 *
 * @param place the {@linkplain TransactionCapture#nextPlace() place} among the transaction's events
 */
@NullMarked
record FireCall(Object event, String type, int place, UUID id, Instant time) {}
