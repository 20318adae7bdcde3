package org.eeoutbox.relay.delivery.route;

/** What an event's tenant is at one delivery. Only an active one is entered. */
public enum TenantState {
    /** Also for an application without tenants. */
    ACTIVE,
    /** Its login or the application's catalogue fails. Its events wait, and use no attempts. */
    UNAVAILABLE,
    /** The application says that it has left. Its events are dropped. */
    RETIRED,
    /** The event names none, or one that does not exist. It fails, and is kept. */
    UNKNOWN
}
