package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.SickConsumers.aggregates;
import static org.eeoutbox.tests.delivery.SickConsumers.log;

import java.util.List;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Test;

@OutboxTest(
        beans = SickConsumers.class,
        config = {SickConsumers.CHANNELS, "outbox.relay.backlog-share=25%"})
class BacklogShareTest extends SickConsumerCase {

    @Test
    void onADatabaseWithoutCountersTheStartNamesMaxRate() {
        nodes.start();

        assertThat(log("OUTBOX-208")).singleElement().asString().contains("PostgreSQL", "max-rate");
        List<String> some = aggregates("a", 3);
        fire("orders", some, 1);
        assertDrained(some, 1);
    }
}
