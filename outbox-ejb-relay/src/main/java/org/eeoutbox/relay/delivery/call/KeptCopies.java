package org.eeoutbox.relay.delivery.call;

import java.util.Optional;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.consumer.ConsumerSettings.UnknownTypes;
import org.eeoutbox.relay.consumer.OwnTopic;
import org.eeoutbox.relay.consumer.TypedConsumer;
import org.eeoutbox.relay.delivery.park.ParkedCopy;
import org.eeoutbox.relay.delivery.park.RecordedFailure;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;

/**
 * Decides which parked copies this node must leave to another version of their consumer. Thread-safe.
 *
 * <p>A method that is gone may return, as after the rollback of a release. So a copy whose call may have failed stays until the
 * method returns, an operator discards the copy, or {@code unknown-types=skip} is set. Its aggregate's later copies wait behind it.
 * A copy that has had no call is treated like a new event of its type, so that a sound canary that was killed blocks nothing.
 *
 * @param others the consumer's channel as the other nodes have it
 */
public record KeptCopies(TypedConsumer consumer, CopiesForOthers others) {

    /** Why a copy stays; empty if this node delivers or skips it. May block. */
    public Optional<String> whyKept(Claimed claimed) {
        OutboxEvent copy = claimed.event();
        OutboxMessage message = copy.message();
        if (ReprocessRequest.isMarked(message.headers())) {
            return takes(copy) || isMissedSubtype(message)
                    ? Optional.empty()
                    : Optional.of("It is to be reprocessed, and the consumer of the deployment that found it does not"
                            + " take its type.");
        }
        String method = message.headers().get(ParkedCopy.METHOD);
        boolean forOtherNode = ParkedCopy.FOR_OTHER_NODE.equals(method);
        ConsumerChannel channel = consumer.channel();
        if (takes(copy)) {
            return forOtherNode ? whyKeptOnOwnTopic(message) : Optional.empty();
        }
        boolean skips = channel.settings().unknownTypes() == UnknownTypes.SKIP;
        if (method != null && !forOtherNode && !others.knowsOtherNodes()) {
            return skips
                    ? Optional.empty()
                    : Optional.of("It was parked for " + method
                            + ", and the consumer of the deployment that found it does not take it.");
        }
        if (!skips && mayHaveFailed(claimed)) {
            return Optional.of((claimed.attempts() > 0 ? "Its call has failed" : "Its call may have failed")
                    + ", and the deployment that found it has no method for " + OwnTopic.describe(metadataOf(copy))
                    + ".");
        }
        if (method == null) {
            return Optional.empty();
        }
        return channel.isLocal() ? channel.whyUnknown(copy) : whyKeptOnOwnTopic(message);
    }

    private Optional<String> whyKeptOnOwnTopic(OutboxMessage copy) {
        return consumer.channel().ownTopic().whyKept(consumer, ParkedCopy.metadata(copy.headers()));
    }

    /** A direct call's failure leaves no trace in its copy, so a method's own copy counts as failed unless it is marked. */
    private boolean mayHaveFailed(Claimed claimed) {
        OutboxEvent copy = claimed.event();
        String method = copy.message().headers().get(ParkedCopy.METHOD);
        boolean hasError = claimed.attempts() > 0 || claimed.errorKind().isPresent();
        if (method != null) {
            return hasError || !(method.equals(ParkedCopy.FOR_OTHER_NODE) || RecordedFailure.isUntried(copy.message()));
        }
        // This copy was parked only to keep the order. It can fail without a call, but a later release may have called
        // it.
        return claimed.errorKind().equals(Optional.of(Failed.UNKNOWN_TYPE))
                || (hasError && others.hadMethod(consumer, metadataOf(copy), copy.occurredAt()));
    }

    /** Missed events are selected by their type, so they include the subtypes that the consumer ignores. */
    private boolean isMissedSubtype(OutboxMessage request) {
        return !ReprocessRequest.repeatsEffect(request.headers())
                && consumer.types()
                        .filter(types -> types.contains(request.type()))
                        .isPresent();
    }

    private boolean takes(OutboxEvent copy) {
        try {
            return consumer.methodFor(metadataOf(copy)).isPresent();
        } catch (RuntimeException unreadable) {
            return true; // The copy's delivery will fail, and report the cause.
        }
    }

    private EventMetadata metadataOf(OutboxEvent copy) {
        ConsumerChannel channel = consumer.channel();
        Envelope event = ReprocessRequest.isMarked(copy.message().headers())
                ? CopyDelivery.requested(copy, channel, /* source= */ "")
                : new Envelope(ParkedCopy.metadata(copy.message().headers()), null);
        return channel.identify(event).metadata();
    }
}
