package org.eeoutbox.kafka;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Finds the partition whose next record exhausts the heap inside the client's poll, which names neither. After such a failure,
 * every partition is a suspect until it has been read further, or to its end. The suspects are fetched one at a time, and one
 * that fails in its turn is paused for a minute, so that the others go on. Outlives a consumer, and is confined to the polling
 * thread.
 */
final class HugeRecordSearch {
    private static final Duration TURN = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMinutes(1);

    private static final class Suspect {
        /** The first offset that has not been received; empty until the consumer has a position. */
        private OptionalLong offset = OptionalLong.empty();

        /** When it has last failed in its turn. */
        private OptionalLong failedAt = OptionalLong.empty();
    }

    private final OwnedPartitions partitions;
    private final LongSupplier clock;
    private final Map<TopicPartition, Suspect> suspects = new HashMap<>();
    private @Nullable TopicPartition fetched;
    private String advice = "";

    HugeRecordSearch(OwnedPartitions partitions, LongSupplier clock) {
        this.partitions = partitions;
        this.clock = clock;
    }

    /** Call it while the failed consumer still has its partitions. The advice is a sentence for operators. */
    void pollFailed(String advice) {
        this.advice = advice;
        Suspect inTurn = fetched == null ? null : suspects.get(fetched);
        if (inTurn != null) {
            inTurn.failedAt = OptionalLong.of(clock.getAsLong());
        } else {
            partitions.ids().forEach(id -> suspects.putIfAbsent(id, new Suspect()));
        }
        fetched = null;
        review();
    }

    /** Chooses the suspect for the next poll among those that are not paused anyway, and returns all others. */
    Set<TopicPartition> toPause(Set<TopicPartition> paused) {
        review();
        fetched = null;
        if (suspects.isEmpty()) {
            return Set.of();
        }
        List<TopicPartition> owned = owned();
        List<TopicPartition> due =
                owned.stream().filter(id -> !paused.contains(id) && isDue(id)).toList();
        if (!due.isEmpty()) {
            fetched = due.get(Math.floorMod(clock.getAsLong() / TURN.toNanos(), due.size()));
        }
        Set<TopicPartition> others = new HashSet<>(owned);
        others.remove(fetched);
        return Collections.unmodifiableSet(others);
    }

    boolean isSearching() {
        return !suspects.isEmpty();
    }

    boolean isSuspect(TopicPartition id) {
        return suspects.containsKey(id);
    }

    /** Describes the suspects that this node owns; empty if there are none. */
    Optional<String> problem() {
        List<TopicPartition> owned = owned();
        for (TopicPartition id : owned) {
            Suspect suspect = suspects.get(id);
            if (suspect != null && suspect.failedAt.isPresent()) {
                String offset = suspect.offset.isPresent() ? " at offset " + suspect.offset.getAsLong() : "";
                return Optional.of("The partition " + id + " is blocked" + offset + ". " + advice);
            }
        }
        return owned.isEmpty()
                ? Optional.empty()
                : Optional.of("One of the partitions " + owned + " is blocked. " + advice);
    }

    private List<TopicPartition> owned() {
        return suspects.keySet().stream()
                .filter(id -> partitions.get(id) != null)
                .sorted(Comparator.comparing(TopicPartition::toString))
                .toList();
    }

    private boolean isDue(TopicPartition id) {
        Suspect suspect = suspects.get(id);
        Partition partition = partitions.get(id);
        if (suspect == null || partition == null) {
            return true;
        }
        // A failure closes the consumer, which drops the earlier records that still wait for their calls.
        boolean awaitsAcks = partition.bytes() > 0 && partition.next().equals(suspect.offset);
        return !awaitsAcks
                && (suspect.failedAt.isEmpty() || clock.getAsLong() - suspect.failedAt.getAsLong() >= PAUSE.toNanos());
    }

    private void review() {
        suspects.entrySet().removeIf(each -> isCleared(partitions.get(each.getKey()), each.getValue()));
    }

    private static boolean isCleared(@Nullable Partition partition, Suspect suspect) {
        OptionalLong next = partition == null ? OptionalLong.empty() : partition.next();
        if (partition == null || next.isEmpty()) {
            return false;
        }
        if (suspect.offset.isEmpty()) {
            suspect.offset = next;
        }
        return next.getAsLong() > suspect.offset.getAsLong() || partition.isReadToEnd();
    }
}
