package org.eeoutbox.internal.operations;

import java.time.Instant;
import java.util.StringJoiner;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.EventCriteria;

/**
 * Records a replay's filters in the detail of its audit entries, which distinguishes replays that have the same reason. The aggregate's
 * id is left out, because it may be personal data. So is the period's end, which each preview sets to the present.
 */
public final class ReplayFilters {
    private static final String PREFIX = " Filters: ";

    private ReplayFilters() {}

    /**
     * Describes the filters.
     *
     * @param criteria the replay's events
     * @return the last sentence of an entry's detail, after a space
     */
    public static String sentence(EventCriteria criteria) {
        StringJoiner filters = new StringJoiner(", ", PREFIX, ".");
        criteria.tenant().ifPresent(tenant -> filters.add("tenant '" + tenant + "'"));
        criteria.channel().ifPresent(channel -> filters.add("channel '" + channel + "'"));
        criteria.consumer().ifPresent(consumer -> filters.add("consumer '" + consumer + "'"));
        criteria.aggregateType().ifPresent(type -> filters.add("aggregate type '" + type + "'"));
        criteria.type().ifPresent(type -> filters.add("type '" + type + "'"));
        filters.add(criteria.from()
                .filter(Instant.EPOCH::isBefore)
                .map(from -> "from " + from)
                .orElse("from the beginning"));
        return filters.toString();
    }

    /**
     * Compares an entry's filters with a replay's.
     *
     * @param entry of a replay
     * @param criteria the events of another or the same replay
     * @return whether the entry names filters, and these are different
     */
    public static boolean differ(AuditEntry entry, EventCriteria criteria) {
        String detail = entry.detail().orElse("");
        return detail.contains(PREFIX) && !detail.endsWith(sentence(criteria));
    }
}
