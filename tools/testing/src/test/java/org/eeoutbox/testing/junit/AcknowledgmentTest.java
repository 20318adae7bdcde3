package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.reactive.messaging.Acknowledgment;
import org.eclipse.microprofile.reactive.messaging.Acknowledgment.Strategy;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who acks a consumer's {@code Message}. */
@Tag("smoke")
public class AcknowledgmentTest {

    private static final List<Thread.State> WAITS = List.of(Thread.State.WAITING, Thread.State.TIMED_WAITING);

    @Outboxed(aggregate = "job", type = "job", channel = "jobs")
    public record Job(@AggregateId String id) {}

    /** Hands its first message to a thread that nacks it once the outbox has seen the method return. */
    @Singleton
    public static class Worker {

        int calls;

        @Incoming("jobs")
        public CompletionStage<Void> on(Message<Job> job) {
            if (++calls > 1) {
                return job.ack();
            }
            Thread caller = Thread.currentThread();
            new Thread(() -> {
                        await().until(() -> WAITS.contains(caller.getState()));
                        job.nack(new IllegalStateException("The work has failed."));
                    })
                    .start();
            return CompletableFuture.completedStage(null);
        }
    }

    @Singleton
    public static class AnnotatedWorker extends Worker {
        @Override
        @Incoming("jobs")
        @Acknowledgment(Strategy.MANUAL)
        public CompletionStage<Void> on(Message<Job> job) {
            return super.on(job);
        }
    }

    public static class NeverAcks {
        @Incoming("jobs")
        public void on(Message<Job> job) {}
    }

    public static class AckedAfterwards {
        @Incoming("jobs")
        @Acknowledgment(Strategy.POST_PROCESSING)
        public void on(Message<Job> job) {}

        @Incoming("jobs")
        @Idempotent("jobs")
        public void once(Message<Job> job) {}

        @Incoming("jobs")
        @Acknowledgment(Strategy.POST_PROCESSING)
        public void payload(Job job) {}
    }

    public static class AcksFirst {
        @Incoming("jobs")
        @Acknowledgment(Strategy.PRE_PROCESSING)
        public void on(Job job) {}
    }

    public static class AcksNothing {
        @Incoming("jobs")
        @Acknowledgment(Strategy.NONE)
        public void on(Message<Job> job) {}
    }

    public static class ManualWithoutMessage {
        @Incoming("jobs")
        @Acknowledgment(Strategy.MANUAL)
        public void on(Job job) {}
    }

    public static class ManualWithInbox {
        @Incoming("jobs")
        @Idempotent("jobs")
        @Acknowledgment(Strategy.MANUAL)
        public void on(Message<Job> job) {}
    }

    private final Container container = new Container();

    @AfterEach
    void stop() {

        container.close();
    }

    @Test
    void aLateNackIsRetried() throws Exception {
        assertRetried(fireTo(Worker.class, Map.of()));
    }

    @Test
    void soIsItWithManualAcknowledgment() throws Exception {
        assertRetried(fireTo(AnnotatedWorker.class, Map.of()));
    }

    @Test
    void aForgottenAckFailsAtTheTimeoutWithItsFix() throws Exception {
        TestOutbox outbox = fireTo(NeverAcks.class, Map.of("outbox.consumer.timeout", "50ms"));

        assertThatThrownBy(outbox::relay).hasStackTraceContaining("@Acknowledgment(POST_PROCESSING)");
        assertThat(outbox.parked()).hasSize(1);
    }

    @Test
    void postProcessingAndTheInboxNeedNoAck() throws Exception {
        TestOutbox outbox = fireTo(AckedAfterwards.class, Map.of());
        outbox.relay();

        assertThat(outbox.published()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(classes = {AcksFirst.class, AcksNothing.class, ManualWithoutMessage.class, ManualWithInbox.class})
    void anIgnoredStrategyIsRefused(Class<?> consumer) {
        assertThatThrownBy(() -> fireTo(consumer, Map.of()))
                .hasStackTraceContaining(consumer.getName())
                .hasStackTraceContaining("which the outbox ignores")
                .hasStackTraceContaining("POST_PROCESSING");
    }

    private void assertRetried(TestOutbox outbox) {
        assertThatThrownBy(outbox::relay).hasRootCauseMessage("The work has failed.");
        outbox.relay();

        assertThat(worker().calls).isEqualTo(2);
        assertThat(outbox.pending()).isEmpty();
    }

    private Worker worker() {
        return container.beans().select(Worker.class).get();
    }

    private TestOutbox fireTo(Class<?> consumer, Map<String, String> settings) throws Exception {
        container.start(
                Deployment.of(AcknowledgmentTest.class).change(List.of(consumer, Job.class), List.of()), settings);
        TestOutbox outbox = new TestOutbox(container);
        outbox.inTransaction(() -> CDI.current().getBeanManager().getEvent().fire(new Job("1")));
        return outbox;
    }
}
