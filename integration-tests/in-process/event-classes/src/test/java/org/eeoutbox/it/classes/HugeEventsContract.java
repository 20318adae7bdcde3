package org.eeoutbox.it.classes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.List;
import org.eeoutbox.AggregateId;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

/** What it takes to refuse an event does not grow with its payload. */
abstract class HugeEventsContract extends EventClassFixture {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int LIMIT = 1_000_000;

    @Outboxed(aggregate = "book", type = "book.printed", channel = "orders")
    public record Printed(@AggregateId String id, List<String> pages) {}

    @Test
    void aPayloadAtTheLimitIsPublishedAndOneByteMoreIsRefused(TestOutbox outbox) {
        int room = LIMIT - publish(outbox, book(1, 0)).length();

        assertThat(publish(outbox, book(1, room))).hasSize(LIMIT);
        assertThatThrownBy(() -> publish(outbox, book(1, room + 1)))
                .isInstanceOf(OutboxPayloadException.class)
                .hasMessageContaining("has 1000001 bytes; the limit is 1000000");
    }

    @Test
    void manyValuesAreRefused(TestOutbox outbox) {
        assertRefusedCheaply(outbox, book(10_000, 10_000));
    }

    @Test
    void oneLongValueIsRefused(TestOutbox outbox) {
        assertRefusedCheaply(outbox, book(1, 50_000_000));
    }

    private void assertRefusedCheaply(TestOutbox outbox, Printed huge) {
        publish(outbox, book(1, 1));
        long before = THREADS.getCurrentThreadAllocatedBytes();

        var refusal = assertThatThrownBy(() -> publish(outbox, huge));

        assertThat(THREADS.getCurrentThreadAllocatedBytes() - before).isLessThan(25L * LIMIT);
        refusal.isInstanceOf(OutboxPayloadException.class)
                .hasMessage(
                        "The payload of an event of type book.printed has more than 2000000 bytes; the limit is 1000000"
                                + " (outbox.payload.max-bytes). Send a reference to the data, or raise the limit here and at the broker.");
        assertThat(publish(outbox, book(1, 1))).contains("[\"x\"]");
        assertThat(outbox.published()).hasSize(2);
    }

    private static Printed book(int pages, int letters) {
        return new Printed("1", Collections.nCopies(pages, "x".repeat(letters)));
    }
}
