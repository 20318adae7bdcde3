package org.eeoutbox.console;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.internal.consumer.InboxOnlyConsumer;
import org.eeoutbox.internal.consumer.InboxOnlyConsumer.Caller;
import org.eeoutbox.internal.consumer.InboxOnlyConsumer.Failures;
import org.eeoutbox.operations.ConsumerView;
import org.eeoutbox.operations.EventView;

/**
 * Says where to look for the failed events of consumers that only have the inbox. It prints no replay command, since only the user
 * knows from when on the inbox has a consumer's events, and a replay of earlier ones repeats their effects.
 */
record InboxOnlyAdvice(List<InboxOnlyConsumer> consumers) {

    static InboxOnlyAdvice of(List<InboxCounts> inboxes) {
        List<InboxOnlyConsumer> consumers = new ArrayList<>();
        for (InboxCounts inbox : inboxes) {
            if (inbox instanceof InboxOnlyConsumer.Source source) {
                consumers.addAll(source.inboxOnlyConsumers());
            }
        }
        return new InboxOnlyAdvice(consumers);
    }

    /** One notice for each consumer that has failed recently on this node. */
    List<String> notices(Instant now) {
        return consumers.stream().flatMap(each -> notice(each, now).stream()).toList();
    }

    Optional<String> noticeOf(String consumer, Instant now) {
        return find(consumer).flatMap(found -> notice(found, now));
    }

    private static Optional<String> notice(InboxOnlyConsumer consumer, Instant now) {
        Failures failures = consumer.failures();
        if (failures == null) {
            return Optional.empty();
        }
        String subject =
                (consumer.caller() == Caller.MESSAGE_DRIVEN_BEAN ? "the message-driven bean '" : "the consumer '")
                        + consumer.name() + "'";
        String first = Templates.format(failures.first()) + " UTC";
        String last = Templates.relative(failures.last(), now);
        String what = failures.count() == 1
                ? "1 call of " + subject + " failed on this node at " + first + ", " + last + "."
                : failures.count() + " calls of " + subject + " have failed on this node since " + first
                        + ", the latest " + last + ".";
        String next =
                switch (consumer.caller()) {
                    case MESSAGE_DRIVEN_BEAN ->
                        "The broker redelivers a failed message, and may then move it to its dead-letter queue.";
                    case REACTIVE_MESSAGING ->
                        "The outbox does not keep these events: the channel's connector may redeliver them, dead-letter them or stop.";
                    case APPLICATION ->
                        "The outbox does not keep these events: the code that calls the consumer decides what happens to them.";
                };
        return Optional.of(what + " " + next + " Check this server's log for the cause.");
    }

    /** For a consumer without a record of an event. It needs no recent failure, which may have been another node's. */
    Optional<String> whereIs(ConsumerView view) {
        if (view.state() != ConsumerView.State.UNKNOWN) {
            return Optional.empty();
        }
        return find(view.name()).map(consumer -> switch (consumer.caller()) {
            case MESSAGE_DRIVEN_BEAN -> deadLetters("the message-driven bean");
            case REACTIVE_MESSAGING ->
                "If its call failed, the channel's connector may have dead-lettered the message or stopped.";
            case APPLICATION -> "If its call failed, the code that called it decided what happened to the event.";
        });
    }

    /**
     * For an event without any known consumer. Empty unless a message-driven bean of this application may have received it.
     *
     * @param destinations where the nodes publish each channel, as far as they have reported it
     */
    Optional<String> whereIs(EventView event, Map<String, String> destinations) {
        String beans = consumers.stream()
                .filter(each -> each.caller() == Caller.MESSAGE_DRIVEN_BEAN)
                .map(each -> "'" + each.name() + "'")
                .collect(Collectors.joining(" or "));
        // A connector that does not name its kind of broker is reported as "other".
        boolean mayUseJms = event.channel()
                .map(destinations::get)
                .map(destination -> destination.startsWith("jms") || destination.startsWith("other"))
                .orElse(true);
        if (beans.isEmpty() || !mayUseJms || event.publishedAt().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(deadLetters("the message-driven bean " + beans));
    }

    private static String deadLetters(String bean) {
        return "If " + bean
                + " failed on this event, look in the broker's dead-letter queue. The message may also still"
                + " be in its queue. An event from before the bean was @Idempotent has no record either, and a replay"
                + " would repeat its effect.";
    }

    private Optional<InboxOnlyConsumer> find(String name) {
        return consumers.stream().filter(each -> each.name().equals(name)).findFirst();
    }
}
