package org.eeoutbox.relay.engine;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.jspecify.annotations.NullMarked;

/** A destination whose client answers each send with a stage, which completes normally with the broker's ack. */
@NullMarked
@FunctionalInterface
public interface BrokerDestination extends Destination {

    /** Begins to send one event. */
    CompletionStage<Void> publish(OutboxEvent event);

    /** Begins to send a replayed event, which the broker must not drop as a duplicate. */
    default CompletionStage<Void> replay(OutboxEvent event) {
        return publish(event);
    }

    /** Carries out {@link #sendAll}, and returns a stage for each event. */
    default List<CompletionStage<Void>> publishAll(List<OutboxEvent> events) {
        throw new UnsupportedOperationException("This destination does not pipeline.");
    }

    @Override
    default Sends open(Supplier<List<List<Claimed>>> chains) {
        return (row, result) -> report(row.isReplay() ? replay(row.event()) : publish(row.event()), result);
    }

    @Override
    default void sendAll(List<OutboxEvent> events, List<? extends Consumer<SendResult>> results) {
        List<CompletionStage<Void>> sends = publishAll(events);
        for (int i = 0; i < events.size(); i++) {
            report(sends.get(i), results.get(i));
        }
    }

    private static void report(CompletionStage<Void> send, Consumer<SendResult> result) {
        send.whenComplete((acked, failure) -> result.accept(SendResult.of(failure)));
    }
}
