package org.eeoutbox.relay.delivery.isolation;

import java.util.function.Supplier;

/**
 * What a consumer is to be called with.
 *
 * @param usesDefaultPool whether the call would hold a connection of the default store, rather than one of a listed store
 * @param row tells one parked copy from the others
 */
public record CallSubject(Kind kind, String tenant, boolean usesDefaultPool, Object row, Supplier<Object> aggregate) {

    public static final String NO_TENANT = "";

    /** All but the last are first calls. */
    public enum Kind {
        EVENT,
        /** An event that must not be parked without a call, or cannot be. */
        UNDIVERTABLE_EVENT,
        /** A copy that was parked in place of its event's direct call. Like that call, this one uses no attempt. */
        DIVERTED_COPY,
        /** Another copy that has not been tried. */
        NEW_COPY,
        /** A copy that has only waited, or that an operator has republished. */
        RESUMED_COPY,
        RETRY
    }

    CallSubject as(Kind other) {
        return new CallSubject(other, tenant, usesDefaultPool, row, aggregate);
    }

    boolean isCopy() {
        return kind != Kind.EVENT && kind != Kind.UNDIVERTABLE_EVENT;
    }

    boolean isRetry() {
        return kind == Kind.RETRY;
    }

    boolean hasTenant() {
        return !tenant.equals(NO_TENANT);
    }
}
