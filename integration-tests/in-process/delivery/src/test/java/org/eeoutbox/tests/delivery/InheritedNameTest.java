package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.LongStream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventId;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Inbox;
import org.eeoutbox.Inbox.Outcome;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.testing.junit.BrokerInput;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Beans that have one name for channels which read the same topic. {@link Inbox#process} stores what release 6 does. */
@NullMarked
@OutboxTest(
        beans = InheritedNameTest.App.class,
        config = {
            "mp.messaging.incoming.search.connector=outbox-kafka",
            "mp.messaging.incoming.reports.connector=outbox-kafka",
            "mp.messaging.incoming.east.connector=outbox-kafka",
            "mp.messaging.incoming.west.connector=outbox-kafka",
            "mp.messaging.incoming.north.connector=outbox-kafka",
            "mp.messaging.incoming.south.connector=outbox-kafka",
            "outbox.consumer.reports.batch-size=5",
            "outbox.inbox.projection.order=reject"
        })
@Tag("smoke")
public class InheritedNameTest {

    public static class App {
        @ConsumedEvent(type = "paid")
        public record Paid(String name) {}

        public abstract static class Projection {
            @Idempotent("projection")
            public abstract void on(Paid event, EventMetadata metadata);
        }

        @ApplicationScoped
        public static class Search extends Projection {
            @Override
            @Incoming("search")
            public void on(Paid event, EventMetadata metadata) {
                Effects.add("search " + event.name());
            }
        }

        @ApplicationScoped
        public static class Reports extends Projection {
            @Override
            @Incoming("reports")
            public void on(Paid event, EventMetadata metadata) {
                Effects.add("reports " + event.name());
            }
        }

        @ApplicationScoped
        public static class East extends Projection {
            @Override
            @Incoming("east")
            @Idempotent("written")
            public void on(Paid event, EventMetadata metadata) {
                Effects.add("written");
            }
        }

        @Idempotent("written")
        @ApplicationScoped
        public static class West extends Projection {
            @Override
            @Incoming("west")
            public void on(Paid event, EventMetadata metadata) {
                Effects.add("written");
            }
        }

        public abstract static class TwoRegions {
            @Incoming("east")
            @Idempotent("regions")
            public void east(Paid event) {
                Effects.add("regions");
            }

            @Incoming("west")
            @Idempotent("regions")
            public void west(Paid event) {
                Effects.add("regions");
            }
        }

        @ApplicationScoped
        public static class OfTwoRegions extends TwoRegions {
            @Override
            public void east(Paid event) {
                super.east(new Paid(event.name().strip()));
            }
        }

        /** The outbox leaves these to Reactive Messaging. */
        public interface Untyped {
            @Idempotent("untyped")
            void on(@EventId String id);
        }

        @ApplicationScoped
        public static class Left implements Untyped {
            @Override
            @Incoming("left")
            public void on(@EventId String id) {
                Effects.add("left");
            }
        }

        @ApplicationScoped
        public static class Right implements Untyped {
            @Override
            @Incoming("right")
            public void on(@EventId String id) {
                Effects.add("right");
            }
        }

        @ApplicationScoped
        public static class Original {
            @Incoming("north")
            @Idempotent("original")
            public void on(Paid event) {
                Effects.add("original");
            }
        }

        @ApplicationScoped
        public static class Copy extends Original {
            @Override
            @Incoming("south")
            public void on(Paid event) {
                Effects.add("copy");
            }
        }
    }

    @Inject
    @Any
    Instance<Object> beans;

    @Inject
    Inbox inbox;

    @Inject
    InboxCounts counts;

    @BeforeEach
    void createTable() {
        Effects.create();
    }

    private void deliver(String channel, Envelope... events) {
        BrokerInput input = new BrokerInput(beans);
        for (Envelope event : events) {
            input.fromBroker(channel, event);
            input.report();
        }
    }

    private static Envelope paid(long sequence) {
        return Records.paid("a", sequence);
    }

    private Outcome onRelease6(Envelope event) {
        ReceivedEvent received = ReceivedEvent.ofCloudEvent(
                        name -> event.metadata().attribute(name).orElse(null))
                .orElseThrow();
        return inbox.process(received, "projection", () -> {});
    }

    @Test
    void eachOverrideProcessesEveryEventOnceAndInOrder() {
        List<Envelope> ten =
                LongStream.rangeClosed(1, 10).mapToObj(InheritedNameTest::paid).toList();
        try (Nodes nodes = new Nodes(beans)) {
            Nodes.Node node = nodes.start();
            for (String channel : List.of("search", "reports")) {
                List<String> acked = node.receive(channel, ten);
                eventually().until(() -> acked.size() == 10);
                deliver(channel, paid(1), paid(10));
            }
        }

        for (String channel : List.of("search", "reports")) {
            assertThat(Effects.all())
                    .filteredOn(each -> each.startsWith(channel))
                    .isEqualTo(LongStream.rangeClosed(1, 10)
                            .mapToObj(sequence -> channel + " a" + sequence)
                            .toList());
        }
        assertThat(Effects.strings("SELECT DISTINCT consumer FROM outbox_inbox"))
                .containsExactly("projection");
        assertThat(counts.consumers())
                .containsExactlyInAnyOrder("projection", "written", "regions", "untyped", "original");
    }

    @Test
    void anotherProducersIdsAreSeparateToo() {
        Envelope event = Records.foreign("0b1e7d52-7a41-4c5e-9a53-3f1c2d4e5f60", "a", "f");
        deliver("search", event, event);
        deliver("reports", event, event);

        assertThat(Effects.all()).containsExactly("search f", "reports f");
        assertThat(onRelease6(event)).isEqualTo(Outcome.DUPLICATE);
    }

    @Test
    void anOverrideIsSeparateFromTheBeanThatItExtends() {
        deliver("north", paid(1), paid(1));
        deliver("south", paid(1), paid(1));

        assertThat(Effects.all()).containsExactly("original", "copy");
    }

    @Test
    void methodsThatReactiveMessagingCallsAreSeparateToo() {
        for (int delivery = 0; delivery < 2; delivery++) {
            beans.select(App.Left.class).get().on("17");
            beans.select(App.Right.class).get().on("17");
        }

        assertThat(Effects.all()).containsExactly("left", "right");
    }

    @Test
    void aNameThatIsWrittenOnBothStaysShared() {
        deliver("east", paid(1));
        deliver("west", paid(1));

        assertThat(Effects.all()).containsExactlyInAnyOrder("written", "regions");
    }

    @Test
    void anIdThatRelease6HasStoredIsADuplicateForBoth() {
        onRelease6(paid(1));
        deliver("search", paid(1), paid(2));
        deliver("reports", paid(1), paid(2));

        assertThat(Effects.all()).containsExactly("search a2", "reports a2");
    }

    @Test
    void release6RepeatsNothingAndNeitherReleaseSeesAGap() {
        deliver("search", paid(1), paid(2));
        deliver("reports", paid(1));
        assertThat(onRelease6(paid(2))).isEqualTo(Outcome.DUPLICATE);
        assertThat(onRelease6(paid(3))).isEqualTo(Outcome.PROCESSED);
        deliver("search", paid(4));
        deliver("reports", paid(2), paid(4));

        assertThat(Effects.all())
                .containsExactly("search a1", "search a2", "reports a1", "search a4", "reports a2", "reports a4");
    }

    @Test
    void anEventThatOnlyTheOtherBeanHasGotIsStillMissing(TestOutbox outbox) {
        deliver("search", paid(1), paid(2), paid(3));
        deliver("reports", paid(1));

        assertThatThrownBy(() -> deliver("reports", paid(3))).hasStackTraceContaining("before its predecessor");
        deliver("reports", paid(2), paid(3));
        outbox.relay();
        assertThat(Effects.all()).endsWith("reports a1", "reports a2", "reports a3");
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 0"})
    void theKeysOfARemovedSiblingHideNoEvent(boolean processed, int effects) {
        String id = paid(1).metadata().attribute("id").orElseThrow();
        Effects.update("INSERT INTO outbox_inbox (consumer, event_id) VALUES ('regions', ?)", id);
        Effects.update(
                "INSERT INTO outbox_inbox_sequence (consumer, source, aggregatetype, aggregateid, last_sequence, seen_on)"
                        + " VALUES ('regions', 'keyed by channel', '', ?, 1, CURRENT_DATE)",
                id);
        if (processed) {
            // The stored form of this id's key on the channel 'east'.
            Effects.update(
                    "INSERT INTO outbox_inbox (consumer, event_id) VALUES ('regions', 'channel:89c28fd4-48ae-3031-9527-245f61271856')");
        }
        deliver("east", paid(1), paid(1));

        assertThat(Effects.all()).filteredOn("regions"::equals).hasSize(effects);
    }
}
