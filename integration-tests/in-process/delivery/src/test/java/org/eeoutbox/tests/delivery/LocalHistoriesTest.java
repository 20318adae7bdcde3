package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Local calls that meet operators, other nodes and other deployments. */
@OutboxTest(
        beans = LocalHistoriesTest.App.class,
        config = {
            "outbox.relay.max-hold=1s",
            "outbox.attempts.min-delay=1ms",
            "outbox.consumer.jobs.spare-threads=0",
            "outbox.consumer.shared.unknown-types=keep",
            "outbox.inbox.ledger.order=reject",
            "outbox.consumer.views.concurrency=2"
        })
@Tag("smoke")
@Tag("guard")
public class LocalHistoriesTest {

    static final List<String> CALLS = new CopyOnWriteArrayList<>();
    static volatile CountDownLatch gate;
    private static final Intent WHY = Intent.because("test");

    public static class App {
        @Outboxed(aggregate = "job", type = "job", channel = "jobs")
        public record Job(@AggregateId String id, String name) {}

        @Outboxed(aggregate = "view", type = "view", channel = "views")
        public record View(@AggregateId String id, String name) {}

        @Outboxed(aggregate = "order", type = "placed", channel = "shared")
        public record Placed(@AggregateId String id, String name) {}

        @Outboxed(aggregate = "order", type = "shipped", channel = "shared")
        public record Shipped(@AggregateId String id) {}

        @ApplicationScoped
        public static class Consumers {
            /** Is called before the other consumer of its channel. */
            @Incoming("jobs")
            @Idempotent("worker")
            public void on(Job job) throws InterruptedException {
                CALLS.add(job.name());
                if (job.name().startsWith("slow")) {
                    gate.await();
                }
                if (job.name().endsWith("fails")) {
                    throw new IllegalStateException("Read timed out");
                }
            }

            @Incoming("jobs")
            public void second(Job job) {
                CALLS.add("then " + job.name());
            }

            @Incoming("views")
            public void on(View view) throws InterruptedException {
                if (view.name().equals("first")) {
                    gate.await();
                }
                Effects.add(view.name());
            }

            @Incoming("shared")
            @Idempotent("ledger")
            public void on(Placed event) {
                Effects.add(event.name());
            }
        }
    }

    @Inject
    TestOutbox outbox;

    @Inject
    Event<Object> events;

    @Inject
    @Any
    Instance<Object> beans;

    private Nodes nodes;

    @BeforeEach
    void prepare() {
        Effects.create();
        CALLS.clear();
        gate = new CountDownLatch(1);
        nodes = new Nodes(beans);
    }

    @AfterEach
    void stop() {
        gate.countDown();
        nodes.close();
    }

    private void fire(Object... all) {
        outbox.inTransaction(() -> List.of(all).forEach(events::fire));
    }

    private static UUID running() {
        return UUID.fromString(eventually()
                .until(
                        () -> Effects.strings("SELECT id FROM outbox_waiting WHERE error_kind = 'running'"),
                        ids -> ids.size() == 1)
                .get(0));
    }

    private void drain() {
        eventually().until(() -> outbox.pending().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"slow, and fails", "slow"})
    void anErasedEventIsNeitherParkedNorPassedToTheNextConsumer(String name) {
        nodes.start();
        fire(new App.Job("ann@example.org", name));
        running();

        Erasure erasure = outbox.operations().erase(new AggregateKey("jobs", "job", "ann@example.org"), true, WHY);
        gate.countDown();
        // The channel has one thread, so this event follows the whole of the erased one's delivery.
        fire(new App.Job("bob@example.org", "next"));
        drain();

        assertThat(erasure.done()).as(erasure.explanation()).isTrue();
        assertThat(CALLS).containsExactly(name, "next", "then next");
        assertThat(Effects.strings("SELECT aggregateid FROM outbox_published UNION ALL SELECT aggregateid FROM"
                        + " outbox_aggregate"))
                .containsOnly("bob@example.org");
    }

    @Test
    void aReplayKeepsItsOrderOnTwoNodesWhenACallOutlastsItsClaim() {
        gate.countDown();
        List<Nodes.Node> both = List.of(nodes.start(), nodes.start());
        fire(new App.View("1", "first"), new App.View("1", "second"));
        eventually().until(() -> outbox.pending().isEmpty());
        Effects.update("DELETE FROM effect");
        gate = new CountDownLatch(1);

        EventCriteria all = EventCriteria.in(EventState.PUBLISHED)
                .between(Instant.EPOCH, Instant.now().plusSeconds(60));
        outbox.operations().replay(all, WHY, progress -> {});

        running();
        for (Nodes.Node node : both) {
            int polls = node.polls.get();
            eventually().until(() -> node.polls.get() > polls + 5);
        }
        gate.countDown();

        eventually().until(() -> Effects.all().size() == 2);
        assertThat(Effects.all()).containsExactly("first", "second");
    }

    @Test
    void anEventThatAnotherDeploymentTakesIsNoGap() {
        fire(new App.Placed("1", "before"), new App.Shipped("1"), new App.Placed("1", "after"));
        nodes.start();
        eventually().until(() -> Effects.all().size() == 1);

        eventually().until(this::deliverShippedElsewhere);
        drain();

        assertThat(Effects.all())
                .as("in quarantine: " + Effects.strings("SELECT error FROM outbox_quarantine"))
                .containsExactly("before", "after");
    }

    /** What the relay of a deployment does that consumes only that type. */
    private boolean deliverShippedElsewhere() {
        OutboxStore store = beans.select(OutboxStore.class).get();
        return store.pending(Set.of("shared")).stream()
                .flatMap(shard -> store.claim(shard, new Limits(2, 1 << 20, Duration.ofSeconds(5))).stream())
                .anyMatch(LocalHistoriesTest::settleShipped);
    }

    private static boolean settleShipped(Claim claim) {
        return claim.settle(Outcome.published(claim.events().stream()
                        .limit(1)
                        .filter(each -> each.event().message().type().equals("shipped"))
                        .toList()))
                > 0;
    }
}
