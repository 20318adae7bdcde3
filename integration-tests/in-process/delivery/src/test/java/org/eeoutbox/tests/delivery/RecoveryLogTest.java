package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.Retried.effects;
import static org.eeoutbox.tests.delivery.Retried.fail;

import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.delivery.Retried.Placed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An event that has failed gets one message when it succeeds, and the events behind it get none. */
@OutboxTest(
        beans = Retried.class,
        config = {
            "outbox.attempts.min-delay=1ms",
            "outbox.log.aggregate-id=true",
            "outbox.consumer.payments.on-failure=retry"
        })
@Tag("smoke")
class RecoveryLogTest {

    private static final Logger LOGGER = Logger.getLogger("org.eeoutbox");

    @Inject
    TestOutbox outbox;

    @Inject
    Event<Placed> placed;

    @Inject
    @Any
    Instance<Object> beans;

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord entry) {
            log.add(entry.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };
    private Nodes nodes;

    @BeforeEach
    void prepare() {
        Retried.reset();
        nodes = new Nodes(beans);
        LOGGER.addHandler(handler);
    }

    @AfterEach
    void stop() {
        nodes.close();
        LOGGER.removeHandler(handler);
    }

    /** After one failure the copy's first call succeeds. After two, its row has a failure of its own. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aParkedEvent(int failures) {
        fail("billed a1", failures, new IllegalStateException());
        outbox.inTransaction(() -> List.of("a1", "a2").forEach(name -> placed.fire(new Placed("a", name))));

        nodes.start();

        assertOneRecovery("orders");
    }

    @Test
    void aBrokersMessage() {
        fail("billed a1", 1, new IllegalStateException());

        nodes.start().receive("payments", List.of(Records.paid("a", 1), Records.paid("a", 2)));

        assertOneRecovery("payments");
    }

    private void assertOneRecovery(String channel) {
        eventually().until(() -> effects("billed").size() == 2);
        String failure = lines("OUTBOX-323").get(0);
        String event = failure.substring(failure.indexOf("failed on event ") + 16, failure.indexOf(" of channel"));

        assertThat(event).endsWith(", sequence 1, aggregate a)");
        assertThat(lines("OUTBOX-362"))
                .containsExactly("OUTBOX-362 Event " + event + " of channel '" + channel
                        + "' has been processed by the consumer 'billing' after all.");
        assertThat(lines("OUTBOX-")).noneMatch(line -> line.contains(channel + "@"));
    }

    private List<String> lines(String id) {
        return log.stream().filter(line -> line.startsWith(id)).toList();
    }
}
