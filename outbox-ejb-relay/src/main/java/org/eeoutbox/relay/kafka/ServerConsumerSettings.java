package org.eeoutbox.relay.kafka;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.spi.broker.ConsumerBinding.Settings;
import org.jspecify.annotations.NullMarked;

/** Brings an incoming channel of a server's Kafka connector as close to the guarantees of outbox-kafka as it allows. */
@NullMarked
record ServerConsumerSettings(Settings incoming) {

    static final String GROUP = "group.id";
    static final String LISTENER = "consumer-rebalance-listener.name";

    private static final String AUTO_COMMIT = "enable.auto.commit";
    private static final String COMMIT_STRATEGY = "commit-strategy";
    private static final String OFFSET_RESET = "auto.offset.reset";
    private static final String POLL_INTERVAL = "max.poll.interval.ms";

    /** SmallRye limits its queue only by count, to fewer than three polls. */
    private static final int RECORDS_PER_POLL = 20;

    /** The default attempts take up to nine minutes, during which Liberty's connector does not poll. */
    private static final int POLL_INTERVAL_MILLIS = 900_000;

    Map<String, String> defaults() {
        Map<String, String> defaults = new HashMap<>(Map.of("isolation.level", "read_committed"));
        if (isSmallRye()) {
            if (!startsAtTheEnd()) {
                defaults.put(LISTENER, RebalanceExtension.IDENTIFIER);
            }
            defaults.put("max.poll.records", Integer.toString(RECORDS_PER_POLL));
            // It would wait five seconds for the acks of records that the stopped consumers will never take.
            defaults.put("graceful-shutdown", "false");
        } else if (isLiberty() && incoming.hasLimitedAttempts()) {
            defaults.put(POLL_INTERVAL, Integer.toString(POLL_INTERVAL_MILLIS));
        }
        return defaults;
    }

    Map<String, String> overrides() {
        Map<String, String> overrides = new HashMap<>();
        if (commitsAutomatically()) {
            overrides.put(AUTO_COMMIT, "false");
            if (value(COMMIT_STRATEGY).filter("ignore"::equalsIgnoreCase).isPresent()) {
                // Nothing would commit any more.
                overrides.put(COMMIT_STRATEGY, "throttled");
            }
        }
        if (!incoming.attributes().containsKey(GROUP)) {
            // Assignments are looked up by the channel's attributes, which lack those of configuration maps.
            value(GROUP).ifPresent(group -> overrides.put(GROUP, group));
        }
        return overrides;
    }

    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (commitsAutomatically()) {
            warnings.add("'" + AUTO_COMMIT + "=true' is ignored, because it would commit events that have not been"
                    + " processed. Remove it.");
        }
        limitation()
                .ifPresent(
                        text -> warnings.add(text + ". To avoid that, set '" + MessagingKeys.incoming(incoming.name())
                                + "connector=outbox-kafka'. Give the channel the settings that it has from 'mp.messaging.connector."
                                + incoming.connector() + ".*' or a configuration map, above all group.id."));
        return warnings;
    }

    private Optional<String> limitation() {
        boolean readsAhead = incoming.concurrency().isPresent();
        String stale = "a node that has lost a partition still processes the events that it has read ahead";
        if (isLiberty()) {
            return Optional.of("liberty-kafka does not poll while events wait, so a call or its retries that outlast '"
                    + POLL_INTERVAL + "' expel this node from its group, and " + stale);
        } else if (!isSmallRye() || !readsAhead) {
            return Optional.empty();
        } else if (startsAtTheEnd()) {
            return Optional.of("'" + OFFSET_RESET + "' is not 'earliest', so " + stale);
        }
        return Optional.of(
                value(LISTENER).isPresent()
                        ? "the channel has its own rebalance listener, so " + stale
                        : "smallrye-kafka commits before the running calls have ended, so a rebalance repeats their"
                                + " events, and it limits its queue by records rather than bytes");
    }

    /** Events that a rebalance drops from a partition without a committed offset would then never come again. */
    private boolean startsAtTheEnd() {
        return !value(OFFSET_RESET).orElse("earliest").matches("(?i)earliest|none");
    }

    private boolean commitsAutomatically() {
        return incoming.isOn(AUTO_COMMIT)
                || value(AUTO_COMMIT).filter(Boolean::parseBoolean).isPresent();
    }

    private boolean isSmallRye() {
        return incoming.connector().equals("smallrye-kafka");
    }

    private boolean isLiberty() {
        return incoming.connector().contains("liberty");
    }

    /** SmallRye falls back on the channel's configuration map, and then on the default one. */
    private Optional<String> value(String attribute) {
        Optional<Object> value = Optional.ofNullable(incoming.attributes().get(attribute));
        if (isSmallRye()) {
            String own = incoming.attributes().getOrDefault("kafka-configuration", incoming.name());
            for (String map : List.of(own, "default-kafka-broker")) {
                value = value.or(
                        () -> Optional.ofNullable(incoming.maps().apply(map).get(attribute)));
            }
        }
        return value.map(String::valueOf);
    }
}
