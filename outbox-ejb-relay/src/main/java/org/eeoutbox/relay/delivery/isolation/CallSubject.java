package org.eeoutbox.relay.delivery.isolation;

import java.util.function.Supplier;

/**
 * What the isolation rules need to know about the event of a call.
 *
 * @param usesDefaultPool whether the call would hold a connection of the default store, rather than one of a tenant's store
 * @param row identifies a parked copy
 */
public record CallSubject(Kind kind, String tenant, boolean usesDefaultPool, Object row, Supplier<Object> aggregate) {

    public static final String NO_TENANT = "";

    /** Whether a call is for a new event or a parked copy. All kinds except {@link #RETRY} are first calls. */
    public enum Kind {
        EVENT,
        /** An event that must not be parked without a call, or cannot be. */
        UNDIVERTABLE_EVENT,
        /** A copy that was parked without a call because its consumer was diverted. Its first call uses no attempt. */
        DIVERTED_COPY,
        /** A copy that has not been tried yet, and was parked for another reason than a diversion. */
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
