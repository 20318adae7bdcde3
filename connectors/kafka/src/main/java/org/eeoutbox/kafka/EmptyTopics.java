package org.eeoutbox.kafka;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The topics whose owned partitions have never had a record. By default a broker creates the topic that a consumer asks for, so
 * this is all that shows of a misspelt name. It is no failure, since a new topic looks the same. Confined to the polling thread.
 */
final class EmptyTopics {

    private static final int WARN_AFTER_MINUTES = 5;

    private final ReceiverSettings settings;
    private final Map<String, Long> emptySince = new HashMap<>();
    private final Set<String> warnedOf = new HashSet<>();

    EmptyTopics(ReceiverSettings settings) {
        this.settings = settings;
    }

    void surveyed(Survey survey, Set<TopicPartition> owned) {
        if (settings.pattern().isPresent()) {
            return;
        }
        Map<String, List<TopicPartition>> byTopic =
                owned.stream().collect(Collectors.groupingBy(TopicPartition::topic));
        byTopic.values()
                .removeIf(ids -> ids.stream().anyMatch(id -> survey.ends().getOrDefault(id, -1L) != 0));
        emptySince.keySet().retainAll(byTopic.keySet());
        for (String topic : byTopic.keySet()) {
            long since = emptySince.computeIfAbsent(topic, name -> survey.startedAt());
            if (survey.startedAt() - since >= TimeUnit.MINUTES.toNanos(WARN_AFTER_MINUTES) && warnedOf.add(topic)) {
                KafkaLog.NEVER_A_RECORD.log(settings.channel(), WARN_AFTER_MINUTES, topic);
            }
        }
    }

    /** The end of the channel's details, or nothing. */
    String remark() {
        return emptySince.isEmpty()
                ? ""
                : "; no record was ever written to this node's part of '"
                        + String.join("', '", new TreeSet<>(emptySince.keySet())) + "'";
    }
}
