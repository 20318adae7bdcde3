package org.eeoutbox.simulation.oracle;

import java.util.Locale;

/** A committed row that a consumer has inserted at that tick. */
public record Effect(Consumer consumer, Event event, long tick) {

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%5d       EFFECT %s %s", tick, event, consumer);
    }
}
