package org.eeoutbox.internal.operations;

import java.time.Instant;
import java.util.Optional;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;

/** The filters that an operator has given, as options or as request parameters. */
public record Filters(
        Optional<String> tenant,
        Optional<String> channel,
        Optional<String> consumer,
        boolean includeParked,
        Optional<String> aggregateType,
        Optional<String> aggregateId,
        Optional<String> type,
        Optional<String> errorKind,
        Optional<Instant> from,
        Optional<Instant> until) {

    /**
     * The events in a state that match all filters.
     *
     * @param state where to look
     * @return the criteria
     */
    public EventCriteria in(EventState state) {
        EventCriteria criteria = EventCriteria.in(state);
        criteria = tenant.map(criteria::tenant).orElse(criteria);
        criteria = channel.map(criteria::channel).orElse(criteria);
        criteria = consumer.map(criteria::consumer).orElse(criteria);
        criteria = includeParked ? criteria.includeParked() : criteria;
        criteria = aggregateType.map(criteria::aggregateType).orElse(criteria);
        criteria = aggregateId.map(criteria::aggregateId).orElse(criteria);
        criteria = type.map(criteria::type).orElse(criteria);
        criteria = errorKind.map(criteria::errorKind).orElse(criteria);
        if (from.isEmpty() && until.isEmpty()) {
            return criteria;
        }
        return criteria.between(from.orElse(Instant.MIN), until.orElse(Instant.MAX));
    }
}
