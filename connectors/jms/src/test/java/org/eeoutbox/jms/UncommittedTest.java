package org.eeoutbox.jms;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSException;
import jakarta.jms.TextMessage;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.jms.Uncommitted.Step;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UncommittedTest {
    private final JmsReceiver receiver =
            new JmsReceiver(new JmsSource(new JmsSettings("in", name -> Optional.empty(), name -> name)));
    private long now;
    private Uncommitted messages = begin(1000, false);

    @Test
    void aSlowCallDelaysTheCommitButNotTheReceiving() throws Exception {
        ack(100);
        ReceivedMessage slow = receive("", 1);
        assertThat(messages.next()).isEqualTo(Step.WAIT);
        assertThat(after(Duration.ofSeconds(1))).isEqualTo(Step.RECEIVE);

        messages.respond(slow, true);
        ack(99);
        ReceivedMessage last = receive("", 1);
        assertThat(messages.next()).isEqualTo(Step.WAIT);
        assertThat(after(Duration.ofSeconds(1))).as("a longer wait").isEqualTo(Step.WAIT);
        messages.respond(last, true);
        assertThat(messages.next()).isEqualTo(Step.COMMIT);
    }

    @Test
    void aFewSlowCallsAreCommittedAfterHalfAMinute() throws Exception {
        ack(1);
        assertThat(messages.next()).isEqualTo(Step.RECEIVE);
        assertThat(after(Duration.ofSeconds(30))).isEqualTo(Step.COMMIT);
    }

    @Test
    void nothingIsReceivedNearTheTransactionTimeout() throws Exception {
        receive("", 1);
        assertThat(after(Duration.ofMinutes(29))).isEqualTo(Step.RECEIVE);
        assertThat(after(Duration.ofMinutes(1))).isEqualTo(Step.WAIT);
    }

    @Test
    void unackedMessagesAreLimitedInNumberAndSize() throws Exception {
        ReceivedMessage large = receive("x".repeat(16 << 20), 1);
        assertThat(messages.next()).isEqualTo(Step.WAIT);
        messages.respond(large, true);
        for (int i = 0; i < 1000; i++) {
            assertThat(messages.next()).isEqualTo(Step.RECEIVE);
            receive("", 1);
        }
        assertThat(messages.next()).isEqualTo(Step.WAIT);
    }

    @ParameterizedTest
    @CsvSource({"1, false, 2, COMMIT", "1000, true, 2, COMMIT", "1000, false, 2, RECEIVE", "1000, false, 3, COMMIT"})
    void noMessageFollowsARedeliveredOneTowardsTheDeadLetterQueue(
            int maxUnacked, boolean nacks, int deliveries, Step expected) throws Exception {
        messages = begin(maxUnacked, nacks);
        messages.respond(receive("", deliveries), true);
        assertThat(messages.next()).isEqualTo(expected);
    }

    @Test
    void theBrokersLimitCountsAckedMessagesTooAndOutlastsASlowCall() throws Exception {
        messages = begin(1000, false, 100);
        ReceivedMessage slow = receive("", 1);
        ack(98);
        assertThat(messages.next()).isEqualTo(Step.RECEIVE);
        ack(1);
        assertThat(messages.next()).isEqualTo(Step.WAIT);
        assertThat(after(Duration.ofMinutes(1))).isEqualTo(Step.WAIT);
        assertThat(after(Duration.ofMinutes(1))).isEqualTo(Step.WAIT);

        messages.respond(slow, true);
        assertThat(messages.next()).isEqualTo(Step.COMMIT);
    }

    private Uncommitted begin(int maxUnacked, boolean holdsSuccessors) {
        return begin(maxUnacked, holdsSuccessors, Integer.MAX_VALUE);
    }

    private Uncommitted begin(int maxUnacked, boolean holdsSuccessors, int maxMessages) {
        Map<String, String> values = Map.of("max-unacked", "" + maxUnacked, "hold-successors", "" + holdsSuccessors);
        return new Uncommitted(
                new JmsSettings("in", name -> Optional.ofNullable(values.get(name)), name -> name),
                maxMessages,
                true,
                () -> now);
    }

    private Step after(Duration time) {
        now += time.toNanos();
        return messages.next();
    }

    private void ack(int count) throws JMSException {
        for (int i = 0; i < count; i++) {
            messages.respond(receive("", 1), true);
        }
    }

    private ReceivedMessage receive(String text, int deliveries) throws JMSException {
        Map<String, Object> answers = Map.of(
                "getText",
                text,
                "getPropertyNames",
                Collections.enumeration(List.of("JMSXDeliveryCount")),
                "getObjectProperty",
                deliveries,
                "getJMSRedelivered",
                deliveries > 1,
                "getJMSTimestamp",
                0L);
        var message = (TextMessage) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {TextMessage.class},
                (self, method, arguments) -> answers.get(method.getName()));
        messages.add(new ReceivedMessage(message, new Assignment(), receiver, (each, ack) -> {}));
        return messages.poll();
    }
}
