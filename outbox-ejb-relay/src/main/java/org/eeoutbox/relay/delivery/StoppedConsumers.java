package org.eeoutbox.relay.delivery;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.internal.relay.CallReport;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.delivery.call.ChannelDeliveries;
import org.eeoutbox.relay.delivery.call.Recipient;

/** Reports the consumers that get no further call, because calls that do not return hold their threads or connections. Thread-safe. */
final class StoppedConsumers {

    private static final String REMEDY = "Restart the node, and set a timeout in the client that these calls wait for.";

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
                causes.append("The consumer '" + consumer.name() + "'" + CallReport.STOPPED_BY + count(calls) + ". ");
            }
        }
        return causes.isEmpty() ? Optional.empty() : Optional.of(causes + REMEDY);
    }

    void logChanges(String channel, ChannelDeliveries deliveries) {
        for (Recipient consumer : deliveries.recipients()) {
            int calls = consumer.isolation().stoppingCalls();
            if (calls > 0 && logged.add(consumer)) {
                ConsumerLog.STOPPED_BY_CALLS.log(null, consumer.name(), channel, count(calls), REMEDY);
            } else if (calls == 0 && logged.remove(consumer)) {
                ConsumerLog.NO_LONGER_STOPPED.log(null, consumer.name(), channel);
            }
        }
    }

    private static String count(int calls) {
        return LogText.count(calls, "call") + (calls == 1 ? " that does not return" : " that do not return");
    }
}
