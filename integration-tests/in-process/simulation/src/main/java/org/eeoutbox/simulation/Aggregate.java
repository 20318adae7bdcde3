package org.eeoutbox.simulation;

/**
 * How the outbox knows an aggregate of the history. With tenants, {@code b} and {@code y} belong to a second one, and have
 * the same ids as {@code a} and {@code x}. A third has {@code q1.}, {@code q2.} and so on, with the ids of {@code p1.} and {@code p2.}.
 *
 * @param tenant empty in an application without tenants
 */
record Aggregate(String tenant, String id) {

    static final String FIRST_TENANT = "acme";

    static Aggregate of(String name, Settings settings) {
        if (!settings.hasTenants()) {
            return new Aggregate("", name);
        }
        if (name.startsWith("q")) {
            return new Aggregate("initech", name.replace('q', 'p'));
        }
        return switch (name) {
            case "b" -> new Aggregate("globex", "a");
            case "y" -> new Aggregate("globex", "x");
            default -> new Aggregate(FIRST_TENANT, name);
        };
    }

    /** The id in the tables, and the key of an outbox's Kafka record. */
    String storedId() {
        return tenant.isEmpty() ? id : tenant + '/' + id;
    }
}
