package org.eeoutbox.relay.engine;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A nack that says who has failed. The engine judges the cause, and stores the name in front of the error. */
@NullMarked
public final class AttributedFailure extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient @Nullable RetryTerms terms;

    /** Wraps the failure of the named receiver. Without terms, the relay's own attempts apply. */
    public AttributedFailure(String receiver, Throwable cause, @Nullable RetryTerms terms) {
        super(receiver, cause, false, false);
        this.terms = terms;
    }

    @Nullable
    RetryTerms terms() {
        return terms;
    }
}
