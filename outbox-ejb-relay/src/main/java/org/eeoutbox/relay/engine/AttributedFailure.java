package org.eeoutbox.relay.engine;

import org.jspecify.annotations.NullMarked;

/** A nack that says who has failed. The engine judges the cause, and stores the name in front of the error. */
@NullMarked
public final class AttributedFailure extends Exception {

    private static final long serialVersionUID = 1L;

    /** Wraps the failure of the named receiver. */
    public AttributedFailure(String receiver, Throwable cause) {
        super(receiver, cause, false, false);
    }
}
