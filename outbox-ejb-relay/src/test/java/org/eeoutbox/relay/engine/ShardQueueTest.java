package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("guard")
class ShardQueueTest {

    private static final ShardId SHARD = new ShardId("orders", 3);

    private final ShardQueue queue = new ShardQueue();
    private final Mailbox first = idle();
    private final Mailbox second = idle();

    private Mailbox idle() {
        Mailbox worker = new Mailbox();
        queue.add(worker);
        assertThat(queue.take(0, worker)).isNull();
        return worker;
    }

    /** Whoever has had work last may have come to rest between its bell and its way to the queue. */
    @Test
    void workThatNobodyTakesIsOfferedToAnother() {
        queue.ring(SHARD);
        assertRung(second);
        queue.ring(SHARD);
        assertRung(first);
        assertThat(queue.take(0, first).id).isEqualTo(SHARD);
    }

    /** The database's log tells of a commit before others see its rows. */
    @Test
    void whatMayNotBeVisibleYetIsLookedForAgain() {
        queue.ringTwice(SHARD, 30);
        Shard shard = queue.take(10, first);
        queue.release(shard, false);
        assertThat(queue.take(20, first)).isNull();
        assertThat(queue.untilNext(20)).isEqualTo(10);
        assertThat(queue.take(30, first)).isSameAs(shard);
        queue.release(shard, false);
        assertThat(queue.untilNext(40)).isEqualTo(Long.MAX_VALUE);
    }

    /** Whoever takes the shard may be busy when it is time to look again. */
    @Test
    void allKnowWhenToLookAgain() {
        queue.ringTwice(SHARD, 30);
        assertRung(first);
        assertRung(second);
    }

    @Test
    void twoShardsAreWorkForTwo() {
        queue.ring(SHARD);
        queue.ring(new ShardId("orders", 4));
        assertRung(first);
        assertRung(second);
    }

    private static void assertRung(Mailbox worker) {
        assertTimeoutPreemptively(Duration.ofSeconds(10), () -> worker.await(Long.MAX_VALUE));
    }
}
