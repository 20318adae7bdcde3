package org.eeoutbox.simulation;

/**
 * How the outbox knows an aggregate of the history. With tenants, {@code b} and {@code y} belong to a second one, and have
 * the same ids as {@code a} and {@code x}.
 *
 * @param tenant empty in an application without tenants
 */
record Aggregate(String tenant, String id) {

    static Aggregate of(String name, Settings settings) {
        if (!settings.hasTenants()) {
            return new Aggregate("", name);
        }
        return switch (name) {
            case "b" -> new Aggregate("globex", "a");
            case "y" -> new Aggregate("globex", "x");
            default -> new Aggregate("acme", name);
        };
    }

    /** The id in the tables, and the key of an outbox's Kafka record. */
    String storedId() {
        return tenant.isEmpty() ? id : tenant + '/' + id;
    }
}
