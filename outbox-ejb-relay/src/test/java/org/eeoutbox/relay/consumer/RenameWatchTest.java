package org.eeoutbox.relay.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.payload.UnmatchedProperties;
import org.eeoutbox.relay.delivery.TestLog;
import org.junit.jupiter.api.Test;

class RenameWatchTest {
    record Order(long amount, String coupon) {}

    private final AtomicInteger comparisons = new AtomicInteger();

    private RenameWatch finding(String... unknown) {
        return new RenameWatch((payload, type) -> {
            comparisons.incrementAndGet();
            return List.of(new UnmatchedProperties(Order.class, List.of("amount", "coupon"), List.of(unknown)));
        });
    }

    private static void check(RenameWatch watch, String type, String json) {
        watch.check(EventMetadata.of(Map.of("type", type), Map.of()), json.getBytes(UTF_8), Order.class, false);
    }

    @Test
    void comparesEachSequenceOfNamesOnce() {
        RenameWatch watch = finding();
        for (int i = 0; i < 100; i++) {
            check(watch, "placed", "{\"id\":\"a\\\":{" + i + "\",\"total\":" + i + "}");
        }
        assertThat(comparisons).hasValue(1);

        check(watch, "placed", "{\"id\":\"a\",\"amount\":1}");
        check(watch, "paid", "{\"id\":\"a\",\"amount\":1}");
        assertThat(comparisons).hasValue(3);
    }

    @Test
    void samplesPayloadsWhoseNamesNeverRepeat() {
        RenameWatch watch = finding();
        for (int i = 0; i < RenameWatch.MAX_SHAPES + 2 * RenameWatch.SAMPLE; i++) {
            check(watch, "placed", "{\"" + i + "\":1}");
        }
        assertThat(comparisons).hasValue(RenameWatch.MAX_SHAPES + 2);
    }

    @Test
    void logsALimitedNumberOfTypesAndNoNameThatLooksLikeData() {
        RenameWatch watch = finding("total", "ann@example.org", "4111111111111111", "a\nb");
        try (TestLog log = new TestLog()) {
            for (int i = 0; i < 2 * RenameWatch.MAX_TYPES; i++) {
                check(watch, "type" + i, "{}");
            }
            assertThat(log.lines("OUTBOX-353"))
                    .hasSize(RenameWatch.MAX_TYPES)
                    .allMatch(line -> line.contains("has 'total' and others (names withheld),"));
        }
    }

    @Test
    void aNullablePropertyThatNeverComesIsReportedLater() {
        RenameWatch watch = new RenameWatch(
                (payload, type) -> List.of(new UnmatchedProperties(Order.class, List.of("coupon"), List.of("code"))));
        try (TestLog log = new TestLog()) {
            for (int i = 1; i < RenameWatch.SAMPLE; i++) {
                check(watch, "placed", "{}");
            }
            assertThat(log.lines("OUTBOX-353")).isEmpty();

            check(watch, "placed", "{}");
            assertThat(log.lines("OUTBOX-353")).singleElement().asString().contains("lacks 'coupon' of");
        }
    }

    @Test
    void aFailingComparisonFailsNoDelivery() {
        RenameWatch watch = new RenameWatch((payload, type) -> {
            comparisons.incrementAndGet();
            throw new IllegalStateException();
        });
        check(watch, "placed", "{\"unterminated\\");
        assertThat(comparisons).hasValue(1);
    }
}
