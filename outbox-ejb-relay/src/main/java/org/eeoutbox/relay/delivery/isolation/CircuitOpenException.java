package org.eeoutbox.relay.delivery.isolation;

import org.eeoutbox.OutboxException;

/** What operators see as the error of an event that an open circuit breaker has postponed. */
final class CircuitOpenException extends OutboxException {

    private static final long serialVersionUID = 1L;

    CircuitOpenException() {
        super("The consumer was not called, since its circuit breaker is open.", null);
    }
}
