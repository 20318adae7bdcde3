package org.eeoutbox.relay.engine;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.zip.CRC32;
import org.eeoutbox.OutboxMessage;

/**
 * How a relay works. The values are taken as they are; who reads them from somewhere checks them there.
 *
 * @param batchSize the most events of one claim, and the most that one worker has in flight
 * @param batchBytes the most bytes of payloads and headers that one worker holds, exceeded by at most one event; less if the heap is small
 * @param maxHold the longest that a shard's lock is held after its events were read
 * @param sendTimeout after which an unanswered send counts as failed; longer than the broker's client goes on trying,
 *     or a slow healthy send goes out twice
 * @param minDelay the back-off after a first failure
 * @param maxDelay the longest back-off
 * @param workers how many threads serve each channel
 * @param retry how often and when an event is tried again that fails through its own fault
 * @param policies of channels that are not served by {@link Policy#DEFAULT}
 * @param loneShardGrows whether the only shard with work may exceed the batch size, within its worker's memory
 */
public record RelayConfig(
        int batchSize,
        long batchBytes,
        Duration maxHold,
        Duration sendTimeout,
        Duration minDelay,
        Duration maxDelay,
        int workers,
        Retry retry,
        Map<String, Policy> policies,
        boolean loneShardGrows) {

    /** With a batch size that bounds every claim. */
    public RelayConfig(
            int batchSize,
            long batchBytes,
            Duration maxHold,
            Duration sendTimeout,
            Duration minDelay,
            Duration maxDelay,
            int workers,
            Retry retry,
            Map<String, Policy> policies) {
        this(batchSize, batchBytes, maxHold, sendTimeout, minDelay, maxDelay, workers, retry, policies, false);
    }

    /**
     * Copies the map.
     *
     * @param policies not null
     */
    public RelayConfig {
        policies = Map.copyOf(policies);
    }

    Policy policy(String channel) {
        return policies.getOrDefault(channel, Policy.DEFAULT);
    }

    /**
     * How one channel is served.
     *
     * @param skips whether the successors of an event in quarantine leave without it
     * @param maxRate the most events per second of this relay; 0 for no limit
     * @param rollout how many of a hundred aggregates are published; the events of the others wait
     */
    public record Policy(boolean skips, int maxRate, int rollout) {

        /** Successors wait, no limit, and all aggregates. */
        public static final Policy DEFAULT = new Policy(false, 0, 100);

        /** The same answer on every node, and for a larger share also to whatever a smaller one lets through. */
        boolean includes(OutboxMessage message) {
            if (rollout == 100) {
                return true;
            }
            CRC32 hash = new CRC32();
            hash.update((message.aggregateType() + '/' + message.aggregateId()).getBytes(StandardCharsets.UTF_8));
            return hash.getValue() % 100 < rollout;
        }
    }

    /**
     * The attempts of an event that fails through its own fault; other events do not wait for them.
     *
     * @param maxAttempts after so many it goes into quarantine
     * @param minDelay the back-off after the first
     * @param maxDelay the longest back-off
     */
    public record Retry(int maxAttempts, Duration minDelay, Duration maxDelay) {}
}
