package org.eeoutbox.relay.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.eeoutbox.internal.consumer.CallOutcome;
import org.junit.jupiter.api.Test;

class DeliveredMessageTest {

    @Test
    void aCallThatOnlyLacksItsAckIsToldFromOneThatHangs() throws Exception {
        CallOutcome outcome = new CallOutcome(Object.class.getMethod("toString"));
        DeliveredMessage message = new DeliveredMessage("job", "Worker.on", outcome);
        FutureTask<Optional<Throwable>> call = new FutureTask<>(() -> {
            message.awaitAckOrNack();
            return outcome.failure();
        });
        Thread caller = new Thread(call);
        caller.start();
        try {
            await().until(() -> Call.awaitsAck(caller.getStackTrace()));
            assertThat(Call.awaitsAck(Thread.currentThread().getStackTrace())).isFalse();
        } finally {
            message.ack();
        }

        assertThat(call.get()).isEmpty();
    }
}
