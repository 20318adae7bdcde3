package org.eeoutbox.relay.delivery.route;

/** The state of an event's tenant at the time of a delivery. Consumers are called only for an active tenant. */
public enum TenantState {
    /** The tenant exists and is available, or the application has no tenants. */
    ACTIVE,
    /**
     * The tenant's database login or the application's {@code Tenants} bean fails. The tenant's events wait, and use no
     * attempts.
     */
    UNAVAILABLE,
    /** The application has retired the tenant, so its events are dropped. */
    RETIRED,
    /** The event names no tenant, or one that does not exist. Its delivery fails, and the event is not dropped. */
    UNKNOWN
}
