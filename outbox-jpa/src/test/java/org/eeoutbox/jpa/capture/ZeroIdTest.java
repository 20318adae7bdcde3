package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import org.eeoutbox.AggregateId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ZeroIdTest {

    record Primitive(@AggregateId long id) {}

    record OrderId(int value) {}

    record Wrapped(@AggregateId OrderId id) {}

    record Boxed(@AggregateId Long id) {}

    record Till(@AggregateId(allowZero = true) int number) {}

    record OfTill(@AggregateId Till till) {}

    record Text(@AggregateId String id) {}

    private final Logger logger = Logger.getLogger("org.eeoutbox.capture");
    private final List<String> warnings = new ArrayList<>();

    @BeforeEach
    void collectWarnings() {
        logger.setFilter(logged -> warnings.add(logged.getMessage()));
    }

    @AfterEach
    void stopCollecting() {
        logger.setFilter(null);
    }

    @Test
    void aZeroIsReportedOnceAndStillUsed() {
        readTwice(new Primitive(0), "0");
        readTwice(new Wrapped(new OrderId(0)), "0");
        readTwice(new Boxed(0L), "0");

        assertThat(warnings)
                .satisfiesExactly(
                        first -> assertThat(first).contains("OUTBOX-105", "Primitive", "em.flush()"),
                        second -> assertThat(second).contains("OUTBOX-105", "Wrapped"),
                        third -> assertThat(third).contains("OUTBOX-105", "Boxed", "allowZero"));
    }

    @Test
    void anIdThatWasAssignedIsNotReported() {
        readTwice(new Primitive(10), "10");
        readTwice(new Till(0), "0");
        readTwice(new OfTill(new Till(0)), "0");
        readTwice(new Text("0"), "0");

        assertThat(warnings).isEmpty();
    }

    private static void readTwice(Object event, String expected) {
        AggregateIdAccessor accessor = AggregateIdAccessor.of(event.getClass());
        assertThat(List.of(accessor.idOf(event), accessor.idOf(event))).containsOnly(expected);
        accessor.checkAssigned(expected, event.getClass(), false);
        accessor.checkAssigned(expected, event.getClass(), false);
    }
}
