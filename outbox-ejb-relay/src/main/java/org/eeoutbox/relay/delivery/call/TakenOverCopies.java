package org.eeoutbox.relay.delivery.call;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.relay.delivery.park.ConsumerParking;
import org.eeoutbox.relay.delivery.park.FormerQueue;
import org.eeoutbox.relay.delivery.park.ParkedCopy;
import org.eeoutbox.relay.delivery.route.Aggregates.Aggregate;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.engine.OvertakenException;
import org.jspecify.annotations.Nullable;

/** Keeps the order among an aggregate's copies that are parked under a consumer's present and former names. */
record TakenOverCopies(Recipient consumer, ConsumerParking parking) {

    private static final Duration BEHIND_OTHER_NAME = Duration.ofSeconds(2);

    /** The queue of the former consumer name under which a copy was parked; null if it was not parked under a former name. */
    @Nullable
    FormerQueue queueOf(OutboxEvent copy) {
        return parking.former().stream()
                .filter(each -> each.parking().channel().equals(copy.channel()))
                .findFirst()
                .orElse(null);
    }

    /** Why the consumer is not called for a copy; empty if it is. */
    Optional<CallVerdict> examine(LocalRow copy, Route route) {
        OutboxMessage message = copy.event().message();
        FormerQueue own = queueOf(copy.event());
        Route.Queue queue =
                new Route.Queue(copy.store(), new Aggregate(message.aggregateType(), message.aggregateId()));
        boolean inTurn = message.ordered() && !copy.isReplay() && route.admitted();
        if (inTurn && followsAnother(own, route, queue, new EventOrder(message.headers()))) {
            Exception reason = new RetryAfterException(
                    "Earlier events of its aggregate are parked under another name of its consumer.",
                    BEHIND_OTHER_NAME);
            return Optional.of(new Failure(CallVerdict.Kind.WAIT, consumer.name(), reason, BEHIND_OTHER_NAME));
        }
        if (own == null) {
            return Optional.empty();
        }
        if (wasTakenByItself(message)) {
            consumer.consumer().drop(route.event().metadata(), route.scope());
            return Optional.of(CallVerdict.DONE);
        }
        if (inTurn && isForConsumer(message) && own.isOvertaken(route, queue, message)) {
            Exception reason = new OvertakenException(consumer.name(), own.name());
            return Optional.of(new Failure(CallVerdict.Kind.PERMANENT, consumer.name(), reason));
        }
        return Optional.empty();
    }

    /** Where the events do not show their order, a former name's copies come before those of the present one. */
    private boolean followsAnother(@Nullable FormerQueue own, Route route, Route.Queue queue, EventOrder copy) {
        for (FormerQueue other : parking.former()) {
            EventOrder next =
                    other.equals(own) ? null : other.next(route, queue).orElse(null);
            if (next != null && (own == null ? !copy.arrivedBefore(next) : next.arrivedBefore(copy))) {
                return true;
            }
        }
        return own != null && parking.first(queue).stream().anyMatch(next -> next.arrivedBefore(copy));
    }

    /**
     * Whether a copy only preserved the order for one bean, while another bean that is now part of the same consumer handled the
     * event. Delivering that copy would repeat the event.
     */
    private boolean wasTakenByItself(OutboxMessage copy) {
        String taker = copy.headers().get(ParkedCopy.TAKEN_BY);
        List<FormerQueue> former = parking.former();
        return consumer.name().equals(taker)
                || former.stream().anyMatch(each -> each.name().equals(taker));
    }

    private static boolean isForConsumer(OutboxMessage copy) {
        return !copy.headers().containsKey(ParkedCopy.TAKEN_BY);
    }
}
