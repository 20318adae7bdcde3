package org.eeoutbox.bench.contenders;

import java.util.Locale;
import org.eeoutbox.bench.kit.Payloads;

/**
 * A backlog: committed events of about 1 KB that nobody has published yet.
 *
 * @param events how many
 * @param aggregates how many aggregates they belong to, in turn
 */
public record Work(int events, int aggregates) {

    /** SQL for the payload of the i-th event as text. */
    public String payload() {
        return Payloads.sql(aggregates);
    }

    public String size() {
        return String.format(Locale.ROOT, "%,d", events);
    }

    @Override
    public String toString() {
        return aggregates == 1
                ? size() + " events of one aggregate"
                : String.format(Locale.ROOT, "%,d events of %,d aggregates", events, aggregates);
    }
}
