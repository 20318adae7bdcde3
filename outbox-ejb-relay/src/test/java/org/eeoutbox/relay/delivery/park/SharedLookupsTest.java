package org.eeoutbox.relay.delivery.park;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.relay.delivery.park.SharedLookups.Group;
import org.eeoutbox.relay.delivery.route.Aggregates.Aggregate;
import org.junit.jupiter.api.Test;

class SharedLookupsTest {

    private final AtomicLong clock = new AtomicLong(1_000);
    private final SharedLookups lookups = new SharedLookups(clock::get);

    @Test
    void aMessageThatArrivesAfterALookupNeverUsesIt() {
        Group first = join("a");
        assertThat(join("b")).isSameAs(first);
        EmptyQueues before = first.queues().orElseThrow();

        Group later = join("a");
        join("c");

        assertThat(later.queues().orElseThrow()).isNotSameAs(before);
    }

    @Test
    void aLookupExpiresByTheTimeSinceItsFirstUse() {
        Group group = join("a");
        join("b");
        clock.addAndGet(10 * SharedLookups.VALIDITY.toNanos());
        EmptyQueues queues = group.queues().orElseThrow();

        clock.addAndGet(SharedLookups.VALIDITY.toNanos() - 1);
        assertThat(group.queues()).containsSame(queues);
        clock.incrementAndGet();
        assertThat(group.queues()).isEmpty();
    }

    @Test
    void aLoneMessageAsksForItself() {
        assertThat(join("a").queues()).isEmpty();
    }

    @Test
    void aGroupThatNobodyAsksStopsGrowing() {
        Group first = join("0");
        for (int i = 1; i < SharedLookups.MAX_AGGREGATES; i++) {
            assertThat(join(Integer.toString(i))).isSameAs(first);
        }

        assertThat(join("one more")).isNotSameAs(first);
    }

    private Group join(String id) {
        return lookups.join(new Aggregate("order", id));
    }
}
