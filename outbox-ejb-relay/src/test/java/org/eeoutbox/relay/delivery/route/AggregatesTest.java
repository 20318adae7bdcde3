package org.eeoutbox.relay.delivery.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.connector.AggregateGate;
import org.eeoutbox.relay.delivery.route.Aggregates.Aggregate;
import org.junit.jupiter.api.Test;

class AggregatesTest {

    private static EventMetadata event(Map<String, String> attributes) {
        return EventMetadata.of(attributes, Map.of());
    }

    private static String idFor(String key) {
        return Aggregates.of(event(Map.of("partitionkey", key))).orElseThrow().id();
    }

    @Test
    void onlyAnOutboxsEventWithoutASequenceIsUnordered() {
        Map<String, String> attributes = new HashMap<>(Map.of("aggregatetype", "order", "subject", "7"));
        Aggregate order = new Aggregate("order", "7");
        assertThat(Aggregates.ordering(event(attributes))).contains(order);

        attributes.put("schemaversion", "1");
        assertThat(Aggregates.ordering(event(attributes))).isEmpty();
        assertThat(Aggregates.of(event(attributes))).contains(order);

        attributes.put("sequence", "3");
        assertThat(Aggregates.ordering(event(attributes))).contains(order);
        assertThat(Aggregates.ordering(event(Map.of("schemaversion", "1", "partitionkey", "7"))))
                .contains(new Aggregate("key", "7"));
    }

    @Test
    void tenantsHaveAggregatesOfTheirOwn() {
        EventMetadata own = event(
                Map.of("aggregatetype", "order", "subject", "7", "partitionkey", "a%2Fb/7", "outboxtenant", "a/b"));
        EventMetadata foreign = event(Map.of("partitionkey", "7", "outboxtenant", "acme"));

        assertThat(Aggregates.of(own)).contains(new Aggregate("order", "a%2Fb/7"));
        assertThat(Aggregates.of(foreign)).contains(new Aggregate("key", "acme/7"));
        assertThat(Stream.of(own, foreign).map(AggregateGate::aggregateOf)).containsExactly("a%2Fb/7", "acme/7");
        assertThat(Aggregates.ofCopy(event(Map.of("outboxtenant", "acme"))).id())
                .isEqualTo("acme/without key");
    }

    @Test
    void anyTenantAndKeyFitTheColumn() {
        Aggregate longest = new Aggregate("key", "x".repeat(OutboxMessage.MAX_AGGREGATE_ID));

        assertThat(longest.of("acme").id()).matches("acme/[-0-9a-f]{36}");
        assertThat(Stream.of("/".repeat(64), "t".repeat(300), "\0", "", "\ud800")
                        .map(tenant -> longest.of(tenant).id()))
                .doesNotHaveDuplicates()
                .allMatch(id -> Aggregates.fits(id, OutboxMessage.MAX_AGGREGATE_ID));
    }

    @Test
    void keysThatDoNotFitTheColumnStayApart() {
        String longest = "x".repeat(OutboxMessage.MAX_AGGREGATE_ID);
        List<String> keys = List.of(longest + "a", longest + "b", "\0a", "a\0", "\ud800");

        assertThat(idFor(longest)).isEqualTo(longest);
        assertThat(keys.stream().map(AggregatesTest::idFor))
                .doesNotHaveDuplicates()
                .allMatch(id -> id.matches("[-0-9a-f]{36}"));
    }
}
