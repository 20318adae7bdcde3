package org.eeoutbox.bench.suite.capture;

/** What one transaction does, and what it is compared with. */
public enum Kind {
    PERSIST("hand-written `em.persist`", "persist", 1, null),
    PERSIST_AGAIN("the same in the `sql` application (noise)", "persist", 1, PERSIST),
    ENTITY_UNORDERED("one unordered event, `entity`", "unordered", 1, PERSIST),
    ENTITY_ORDERED("one ordered event, `entity`", "ordered", 1, PERSIST),
    UNORDERED("one unordered event, `sql`", "unordered", 1, PERSIST),
    ORDERED("one ordered event, `sql`", "ordered", 1, PERSIST),
    ORDER_BY_HAND("an order with a hand-written `em.persist`", "order-by-hand", 1, null),
    ORDER("an order with one ordered event", "order", 1, ORDER_BY_HAND),
    TEN_UNORDERED("ten unordered events", "unordered", 10, UNORDERED),
    TEN_ORDERED("ten ordered events of one aggregate", "ordered", 10, ORDERED),
    TEN_AGGREGATES("ten ordered events of ten aggregates", "aggregates", 10, ORDERED),
    KEY_BY_HAND("a consumer that inserts the key by hand", "key-by-hand", 1, null),
    IDEMPOTENT("the same consumer, `@Idempotent`", "idempotent", 1, KEY_BY_HAND),
    IDEMPOTENT_ORDERED("the same, of events whose order is checked", "idempotent-ordered", 1, KEY_BY_HAND);

    final String title;
    private final String path;
    private final int events;
    final Kind base;

    Kind(String title, String path, int events, Kind base) {
        this.title = title;
        this.path = path;
        this.events = events;
        this.base = base;
    }

    /** What it is compared with; a baseline is its own. */
    public Kind baseline() {
        return base == null ? this : base;
    }

    /** The value of {@code outbox.capture} in the application that runs it. */
    public String capture() {
        return switch (this) {
            case PERSIST_AGAIN, UNORDERED, ORDERED -> "sql";
            default -> "entity";
        };
    }

    /** The request that makes an application run such transactions. */
    public String request(int connections, int millis) {
        return "run?kind=" + path + "&events=" + events + "&threads=" + connections + "&millis=" + millis;
    }
}
