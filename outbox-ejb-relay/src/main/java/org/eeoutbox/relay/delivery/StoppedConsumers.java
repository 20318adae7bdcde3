package org.eeoutbox.relay.delivery;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.internal.relay.CallReport;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.delivery.call.ChannelDeliveries;
import org.eeoutbox.relay.delivery.call.Recipient;

/** Reports the consumers that get no further call, because calls that do not return hold their threads or connections. Thread-safe. */
final class StoppedConsumers {

    private final Set<Recipient> logged = ConcurrentHashMap.newKeySet();

    /**
     * Describes which of these consumers are stopped by calls that do not return, with the fix. Ignores paused
     * consumers, which are not expected to make calls.
     */
    static Optional<String> describe(List<Recipient> consumers) {
        StringBuilder causes = new StringBuilder();
        for (Recipient consumer : consumers) {
            int calls = consumer.isolation().stoppingCalls();
            if (calls > 0 && !consumer.isPaused()) {
                causes.append(CallReport.ofStopped(consumer.name(), calls));
            }
        }
        return causes.isEmpty() ? Optional.empty() : Optional.of(causes + CallReport.RESTART);
    }

    void logChanges(String channel, ChannelDeliveries deliveries) {
        for (Recipient consumer : deliveries.recipients()) {
            int calls = consumer.isolation().stoppingCalls();
            if (calls > 0 && logged.add(consumer)) {
                ConsumerLog.STOPPED_BY_CALLS.log(
                        null, consumer.name(), channel, CallReport.countStopping(calls), CallReport.RESTART);
            } else if (calls == 0 && logged.remove(consumer)) {
                ConsumerLog.NO_LONGER_STOPPED.log(null, consumer.name(), channel);
            }
        }
    }
}
