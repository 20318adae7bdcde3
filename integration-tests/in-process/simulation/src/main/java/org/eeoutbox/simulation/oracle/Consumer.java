package org.eeoutbox.simulation.oracle;

import java.util.Locale;

/** The consumers that a deployment can have. */
public enum Consumer {
    BILLING(Event.PLACED, true),
    /** What billing is renamed to. */
    INVOICING(Event.PLACED, true),
    MAILER(Event.PLACED, false),
    REFUNDS(Event.REFUNDED, true);

    private final String type;
    private final boolean inbox;

    Consumer(String type, boolean inbox) {
        this.type = type;
        this.inbox = inbox;
    }

    /** Whether it has a method for the event. */
    public boolean takes(Event event) {
        return type.equals(event.type());
    }

    boolean hasInbox() {
        return inbox;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
