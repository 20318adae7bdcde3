package org.eeoutbox.kafka;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Counts the partitions that a consumer group has divided among its members. If an application's nodes together hold fewer, the
 * group has another member. Confined to the polling thread.
 *
 * <p>Partitions that are added later do not count before the next assignment, since a classic group can take minutes to notice them.
 * With {@code group.protocol=consumer} the broker assigns them at once, and tells only the members that get one.
 */
final class GroupPartitions {

    /** After this time the other nodes have got their partitions too, and have reported them. */
    private static final long SETTLED_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final boolean classic;
    private @Nullable Long assignedAt;
    private int count;

    GroupPartitions(boolean classic) {
        this.classic = classic;
    }

    void assigned(long now) {
        assignedAt = now;
        count = Integer.MAX_VALUE;
    }

    /** A rebalance has begun, and can take as long as the group's slowest member. */
    void revoked() {
        assignedAt = null;
    }

    /** Returns the count after a survey, or 0 until the assignment has settled. */
    int after(Survey survey) {
        if (assignedAt == null || survey.failure() != null || !survey.beganAfter(assignedAt)) {
            return 0;
        }
        int found = survey.topics().values().stream()
                .mapToInt(Survey.Topic::partitions)
                .sum();
        if (found > count && !classic) {
            assigned(survey.startedAt());
        }
        count = Math.min(count, found);
        return survey.beganAfter(assignedAt + SETTLED_NANOS) ? count : 0;
    }
}
